/** What is left of a record with an author after an admin's delete. @see SPEC.md A-8, C-6 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { AssembledRecord, RecordVersion } from "../records/layout.js";
import { splitRecord } from "../records/plan/split.js";
import type { RecordWrite, Requests } from "../records/plan/writes.js";
import { isMemberName } from "./keys.js";

/**
 * Finishes an admin's delete of another user's record, which the admin may not write back. If the
 * author has made the surviving edit, the author's device rescues the record. But no device knows
 * of a backend's edit, so that would stay as a fragment.
 *
 * @returns nothing unless all that is left is known to be from backends
 */
export function planFragmentDelete(now: AssembledRecord): Requests {
  const reads = [...now.reads.values()];
  const isOfBackend = ({ user }: RecordVersion): boolean =>
    user !== undefined && !isMemberName(user);
  if (now.state !== "broken" || !reads.every(({ versions }) => versions.every(isOfBackend)))
    return [];
  const writes = reads.map(({ key, versions }): RecordWrite => {
    const dots = versions.map(({ dot }) => dot);
    return { key, value: undefined, context: CausalContext.of(VersionVector.empty, dots) };
  });
  return splitRecord(writes);
}
