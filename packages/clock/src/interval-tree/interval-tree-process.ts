import { inspectAsText } from "../core/inspect.js";
import { revive } from "../core/json.js";
import { IntervalTreeClock } from "./interval-tree-clock.js";

/**
 * A process with its current interval tree clock, so that no clock is used twice. A step that
 * throws changes nothing.
 *
 * @example
 * const first = new IntervalTreeProcess();
 * const second = new IntervalTreeProcess(first.fork());
 * second.receive(first.send());
 * second.current.compare(first.current) //=> "after"
 */
export class IntervalTreeProcess {
  static {
    inspectAsText(IntervalTreeProcess);
  }

  private clock: IntervalTreeClock;

  /**
   * Starts with the seed, as only the first process of a system may, or with a clock from `fork`,
   * which may be parsed JSON. O(1).
   */
  constructor(clock: IntervalTreeClock = IntervalTreeClock.seed) {
    this.clock = revive(IntervalTreeClock, clock);
  }

  /** The current clock. Send or store its `peek()`. */
  get current(): IntervalTreeClock {
    return this.clock;
  }

  /**
   * Counts one event, and returns the new clock. O(n).
   * @throws {AnonymousClockError}, {CounterOverflowError}
   */
  event(): IntervalTreeClock {
    return (this.clock = this.clock.event());
  }

  /**
   * Keeps a part of what this process owns, and returns the other for a new process. O(n).
   * @throws {TreeTooDeepError}
   */
  fork(): IntervalTreeClock {
    const [kept, given] = this.clock.fork();
    this.clock = kept;
    return given;
  }

  /**
   * Takes over what a retired process knew and owned, and returns the new clock. O(n). To learn
   * from a process that continues, join its `peek()`.
   *
   * @throws {OverlappingIdsError} when both own a common part.
   */
  join(clock: IntervalTreeClock): IntervalTreeClock {
    return (this.clock = this.clock.join(clock));
  }

  /**
   * Counts the sending of a message, and returns the anonymous clock that it carries. O(n).
   * @throws as `event`.
   */
  send(): IntervalTreeClock {
    return this.event().peek();
  }

  /**
   * Learns what the clock of a message knows, counts the receipt, and returns the new clock. O(n).
   * @throws as `event`.
   */
  receive(message: IntervalTreeClock): IntervalTreeClock {
    return (this.clock = this.clock.receive(message));
  }

  /** Text for people: the clock. */
  toString(): string {
    return this.clock.toString();
  }
}
