import { decode, encode, readId } from "../bytes/codec.js";
import { inspectAsText } from "../core/inspect.js";
import { checkRecord } from "../core/json.js";
import { compareNodeIds, nodeId, type NodeId } from "../core/node-id.js";
import { totalOrderOf, type CausalOrder } from "../core/order.js";
import { InvalidTimeError, TimeOverflowError } from "../errors.js";

const FORMAT = 0x41;

/**
 * The time of one process: a number greater than that of every event it knows of.
 *
 * If one event happened before another, its time is smaller. The reverse does not hold: a smaller
 * time may also be concurrent. With ties broken by node id, all processes agree on one total order.
 *
 * Immutable. Time 0 is before the first event.
 *
 * @see Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System
 * @example
 * const sent = LamportClock.of("a").tick().send();
 * sent.toString() //=> "2@a"
 * LamportClock.of("b").receive(sent).toString() //=> "3@b"
 */
export class LamportClock {
  static {
    inspectAsText(LamportClock);
  }

  private constructor(
    readonly node: NodeId,
    /** From 0 to 2^53 - 1. */
    readonly time: number,
  ) {}

  /**
   * The clock of a node at a time, by default before its first event. O(length of the id).
   *
   * @throws {InvalidNodeIdError} when the text is not a node id.
   * @throws {InvalidTimeError} unless the time is an integer from 0 to 2^53 - 1.
   * @example
   * LamportClock.of("s1", 41).tick().time //=> 42
   */
  static of(node: NodeId | string, time = 0): LamportClock {
    return new LamportClock(nodeId(node), checkTime(time));
  }

  /**
   * Counts an event. O(1).
   *
   * @throws {TimeOverflowError} when the time is 2^53 - 1.
   * @see Lamport 1978, "Logical Clocks", IR1
   */
  tick(): LamportClock {
    return new LamportClock(this.node, next(this.time));
  }

  /**
   * Counts the sending of a message, which carries the result: `tick`. O(1).
   * @throws {TimeOverflowError} as `tick`.
   */
  send(): LamportClock {
    return this.tick();
  }

  /**
   * Counts the receipt of a message with this stamp: the result is greater than both times. O(1).
   * The stamp may be parsed JSON.
   *
   * A malicious peer can send the greatest time. Check the times of peers that you do not trust.
   *
   * @throws {InvalidTimeError} for a number that is not a time.
   * @throws {TimeOverflowError} when either time is 2^53 - 1.
   * @see Lamport 1978, "Logical Clocks", IR2
   * @example
   * LamportClock.of("b", 7).receive(LamportClock.of("a", 3)).time //=> 8
   */
  receive(other: LamportClock | number): LamportClock {
    return new LamportClock(this.node, next(Math.max(this.time, timeOf(other))));
  }

  /**
   * Advances to a time greater than the other's; `this` when it is greater already. O(1).
   *
   * @throws {InvalidTimeError} for a number that is not a time.
   * @throws {TimeOverflowError} when that time is 2^53 - 1.
   * @example
   * LamportClock.of("s1", 1).witness(41).time //=> 42
   * LamportClock.of("s1", 42).witness(30).time //=> 42
   */
  witness(other: LamportClock | number): LamportClock {
    const time = timeOf(other);
    return time < this.time ? this : new LamportClock(this.node, next(time));
  }

  /**
   * Advances to the greater of both times, without an event. O(1).
   * @throws {InvalidTimeError} for a number that is not a time.
   */
  merge(other: LamportClock | number): LamportClock {
    const time = timeOf(other);
    return time <= this.time ? this : new LamportClock(this.node, time);
  }

  /**
   * The total order, by time, then by node id. It respects happens-before, but `"before"` may also
   * mean concurrent: only a `VectorClock` tells them apart. O(1).
   *
   * @see Lamport 1978, "Ordering the Events Totally"
   * @example
   * LamportClock.of("a", 3).compare(LamportClock.of("b", 3)) //=> "before"
   */
  compare(other: LamportClock): Exclude<CausalOrder, "concurrent"> {
    return totalOrderOf(this.time - other.time || compareNodeIds(this.node, other.node));
  }

  /** Whether both have the same node and time. O(1). */
  equals(other: LamportClock): boolean {
    return this.time === other.time && this.node === other.node;
  }

  /**
   * The canonical encoding: the id, and 1 to 8 bytes of time. The caller owns the array.
   *
   * @example
   * LamportClock.of("s1", 300).toBytes() //=> Uint8Array.of(0x41, 2, 0x73, 0x31, 0xac, 0x02)
   */
  toBytes(): Uint8Array {
    return encode(FORMAT, (writer) => {
      writer.text(this.node);
      writer.varint(this.time);
    });
  }

  /**
   * Reads the result of `toBytes`. The array is not kept.
   * @throws {InvalidBytesError} for all other bytes.
   */
  static fromBytes(bytes: Uint8Array): LamportClock {
    return decode(
      bytes,
      [FORMAT],
      (reader) => new LamportClock(readId(reader, undefined), reader.varint()),
    );
  }

  /**
   * For `JSON.stringify`.
   *
   * @example
   * JSON.stringify(LamportClock.of("s1", 3)) //=> '{"node":"s1","time":3}'
   */
  toJSON(): { node: string; time: number } {
    return { node: this.node, time: this.time };
  }

  /**
   * Reads the result of `toJSON` after `JSON.parse`.
   *
   * @throws {InvalidJsonError} unless the value is an object of exactly `node` and `time`.
   * @throws {InvalidNodeIdError}, {InvalidTimeError} for their content.
   */
  static fromJSON(value: unknown): LamportClock {
    const { node, time } = checkRecord(value, ["node", "time"], "an object of node and time");
    return new LamportClock(nodeId(node as string), checkTime(time));
  }

  /** Text for people, such as `3@s1`. */
  toString(): string {
    return `${this.time}@${this.node}`;
  }
}

/** The time of an instance, of parsed JSON, or a plain time. */
function timeOf(other: LamportClock | number): number {
  return checkTime(typeof other === "object" && other !== null ? other.time : other);
}

function checkTime(value: unknown): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0) {
    throw new InvalidTimeError(value, "a time (an integer from 0 to 2^53 - 1)");
  }
  return value === 0 ? 0 : (value as number); // -0 becomes 0
}

function next(time: number): number {
  if (time === Number.MAX_SAFE_INTEGER) throw new TimeOverflowError(time);
  return time + 1;
}
