/** The steps that open and destroy a copy. @see SPEC.md D-7, D-14 */
import { CausalContext } from "@vclock/clock";
import { failureOf } from "./failure.js";
import { firstMeta } from "./meta.js";
import { bytesOf, findSizeError } from "./outbox/check.js";
import { repair } from "./outbox/restore.js";
import { separateUnsent } from "./outbox/merged.js";
import { rejectWithDependents } from "./outbox/outcome.js";
import { type StateChanges, groupsOf, NO_ROW } from "./state.js";

const DESTROYED_MAX = 8;

/** Upgrades the data of release 403efd15, and rejects changes that are too large to send. */
export function open(delta: StateChanges, valueBytesMax: number): void {
  const changes = delta.list("changes");
  const receipts = changes.flatMap(({ receipt }) => receipt ?? []);
  const confirmed = CausalContext.of(delta.meta.confirmed, receipts).ceiling();
  if (!confirmed.equals(delta.meta.confirmed)) delta.setMeta({ confirmed });
  for (const [first] of groupsOf(changes))
    if (first.amount !== undefined && first.id === undefined)
      delta.setChange(first, { id: `${delta.meta.writer}.${first.serial}` });
  for (const group of groupsOf(changes)) {
    const excess = findSizeError(bytesOf(group), valueBytesMax);
    if (excess !== undefined && group[0].receipt === undefined)
      rejectWithDependents(delta, [group], failureOf(excess));
  }
  repair(delta);
  separateUnsent(delta);
}

/**
 * Replaces the copy with an empty one that names it, so that other tabs notice the destruction.
 * @param id random
 */
export function destroy(delta: StateChanges, id: string): void {
  const { destroyed, node } = delta.meta;
  for (const key of delta.keys()) delta.setRow(key, NO_ROW);
  const first = firstMeta(id, delta.rules.firstMeta);
  delta.meta = { ...first, destroyed: [...destroyed, node].slice(-DESTROYED_MAX) };
  delta.purges = true;
}
