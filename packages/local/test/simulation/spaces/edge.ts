/**
 * The admission step of a server, for users who have nothing but spaces. It runs the real check.
 */
import {
  type ChangesReply,
  type ChangesRequest,
  type ClientReply,
  type ClientRequest,
  decodeClientRequest,
  encodeClientReply,
} from "@vclock/protocol";
import {
  checkSpaces,
  endsAccess,
  isWrite,
  prefixesOf,
  roleIn,
  spaceKeyOf,
  type SpaceRequest,
  type SpaceStep,
  StreamCheck,
  type WriteRequest,
} from "@vclock/protocol/internal";
import { Violation } from "@vclock/simulation";
import { type Accepted, capabilitiesOf, withPrivateWriter } from "../edge.js";
import { frameOf } from "../reply-frames.js";
import type { Take } from "../servers.js";
import { type Ask, repliesLater, Streams } from "../streams.js";
import type { World } from "../world.js";

/**
 * In each key and value that was written after its writer had seen Bob's removal, or at `quorum`
 * after the servers had confirmed it.
 */
export const SECRET = "secret";
/** Of the only invitation. */
export const LINK_HASH = "0".repeat(64);
export const BOB = "app:bob";
export const [ANN, CARL] = ["app:ann", "app:carl"];
export const SPACE = `spaces/{${ANN}/a}/`;
export const BOBS_KEY = `${SPACE}members/${BOB}`;
/** A user of the access file, who needs no role. */
export const BACKEND = "backend";

/** The request of a client, and the replies to its steps so far. */
export interface Checking {
  readonly asked: ClientRequest;
  readonly replies: readonly ClientReply[];
}

/** The requests of one stream share a check. */
interface Streaming {
  check: StreamCheck | undefined;
}

/** Where a canary can break a rule. */
export interface SpaceHooks {
  readonly asked?: (request: ClientRequest) => ClientRequest;
  /** Changes a step, or answers it. */
  readonly step?: (request: ClientRequest, checking: Checking) => ClientRequest | ClientReply;
  readonly reply?: (reply: ClientReply, checking: Checking) => ClientReply;
}

export class SpaceEdge {
  /** The users who are at their quota. */
  readonly full: Set<string> = new Set();
  /** Whether a removal that is confirmed stays known: neither a restore nor a second site. */
  keepsRemovals = false;
  /** Whether, by real time, the servers have confirmed Bob's removal to anyone. */
  hasConfirmedRemoval = false;
  readonly #world: World;
  readonly #hooks: SpaceHooks;

  constructor(world: World, hooks: SpaceHooks) {
    this.#world = world;
    this.#hooks = hooks;
  }

  accept(name: string, token = "", send: (frame: Uint8Array) => void): Accepted | undefined {
    const identity = this.#world.servers.identity(name);
    if (identity === undefined) return undefined;
    const user = JSON.parse(atob(token.split(".")[1] as string)).sub as string;
    const own = { type: "hello", version: 1, cluster: "", role: "server", ...identity } as const;
    const encode = (reply: ClientReply): Uint8Array => frameOf(this.#world, reply);
    const streams = new Streams(this.#world, send, encode);
    return {
      hello: { ...own, user, capabilities: capabilitiesOf(this.#world) },
      receive: (body) => {
        if (streams.takeCredit(body)) return;
        const request = decodeClientRequest(body);
        if (request.type === "changes" && request.window !== undefined)
          streams.open(request, this.#streamOf(name, user));
        else this.ask(name, user, request, (reply) => send(encode(reply)));
      },
      close: () => streams.close(),
    };
  }

  #streamOf(server: string, user: string): Ask {
    const stream: Streaming = { check: undefined };
    return (request, take) => this.ask(server, user, request, take, stream);
  }

  /** A server that is down never replies. @returns cancels the request */
  ask(
    server: string,
    user: string,
    given: ClientRequest,
    take: Take,
    stream?: Streaming,
  ): () => void {
    const { servers, random, history } = this.#world;
    const asked = withPrivateWriter(user, this.#hooks.asked?.(given) ?? given);
    const names = namesIn(asked).filter(spaceKeyOf);
    const keys = new Map(names.map((key) => [key, spaceKeyOf(key)!]));
    // Any other prefix is that of the spaces which the user created.
    const spanned = names.length === 0 ? spaceKeyOf : undefined;
    const allowed = user === BACKEND ? { keys: new Map(), granted: keys } : { keys, spanned };
    const applicant = {
      user,
      server,
      ...allowed,
      hash: () => LINK_HASH,
      mayWrite: () => true,
      isBanned: () => false,
    };
    const check = stream && (stream.check ??= new StreamCheck(asked as ChangesRequest, applicant));
    const steps =
      check?.steps(asked as ChangesRequest) ?? checkSpaces(asked as SpaceRequest, applicant);
    let cancel = (): void => {};
    let isCancelled = false;
    const checking = { asked, replies: [] as ClientReply[] };
    const run = servers.identity(server)?.run;
    const answered = (reply: ClientReply, isStanding = false): void => {
      if (isStanding && check?.passes(reply as ChangesReply))
        return take(this.#shown(user, reply), true);
      cancel();
      checking.replies.push(reply);
      const next = steps.next(this.#hooks.reply?.(reply, checking) ?? reply);
      // Other operations can arrive between two steps.
      this.#world.after(random.pick([0, 0, 0, 30]), () => advance(next));
    };
    const advance = (next: IteratorResult<SpaceStep, ClientReply>): void => {
      if (isCancelled || servers.identity(server)?.run !== run) return;
      if (next.done) {
        if (next.value.type === "writeReply") this.#confirmed(user, asked as WriteRequest);
        return take(this.#shown(user, next.value), false);
      }
      const step = this.#hooks.step?.(next.value, checking) ?? next.value;
      if (step.type.endsWith("Reply")) return answered(step as ClientReply);
      const needsRoom = step.type === "update" && !endsAccess(step.key, step.value);
      if (!(needsRoom && this.full.has(user))) {
        const ask = (each: Take) => servers.ask(server, step as ClientRequest, user, each, !!check);
        cancel = check ? repliesLater(this.#world, ask, answered) : ask(answered);
        return;
      }
      history.count("quota");
      const error = {
        code: "store-full",
        detail: "quota",
        message: "full",
        applied: "no",
      } as const;
      const who = { server, answered: [], unreachable: [] };
      answered({ type: "errorReply", id: step.id, dot: undefined, ...error, ...who });
    };
    advance(steps.next());
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  #confirmed(user: string, request: WriteRequest): void {
    if (request.type !== "update" || request.key !== BOBS_KEY || user === BOB) return;
    if (!this.keepsRemovals || request.consistency === "one") return;
    this.hasConfirmedRemoval ||= roleIn(request.value) === "none";
  }

  #shown(user: string, reply: ClientReply): ClientReply {
    if (user !== BOB) return reply;
    this.#world.history.count(reply.type === "errorReply" ? "Bob is refused" : "Bob is served");
    if (Buffer.from(encodeClientReply(reply)).includes(SECRET))
      this.#world.crash ??= new Violation("removed", `Bob got a secret in a ${reply.type}`);
    return reply;
  }
}

function namesIn(request: ClientRequest): readonly string[] {
  if (request.type === "changes") return prefixesOf(request);
  if (request.type === "keys") return [request.prefix];
  const others = isWrite(request) ? (request.others ?? []) : [];
  return "key" in request ? [request.key, ...others.map(({ key }) => key)] : [];
}
