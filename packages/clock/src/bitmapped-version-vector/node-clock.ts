import { checkCounter } from "../core/counter.js";
import { inspectAsText } from "../core/inspect.js";
import { checkArray, checkRecord } from "../core/json.js";
import { orderOf, type CausalOrder } from "../core/order.js";
import { InvalidBitmapError, InvalidJsonError } from "../errors.js";
import {
  coversRuns,
  equalRuns,
  hasCounter,
  joinRuns,
  meetRuns,
  mergeRuns,
  NO_RUNS,
  runOf,
  subtractRuns,
  type Runs,
} from "./runs.js";

let construct: (runs: Runs) => NodeClock;
let reveal: (clock: NodeClock) => Runs;

/**
 * The known events of one node: all up to a base, and ranges beyond it.
 *
 * The papers store the events beyond the base as a bitmap. Ranges represent the same sets, and one
 * event far ahead costs two numbers instead of a long bitmap.
 *
 * Immutable and in normal form: ranges ascend, and touch neither each other nor the base.
 *
 * @see Gonçalves, Almeida, Baquero, Fonte 2015, Concise Server-Wide Causality Management for
 *   Eventually Consistent Data Stores
 * @example
 * const clock = NodeClock.of(5, [7, 8, 12]);
 * clock.base //=> 5
 * clock.ranges //=> [[7, 8], [12, 12]]
 * clock.add(6).toString() //=> "8 + 12"
 */
export class NodeClock implements Iterable<number> {
  static {
    construct = (runs) => new NodeClock(runs);
    reveal = (clock) => clock.runs;
    inspectAsText(NodeClock);
  }

  /** No known events. */
  static readonly empty: NodeClock = new NodeClock(NO_RUNS);

  /** The base, if there is one, is a run from 1. */
  private readonly runs: Runs;

  private constructor(runs: Runs) {
    this.runs = runs;
  }

  /**
   * The events 1 to `base`, and others in any order, which may repeat or be below the base. O(n log
   * n).
   *
   * @param base 0 for none.
   * @throws {InvalidCounterError} for a counter, or a base other than 0, that is not an integer
   *   from 1 to 2^53 - 1.
   * @example
   * NodeClock.of(2, [5, 3]).toString() //=> "3 + 5"
   */
  static of(base: number, others: Iterable<number> = []): NodeClock {
    const first = base === 0 ? [] : [runOf(1, checkCounter(base))];
    const rest = Array.from(others, (counter) => runOf(checkCounter(counter), counter));
    return fromRuns(joinRuns([...first, ...rest]));
  }

  /**
   * The events in these ranges, which may overlap, in any order; both ends included. O(n log n).
   *
   * @throws {InvalidRangeError} for a range that is not of two counters, the smaller first.
   * @example
   * NodeClock.ofRanges([[7, 9], [1, 5]]).toString() //=> "5 + 7..9"
   */
  static ofRanges(ranges: Iterable<readonly [from: number, to: number]>): NodeClock {
    return fromRuns(joinRuns(Array.from(ranges, ([from, to]) => runOf(from, to))));
  }

  /**
   * Reads the form of the papers: a base, and a bitmap whose lowest bit stands for `base + 1`.
   * O(bits).
   *
   * @throws {InvalidCounterError} for a base other than 0 that is not a counter.
   * @throws {InvalidBitmapError} for a bitmap that is negative, not an integer, or reaches past
   *   2^53 - 1.
   * @example
   * NodeClock.fromBitmap(2, 0b101).toString() //=> "3 + 5"
   */
  static fromBitmap(base: number, bitmap: number | bigint): NodeClock {
    const isBitmap = typeof bitmap === "bigint" || Number.isSafeInteger(bitmap);
    if (!isBitmap || bitmap < 0) throw new InvalidBitmapError(bitmap);
    const bits = BigInt(bitmap).toString(2);
    if (bitmap > 0 && base + bits.length > Number.MAX_SAFE_INTEGER) {
      throw new InvalidBitmapError(bitmap);
    }
    const counters: number[] = [];
    for (let i = 0; i < bits.length; i++) {
      if (bits[i] === "1") counters.push(base + bits.length - i);
    }
    return NodeClock.of(base, counters);
  }

  /**
   * The events 1 to this number are known, the next one is not; 0 when the first is not known.
   * O(1).
   */
  get base(): number {
    return this.runs[0] === 1 ? (this.runs[1] as number) : 0;
  }

  /** The ranges beyond the base, ascending; both ends included. O(n). */
  get ranges(): [from: number, to: number][] {
    return pairsOf(this.base === 0 ? this.runs : this.runs.slice(2));
  }

  /** The greatest known counter; 0 when there is none. O(1). */
  get last(): number {
    return this.runs.at(-1) ?? 0;
  }

  /** Whether no event is known. */
  get isEmpty(): boolean {
    return this.runs.length === 0;
  }

