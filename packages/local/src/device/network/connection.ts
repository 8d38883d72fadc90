/** The requests in flight on one open connection. They time out on silence. @see SPEC.md D-15 */
import type { ClientReply, ServerHello } from "@vclock/protocol";
import {
  DEVICES,
  EchoRestorer,
  INCREMENTS,
  type Partitioning,
  type PieceReply,
  STREAMS,
  supports,
} from "@vclock/protocol/internal";
import { failureOfReply } from "../failure.js";
import { ANONYMOUS, subjectOf } from "../owner.js";
import type { Owner } from "../meta.js";
import type { Failure } from "../state.js";
import type { Core } from "./core.js";
import { decodeReply } from "./frames.js";
import type { MessageSizer } from "./message-sizer.js";

export type Reply = ClientReply | PieceReply;

/**
 * `disconnected`: the connection or the stream has ended, so the request can be made again at once.
 */
export type Answer<R extends Reply> =
  | { readonly type: "reply"; readonly reply: R; readonly tookMs: number; readonly bytes: number }
  /** `isNoMember`: a space has no key for the user, not even a removal. */
  | { readonly type: "error"; readonly failure: Failure; readonly isNoMember: boolean }
  | { readonly type: "disconnected" };

export interface Asked<R extends Reply = Reply> {
  /** The expected types of reply, apart from an error. */
  readonly replies: readonly R["type"][];
  /** How much longer than the timeout the server may be silent. */
  readonly waitMs?: number | undefined;
  /** Is given the size and duration of this request, to size later messages. */
  readonly sizer?: MessageSizer | undefined;
  /** Set if replies come until the server ends the stream. It owes none while it lacks credit. */
  readonly stream?: { owedAtMs(): number } | undefined;
  done(answer: Answer<R>): void;
}

interface Owed extends Asked {
  atMs: number;
  readonly bytes: number;
}

export class Connection {
  /** Whether the server has digests, pieces and many prefixes. */
  readonly hasDevices: boolean;
  readonly hasStreams: boolean;
  readonly user: Owner;
  readonly isSignedIn: boolean;
  /** How the servers divide the keys. A cluster has one part. */
  readonly parts: Partitioning;
  readonly echo: EchoRestorer = new EchoRestorer();
  /** Whether the server takes increments together with other changes. */
  takesBatches: boolean;
  /** Whether a request has succeeded. */
  isUseful = false;
  readonly #core: Core;
  /** The pieces of a request share its id, and are answered in order. */
  readonly #asked = new Map<number, Owed[]>();
  #heardAtMs: number;

  constructor(
    core: Core,
    readonly hello: ServerHello,
    readonly token: string | undefined,
  ) {
    this.#core = core;
    this.#heardAtMs = core.nowMs;
    this.hasDevices = supports(hello.capabilities, DEVICES);
    this.hasStreams = supports(hello.capabilities, STREAMS);
    this.takesBatches = supports(hello.capabilities, INCREMENTS);
    this.user = { subject: subjectOf(token), user: hello.user };
    this.isSignedIn = hello.user === undefined ? token !== undefined : hello.user !== ANONYMOUS;
    this.parts = { count: hello.parts?.count ?? 1, patterns: hello.patterns };
  }

  /** Since when a reply is owed, and nothing has arrived; infinite if none is owed. */
  get silentSinceMs(): number {
    const owed = [...this.#asked.values()]
      .flat()
      .map(({ atMs, waitMs = 0, stream }) => stream?.owedAtMs() ?? atMs + waitMs);
    return Math.max(this.#heardAtMs, Math.min(...owed));
  }

  send<R extends Reply>(id: number, frame: Uint8Array, asked: Asked<R>): void {
    const owed = { ...(asked as Asked), atMs: this.#core.nowMs, bytes: frame.length };
    this.#asked.set(id, [...(this.#asked.get(id) ?? []), owed]);
    this.#core.effects.push({ type: "send", frame });
  }

  heard(): void {
    this.#heardAtMs = this.#core.nowMs;
  }

  /** @returns why the connection must end, if it must */
  receive(body: Uint8Array): Failure | undefined {
    const broken = {
      code: "VC_PROTOCOL_VIOLATION",
      message: `${this.hello.name} broke the protocol`,
    };
    const reply = this.#decode(body);
    if (reply === undefined) return broken;
    const failure = reply.type === "errorReply" ? failureOfReply(reply) : undefined;
    if (failure?.code === "VC_STOPPED") return failure;
    const [asked, ...later] = this.#asked.get(reply.id) ?? [];
    if (asked === undefined) return broken;
    if (reply.type === "streamEnd") {
      this.#asked.delete(reply.id);
      asked.done({ type: "disconnected" });
      return undefined;
    }
    if (!(failure ?? asked.replies.includes(reply.type))) return broken;
    if (later.length > 0) this.#asked.set(reply.id, later);
    else if (failure !== undefined || asked.stream === undefined) this.#asked.delete(reply.id);
    const tookMs = this.#core.nowMs - asked.atMs;
    // The next reply of a stream has the link from now on.
    asked.atMs = this.#core.nowMs;
    const bytes = body.length;
    if (failure === undefined) {
      this.isUseful = true;
      asked.sizer?.carried(Math.max(asked.bytes, bytes), tookMs);
    }
    const isNoMember = reply.type === "errorReply" && reply.detail === "not-a-member";
    asked.done(
      failure ? { type: "error", failure, isNoMember } : { type: "reply", reply, tookMs, bytes },
    );
    return undefined;
  }

  #decode(body: Uint8Array): ReturnType<typeof decodeReply> {
    const reply = decodeReply(body);
    if (reply?.type === "writeReply") return this.echo.acknowledged(reply);
    return reply?.type === "changesReply" ? this.echo.restore(reply) : reply;
  }

  /** @param isFault whether the link has failed, perhaps because a message was too long for it */
  end(isFault: boolean): void {
    const owed = [...this.#asked.values()].flat();
    if (isFault) for (const sizer of new Set(owed.map((asked) => asked.sizer))) sizer?.shrink();
    for (const asked of owed) asked.done({ type: "disconnected" });
    this.#asked.clear();
  }
}
