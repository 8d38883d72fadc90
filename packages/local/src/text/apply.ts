/** Applies stored updates to a Yjs document, without side effects that would count as edits. */
import * as Y from "yjs";

/** Yjs sorts all its inputs for each step of a merge, so it gets only a few at a time. */
const MERGED_MAX = 16;

/** The documents that are getting stored updates. */
const applying = new WeakSet<Y.Doc>();

export function merge(values: readonly Uint8Array[]): Uint8Array {
  if (values.length <= MERGED_MAX) return Y.mergeUpdates([...values]);
  const groups: Uint8Array[] = [];
  for (let at = 0; at < values.length; at += MERGED_MAX)
    groups.push(merge(values.slice(at, at + MERGED_MAX)));
  return merge(groups);
}

/**
 * Applies updates that are in any order. One by one, that would take quadratic time: for each
 * update that comes too early, Yjs encodes again all that it has set aside.
 *
 * @param values can be decoded
 * @returns those that Yjs cannot apply
 */
export function applyValues(doc: Y.Doc, values: readonly Uint8Array[]): Set<Uint8Array> {
  // The largest is usually a snapshot, which is not worth encoding again.
  const [largest, ...others] = [...values].sort((a, b) => b.length - a.length);
  try {
    if (largest !== undefined) Y.applyUpdate(doc, largest);
    if (others.length > 0) Y.applyUpdate(doc, merge(others));
    if (largest !== undefined) retryHeldBack(doc);
    return new Set();
  } catch {
    return new Set(values.filter((value) => !tryApply(doc, value)));
  }
}

/**
 * Yjs can go on holding back content after the missing part has arrived, if two updates each have
 * content that the other needs.
 */
function retryHeldBack(doc: Y.Doc): void {
  const { pendingStructs } = doc.store;
  if (pendingStructs !== null) Y.applyUpdateV2(doc, pendingStructs.update);
}

/** @returns `false` if the value is not a valid update */
export function tryApply(doc: Y.Doc, value: Uint8Array): boolean {
  try {
    // Yjs would apply the start of a damaged update before it notices the damage.
    Y.decodeUpdate(value);
    Y.applyUpdate(doc, value);
    return true;
  } catch {
    return false;
  }
}

/**
 * Changes the app's document in one transaction, so that an editor draws once.
 *
 * After a remote change, Yjs deletes formatting marks that are redundant. That would be an edit of
 * a user who may only read. If it were made and not stored, the documents would drift apart. So it
 * is turned off, for which Yjs has no public switch.
 */
export function changeShown(doc: Y.Doc, origin: unknown, change: () => void): void {
  const keepMarks = (transaction: Y.Transaction): void => {
    // oxlint-disable-next-line no-underscore-dangle -- explained above
    if (transaction.origin === origin) transaction._needFormattingCleanup = false;
  };
  doc.on("afterTransaction", keepMarks);
  applying.add(doc);
  try {
    Y.transact(doc, change, origin, false);
  } finally {
    applying.delete(doc);
    doc.off("afterTransaction", keepMarks);
  }
}

/** Yjs also deletes redundant marks when an observer reads `event.delta`, as editors do. */
export function isTidying(transaction: Y.Transaction): boolean {
  const { doc, origin, beforeState, afterState, deleteSet } = transaction;
  if (origin !== null || !applying.has(doc)) return false;
  if ([...afterState].some(([client, clock]) => beforeState.get(client) !== clock)) return false;
  return [...deleteSet.clients].every(([client, ranges]) =>
    ranges.every(({ clock, len }) => {
      for (let at = clock; at < clock + len; at++) {
        const item = Y.getItem(doc.store, Y.createID(client, at));
        if (!(item.content instanceof Y.ContentFormat)) return false;
      }
      return true;
    }),
  );
}

/** Changes a document that only serves to compute updates. */
export function changeScratch(scratch: Y.Doc, change: () => void): void {
  scratch.transact((transaction) => {
    change();
    // Yjs tidies the formatting only after a remote change.
    transaction.local = true;
  });
}
