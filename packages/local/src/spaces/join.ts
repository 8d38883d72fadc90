/** The calls that wait for a server. @see SPEC.md */
import { isMemberName, JOIN, MEMBERS, spaceKeyOf } from "@vclock/protocol/internal";
import { AbortedError, ClosedError, NotAllowedError, StoreFullError } from "@vclock/sdk";
import { onAbort } from "@vclock/sdk/internal";
import { failureOf, getChannel, needsOtherWorker, type Outcome } from "../foundation/index.js";
import type { Link } from "./link.js";
import { type SpaceParts, write } from "./parts.js";

const POLL_MS = 100;
const WORKER_POLL_MS = 1_000;

/** The name that the servers have given the user. */
export async function userOf(parts: SpaceParts, signal: AbortSignal | undefined): Promise<string> {
  const name = (): string => parts.foundation.user ?? "";
  if (!isMemberName(name())) await sync(parts, signal, () => isMemberName(name()));
  if (isMemberName(name())) return name();
  const message = "Only a user who has signed in through an issuer can have spaces";
  throw new NotAllowedError(message, { detail: "not-signed-in" });
}

/** Whether a new device still waits for the user's list of spaces. */
export function isListLoading({ foundation, local, list }: SpaceParts): boolean {
  const states = [...local.prefixes].filter(([prefix]) => list.prefix.startsWith(prefix));
  return foundation.hasServers && states.some(([, state]) => state === "loading");
}

export async function listArrived(
  parts: SpaceParts,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { foundation, local } = parts;
  const isLoading = (): boolean => isListLoading(parts);
  const signals = [foundation.closed, ...(signal ? [signal] : [])];
  const ends: (() => void)[] = [];
  await new Promise<void>((resolve) => {
    if (!isLoading() || signals.some(({ aborted }) => aborted)) return resolve();
    ends.push(...signals.map((each) => onAbort(each, resolve)));
    ends.push(local.onEvent(() => isLoading() || resolve()));
  });
  for (const end of ends) end();
  if (foundation.closed.aborted) throw new ClosedError("The local copy is closed");
  throwIfAborted(signal);
}

function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted)
    throw new AbortedError("The caller aborted the wait", { cause: signal.reason });
}

/**
 * A push that was sent cannot be taken back, and later edits wait behind it. So in a site, a join
 * starts only when the worker of its space has answered. A denial is an answer too.
 */
export async function workerAnswered(
  parts: SpaceParts,
  space: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { foundation } = parts;
  // The wait after the request reports any error.
  if (foundation.parts === undefined) await sync(parts, signal, () => true).catch(failureOf);
  const key = space + MEMBERS + foundation.user;
  const read = { type: "read", key, consistency: "one", session: undefined } as const;
  while ((foundation.parts?.count ?? 1) > 1) {
    const reply = getChannel(foundation).request(read, { owner: {}, signal });
    const failure = await reply.then(() => undefined, failureOf);
    if (failure === undefined || !needsOtherWorker(failure)) break;
    const ends: ((() => void) | undefined)[] = [];
    await new Promise<void>((resolve) => {
      ends.push(foundation.after(WORKER_POLL_MS, resolve), signal && onAbort(signal, resolve));
    });
    for (const end of ends) end?.();
  }
  throwIfAborted(signal);
}

/**
 * The request goes through the outbox, so that it gets a receipt and the session covers it.
 * @param onLate called if the servers accept the request after the signal has ended the wait
 */
export async function askToJoin(
  parts: SpaceParts,
  { space, secret }: Link,
  signal: AbortSignal | undefined,
  onLate: () => Promise<unknown>,
): Promise<void> {
  const { foundation, local } = parts;
  const key = space + JOIN;
  let outcome = { type: "stored" } as Outcome;
  let isAbandoned = false;
  const finishLate = (): Promise<unknown> =>
    outcome.type === "confirmed" ? onLate() : discardRejected(parts, key);
  const onOutcome = (next: Outcome): void => {
    outcome = next;
    if (isAbandoned) queueMicrotask(() => void finishLate().catch(failureOf));
  };
  await write(parts, [[key, secret]], { onOutcome });
  try {
    await sync(parts, signal, () => outcome.type !== "stored" || needsRoom(parts, space));
  } catch (error) {
    if (!signal?.aborted) throw error;
    isAbandoned = outcome.type === "stored";
    if (isAbandoned) {
      // This fails for a request that a server may have applied.
      for (const { id } of foundation.unconfirmed(key)) local.discard(id).catch(failureOf);
      throw error;
    }
  }
  const waiting = outcome.type === "stored" ? foundation.unconfirmed(key) : [];
  // The servers may accept one before it is discarded.
  for (const { id } of waiting) await local.discard(id).catch(failureOf);
  await discardRejected(parts, key);
  if (outcome.type === "confirmed") return;
  if (waiting.length > 0) {
    const hint = "Delete some of the user's data, and open the link again.";
    throw new StoreFullError("Cannot join: the user's quota is full", { detail: "quota", hint });
  }
  if (outcome.type === "lost") throw new AbortedError("The request to join was discarded");
  if (outcome.type !== "rejected") return;
  // This is how servers tell an owner that there is no need to join.
  const isOwner = foundation.user === spaceKeyOf(space)?.owner;
  if (isOwner && outcome.error.code === "VC_BAD_REQUEST") return;
  throw new NotAllowedError(`Cannot join: ${outcome.error.message}`, { detail: "no-permission" });
}

async function discardRejected({ local }: SpaceParts, key: string): Promise<void> {
  for (const rejected of await local.rejected())
    if (rejected.key === key) await local.discard(rejected.id);
}

/**
 * Waits like `synced`. But other changes can be stuck for days, as at the quota, and another space
 * can wait for its worker. Then it waits only for a condition.
 */
export async function sync(
  { foundation, local }: SpaceParts,
  signal: AbortSignal | undefined,
  isEnough: () => boolean,
): Promise<void> {
  const wait = new AbortController();
  let cancelPoll: (() => void) | undefined;
  const check = (): void => {
    cancelPoll?.();
    const { online, error, pending, unreachable } = local.status;
    const isStuck = unreachable !== undefined || (error !== undefined && pending > 0);
    if (wait.signal.aborted || !online || !isStuck) return;
    if (isEnough()) wait.abort();
    else cancelPoll = foundation.after(POLL_MS, check);
  };
  const ends = [local.onEvent(check), signal && onAbort(signal, () => wait.abort(signal.reason))];
  if (signal?.aborted) wait.abort(signal.reason);
  check();
  try {
    await foundation.synced(wait.signal);
  } catch (error) {
    if (!(error instanceof AbortedError) || signal?.aborted) throw error;
  } finally {
    wait.abort();
    for (const end of [...ends, cancelPoll]) end?.();
  }
}

/** A join cannot pass the user's own leaving, because that would undo it. */
function needsRoom({ foundation, local }: SpaceParts, space: string): boolean {
  const isLeaving = foundation.unconfirmed(space + MEMBERS + foundation.user).length > 0;
  if (isLeaving) return local.status.error?.detail === "quota";
  return foundation.unconfirmed(space + JOIN).some(({ isAtQuota }) => isAtQuota);
}
