import { inspectAsText } from "../core/inspect.js";
import { revive } from "../core/json.js";
import type { NodeId } from "../core/node-id.js";
import { LamportClock } from "./lamport-clock.js";

/**
 * A process with its current Lamport clock. Each step returns the stamp of its event; a step that
 * throws changes nothing.
 *
 * @see Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System, "Logical
 *   Clocks"
 * @example
 * const [a, b] = [new LamportProcess("a"), new LamportProcess("b")];
 * const stamp = a.send();
 * b.tick().toString() //=> "1@b"
 * b.receive(stamp).toString() //=> "2@b"
 */
export class LamportProcess {
  static {
    inspectAsText(LamportProcess);
  }

  private clock: LamportClock;

  /**
   * Starts before the first event of a node, or continues from a stored clock, which may be parsed
   * JSON.
   *
   * @throws {InvalidNodeIdError} when the text is not a node id.
   */
  constructor(start: NodeId | string | LamportClock) {
    this.clock = typeof start === "string" ? LamportClock.of(start) : revive(LamportClock, start);
  }

  /** The stamp of the latest event. */
  get current(): LamportClock {
    return this.clock;
  }

  get node(): NodeId {
    return this.clock.node;
  }

  /** The time of the latest event; 0 before the first. */
  get time(): number {
    return this.clock.time;
  }

  /** Counts an event. @throws {TimeOverflowError} */
  tick(): LamportClock {
    return (this.clock = this.clock.tick());
  }

  /** Counts the sending of a message, which carries the stamp. @throws {TimeOverflowError} */
  send(): LamportClock {
    return (this.clock = this.clock.send());
  }

  /**
   * Counts the receipt of a message with this stamp.
   * @throws {InvalidTimeError}, {TimeOverflowError}
   */
  receive(stamp: LamportClock | number): LamportClock {
    return (this.clock = this.clock.receive(stamp));
  }

  /**
   * As `LamportClock.witness`: advances past the stamp, without an event.
   * @throws {InvalidTimeError}, {TimeOverflowError}
   */
  witness(stamp: LamportClock | number): LamportClock {
    return (this.clock = this.clock.witness(stamp));
  }

  /** Advances to the greater of both times, without an event. @throws {InvalidTimeError} */
  merge(stamp: LamportClock | number): LamportClock {
    return (this.clock = this.clock.merge(stamp));
  }

  /** Text for people: the clock. */
  toString(): string {
    return this.clock.toString();
  }
}
