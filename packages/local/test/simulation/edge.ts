/** What `apps/server` does between a connection and its replica: users, permissions and pieces. */
import {
  type ClientReply,
  type ClientRequest,
  decodeClientRequest,
  type ServerHello,
} from "@vclock/protocol";
import {
  CAPABILITIES,
  decodePiece,
  DEVICES,
  EchoFilter,
  encodePiece,
  INCREMENTS,
  incrementIn,
  isWrite,
  prefixesOf,
  STREAMS,
  Uploads,
} from "@vclock/protocol/internal";
import { FORBIDDEN } from "./history.js";
import { type Outages, partUnavailable } from "./outages.js";
import { frameOf } from "./reply-frames.js";
import type { Take } from "./servers.js";
import { Streams } from "./streams.js";
import { checkTimes } from "./time/check.js";
import type { World } from "./world.js";

export const ANONYMOUS = "anonymous";
/** How long a worker tries to reach another. */
const GIVE_UP_MS = 2_000;

export function tokenOf(user: string): string {
  return `e30.${btoa(JSON.stringify({ sub: user }))}.c2ln`;
}

/** In some runs, the servers have no streams. */
export function capabilitiesOf({ hasStreams }: World): string[] {
  return [...CAPABILITIES, DEVICES, ...(hasStreams ? [STREAMS] : [])];
}

/** A connection, at its server. */
export interface Accepted {
  readonly hello: ServerHello;
  receive(body: Uint8Array): void;
  close(): void;
}

export class Edge {
  /** The users who may neither read nor write `b/`. */
  readonly denied: Set<string> = new Set();
  /** The users who may not write at all. */
  readonly readOnly: Set<string> = new Set();
  /** The users whom the quota has refused. A tab that does not sync may never learn of it. */
  readonly overQuota: Set<string> = new Set();
  /** The servers that refuse batches and send whole replies, as older releases do. */
  readonly older: Set<string> = new Set();
  /** Whether a write rule denies a request. */
  breaksRule: (user: string, request: ClientRequest) => boolean = () => false;
  outages: Outages | undefined;
  readonly #world: World;
  readonly #uploads = new Map<string, Uploads>();

