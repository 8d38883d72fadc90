/** Which jobs of the queue of files have failed. @see SPEC.md D-16 */
import type { FileJob } from "../meta.js";
import type { Draft } from "../state.js";

/** The uploads that must not be sent, because an earlier change of the members was rejected. */
export function barredUploads(draft: Draft): Set<FileJob> {
  const rejected = new Set(draft.list("rejected").map(({ serial }) => serial));
  const barred = draft.meta.files.filter(
    ({ type, isBarred, after }) =>
      type === "upload" && (isBarred || after.some((serial) => rejected.has(serial))),
  );
  return new Set(barred);
}

/** The jobs that the device has not given up. */
export function liveJobs(draft: Draft): FileJob[] {
  const barred = barredUploads(draft);
  return draft.meta.files.filter((job) => job.isFailed !== true && !barred.has(job));
}