  /** Whether the event is known. O(log n). */
  covers(counter: number): boolean {
    return hasCounter(this.runs, counter);
  }

  /**
   * Adds one event. O(n); `this` when it was known.
   *
   * @throws {InvalidCounterError} unless the counter is an integer from 1 to 2^53 - 1.
   * @example
   * NodeClock.of(1, [3]).add(2).toString() //=> "3"
   */
  add(counter: number): NodeClock {
    return this.addRange(checkCounter(counter), counter);
  }

  /**
   * Adds all events from `from` to `to`, both included. O(n), however long the range; `this` when
   * they were known.
   *
   * @throws {InvalidRangeError} unless both are counters, `from` not above `to`.
   * @example
   * NodeClock.of(1).addRange(3, Number.MAX_SAFE_INTEGER).toString() //=> "1 + 3..9007199254740991"
   */
  addRange(from: number, to: number): NodeClock {
    return this.share(mergeRuns(this.runs, runOf(from, to)));
  }

  /** The events of either. O(|this| + |other|); an operand itself when it has all events. */
  merge(other: NodeClock): NodeClock {
    return this.share(mergeRuns(this.runs, other.runs), other);
  }

  /** The events of both. O(|this| + |other|); an operand itself when it is the result. */
  meet(other: NodeClock): NodeClock {
    return this.share(meetRuns(this.runs, other.runs), other);
  }

  /**
   * The events that `other` lacks. O(|this| + |other|); `this` when both have no event in common.
   *
   * @example
   * NodeClock.of(12).subtract(NodeClock.of(5, [7, 8, 9])).toString() //=> "0 + 6 + 10..12"
   */
  subtract(other: NodeClock): NodeClock {
    return this.share(subtractRuns(this.runs, other.runs));
  }

  /** The unknown events before the greatest known one, as ranges. O(n). */
  missing(): [from: number, to: number][] {
    return pairsOf(this.isEmpty ? NO_RUNS : subtractRuns(runOf(1, this.last), this.runs));
  }

  /** How two clocks of one node relate as sets of events. O(|this| + |other|), no allocation. */
  compare(other: NodeClock): CausalOrder {
    return orderOf(!coversRuns(other.runs, this.runs), !coversRuns(this.runs, other.runs));
  }

  /** Whether both have the same events. O(n), no allocation. */
  equals(other: NodeClock): boolean {
    return equalRuns(this.runs, other.runs);
  }

  /**
   * Every known counter, ascending. There may be 2^53 - 1 of them; see also `base` and `ranges`.
   *
   * @example
   * [...NodeClock.of(2, [5])] //=> [1, 2, 5]
   */
  *[Symbol.iterator](): IterableIterator<number> {
    for (const [from, to] of pairsOf(this.runs)) {
      for (let counter = from; counter <= to; counter++) yield counter;
    }
  }

  /** For `JSON.stringify`: `{"base":5,"ranges":[[7,9]]}`. */
  toJSON(): { base: number; ranges: [from: number, to: number][] } {
    return { base: this.base, ranges: this.ranges };
  }

  /**
   * Reads the result of `toJSON` after `JSON.parse`. O(n log n).
   *
   * @throws {InvalidJsonError} unless the value is an object of `base` and `ranges`.
   * @throws {InvalidCounterError}, {InvalidRangeError} for their content.
   */
  static fromJSON(value: unknown): NodeClock {
    const clock = checkRecord(value, ["base", "ranges"], "an object of base and ranges");
    const ranges = checkArray(clock.ranges, "an array of ranges").map(checkPair);
    return NodeClock.of(clock.base as number).merge(NodeClock.ofRanges(ranges));
  }

  /** Text for people: the base, then the ranges, as in `5 + 7..9 + 12`. */
  toString(): string {
    return [this.base, ...this.ranges.map(([from, to]) => showRange(from, to))].join(" + ");
  }

  /** An operand itself when it has these runs. */
  private share(runs: Runs, other: NodeClock = this): NodeClock {
    if (runs === this.runs) return this;
    return runs === other.runs ? other : fromRuns(runs);
  }
}

/** A node clock of runs that are known to be valid. For this package only. */
export function fromRuns(runs: Runs): NodeClock {
  return runs.length === 0 ? NodeClock.empty : construct(runs);
}

/** The inside of a node clock. For this package only. */
export function runsOfClock(clock: NodeClock): Runs {
  return reveal(clock);
}

/** Text for people: `7..9`, or `7` for a single event. */
export function showRange(from: number, to: number): string {
  return from === to ? String(from) : `${from}..${to}`;
}

function pairsOf(runs: Runs): [from: number, to: number][] {
  return Array.from({ length: runs.length / 2 }, (_, i) => [
    runs[2 * i] as number,
    runs[2 * i + 1] as number,
  ]);
}

function checkPair(value: unknown): [number, number] {
  if (Array.isArray(value) && value.length === 2) return value as [number, number];
  throw new InvalidJsonError(value, "a range of two counters");
}