  #isDelayed: (request: ClientRequest, user: string) => boolean = () => false;
  readonly #delayed: (() => void)[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  /** Sends the replies that were held back, and from now on holds back those to these requests. */
  delay(isDelayed: (request: ClientRequest, user: string) => boolean): void {
    this.#isDelayed = isDelayed;
    for (const send of this.#delayed.splice(0)) send();
  }

  /** @returns `undefined` if the server is down */
  accept(
    name: string,
    token: string | undefined,
    send: (frame: Uint8Array) => void,
  ): Accepted | undefined {
    const { servers, canary, history } = this.#world;
    const identity = servers.identity(name);
    if (identity === undefined) return undefined;
    const user =
      token === undefined
        ? ANONYMOUS
        : (JSON.parse(atob(token.split(".")[1] as string)).sub as string);
    const own = { type: "hello", version: 1, cluster: "", role: "server", ...identity } as const;
    const isOlder = this.older.has(name);
    const capabilities = [...capabilitiesOf(this.#world), ...(isOlder ? [] : [INCREMENTS])];
    const hello = { ...own, user, capabilities };
    const uploads = this.#uploads.get(identity.run) ?? new Uploads(1 << 22);
    this.#uploads.set(identity.run, uploads);
    const watches = new Set<() => void>();
    const echo = isOlder ? undefined : new EchoFilter();
    const encode = (reply: ClientReply): Uint8Array => {
      const whole = canary.reply?.(reply) ?? reply;
      const short = echo?.shorten(whole) ?? whole;
      if ("own" in short) history.count("own versions");
      return frameOf(this.#world, short);
    };
    const streams = new Streams(this.#world, send, encode);
    const ask = (asked: ClientRequest, take: Take, mayStand = true): (() => void) => {
      checkTimes(asked, this.#world);
      const observe = history.arrived(asked, user);
      if (isWrite(asked) && asked.isKept === true) echo?.arrived(asked);
      const answer = (reply: ClientReply, isStanding = false): void => {
        if (this.#isDelayed(asked, user))
          return void this.#delayed.push(() => answer(reply, isStanding));
        observe(reply);
        if (reply.type === "errorReply" && reply.detail === "quota") this.overQuota.add(user);
        take(reply, isStanding);
      };
      if (!this.#allows(user, asked)) {
        answer(denial(name, asked.id));
        return () => {};
      }
      const { outages } = this;
      if (outages?.needsDownWorker(user, asked)) {
        history.count("part unavailable");
        const waitMs = Math.min("timeoutMs" in asked ? asked.timeoutMs : 0, GIVE_UP_MS);
        return this.#world.after(waitMs, () => answer(partUnavailable(name, asked.id, "no")));
      }
      outages?.arrived(user, asked);
      const named = withPrivateWriter(user, canary.request?.(asked, this.#world) ?? asked);
      const request = isOlder ? withoutBatches(named) : named;
      let cancel = (): void => {};
      const answered: Take = (reply, isStanding) => {
        if (!isStanding) watches.delete(cancel);
        if (outages?.needsDownWorker(user, asked)) {
          cancel();
          return answer(partUnavailable(name, asked.id, "unknown"));
        }
        if (isWrite(asked) || this.#allows(user, asked))
          return answer(outages?.routed(user, asked, reply) ?? reply, isStanding);
        cancel();
        answer(denial(name, asked.id));
      };
      cancel = servers.ask(name, request, user, answered, mayStand);
      if (!isWrite(asked)) watches.add(cancel);
      return cancel;
    };
    const submit = (body: Uint8Array): void => {
      const asked = decodeClientRequest(body);
      if (asked.type === "changes" && asked.window !== undefined) streams.open(asked, ask);
      else ask(asked, (reply) => send(encode(reply)), false);
    };
    return {
      hello: canary.hello?.(hello) ?? hello,
      receive: (body) => {
        if (servers.identity(name)?.run !== identity.run || streams.takeCredit(body)) return;
        const piece = decodePiece("piece", body);
        const taken = piece === undefined ? body : uploads.take(user, piece, servers.nowMs);
        if (piece !== undefined) history.count("piece");
        if (taken instanceof Uint8Array) submit(taken);
        else send(encodePiece({ type: "pieceReply", id: piece?.id ?? 0, offset: taken }));
      },
      close: () => {
        streams.close();
        for (const cancel of watches) cancel();
      },
    };
  }

  /** Without a token, a user may only read `a/`. */
  #allows(user: string, request: ClientRequest): boolean {
    const others = isWrite(request) ? (request.others ?? []).map(({ key }) => key) : [];
    const keys =
      request.type === "changes"
        ? prefixesOf(request)
        : "key" in request
          ? [request.key, ...others]
          : [];
    if (this.breaksRule(user, request)) return false;
    if (isWrite(request) && this.readOnly.has(user)) return false;
    if (isWrite(request) && (user === ANONYMOUS || keys.includes(FORBIDDEN))) return false;
    return (
      !(user === ANONYMOUS || this.denied.has(user)) || !keys.some((key) => key.startsWith("b/"))
    );
  }
}

/** Without ages, a replica looks for the receipt of a batch, and then refuses its increments. */
function withoutBatches(request: ClientRequest): ClientRequest {
  if (!isWrite(request) || !request.others?.some(({ value }) => incrementIn(value))) return request;
  return { ...request, writer: request.writer && { ...request.writer, agesMs: undefined } };
}

function denial(server: string, id: number): ClientReply {
  const error = {
    code: "bad-request",
    reason: "not-allowed",
    message: "denied",
    applied: "no",
  } as const;
  return {
    type: "errorReply",
    id,
    ...error,
    dot: undefined,
    server,
    answered: [],
    unreachable: [],
  };
}

export function withPrivateWriter(user: string, request: ClientRequest): ClientRequest {
  if (request.type === "changes" && request.device)
    return {
      ...request,
      device: { ...request.device, writer: `${user} ${request.device.writer}` },
    };
  if (!isWrite(request) || !request.writer) return request;
  return { ...request, writer: { ...request.writer, id: `${user} ${request.writer.id}` } };
}
