/** The steps that open and destroy a copy. @see SPEC.md D-7, D-14 */
import { CausalContext } from "@vclock/clock";
import { lostOf } from "./cut/lost.js";
import { failureOf } from "./failure.js";
import { firstMeta } from "./meta.js";
import { bytesOf, excessOf } from "./outbox/check.js";
import { repair } from "./outbox/restore.js";
import { separateUnsent } from "./outbox/merged.js";
import { reject } from "./outbox/outcome.js";
import { type Draft, groupsOf, NO_ROW } from "./state.js";

const DESTROYED_MAX = 8;

/** Upgrades the data of release 403efd15, and rejects changes that are too large to send. */
export function open(draft: Draft, valueBytesMax: number): void {
  const changes = draft.list("changes");
  const receipts = changes.flatMap(({ receipt }) => receipt ?? []);
  const confirmed = CausalContext.of(draft.meta.confirmed, receipts).ceiling();
  if (!confirmed.equals(draft.meta.confirmed)) draft.setMeta({ confirmed });
  for (const group of groupsOf(changes)) {
    const [first] = group;
    if (first.amount !== undefined && first.id === undefined)
      draft.setChange(first, { id: `${draft.meta.writer}.${first.serial}` });
    const excess = excessOf(bytesOf(group), valueBytesMax);
    if (excess !== undefined && first.receipt === undefined)
      reject(draft, group, failureOf(excess));
  }
  repair(draft);
  separateUnsent(draft);
}

/** How many changes, versions and files of the user exist only on this device. */
export function countUnsaved(draft: Draft): number {
  const lost = lostOf(draft).filter(({ isOwn }) => isOwn);
  const changes = draft.list("changes").filter(({ writeBack }) => writeBack?.by !== "bystander");
  return [changes, draft.list("rejected"), lost, draft.meta.files].flat().length;
}

/**
 * Replaces the copy with an empty one that names it, so that other tabs notice the destruction.
 * @param id random
 */
export function destroy(draft: Draft, id: string): void {
  const { destroyed, node } = draft.meta;
  for (const key of draft.keys()) draft.setRow(key, NO_ROW);
  draft.meta = { ...firstMeta(id), destroyed: [...destroyed, node].slice(-DESTROYED_MAX) };
  draft.purges = true;
}
