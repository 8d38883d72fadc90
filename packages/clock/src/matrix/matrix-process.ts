import { inspectAsText } from "../core/inspect.js";
import { revive } from "../core/json.js";
import { nodeId, type NodeId } from "../core/node-id.js";
import type { VersionVector } from "../version-vector/version-vector.js";
import { MatrixClock } from "./matrix-clock.js";

/**
 * A process with its current matrix clock. Each step returns the stamp of its event; a step that
 * throws changes nothing.
 *
 * @see Wuu, Bernstein 1984, Efficient Solutions to the Replicated Log and Dictionary Problems, §3
 * @example
 * const [a, b] = [new MatrixProcess("a"), new MatrixProcess("b")];
 * b.receive(a.send(), a.node);
 * a.receive(b.send(), b.node);
 * a.stableCut().toString() //=> "{a: 1, b: 2}"
 * b.stableCut().toString() //=> "{a: 1}"
 */
export class MatrixProcess {
  static {
    inspectAsText(MatrixProcess);
  }

  readonly node: NodeId;
  private clock: MatrixClock;

  /**
   * Starts before the first event, or continues from a stored clock, which may be parsed JSON.
   *
   * @throws {InvalidNodeIdError} when the text is not a node id.
   */
  constructor(node: NodeId | string, start: MatrixClock = MatrixClock.empty) {
    this.node = nodeId(node);
    this.clock = revive(MatrixClock, start);
  }

  /** The stamp of the latest event. */
  get current(): MatrixClock {
    return this.clock;
  }

  /** Counts an event. O(n). @throws {CounterOverflowError} */
  tick(): MatrixClock {
    return (this.clock = this.clock.tick(this.node));
  }

  /**
   * Counts the sending of a message, which carries the matrix. O(n).
   * @throws {CounterOverflowError}
   */
  send(): MatrixClock {
    return (this.clock = this.clock.send(this.node));
  }

  /**
   * Counts the receipt of this matrix from the node `from`. O(n²).
   * @throws {CounterOverflowError}
   */
  receive(stamp: MatrixClock, from: NodeId): MatrixClock {
    return (this.clock = this.clock.receive(this.node, stamp, from));
  }

  /** As `receive`, without counting an event. O(n²). */
  learn(stamp: MatrixClock, from: NodeId): MatrixClock {
    return (this.clock = this.clock.learn(this.node, stamp, from));
  }

  /** The events that all of these nodes are known to know; see `MatrixClock.stableCut`. O(n²). */
  stableCut(nodes?: Iterable<NodeId>): VersionVector {
    return this.clock.stableCut(nodes);
  }

  /** Text for people, such as `a {a: {a: 2, b: 1}, b: {b: 1}}`. */
  toString(): string {
    return `${this.node} ${this.clock.toString()}`;
  }
}
