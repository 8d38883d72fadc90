/** The edits that were rejected because the app discarded an earlier one. @see SPEC.md T-1 */
import { join } from "@vclock/sdk/internal";
import * as Y from "yjs";
import type { RejectedChange } from "../api.js";
import { isBytes, nameOf, tryApply } from "./updates.js";

export function isDependent({ error }: RejectedChange): boolean {
  return error.detail === "earlier-discarded";
}

/**
 * Puts such edits back into a document.
 *
 * @returns those that it cannot show, because it lacks the discarded edit
 */
export function applyDependents(
  doc: Y.Doc,
  prefix: string,
  changes: readonly RejectedChange[],
  origin: unknown,
): RejectedChange[] {
  const byId = new Map<string | undefined, RejectedChange[]>();
  for (const change of changes) {
    const id = nameOf(prefix, change.key)?.id;
    byId.set(id, [...(byId.get(id) ?? []), change]);
  }
  if (byId.size === 0) return [];
  // Yjs applies the deletions of an update even if it sets the rest aside, so try each on a copy.
  const scratch = new Y.Doc();
  Y.applyUpdate(scratch, Y.encodeStateAsUpdate(doc));
  const stuck: RejectedChange[] = [];
  for (const parts of byId.values()) {
    const update = updateOf(prefix, parts);
    if (update === undefined || !tryApply(scratch, update, undefined)) continue;
    if (hasAll(scratch, update)) Y.applyUpdate(doc, update, origin);
    else stuck.push(...parts);
  }
  return stuck;
}

/** `undefined` for the remaining parts of the discarded update itself. */
function updateOf(prefix: string, parts: readonly RejectedChange[]): Uint8Array | undefined {
  const values = parts.map(({ value }) => value).filter(isBytes);
  const count = nameOf(prefix, parts[0]?.key ?? "")?.count ?? 1;
  if (values.length < count) return undefined;
  return count === 1 ? Y.mergeUpdates(values) : join(values);
}

/** Yjs sets aside what builds on an update that the document lacks. */
function hasAll(doc: Y.Doc, update: Uint8Array): boolean {
  const ends = [...Y.parseUpdateMeta(update).to];
  return ends.every(([client, clock]) => Y.getState(doc.store, client) >= clock);
}
