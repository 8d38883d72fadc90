import { inspectAsText } from "../core/inspect.js";
import { revive } from "../core/json.js";
import { nodeId, type NodeId } from "../core/node-id.js";
import { VectorClock } from "./vector-clock.js";

/**
 * A process with its current vector clock. Each step returns the stamp of its event; a step that
 * throws changes nothing.
 *
 * A process that lost its clock needs a new id: under the old one it would give new events the
 * stamps of old ones.
 *
 * @see Fidge 1988, Timestamps in Message-Passing Systems That Preserve the Partial Ordering
 * @example
 * const [a, b] = [new VectorProcess("a"), new VectorProcess("b")];
 * const hello = a.send();
 * const alone = b.tick();
 * const heard = b.receive(hello);
 * heard.toString() //=> "{a: 1, b: 2}"
 * hello.isConcurrentWith(alone) //=> true
 * hello.happensBefore(heard) //=> true
 */
export class VectorProcess {
  static {
    inspectAsText(VectorProcess);
  }

  readonly node: NodeId;
  private clock: VectorClock;

  /**
   * Starts before the first event, or continues from a stored clock, which may be parsed JSON.
   *
   * @throws {InvalidNodeIdError} when the text is not a node id.
   */
  constructor(node: NodeId | string, start: VectorClock = VectorClock.empty) {
    this.node = nodeId(node);
    this.clock = revive(VectorClock, start);
  }

  /** The stamp of the latest event. */
  get current(): VectorClock {
    return this.clock;
  }

  /** Counts an event. O(n). @throws {CounterOverflowError} */
  tick(): VectorClock {
    return (this.clock = this.clock.tick(this.node));
  }

  /**
   * Counts the sending of a message, which carries the stamp. O(n).
   * @throws {CounterOverflowError}
   */
  send(): VectorClock {
    return (this.clock = this.clock.send(this.node));
  }

  /** Counts the receipt of a message with this stamp. O(n). @throws {CounterOverflowError} */
  receive(stamp: VectorClock): VectorClock {
    return (this.clock = this.clock.receive(this.node, stamp));
  }

  /** Learns what the stamp knows, without an event. O(n). */
  merge(stamp: VectorClock): VectorClock {
    return (this.clock = this.clock.merge(stamp));
  }

  /** Text for people, such as `alice {alice: 2, bob: 1}`. */
  toString(): string {
    return `${this.node} ${this.clock.toString()}`;
  }
}
