/** Refuses at the call what could never be sent. @see SPEC.md D-7 */
import { ENTRY_CHANGES_MAX, requestFrameBytesMax, utf8Length } from "@vclock/protocol";
import { BadRequestError, StoreFullError, TooLargeError } from "@vclock/sdk";
import { checkDistinct } from "@vclock/sdk/internal";
import type { StateChanges, Edit } from "../state.js";
import { readInteger, versionsOf } from "../view.js";

/** The receipt of a push counts as one more change. */
export const PUSH_CHANGES_MAX: number = ENTRY_CHANGES_MAX - 1;
/** The estimated size of a change's context. */
export const CONTEXT_BYTES = 64;
/** The limit for pending and rejected changes together. */
const OUTBOX_MAX = 100_000;
/** The minimum size of a change in a request, apart from its key and its value. */
const CHANGE_BYTES_MIN = 8;

/** @throws {VclockError} */
export function checkEdits(
  delta: StateChanges,
  edits: readonly Edit[],
  valueBytesMax: number,
): void {
  checkGroupSize(edits.length);
  checkDistinct(edits.map(({ key }) => key));
  const excess = findSizeError(bytesOf(edits), valueBytesMax);
  if (excess !== undefined) throw excess;
  const frees = edits.every(({ value, amount }) => (value ?? amount) === undefined);
  checkRoom(delta.base, 1, frees);
  for (const { key, amount, atMs } of edits) {
    const versions = amount === undefined ? [] : versionsOf(delta.meta, delta.row(key), atMs);
    if (versions.length > 0 && versions.every(({ value }) => readInteger(value) === undefined))
      throw notCounter(key);
  }
}

/** @throws {TooLargeError} unless so many keys can be one atomic group */
export function checkGroupSize(keys: number): void {
  if (keys > PUSH_CHANGES_MAX)
    throw new TooLargeError(`${keys} keys in one call; at most ${PUSH_CHANGES_MAX}`);
}

/**
 * For how many more keys the outbox has room.
 * @param areDeletes deletes have a higher limit, so that they can replace pending changes
 */
export function countRoom(state: StateChanges["base"], areDeletes: boolean): number {
  return (areDeletes ? 2 : 1) * OUTBOX_MAX - state.pendingCount - state.rejectedCount;
}

/** @throws {StoreFullError} unless the outbox has room for so many more keys */
export function checkRoom(state: StateChanges["base"], keys: number, areDeletes: boolean): void {
  const room = countRoom(state, areDeletes);
  if (keys <= room) return;
  const [message, hint] =
    room > 0
      ? [
          `The call changes at least ${keys} keys, but only ${room} more can wait for the servers`,
          "Split it, and await local.synced() between the parts.",
        ]
      : [
          `${OUTBOX_MAX} changes are waiting`,
          "Wait until they are synced, or discard the rejected ones.",
        ];
  throw new StoreFullError(message, { detail: "device-full", hint });
}

/**
 * The minimum size of a request with these edits. Their contexts are known only when it is sent.
 */
export function bytesOf(edits: readonly Pick<Edit, "key" | "value">[]): number {
  return edits.reduce(
    (sum, { key, value }) => sum + CHANGE_BYTES_MIN + utf8Length(key) + (value?.bytes.length ?? 0),
    0,
  );
}

/** Whether a request with these edits, and contexts of the usual size, is within the limits. */
export function fitsOneRequest(
  edits: readonly Pick<Edit, "key" | "value">[],
  valueBytesMax: number,
): boolean {
  const bytes = bytesOf(edits) + CONTEXT_BYTES * edits.length;
  return edits.length <= PUSH_CHANGES_MAX && bytes <= requestFrameBytesMax(valueBytesMax);
}

/** The error for a request that is too long for the servers. */
export function findSizeError(bytes: number, valueBytesMax: number): TooLargeError | undefined {
  const bytesMax = requestFrameBytesMax(valueBytesMax);
  if (bytes <= bytesMax) return undefined;
  const hint = "Split them over several calls.";
  return new TooLargeError(`${bytes} bytes change together; at most ${bytesMax}`, { hint });
}

export function notCounter(key: string): BadRequestError {
  const message = `${JSON.stringify(key)} has a value that is not an integer`;
  return new BadRequestError(message, { detail: "not-a-counter" });
}
