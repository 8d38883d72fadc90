/**
 * Replaces the pending updates of a document by their net effect. The outbox cannot do that,
 * because to the outbox an update that deletes text is just one more key.
 *
 * @see SPEC.md T-3
 */
import { remove } from "@vclock/sdk";
import * as Y from "yjs";
import type { Local, PendingChange } from "../api.js";
import {
  type Foundation,
  foundationOf,
  type Transaction,
  type Write,
} from "../foundation/index.js";
import { deletesOf } from "./compactor.js";
import {
  applyAll,
  bytesOf,
  condense,
  isConfirmed,
  isWrittenBy,
  MERGED,
  nameOf,
  readUpdates,
  split,
  type StoredUpdate,
  transactAside,
  type Updates,
  writeOf,
} from "./updates.js";

/** Below the quota, resending confirmed text must save this share of what is sent. */
const WHOLE_GAIN = 1 / 4;

/** An update that can take the place of the pending ones. */
interface NetUpdate {
  /** Its atomic groups. */
  readonly groups: readonly (readonly Write[])[];
  readonly savedBytes: number;
}

/**
 * Stores the net update first, and then withdraws the others. So a crash loses nothing.
 *
 * @param doc its content is not used
 * @returns whether it has replaced all of them, which it does only if that saves room
 */
export function mergePending(local: Local, prefix: string, doc: Y.Doc): Promise<boolean> {
  return transactAside(foundationOf(local), prefix, async (transaction) => {
    const hadDeletes = (await changesOf(local, prefix)).some(isDelete);
    const isMerged = await mergeOnce(local, transaction, prefix, doc);
    // Discarding an earlier net update brings back the confirmed keys that it had replaced.
    if (isMerged && hadDeletes) await mergeOnce(local, transaction, prefix, doc);
    return isMerged;
  });
}

async function mergeOnce(
  local: Local,
  transaction: Transaction,
  prefix: string,
  doc: Y.Doc,
): Promise<boolean> {
  // Listed first, so that each of these changes is part of what is read next.
  const changes = await changesOf(local, prefix);
  if (changes.length === 0) return false;
  const updates = await readUpdates(transaction, prefix, new Y.Doc());
  const { pending } = updates;
  const { groups, savedBytes } = netUpdateOf(local, prefix, updates, doc, changes.some(isDelete));
  // Release c9607f31 puts snapshots into the outbox. Their deletes hide what makes them redundant.
  const mayHaveSnapshot =
    changes.some(isDelete) && !changes.some(({ key }) => key.startsWith(prefix + MERGED));
  if (pending.length === 0 || (savedBytes <= 0 && !mayHaveSnapshot)) return false;
  await Promise.all(groups.map((group) => transaction.write(group)));

  const keys = new Set(pending.flatMap(({ entries }) => entries.map(({ key }) => key)));
  const ids = changes.filter(({ key }) => keys.has(key)).map(({ id }) => id);
  // If some of them stay, Yjs ignores what it gets twice.
  const areGone = await foundationOf(local).withdraw(ids);
  const orphans = pending.flatMap((update) => orphansOf(foundationOf(local), update));
  await Promise.all(orphans.map((key) => transaction.write([[key, remove]])));
  return areGone;
}

async function changesOf(local: Local, prefix: string): Promise<PendingChange[]> {
  return (await local.pending()).filter(({ key }) => nameOf(prefix, key) !== undefined);
}

function isDelete({ type }: PendingChange): boolean {
  return type === "delete";
}

/** @param hasDeletes whether the outbox deletes keys of the document, as a net update may */
function netUpdateOf(
  local: Local,
  prefix: string,
  { confirmed, pending }: Updates,
  { gc, gcFilter }: Y.Doc,
  hasDeletes: boolean,
): NetUpdate {
  const foundation = foundationOf(local);
  const own = confirmed.filter((each) => isWrittenBy(each, foundation.user));
  const scratch = new Y.Doc({ gc, gcFilter });
  applyAll(scratch, confirmed);
  const beforePending = Y.encodeStateVector(scratch);
  applyAll(scratch, pending);

  const ofPending = Y.encodeStateAsUpdate(scratch, beforePending);
  const narrow = {
    groups: split(prefix, ofPending, MERGED).map((part) => [writeOf(prefix, part)]),
    savedBytes: bytesOf(pending) - ofPending.length,
  };
  // If the user has deleted confirmed text, its room is freed only with the keys that hold it. What
  // replaces them must not rely on other users' keys, which those users may be replacing too.
  const whole = condense(scratch, [...own, ...pending]);
  const group = [
    ...split(prefix, whole, MERGED).map((part) => writeOf(prefix, part)),
    ...deletesOf(own.flatMap(({ entries }) => entries)),
  ];
  const wide = { groups: [group], savedBytes: bytesOf([...own, ...pending]) - whole.length };
  // The narrow one would undo the deletes, and then be replaced by a wide one again.
  if (hasDeletes && pending.length === 1 && wide.savedBytes <= 0) return wide;
  const gainMin = local.status.error?.detail === "quota" ? 0 : WHOLE_GAIN * whole.length;
  return wide.savedBytes > narrow.savedBytes + gainMin && foundation.fitsOneRequest(group)
    ? wide
    : narrow;
}

/** The parts that are left of a withdrawn update that was sent in part. */
function orphansOf(foundation: Foundation, { entries }: StoredUpdate): string[] {
  const left = entries.map(({ key }) => key).filter((key) => foundation.peek(key).length > 0);
  return left.length < entries.length || entries.some(isConfirmed) ? left : [];
}
