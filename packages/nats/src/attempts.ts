/** Repeats requests to NATS while its servers are out of reach, start, or elect a leader. */
import { setTimeout as delay } from "node:timers/promises";
import { JetStreamApiCodes, JetStreamApiError, type StreamInfo } from "@nats-io/jetstream";
import { errors, RequestError } from "@nats-io/transport-node";
import { LogRewoundError, NatsRefusedError, NatsUnavailableError, SiteError } from "./errors.js";

/**
 * Servers of NATS elect a leader after 4 to 9 seconds. On a slow machine, the first elections may
 * fail.
 */
const WAIT_MS = 60_000;
const RETRY_MS = 100;
/** How long requests may fail before `onWait` is called. */
const UNREPORTED_MS = 2_000;
/**
 * Temporary JetStream errors besides status 503: too few servers are up for a new stream, or the
 * servers of a stream are down.
 */
const PASSING: ReadonlySet<number> = new Set([10_005, 10_118]);
/** Errors of the system if no server listens. Those of certificates have other codes. */
const NETWORK = /^(?:ECONN|EHOST|ENET|EPIPE|ETIMEDOUT|ENOTFOUND|EAI_AGAIN)/;
/**
 * What the client of NATS says if the connection is closed at once, as a proxy does without a
 * server.
 */
const CLOSED = /undefined error/;

/** How long to wait for NATS: see `SiteOptions`. */
interface Patience {
  readonly waitMs?: number | undefined;
  readonly onWait?: ((error: NatsUnavailableError) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Makes a request, and may repeat it. */
export type Attempts = <T>(request: () => Promise<T>) => Promise<T>;

/** Retries read-only or idempotent requests, with one deadline for all of them. */
export function attemptsWithin({ waitMs = WAIT_MS, onWait, signal }: Patience = {}): Attempts {
  const beganMs = performance.now();
  let isReported = false;
  const failed = async (error: NatsUnavailableError): Promise<void> => {
    const waitedMs = performance.now() - beganMs;
    if (waitedMs > waitMs) throw error;
    if (!isReported && waitedMs > UNREPORTED_MS) {
      isReported = true;
      onWait?.(error);
    }
    await delay(RETRY_MS, undefined, { signal });
  };
  return (request) => repeat(request, failed);
}

/**
 * Repeats a request that changes nothing, or that may be made twice.
 *
 * @param failed waits for the next attempt, or throws; by default, there is no end
 * @throws {NatsRefusedError} if another attempt would not help
 */
export async function repeat<T>(
  request: () => Promise<T>,
  failed: (error: NatsUnavailableError) => Promise<void> = () => delay(RETRY_MS),
): Promise<T> {
  for (;;) {
    try {
      return await request();
    } catch (cause) {
      if (!isPassing(cause)) throw cause instanceof SiteError ? cause : refusal(cause);
      await failed(cause instanceof NatsUnavailableError ? cause : silence(cause));
    }
  }
}

/** Whether the same request may succeed later. */
function isPassing(error: unknown): boolean {
  if (error instanceof NatsUnavailableError) return isUnreachable(error.cause);
  if (error instanceof JetStreamApiError) return error.status === 503 || PASSING.has(error.code);
  const cause = error instanceof RequestError ? error.cause : error;
  return !(
    cause instanceof errors.ClosedConnectionError ||
    cause instanceof errors.PermissionViolationError ||
    cause instanceof LogRewoundError ||
    cause instanceof TypeError
  );
}

/** Whether a connection failed because no server listens yet, and not because of its settings. */
function isUnreachable(error: unknown): boolean {
  if (error instanceof errors.TimeoutError) return true;
  if (!(error instanceof Error)) return false;
  const { code } = (error.cause ?? error) as NodeJS.ErrnoException;
  // oxlint-disable-next-line vclock/no-error-text -- an error of the NATS client
  return code === undefined ? CLOSED.test(error.message) : NETWORK.test(code);
}

function refusal(cause: unknown): NatsRefusedError {
  return new NatsRefusedError(`NATS refused a request: ${reasonOf(cause)}`, { cause });
}

function silence(cause: unknown): NatsUnavailableError {
  return new NatsUnavailableError(`JetStream does not answer: ${reasonOf(cause)}`, { cause });
}

/**
 * Why a request to JetStream failed. If no server takes it, the client of NATS says that JetStream
 * is not enabled.
 */
export function reasonOf(error: unknown): string {
  if (isUnheard(error)) return "no majority of its servers is up, or it is not enabled";
  return error instanceof Error ? error.message : String(error);
}

/** Whether a request failed with "no responders": no server subscribes to its subject. */
export function isUnheard(error: unknown): boolean {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof RequestError && cause.isNoResponders();
}

/** Whether a request failed because there is no such stream. */
export function isNoStream(error: unknown): boolean {
  return error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound;
}

/**
 * Whether a stream has a leader. A response alone does not show that: without a leader, the
 * stream's other servers respond.
 */
export function hasLeader(info: StreamInfo | undefined): boolean {
  return info !== undefined && (info.cluster === undefined || Boolean(info.cluster.leader));
}
