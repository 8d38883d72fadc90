/**
 * Watches the device's clock: notices its jumps, stores marks while no server can report the time,
 * and corrects the outbox when one does.
 *
 * @see SPEC.md D-13
 */
import { timeOf } from "../meta.js";
import { addMark, correctTime, hasTtl, findLastMark, offsetAfter, type Reading } from "../time.js";
import { isSteady } from "../timeline.js";
import type { Core } from "../network/core.js";
import type { Now } from "../network/io.js";

/** The edits of other tabs cause at most one mark in this time. */
const MARK_PAUSE_MS = 5_000;
/** After so many failed pulls, changes without a TTL no longer wait for the time. */
const FAILURES_MAX = 4;

export class Timekeeper {
  readonly #core: Core;
  /** The first moment after the last jump or suspend. */
  #since: Now | undefined;
  /** Whether a server has replied since then, and its time if it has sent one. */
  #hasReply = false;
  #reading: Reading | undefined;
  #failures = 0;
  #isMarking = false;

  constructor(core: Core) {
    this.#core = core;
  }

  /** The last reading, carried forward to this moment. */
  get reading(): Reading | undefined {
    const { now } = this.#core;
    const last = this.#reading;
    return last && { ...last, ...now, timeMs: last.timeMs + now.wallMs - last.wallMs };
  }

  /** Pulls that keep failing hold up no push, unless a wrong clock could end a TTL early. */
  get allowsPush(): boolean {
    return this.#hasReply || (this.#failures >= FAILURES_MAX && !hasTtl(this.#core.state));
  }

  /** @returns whether the clock has jumped, or the device was suspended, since the last call */
  noticeJump(): boolean {
    const { now } = this.#core;
    if (this.#since !== undefined && isSteady(this.#since, now)) return false;
    this.#since = now;
    this.#hasReply = false;
    this.#reading = undefined;
    this.#failures = 0;
    return true;
  }

  pullFailed(): void {
    this.#failures++;
  }

  /**
   * Corrects the device's clock by a reply.
   * @param isFirst whether pushes have waited for it
   * @returns the servers' time
   */
  take(timeMs: number | undefined, tookMs: number, isFirst: boolean): number {
    const { meta, now, state } = this.#core;
    const reading = timeMs === undefined ? undefined : { ...now, timeMs, tookMs };
    this.#hasReply = true;
    this.#reading = reading;
    if (reading === undefined) return timeOf(meta, now.wallMs);
    const offsetMs = offsetAfter(meta, reading);
    // The offset is the same if the clock went wrong, and was corrected.
    if (offsetMs !== meta.time?.offsetMs || (isFirst && state.pendingCount > 0))
      this.#core.store((delta) => correctTime(delta, reading));
    return now.wallMs + offsetMs;
  }

  /** While the device is offline, stores what only this tab's monotonic clock can show. */
  mark(): void {
    const core = this.#core;
    if (this.#isMarking || !this.#isMarkDue() || !core.mayStore) return;
    this.#isMarking = true;
    core.store(
      (delta) => addMark(delta, core.now),
      () => (this.#isMarking = false),
    );
  }

  #isMarkDue(): boolean {
    const { meta, now, state } = this.#core;
    const last = findLastMark(meta, now.clock);
    if (last === undefined || !isSteady(last, now)) return true;
    const newest = meta.serial > last.serial ? state.unsent.get(meta.serial) : undefined;
    if (newest === undefined || newest.made?.clock === now.clock) return false;
    return this.#core.isDue((last.nowMs ?? 0) + MARK_PAUSE_MS);
  }
}
