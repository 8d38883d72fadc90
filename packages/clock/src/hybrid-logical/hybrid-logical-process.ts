import { inspectAsText } from "../core/inspect.js";
import { revive } from "../core/json.js";
import { HybridLogicalClock } from "./hybrid-logical-clock.js";
import { checkDrift, checkPhysical, type HybridLogicalLimits } from "./limits.js";

/** The limits of a process, and where it starts. */
export interface HybridLogicalOptions extends HybridLogicalLimits {
  /**
   * The clock to continue from, such as a stored one; it may be parsed JSON.
   * `HybridLogicalClock.zero` by default.
   */
  readonly start?: HybridLogicalClock;
}

/**
 * A process with its current hybrid logical clock, which reads the wall clock at each event. A step
 * that throws changes nothing.
 *
 * @see Kulkarni, Demirbas, Madappa, Avva, Leone 2014, Logical Physical Clocks, figure 5
 * @example
 * let wallMs = 1000;
 * const process = new HybridLogicalProcess(() => wallMs, { driftMsMax: 500 });
 * process.tick().toString() //=> "(1000, 0)"
 * process.receive(HybridLogicalClock.of(1200, 3)).toString() //=> "(1200, 4)"
 * wallMs = 900;
 * process.send().toString() //=> "(1200, 5)"
 */
export class HybridLogicalProcess {
  static {
    inspectAsText(HybridLogicalProcess);
  }

  private clock: HybridLogicalClock;

  /**
   * @param now the wall clock, such as `Date.now`: whole milliseconds since an instant that all
   *   processes share.
   */
  constructor(
    private readonly now: () => number,
    private readonly options: HybridLogicalOptions = {},
  ) {
    this.clock = revive(HybridLogicalClock, options.start ?? HybridLogicalClock.zero);
  }

  /** The stamp of the latest event. */
  get current(): HybridLogicalClock {
    return this.clock;
  }

  /** Counts an event. @throws as `HybridLogicalClock.tick`. */
  tick(): HybridLogicalClock {
    return (this.clock = this.clock.tick(this.now(), this.options));
  }

  /**
   * Counts the sending of a message, which carries the stamp.
   * @throws as `HybridLogicalClock.tick`.
   */
  send(): HybridLogicalClock {
    return (this.clock = this.clock.send(this.now(), this.options));
  }

  /** Counts the receipt of a message with this stamp. @throws as `HybridLogicalClock.receive`. */
  receive(stamp: HybridLogicalClock): HybridLogicalClock {
    return (this.clock = this.clock.receive(this.now(), stamp, this.options));
  }

  /**
   * Makes the next event later than the stamp, without an event. O(1).
   *
   * @throws {ClockDriftError} when the stamp is more than `driftMsMax` ahead of the wall clock.
   * @throws {InvalidTimeError} when the wall clock returns an invalid time.
   */
  merge(stamp: HybridLogicalClock): HybridLogicalClock {
    const { physical } = revive(HybridLogicalClock, stamp);
    checkDrift(physical - checkPhysical(this.now()), this.options);
    return (this.clock = this.clock.merge(stamp));
  }

  /** Text for people: the clock. */
  toString(): string {
    return this.clock.toString();
  }
}
