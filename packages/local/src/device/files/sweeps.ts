/**
 * A chunk can appear after its file was deleted: its request was late, or its server was
 * partitioned. So the device repeats each delete a few times. The app does not see that.
 *
 * @see SPEC.md D-16
 */
import type { FileJob, FileSweep, Meta } from "../meta.js";
import type { Draft } from "../state.js";

const DAY_MS = 86_400_000;
/** The pause before each round. Round 0 is the first delete. */
const PAUSES_MS = [0, 60_000, DAY_MS, 7 * DAY_MS];
const SWEEPS_MAX = 200;

/** The servers may have been restored in order to undo a delete, so a reset ends all sweeps. */
export function sweepsOf({ fileSweeps = [], resets }: Meta): FileSweep[] {
  return fileSweeps.filter((sweep) => sweep.resets === resets);
}

export function sweepLeftMs({ round, atMs }: FileSweep, wallMs: number): number {
  // The clock may have been set back.
  return Math.max(0, (PAUSES_MS[round] ?? 0) - Math.abs(wallMs - atMs));
}

/** Replaces the file's sweep. After the last round, it only removes it. */
export function planSweep(
  draft: Draft,
  { file, owner }: Pick<FileJob, "file" | "owner">,
  round: number,
  wallMs: number,
): void {
  const sweeps = sweepsOf(draft.meta).filter((sweep) => sweep.file.key !== file.key);
  const { resets } = draft.meta;
  if (round < PAUSES_MS.length) sweeps.push({ file, owner, round, atMs: wallMs, resets });
  draft.setMeta({ fileSweeps: sweeps.slice(-SWEEPS_MAX) });
}
