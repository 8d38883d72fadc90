/**
 * The clients of a small world: builds their requests from earlier answers, and keeps what later
 * requests need of an answer.
 */
import { CausalContext, type Dot, formatDot, type VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { valueOf } from "../cluster/describe.js";
import { Interner } from "./interner.js";
import type { SmallRequest, SmallWorld } from "./small-world.js";

export interface Answer {
  /** The dot of an acknowledged update or delete. */
  readonly dot: Dot | undefined;
  /** Whether enough servers have it on disk that a later read at `quorum` must show it. */
  readonly isConfirmed: boolean;
  /** What the client has seen after this answer. */
  readonly context: CausalContext | undefined;
  readonly clock: VersionVector | undefined;
}

const NONE: Answer = {
  dot: undefined,
  isConfirmed: false,
  context: undefined,
  clock: undefined,
};

/** Longer than a request in a small world takes, unless a fault lets time pass. */
const TIMEOUT_MS = 1_000;

export class SmallClients {
  readonly #world: SmallWorld;
  readonly #answers = new Interner<Answer>();
  /** The requests to whose answers later requests refer. */
  readonly #used: ReadonlySet<number>;

  constructor(world: SmallWorld) {
    this.#world = world;
    this.#answers.intern("", () => NONE);
    const later = world.requests.flat();
    this.#used = new Set(
      later.flatMap(({ context, session }) =>
        [context, session].filter((each) => typeof each === "number"),
      ),
    );
  }

  answer(id: number): Answer {
    return this.#answers.get(id);
  }

  /** Keeps only the part of a reply that can matter later. @returns its number */
  keep(index: number, consistency: SmallRequest["consistency"], reply: ClientReply): number {
    if (reply.type !== "readReply" && reply.type !== "writeReply")
      return this.#answers.intern("failed", () => ({ ...NONE }));
    const dot = reply.type === "writeReply" ? reply.dot : undefined;
    const isUsed = this.#used.has(index);
    const all = reply.type === "writeReply" ? reply.context : CausalContext.of(reply.clock);
    const answer: Answer = {
      dot,
      isConfirmed: dot !== undefined && consistency !== undefined && consistency !== "one",
      context: isUsed ? all : undefined,
      clock: isUsed ? reply.clock : undefined,
    };
    const key = [
      dot === undefined ? "ok" : formatDot(dot),
      answer.isConfirmed,
      answer.context?.toString(),
      answer.clock?.toString(),
    ].join(" ");
    return this.#answers.intern(key, () => answer);
  }

  /**
   * The message of a request; `undefined` while it refers to a request without a successful answer.
   *
   * @param answers the answers so far, by request
   */
  request(
    index: number,
    asked: SmallRequest,
    answers: (index: number) => Answer,
  ): ClientRequest | undefined {
    const { operation, key, consistency = "one", context = "server" } = asked;
    const session = asked.session === undefined ? undefined : answers(asked.session).clock;
    if (asked.session !== undefined && session === undefined) return undefined;
    const common = { id: index, key, consistency, session, timeoutMs: TIMEOUT_MS };
    if (operation === "read") return { type: "read", ...common };
    const seen =
      typeof context === "number"
        ? answers(context).context
        : context === "none"
          ? CausalContext.empty
          : undefined;
    if (typeof context === "number" && seen === undefined) return undefined;
    const write = { ...common, context: seen, returnVersions: true };
    return operation === "delete"
      ? { type: "delete", ...write }
      : { type: "update", ...write, value: valueOf(`v${index}`) };
  }

  /** The alternative that was sent. @param choice counted from 1 */
  asked(index: number, choice: number): SmallRequest {
    return this.alternatives(index)[choice - 1] as SmallRequest;
  }

  /** The alternatives for a request. */
  alternatives(index: number): readonly SmallRequest[] {
    return this.#world.requests[index] ?? [];
  }
}
