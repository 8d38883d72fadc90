import { totalmem } from "node:os";
import { REPLY_FRAME_BYTES_MAX } from "@vclock/protocol";
import type { Tuning } from "@vclock/replica";

/** Limits on connections, requests and buffers. Sizes are bytes, times are milliseconds. */
export interface Limits {
  /**
   * Clients connected at once, and as many streams of `/v1/changes`; one more is refused. Each
   * costs a file descriptor and a few kilobytes.
   */
  readonly clientsMax: number;
  /**
   * Accepted connections that have not sent their hello. Beyond this number, the oldest is closed.
   * After a restart, a server accepts thousands of devices per second, and each needs a round trip
   * for its hello.
   */
  readonly strangersMax: number;
  /** How long a connection may take to send its hello. */
  readonly helloTimeoutMs: number;
  /** How long a peer may take to accept a connection. */
  readonly connectTimeoutMs: number;
  /**
   * Requests of one client that wait for their replies; further ones are not read from its socket
   * until one is answered.
   */
  readonly requestsPerClientMax: number;
  /** Bytes waiting for a client to read them, beyond which its requests are not read either. */
  readonly clientBufferPauseBytes: number;
  /**
   * Bytes waiting for a client to read them, beyond which it is disconnected. One reply always
   * fits.
   */
  readonly clientBufferBytesMax: number;
  /**
   * Bytes of requests in flight and of unread replies, of all clients on both ports; a request
   * without room waits. A read of several keys may take a quarter. An eighth of the memory that the
   * process may use, by default.
   */
  readonly clientBytesMax: number;
  /** The longest that a request waits, whatever its timeout. */
  readonly requestMsMax?: number;
  /**
   * Bytes waiting for a peer to read them, beyond which it is disconnected; it catches up by
   * pulling. One message always fits.
   */
  readonly peerBufferBytesMax: number;
  /**
   * How long bytes may wait for a reader that takes none of them, and an HTTP body for memory. A
   * WebSocket is pinged after 2.5 times as much silence, and closed after 5 times.
   */
  readonly stallMs: number;
  /**
   * The wait before a peer is dialled again: doubles from `backoffMinMs` to `backoffMaxMs`, less a
   * random part of up to half.
   */
  readonly backoffMinMs: number;
  readonly backoffMaxMs: number;
  /**
   * How long `stop` gives clients to get their replies and move to other servers. Idle clients take
   * a tenth of a second.
   */
  readonly stopGraceMs: number;
}

export const REQUEST_MS_MAX = 300_000;

/** For a few thousand clients and a handful of peers. */
export const DEFAULT_LIMITS: Limits = {
  clientsMax: 8_192,
  strangersMax: 2_048,
  helloTimeoutMs: 5_000,
  connectTimeoutMs: 2_000,
  requestsPerClientMax: 128,
  clientBufferPauseBytes: 1 << 20,
  clientBufferBytesMax: 256 << 20,
  clientBytesMax: clientBytesOf(),
  requestMsMax: REQUEST_MS_MAX,
  peerBufferBytesMax: 64 << 20,
  stallMs: 10_000,
  backoffMinMs: 100,
  backoffMaxMs: 2_000,
  stopGraceMs: 5_000,
};

export function watchesMaxOf({ watchesMax, waitingRequestsMax }: Tuning): number {
  return watchesMax || Math.ceil(waitingRequestsMax / 4);
}

/**
 * The tuning that a server gives its replica. The admission limits the requests of each user, so
 * the replica's own limit leaves room for the reserve, and as much again for the requests of other
 * servers. Only the admission limits watches.
 */
export function replicaTuning({
  limits,
  tuning,
}: {
  readonly limits: Limits;
  readonly tuning: Tuning;
}): Tuning & { readonly replyBytesMax: number } {
  const { waitingRequestsMax, replyBytesMax = REPLY_FRAME_BYTES_MAX } = tuning;
  return {
    ...tuning,
    waitingRequestsMax: Math.min(4 * waitingRequestsMax, Number.MAX_SAFE_INTEGER),
    watchesMax: Number.MAX_SAFE_INTEGER,
    replyBytesMax: Math.min(replyBytesMax, Math.floor(limits.clientBytesMax / 4)),
  };
}

/**
 * An eighth of the memory that this process may use, including the limits of its container. A
 * request is held several times while it is decoded, written and replicated.
 */
export function clientBytesOf(memoryBytes: number = memoryOfProcess()): number {
  return Math.floor(memoryBytes / 8);
}

function memoryOfProcess(): number {
  // Without a limit, Node gives 0 or a number beyond any machine's memory.
  return Math.min(process.constrainedMemory() || Infinity, totalmem());
}
