/** Puts rejected edits back into a document, and stores them again. @see SPEC.md T-1 */
import { join } from "@vclock/sdk/internal";
import * as Y from "yjs";
import type { Local, RejectedChange } from "../api.js";
import { foundationOf, groupBy } from "../foundation/index.js";
import { applyValues, changeShown, merge, tryApply } from "./apply.js";
import { rejectedOf, updatesIn, storeAgain, storeMissing } from "./set-aside.js";
import { isBytes, nameOf, transactAside } from "./updates.js";

/** @param origin of the changes to the document */
export function retryRejected(
  local: Local,
  prefix: string,
  doc: Y.Doc,
  origin: unknown,
): Promise<void> {
  return transactAside(foundationOf(local), prefix, async (transaction) => {
    const rejected = await rejectedOf(local, prefix);
    const refused = rejected.filter((change) => !isDependent(change));
    const dependents = rejected.filter(isDependent);
    const values = updatesIn(local, prefix, refused).map(({ value }) => value);
    let stuck = new Set<RejectedChange>();
    changeShown(doc, origin, () => {
      applyValues(doc, values);
      stuck = new Set(applyDependents(doc, prefix, dependents));
    });
    await storeAgain(transaction, prefix, refused);
    // This also stores the discarded edit again, if the document still has it.
    if (dependents.length > 0) await storeMissing(local, transaction, prefix, doc);
    const retried = rejected.filter((change) => !stuck.has(change));
    await Promise.all(retried.map(({ id }) => local.discard(id)));
  });
}

/** Whether an edit was rejected because the app discarded an earlier one. */
export function isDependent({ error }: RejectedChange): boolean {
  return error.detail === "earlier-discarded";
}

/**
 * Puts such edits back into a document.
 *
 * @returns those that it cannot show, because it lacks the discarded edit
 */
function applyDependents(
  doc: Y.Doc,
  prefix: string,
  changes: readonly RejectedChange[],
): RejectedChange[] {
  const byId = groupBy(changes, ({ key }) => nameOf(prefix, key)?.id);
  if (byId.size === 0) return [];
  // Yjs applies the deletions of an update even if it sets the rest aside, so try each on a copy.
  const scratch = new Y.Doc();
  Y.applyUpdate(scratch, Y.encodeStateAsUpdate(doc));
  const stuck: RejectedChange[] = [];
  for (const parts of byId.values()) {
    const update = updateOf(prefix, parts);
    if (update === undefined || !tryApply(scratch, update)) continue;
    if (hasAll(scratch, update)) Y.applyUpdate(doc, update);
    else stuck.push(...parts);
  }
  return stuck;
}

/** `undefined` for the remaining parts of the discarded update itself. */
function updateOf(prefix: string, parts: readonly RejectedChange[]): Uint8Array | undefined {
  const values = parts.map(({ value }) => value).filter(isBytes);
  const count = nameOf(prefix, parts[0]?.key ?? "")?.count ?? 1;
  if (values.length < count) return undefined;
  return count === 1 ? merge(values) : join(values);
}

/** Yjs sets aside what builds on an update that the document lacks. */
function hasAll(doc: Y.Doc, update: Uint8Array): boolean {
  const ends = [...Y.parseUpdateMeta(update).to];
  return ends.every(([client, clock]) => Y.getState(doc.store, client) >= clock);
}
