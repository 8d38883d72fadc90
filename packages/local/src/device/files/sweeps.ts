/**
 * A chunk can appear after its file was deleted: its request was late, or its server was
 * partitioned. So the device repeats each delete a few times. The app does not see that.
 * It also repeats them after a reset, because another device may upload a lost file again.
 *
 * @see SPEC.md D-16
 */
import { type FileJob, type FileSweep, type Meta, timeOf } from "../meta.js";
import type { StateChanges } from "../state.js";

const DAY_MS = 86_400_000;
/** The pause before each round. Round 0 is the first delete. */
const PAUSES_MS = [0, 60_000, DAY_MS, 7 * DAY_MS];
/** How many of its latest deletes a device repeats. Late chunks of an older one stay. */
const SWEEPS_MAX = 200;

export function listSweeps({ fileSweeps = [] }: Meta): readonly FileSweep[] {
  return fileSweeps;
}

export function sweepLeftMs(meta: Meta, sweep: FileSweep, wallMs: number): number {
  if (sweep.resets !== meta.resets) return 0;
  // The clock may have been set back.
  return Math.max(0, (PAUSES_MS[sweep.round] ?? 0) - Math.abs(wallMs - sweep.atMs));
}

export function startSweeps(
  delta: StateChanges,
  { file, owner }: FileJob,
  round: number,
  wallMs: number,
): void {
  const { resets } = delta.meta;
  const deletedAtMs = timeOf(delta.meta, wallMs);
  planSweep(delta, { file, owner, round, atMs: wallMs, resets, deletedAtMs });
}

/** Replaces the file's sweep. After the last round, it only removes it. */
export function planSweep(delta: StateChanges, sweep: FileSweep): void {
  const sweeps = listSweeps(delta.meta).filter(({ file }) => file.key !== sweep.file.key);
  if (sweep.round < PAUSES_MS.length) sweeps.push(sweep);
  delta.setMeta({ fileSweeps: sweeps.slice(-SWEEPS_MAX) });
}
