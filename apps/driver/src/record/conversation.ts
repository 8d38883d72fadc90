/**
 * Records one connection between a client and a server. Everything passes unchanged, even what
 * cannot be decoded.
 */
import {
  type ClientReply,
  type ClientRequest,
  decodeClientReply,
  decodeClientRequest,
  decodeHelloReply,
  decodeOpening,
  FrameDecoder,
  PEER_FRAME_BYTES_MAX,
  ProtocolError,
  REPLY_FRAME_BYTES_MAX,
} from "@vclock/protocol";
import { isCompressed, isWrite } from "@vclock/protocol/internal";
import type { HistoryOperation } from "@vclock/checker";
import type { Directions, Filter, MakeFilters } from "@vclock/toolkit/tcp-link";
import { operationsOf, type Pending, type RecordedRequest } from "./operation.js";

/** The client has to wait while it has more requests without an answer. */
const PENDING_MAX = 8_192;

/**
 * The first byte that a TLS client sends. A plain client starts with 0, the high byte of a frame's
 * length.
 */
const TLS_HANDSHAKE = 0x16;

export interface Listener {
  /** A client has connected to this cluster. */
  connected(cluster: string): void;
  /** A server has answered. */
  answered(): void;
  operations(operations: readonly HistoryOperation[]): void;
  /** A frame cannot be decoded or described, so the rest of this connection is not recorded. */
  lost(reason: string): void;
}

export class Conversation {
  readonly #session: string;
  readonly #listener: Listener;
  readonly #now: () => number;
  readonly #fromClient = new FrameDecoder();
  readonly #fromServer = new FrameDecoder();
  readonly #pending = new Map<number, Pending>();
  /** Nothing has come from the client. */
  #isStart = true;
  #hasClientHello = false;
  /** The server's name, from its hello. */
  #server: string | undefined;
  /** The connection is not a client's, or it cannot be decoded. */
  #isIgnored = false;

  /** @param now the history's clock, in milliseconds */
  constructor(session: string, listener: Listener, now: () => number) {
    this.#session = session;
    this.#listener = listener;
    this.#now = now;
  }

  /**
   * Records bytes before it passes them on: an operation begins before the server gets it, and ends
   * after the server's answer.
   */
  filters(emit: Parameters<MakeFilters>[0]): Directions<Filter> {
    const isFull = (): boolean => this.#pending.size >= PENDING_MAX;
    return {
      toServer: {
        push: (chunk) => {
          if (this.#isStart && chunk[0] === TLS_HANDSHAKE) this.#lose("the client uses TLS");
          this.#isStart = false;
          this.#record(this.#fromClient, chunk, (body) => {
            if (this.#hasClientHello) this.#request(decodeClientRequest(body));
            else this.#open(body);
          });
          emit.toServer(chunk);
        },
        get isFull() {
          return isFull();
        },
        flush: () => {},
        close: () => this.#end(),
      },
      toClient: {
        push: (chunk) => {
          this.#record(this.#fromServer, chunk, (body) => {
            if (this.#server === undefined) this.#serverHello(body);
            // Only changes are compressed, and they are not recorded.
            else if (!isCompressed(body)) this.#reply(decodeClientReply(body));
          });
          emit.toClient(chunk);
        },
        isFull: false,
        flush: () => {},
        close: () => {},
      },
    };
  }

  /** The outcome of requests without an answer is unknown. */
  #end(): void {
    for (const pending of this.#pending.values()) {
      this.#listener.operations(operationsOf(this.#session, pending, undefined, undefined));
    }
    this.#pending.clear();
  }

  /** Takes the client's hello, or the credentials before it. */
  #open(body: Uint8Array): void {
    const opening = decodeOpening(body);
    this.#isIgnored = opening.role === "server";
    if (this.#isIgnored || opening.type === "credentials") return;
    this.#hasClientHello = true;
    this.#listener.connected(opening.cluster);
    this.#fromClient.frameBytesMax = PEER_FRAME_BYTES_MAX;
  }

  #serverHello(body: Uint8Array): void {
    const hello = decodeHelloReply(body);
    this.#listener.answered();
    if (hello.type === "refusal") this.#isIgnored = true;
    else this.#server = hello.name;
    this.#fromServer.frameBytesMax = REPLY_FRAME_BYTES_MAX;
  }

  #request(request: ClientRequest): void {
    if (changesByItself(request))
      this.#lose("a client uses counters or values that expire, which no history can describe");
    else if (isRecorded(request)) this.#pending.set(request.id, { request, start: this.#now() });
  }

  #reply(reply: ClientReply): void {
    const pending = this.#pending.get(reply.id);
    if (pending === undefined) return;
    this.#pending.delete(reply.id);
    // A server that catches up forwards requests. Session guarantees hold for each server by
    // itself.
    const answeredBy = "server" in reply ? reply.server : this.#server;
    const session =
      answeredBy === this.#server ? this.#session : `${this.#session}@${answeredBy ?? ""}`;
    this.#listener.operations(operationsOf(session, pending, reply, this.#now()));
  }

  #record(decoder: FrameDecoder, chunk: Uint8Array, take: (body: Uint8Array) => void): void {
    if (this.#isIgnored) return;
    try {
      decoder.push(chunk);
      for (let body = decoder.next(); body !== undefined; body = decoder.next()) {
        take(body);
        if (this.#isIgnored) return;
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#lose(error.message);
    }
  }

  #lose(reason: string): void {
    this.#isIgnored = true;
    this.#listener.lost(reason);
  }
}

/** Whether the key then has values that no client wrote, or loses its value without a delete. */
function changesByItself(request: ClientRequest): boolean {
  if (!isWrite(request)) return false;
  const isCounter = request.type === "update" && request.add !== undefined;
  const isExpiring = request.type === "update" && request.ttlMs !== undefined;
  return (
    isCounter || isExpiring || request.others?.some(({ ttlMs }) => ttlMs !== undefined) === true
  );
}

function isRecorded(request: ClientRequest): request is RecordedRequest {
  return request.type === "read" || isWrite(request);
}
