/** Which tab works on the queue of files. @see SPEC.md D-16 */
import type { Meta } from "../meta.js";
import type { StateChanges } from "../state.js";

/** A tab that has not renewed its turn for this long has ended, or is frozen. */
export const TURN_MS = 5_000;

/** How long another tab still has its turn. */
export function turnLeftMs({ fileTurn }: Meta, tab: string, wallMs: number): number {
  if (fileTurn === undefined || fileTurn.tab === tab) return 0;
  // The clock may have been set back.
  return Math.max(0, TURN_MS - Math.abs(wallMs - fileTurn.atMs));
}

/** @returns `false` if another tab has the turn */
export function takeTurn(delta: StateChanges, tab: string, wallMs: number): boolean {
  if (turnLeftMs(delta.meta, tab, wallMs) > 0) return false;
  delta.setMeta({ fileTurn: { tab, atMs: wallMs } });
  return true;
}

/** @returns `false` if another tab has had the turn since, and so may have changed a job */
export function renewTurn(delta: StateChanges, tab: string, wallMs: number): boolean {
  return delta.meta.fileTurn?.tab === tab && takeTurn(delta, tab, wallMs);
}

export function endTurn(delta: StateChanges, tab: string): void {
  if (delta.meta.fileTurn?.tab === tab) delta.setMeta({ fileTurn: undefined });
}
