/**
 * Values of many entries, of every type: made, written, read, compared and merged. With 200,000
 * entries a quadratic step would take hours, which is far beyond the time limit; with few they show
 * that the operations are right.
 */
import { describe, expect, it } from "vitest";

import {
  BitmappedVersionVector,
  CausalBuffer,
  CausalContext,
  CausalMessage,
  type CausalOrder,
  type Dot,
  DottedVersionVector,
  DottedVersionVectorSet,
  type EventTree,
  type IdTree,
  IntervalTreeClock,
  MatrixClock,
  NodeClock,
  nodeId,
  type NodeId,
  VectorClock,
  VersionVector,
} from "../../src/index.js";
import { codeOf } from "./thrown.js";

interface Value<T> {
  toBytes(): Uint8Array;
  compare(other: T): CausalOrder;
  equals(other: T): boolean;
}

interface Type<T> {
  fromBytes(bytes: Uint8Array): T;
  fromJSON(value: unknown): T;
}

const absent = nodeId("t");
const codec = {
  encode: (value: number) => Uint8Array.of(value),
  decode: (bytes: Uint8Array) => bytes[0] ?? 0,
};

/**
 * The value survives its bytes and its JSON; one byte less is too few; it is before what knows
 * more.
 */
function holds<T extends Value<T>>(type: Type<T>, value: T, later: T): void {
  const bytes = value.toBytes();
  const read = type.fromBytes(bytes);
  expect(read.equals(value)).toBe(true);
  expect(read.compare(value)).toBe("equal");
  expect(read.compare(later)).toBe("before");
  expect(type.fromJSON(JSON.parse(JSON.stringify(value))).equals(value)).toBe(true);
  expect(codeOf(() => type.fromBytes(bytes.subarray(0, -1)))).toBe("VC_CLOCK_BYTES_TRUNCATED");
}

