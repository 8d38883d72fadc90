/** Which tab works on the queue of files. @see SPEC.md D-16 */
import type { Meta } from "../meta.js";
import type { Draft } from "../state.js";

/** A tab that has not renewed its turn for this long has ended, or is frozen. */
export const TURN_MS = 5_000;

/** How long another tab still has its turn. */
export function turnLeftMs({ fileTurn }: Meta, tab: string, wallMs: number): number {
  if (fileTurn === undefined || fileTurn.tab === tab) return 0;
  // The clock may have been set back.
  return Math.max(0, TURN_MS - Math.abs(wallMs - fileTurn.atMs));
}

/** @returns `false` if another tab has the turn */
export function takeTurn(draft: Draft, tab: string, wallMs: number): boolean {
  if (turnLeftMs(draft.meta, tab, wallMs) > 0) return false;
  draft.setMeta({ fileTurn: { tab, atMs: wallMs } });
  return true;
}

/** @returns `false` if another tab has had the turn since, and so may have changed a job */
export function renewTurn(draft: Draft, tab: string, wallMs: number): boolean {
  return draft.meta.fileTurn?.tab === tab && takeTurn(draft, tab, wallMs);
}

export function endTurn(draft: Draft, tab: string): void {
  if (draft.meta.fileTurn?.tab === tab) draft.setMeta({ fileTurn: undefined });
}
