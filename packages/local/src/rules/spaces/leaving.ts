/**
 * A change that ends the user's right to write a space waits for their earlier uploads and deletes
 * of files there. The servers would refuse these afterwards.
 *
 * @see SPEC.md A-6
 */
import { isWeaker, memberOf, roleIn, spaceKeyOf } from "@vclock/protocol/internal";
import { liveJobs } from "../../device/files/failed.js";
import type { FileJob } from "../../device/meta.js";
import { isRestriction } from "./changes.js";
import type { Change, StateChanges } from "../../device/state.js";

/** The jobs that each such change waits for, by its serial. */
export function findAwaitedJobs(delta: StateChanges): Map<number, FileJob[]> {
  const awaited = new Map<number, FileJob[]>();
  if (delta.meta.files.length === 0) return awaited;
  const { user } = delta.meta.owner;
  const changes = delta.unsentAccessChanges().filter(({ key }) => memberOf(key) !== undefined);
  for (const change of changes.filter((each) => memberOf(each.key) === user && endsWriting(each))) {
    const space = spaceKeyOf(change.key)?.space;
    const isInSpace = ({ key }: { readonly key: string }): boolean =>
      spaceKeyOf(key)?.space === space;
    const later = changes.filter((each) => each.serial >= change.serial && isInSpace(each));
    // If Ann changes Bob's role after this change, her uploads wait for that (D-16), and that waits
    // for this one. So this one must not wait for the uploads, or none would ever be sent.
    if (later.some(({ key }) => key !== change.key)) continue;
    const jobs = liveJobs(delta).filter((job) => job.serial < change.serial && isInSpace(job.file));
    if (jobs.length > 0) awaited.set(change.serial, jobs);
  }
  return awaited;
}

function endsWriting(change: Change): boolean {
  const { value, group } = change;
  if (value === undefined || group[1] > 1 || isRestriction(change)) return false;
  return isWeaker(roleIn(value) ?? "none", "writer");
}