/** @param count an even number that is not a multiple of 7919 */
export function testLarge(count: number): void {
  // A shuffle: the two numbers share no divisor.
  const ids = Array.from({ length: count }, (_, i) => nodeId(`s${(i * 7919) % count}`));
  const first = ids[0] as NodeId;
  const vector = VersionVector.of(ids.map((id, i) => [id, i + 1]));
  const gaps = ids.map((node): Dot => ({ node, counter: 2 + vector.get(node) }));

  describe(`${count.toLocaleString("en-US")} entries`, { timeout: 300_000 }, () => {
    it("of a version vector", () => {
      const later = vector.increment(absent);
      holds(VersionVector, vector, later);
      const odd = vector.filter((_, counter) => counter % 2 === 1);
      const even = vector.filter((_, counter) => counter % 2 === 0);
      expect(odd.compare(even)).toBe("concurrent");
      expect(odd.merge(even).equals(vector)).toBe(true);
      expect(odd.meet(even)).toBe(VersionVector.empty);
      expect(vector.without(first).size).toBe(count - 1);
    });

    it("of a vector clock", () => {
      const clock = VectorClock.fromVersionVector(vector);
      holds(VectorClock, clock, clock.tick(absent));
      expect(clock.receive(first, clock.tick(absent)).size).toBe(count + 1);
    });

    it("of a causal context: dots of many nodes, dots of one node, and dots that join the cut", () => {
      const context = CausalContext.of(vector, gaps);
      expect(context.dots).toHaveLength(count);
      holds(CausalContext, context, context.add({ node: absent, counter: 1 }));
      const dots = ids.map((_, i): Dot => ({ node: first, counter: 2 * (count - i) }));
      const all = CausalContext.of(VersionVector.empty, dots);
      const half = CausalContext.of(VersionVector.empty, dots.slice(0, count / 2));
      const rest = CausalContext.of(VersionVector.empty, dots.slice(count / 2));
      expect(half.compare(rest)).toBe("concurrent");
      expect(half.merge(rest).equals(all)).toBe(true);
      const joined = CausalContext.of(
        VersionVector.empty,
        ids.map((_, i) => ({ node: first, counter: count - i })),
      );
      expect(joined.toString()).toBe(`{${first}: ${count}}`);
    });

    it("of a bitmapped version vector, and ranges of one node", () => {
      const bitmapped = BitmappedVersionVector.of(vector, gaps);
      const later = bitmapped.add({ node: absent, counter: 2 ** 53 - 1 });
      holds(BitmappedVersionVector, bitmapped, later);
      expect(bitmapped.missing()).toHaveLength(count);
      expect(later.subtract(bitmapped).size).toBe(1);
      const odd = NodeClock.of(
        0,
        ids.map((_, i) => 2 * i + 3),
      );
      const even = NodeClock.ofRanges(odd.missing().toReversed());
      expect(even.compare(odd)).toBe("concurrent");
      expect(even.merge(odd)).toMatchObject({ base: 2 * count + 1, ranges: [] });
      expect(odd.subtract(even)).toBe(odd);
      expect(odd.meet(even)).toBe(NodeClock.empty);
    });

    it("of a dotted version vector, and as many siblings", () => {
      const version = DottedVersionVector.of(vector, { node: absent, counter: 2 });
      holds(DottedVersionVector, version, version.event(absent));
      const siblings = ids.map((_, i) =>
        DottedVersionVector.of({ b: 1 }, { node: first, counter: i + 1 }),
      );
      const seen = VersionVector.of({ [first]: count / 2, b: 1 });
      const merged = DottedVersionVector.update(seen, siblings, absent);
      const left = DottedVersionVector.sync(siblings.toReversed(), [...siblings, merged]);
      expect(left).toHaveLength(count / 2 + 1);
    });

    it("of a dotted version vector set, and as many values of one node", () => {
      const wide = DottedVersionVectorSet.of(ids.map((id, i) => [id, 1, [i % 256]] as const));
      const deep = DottedVersionVectorSet.of([["a", count, ids.map((_, i) => i % 256)]]);
      expect(wide.sync(deep).size).toBe(2 * count);
      expect(wide.discard(wide.join()).size).toBe(0);
      expect(deep.discard(VersionVector.of({ a: count / 2 })).size).toBe(count / 2);
      for (const set of [wide, deep]) {
        const read = DottedVersionVectorSet.fromBytes(set.toBytes(codec), codec);
        expect(read.values()).toEqual(set.values());
      }
    });

    it("of a matrix clock: in one row, with a row each, and in a square", () => {
      const wide = MatrixClock.of({ a: vector });
      const tall = MatrixClock.of(ids.map((id) => [id, { [id]: 1 }] as const));
      const row = VersionVector.of([...vector].slice(0, Math.sqrt(count)));
      const square = MatrixClock.of(Array.from(row.nodes(), (node) => [node, row] as const));
      for (const matrix of [wide, tall, square]) {
        holds(MatrixClock, matrix, matrix.tick(absent));
        expect(["equal", "after"]).toContain(matrix.merge(tall).compare(matrix));
      }
      expect(square.stableCut().equals(row)).toBe(true);
    });
  });

  describe(`${count.toLocaleString("en-US")} messages`, { timeout: 300_000 }, () => {
    const message = (sender: string, stamp: Record<string, number>): CausalMessage<string> =>
      CausalMessage.of(sender, VersionVector.of(stamp), sender);

    it("of one sender, the last one first", () => {
      const receiver = new CausalBuffer<string>("r", { capacity: count });
      for (let i = count; i > 1; i--) receiver.receive(message("a", { a: i }));
      expect(receiver.pending).toBe(count - 1);
      expect(receiver.missing()).toEqual([{ node: "a", from: 1, to: 1 }]);
      expect(receiver.receive(message("a", { a: 1 }))).toHaveLength(count);
    });

    it("that wait for one, and one that waits for all of them", () => {
      const receiver = new CausalBuffer<string>("r", { capacity: count + 1 });
      const last = VersionVector.of(ids.map((id) => [id, 1])).with(absent, 1);
      receiver.receive(CausalMessage.of(absent, last, "last"));
      for (const id of ids) receiver.receive(message(id, { a: 1, [id]: 1 }));
      expect(receiver.missing()).toEqual([{ node: "a", from: 1, to: 1 }]);
      const delivered = receiver.receive(message("a", { a: 1 }));
      expect(delivered).toHaveLength(count + 2);
      expect(delivered.at(-1)).toBe("last");
    });
  });

  describe(`interval tree clocks of ${count.toLocaleString("en-US")}`, { timeout: 300_000 }, () => {
    it("participants", () => {
      let clocks = [IntervalTreeClock.seed];
      while (clocks.length < count) clocks = clocks.flatMap((clock) => clock.fork());
      clocks = clocks.map((clock, i) => (i % 3 === 0 ? clock.event() : clock));
      while (clocks.length > 1) {
        clocks = Array.from({ length: clocks.length / 2 }, (_, i) =>
          (clocks[2 * i] as IntervalTreeClock).join(clocks[2 * i + 1] as IntervalTreeClock),
        );
      }
      const all = clocks[0] as IntervalTreeClock;
      expect(all.idTree).toBe(1);
      holds(IntervalTreeClock, all, all.event());
    });

    // A tree may be far deeper than a call stack.
    const depth = Math.min(count, 50_000);
    it.each<[string, (id: IdTree) => IdTree]>([
      ["leaning left", (id) => [id, 0]],
      ["leaning right", (id) => [0, id]],
      ["owning all the other halves", (id) => [1, id === 1 ? 0 : id]],
    ])("levels, %s", (_, wrap) => {
      let id: IdTree = 1;
      let event: EventTree = 1;
      for (let i = 0; i < depth; i++) {
        id = wrap(id);
        event = i % 2 === 0 ? [0, event, 0] : [1, 0, event];
      }
      const clock = IntervalTreeClock.of(id, event);
      holds(IntervalTreeClock, clock, clock.event());
      const [left, right] = clock.fork();
      expect(left.event().compare(right.event())).toBe("concurrent");
      expect(left.event().join(right.event()).compare(left)).toBe("after");
    });
  });
}
