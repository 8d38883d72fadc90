/** The times of presence, and the timer that its state machines share. @see SPEC.md A-9 */

/** A tab writes its states again after this time, to show that it is still there. */
export const HEARTBEAT_MS = 15_000;
/** An announcement of this age no longer counts. One heartbeat may be lost. */
export const STALE_MS = 40_000;
/** How long a server may wait for a change. */
export const WAIT_MS = 20_000;

const PAUSE_MS_FIRST = 500;
const PAUSE_MS_MAX = 15_000;

const INTERVAL_MS_MIN = 250;
const INTERVAL_MS_MAX = 2_000;
const INTERVAL_MS_PER_TAB = 20;
/** A tab counts as active for this long after a write. */
export const ACTIVE_MS = 3_000;

/**
 * The shortest time between two writes of a tab, and between two requests for changes. It grows
 * with the active tabs, so that up to a hundred of them make 50 writes per second together.
 */
export function intervalMs(activeTabs: number): number {
  return Math.min(Math.max(INTERVAL_MS_MIN, activeTabs * INTERVAL_MS_PER_TAB), INTERVAL_MS_MAX);
}

/** How long to wait after so many failures in a row. */
export function pauseMs(failures: number): number {
  return Math.min(PAUSE_MS_FIRST * 2 ** (failures - 1), PAUSE_MS_MAX);
}

export interface Now {
  /** A monotonic clock, which a suspend may stop. */
  readonly nowMs: number;
  /** The device's clock. It only tells that there may have been a suspend. */
  readonly wallMs: number;
}

/** The time of one step, and when the next is due. */
export class Timer {
  wakeAtMs: number = Infinity;

  constructor(readonly now: Now) {}

  /** Whether a time has come. If not, the machine is woken then. */
  isDue(atMs: number): boolean {
    if (atMs > this.now.nowMs) this.wakeAtMs = Math.min(this.wakeAtMs, atMs);
    return atMs <= this.now.nowMs;
  }
}
