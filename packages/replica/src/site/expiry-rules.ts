/**
 * All workers of a part delete its values when they expire: the log drops all deletes of a value
 * but the first.
 *
 * Values of another site are that site's task. If its log has had nothing new for the whole TTL of
 * a value, this site deletes the value, too. It does so at once if the log has ended:
 * its site was retired, or it stands for a server of a cluster that has moved here.
 *
 * @see SPEC.md S-8
 */
import { type Dot, formatDot, type NodeId } from "@vclock/clock";
import type { ExpiryRules } from "../requests/expiries.js";
import { contextOf } from "../requests/stored.js";
import { afterOperation } from "../state/container.js";
import { slowestWallMs } from "../state/core.js";
import { NOTICE } from "./apply-entry.js";
import type { SiteCore } from "./core.js";
import type { Logs } from "./logs.js";
import { isClusterReceipt } from "./origin.js";
import type { SiteWrites } from "./writes/writes.js";

/**
 * A site without updates is not necessarily away, so its own delete gets this much extra time to
 * arrive.
 */
const HEAD_START_MS = 10_000;
/** A smaller step of the time by which values expire can be an error of measurement. */
const LEAP_MS = 2_000;
/** Enough to ask the other workers for their clocks three times. */
const CONFIRM_MS = 15_000;

export class SiteExpiries implements ExpiryRules {
  readonly isReady = true;
  /** Other workers write under the same node id, by their own clocks. */
  readonly steadyMs = 0;
  #waiting: (() => void) | undefined;
  /** How many deletes and notices are not in the log yet. */
  #pending = 0;
  /** The time by which values expire, less the monotonic time. */
  #offsetMs = Number.NEGATIVE_INFINITY;
  #confirmedAtMs = Number.NEGATIVE_INFINITY;
  readonly #core: SiteCore;
  readonly #logs: Logs;
  readonly #writes: SiteWrites;

  constructor(core: SiteCore, logs: Logs, writes: SiteWrites) {
    this.#core = core;
    this.#logs = logs;
    this.#writes = writes;
  }

  get isTimeConfirmed(): boolean {
    return this.#core.nowMs >= this.#confirmedAtMs;
  }

  /**
   * A worker does not know how many others there are. So its first time, and one that leaps
   * forward, may come from wrong clocks that merely replied first.
   */
  onWallClock(): void {
    const { nowMs } = this.#core;
    const offsetMs = slowestWallMs(this.#core) - nowMs;
    if (offsetMs > this.#offsetMs + LEAP_MS) this.#confirmedAtMs = nowMs + CONFIRM_MS;
    this.#offsetMs = offsetMs;
  }

  awayMs(node: NodeId, sinceMs: number): number {
    const log = this.#logs.get(node);
    const hasEnded = log === undefined || Number.isFinite(log.counterMax);
    if (hasEnded || node === this.#core.site.site) return Number.POSITIVE_INFINITY;
    return this.#core.nowMs - Math.max(sinceMs, log.endSinceMs) - HEAD_START_MS;
  }

  delete(key: string, dots: readonly Dot[]): boolean {
    if (isClusterReceipt(key)) return this.#drop(key, dots);
    const [first] = dots;
    return first !== undefined && this.#publish(`expired ${formatDot(first)}`, key, dots);
  }

  notice(key: string, dot: Dot): void {
    this.#publish(NOTICE + formatDot(dot), key, []);
  }

  afterDurable(call: () => void): void {
    if (this.#pending === 0) this.#core.state.batch.onDurable(call);
    else this.#waiting = call;
  }

  /** Every worker has these receipts, and drops its own. A device needs no notice of that. */
  #drop(key: string, dots: readonly Dot[]): boolean {
    const { state } = this.#core;
    const before = state.container(key);
    state.setContainer(key, before, afterOperation(before, dots, undefined));
    return true;
  }

  #publish(id: string, key: string, dots: readonly Dot[]): boolean {
    const context = contextOf(dots.map((dot) => ({ dot })));
    const isNew = this.#writes.keepUp(id, { key, value: undefined, context }, this.#done);
    if (isNew) this.#pending++;
    return isNew;
  }

  readonly #done = (): void => {
    if (--this.#pending > 0 || this.#waiting === undefined) return;
    this.#core.state.batch.onDurable(this.#waiting);
    this.#waiting = undefined;
  };

  keep(key: string): void {
    this.#writes.fold(key, this.#core.state.container(key), true);
  }
}
