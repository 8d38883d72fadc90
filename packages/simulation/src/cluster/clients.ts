/**
 * The clients of a simulated cluster: sessions that remember what they have seen, and the history
 * of what they did.
 *
 * History times count the inputs of servers, so two operations overlap exactly if they did in the
 * simulation.
 */
import type { HistoryOperation } from "@vclock/checker";
import { CausalContext, type NodeId, type VersionVector } from "@vclock/clock";
import type { ClientReply, ReadReply, WriteReply } from "@vclock/protocol";
import type { ClientAction } from "../schedule/action.js";
import { valueOf } from "./describe.js";
import { type Answer, historyOf } from "./history.js";
import { type Asked, changesOf, type DataRequest, requestOf } from "./requests.js";
import { Session } from "./session.js";

const TIMEOUT_MS = 1_000;

export class Clients {
  /** By client. */
  readonly #sessions = new Map<string, Session>();
  readonly #asked = new Map<number, Asked & { readonly client: string | undefined }>();
  readonly #history: HistoryOperation[] = [];
  readonly #keys: readonly string[];
  #hasOtherWrites = false;
  #handles = 0;
  #values = 0;

  constructor(keys: readonly string[]) {
    this.#keys = keys;
  }

  get history(): readonly HistoryOperation[] {
    return this.#history;
  }

  /** Whether there were writes that the history leaves out. */
  get hasOtherWrites(): boolean {
    return this.#hasOtherWrites;
  }

  /** The number of requests so far. */
  get count(): number {
    return this.#handles;
  }

  /** Requests without an answer. */
  get waiting(): readonly Asked[] {
    return [...this.#asked.values()];
  }

  isWaitingFor(handle: number): boolean {
    return this.#asked.has(handle);
  }

  isWaiting(client: string): boolean {
    return [...this.#asked.values()].some((asked) => asked.client === client);
  }

  /** Makes the request of an action; `undefined` while the client waits for an earlier answer. */
  ask(action: ClientAction, label: string, start: number): Asked | undefined {
    const { client } = action;
    if (this.isWaiting(client)) return undefined;
    const session = this.#sessions.get(client) ?? new Session(client, 1);
    this.#sessions.set(client, session);
    const handle = ++this.#handles;
    this.#hasOtherWrites ||= action.type === "add" || action.type === "lease";
    const request = requestOf(action, {
      id: handle,
      session,
      keys: this.#keys,
      nextValue: () => valueOf(`v${++this.#values}`),
    });
    return this.#add(
      { handle, label, session: session.name, request, start, isFinal: false },
      client,
    );
  }

  /** Reads a key after the cluster has healed. */
  askFinally(label: string, key: string, start: number): Asked {
    const handle = ++this.#handles;
    const request: DataRequest = {
      type: "read",
      id: handle,
      key,
      consistency: "one",
      session: undefined,
      timeoutMs: TIMEOUT_MS,
    };
    return this.#add({ handle, label, session: `final-${label}`, request, start, isFinal: true });
  }

  /**
   * Records an answer.
   *
   * @param isVoid the server's disk went back in time and the server has not noticed it: the answer
   *   counts for nothing
   * @param isWeak whatever the requested level, the server could only promise `one`
   * @returns the request; `undefined` if no client waits for it
   */
  answered(
    handle: number,
    reply: ClientReply,
    end: number,
    isVoid: boolean,
    isWeak: boolean,
  ): Asked | undefined {
    const asked = this.#asked.get(handle);
    if (asked === undefined) return undefined;
    this.#asked.delete(handle);
    if (isVoid) {
      if (asked.request.type !== "read") this.#record(asked, { outcome: "unknown" });
    } else if (reply.type === "errorReply") {
      const outcome = reply.applied === "unknown" ? "unknown" : "failed";
      this.#record(asked, { outcome, end });
      if (reply.code === "lost") this.#renew(asked.session);
    } else if (reply.type === "readReply" || reply.type === "writeReply") {
      this.#record(asked, { outcome: "ok", end, reply }, isWeak);
      this.#remember(asked, reply);
    }
    return asked;
  }

  /**
   * The connection to a process broke. Its requests may have been applied; the `kept` ones still
   * wait.
   */
  disconnected(label: string, isVoid: boolean, kept: ReadonlySet<number>): void {
    for (const asked of this.#asked.values()) {
      if (asked.label !== label || kept.has(asked.handle)) continue;
      this.#asked.delete(asked.handle);
      if (!isVoid || asked.request.type !== "read") this.#record(asked, { outcome: "unknown" });
    }
  }

  /**
   * A restored disk undid a node's operations after `counter`, and no other server has them. What
   * clients saw of them is void (SPEC.md, limits of the promises).
   */
  undo(node: NodeId, counter: number): void {
    const sees = (...clocks: readonly (VersionVector | undefined)[]): boolean =>
      clocks.some((clock) => (clock?.get(node) ?? 0) > counter);
    const kept = this.#history.flatMap((operation): HistoryOperation[] => {
      if (operation.operation === "read") return sees(operation.clock) ? [] : [operation];
      const { clock, seen, context } = operation;
      if (!sees(clock, seen?.ceiling(), context?.ceiling())) return [operation];
      const unknown = { after: undefined, clock: undefined, dot: undefined, seen: undefined };
      return [{ ...operation, outcome: "unknown", end: undefined, ...unknown }];
    });
    this.#history.splice(0, this.#history.length, ...kept);
    for (const { name, clock, contexts } of this.#sessions.values())
      if (sees(clock, ...[...contexts.values()].flat().map((context) => context.ceiling())))
        this.#renew(name);
  }

  #add(asked: Asked, client?: string): Asked {
    this.#asked.set(asked.handle, { ...asked, client });
    return asked;
  }

  #remember({ session: name, request }: Asked, reply: ReadReply | WriteReply): void {
    const session = [...this.#sessions.values()].find((each) => each.name === name);
    if (session === undefined) return;
    session.clock = session.clock.merge(reply.clock);
    if (reply.type === "readReply") {
      const others = reply.others?.map(({ key }) => key) ?? [];
      const context = CausalContext.of(reply.clock);
      for (const key of [request.key, ...others]) session.see(key, context);
    } else if (request.type !== "read") {
      const outcomes = [reply, ...(reply.others ?? [])];
      for (const [at, { key }] of changesOf(request).entries())
        session.see(key, outcomes[at]?.context ?? CausalContext.empty);
      const { addition } = session;
      if (request.type === "update" && addition?.id === request.add?.id && addition !== undefined)
        addition.isAnswered = true;
    }
  }

  #record(asked: Asked, answer: Answer, isWeak = false): void {
    this.#history.push(...historyOf(asked, answer, isWeak));
  }

  /** The client of a session begins a new one, which has seen nothing. */
  #renew(name: string): void {
    for (const [client, session] of this.#sessions)
      if (session.name === name)
        this.#sessions.set(client, new Session(client, session.generation + 1));
  }
}
