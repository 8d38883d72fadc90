/** Which jobs of the queue of files have failed. @see SPEC.md D-16 */
import type { FileJob } from "../meta.js";
import type { StateChanges } from "../state.js";

/** The uploads that must not be sent, because an earlier change of the members was rejected. */
export function barredUploads(delta: StateChanges): Set<FileJob> {
  // Listing the rejected changes costs as much as the outbox is long.
  const isNeeded = delta.meta.files.some(({ after }) => after.length > 0);
  const rejected = new Set(isNeeded ? delta.list("rejected").map(({ serial }) => serial) : []);
  const barred = delta.meta.files.filter(
    ({ type, isBarred, after }) =>
      type === "upload" && (isBarred || after.some((serial) => rejected.has(serial))),
  );
  return new Set(barred);
}

/** The jobs that the device has not given up. */
export function liveJobs(delta: StateChanges): FileJob[] {
  const barred = barredUploads(delta);
  return delta.meta.files.filter((job) => job.isFailed !== true && !barred.has(job));
}
