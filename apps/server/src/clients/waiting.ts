/** A request that waits for its reply, and how long it may. */
import type { VersionVector } from "@vclock/clock";
import type { ClientRequest } from "@vclock/protocol";
import { withTimeLeft } from "@vclock/protocol/internal";
import type { ClientHandle } from "@vclock/replica";
import type { Pool } from "./pool.js";
import type { Stream } from "./stream.js";

export interface Waiting {
  /** As the client sent it, with its timeout capped. In a stream, that for the next reply. */
  request: ClientRequest;
  readonly at: VersionVector | undefined;
  since: number;
  stream: Stream | undefined;
  /** Where it is counted. */
  readonly pool: Pool | undefined;
  readonly requestBytes: number;
  /** The memory that is reserved for its reply. */
  replyBytes: number;
  /** Under this handle, the replica gets the steps of a request that needs a role in a space. */
  check: ClientHandle | undefined;
  /**
   * Cancels the wait. Set only while the request waits outside the replica: for the rate limit,
   * memory, credit or trace events.
   */
  giveUp: (() => void) | undefined;
}

export function endWait(waiting: Waiting): void {
  waiting.giveUp?.();
  waiting.giveUp = undefined;
}

/** Caps the timeout and the wait of a request at the server's maximum. */
export function capped(request: ClientRequest, msMax: number): ClientRequest {
  const timed =
    "timeoutMs" in request && request.timeoutMs > msMax
      ? { ...request, timeoutMs: msMax }
      : request;
  return "waitMs" in timed && timed.waitMs > msMax ? { ...timed, waitMs: msMax } : timed;
}

/** The remaining timeout of a request, counted from its arrival. */
export function leftMs({ request, since }: Waiting): number {
  return "timeoutMs" in request ? request.timeoutMs - (performance.now() - since) : 0;
}

export function timeLeft(waiting: Waiting): ClientRequest {
  return withTimeLeft(waiting.request, leftMs(waiting));
}
