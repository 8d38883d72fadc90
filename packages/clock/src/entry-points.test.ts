/**
 * What every entry point must do alike: refuse what its own decoder would refuse, take what
 * `JSON.parse` made of a clock, and show itself in `console.log`.
 */
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import {
  BitmappedVersionVector,
  CausalBuffer,
  CausalContext,
  CausalMessage,
  dot as dotOf,
  DottedCausalContainer,
  DottedVersionVector,
  DottedVersionVectorSet,
  HybridLogicalClock,
  HybridLogicalProcess,
  IntervalTreeClock,
  IntervalTreeProcess,
  InvalidNodeIdError,
  LamportClock,
  LamportProcess,
  MatrixClock,
  MatrixProcess,
  NodeClock,
  nodeId,
  parseDot,
  VectorClock,
  VectorProcess,
  VersionVector,
  type NodeId,
} from "./index.js";

const a = nodeId("a");
const empty = BitmappedVersionVector.of({});

describe("a text that is no node id", () => {
  const takers: [string, (node: NodeId) => unknown][] = [
    ["dot", (node) => dotOf(node, 1)],
    ["VersionVector.increment", (node) => VersionVector.empty.increment(node)],
    ["VersionVector.with", (node) => VersionVector.empty.with(node, 1)],
    ["VersionVector.next", (node) => VersionVector.empty.next(node)],
    ["VectorClock.tick", (node) => VectorClock.empty.tick(node)],
    ["VectorClock.receive", (node) => VectorClock.empty.receive(node, VectorClock.of({ a: 1 }))],
    ["MatrixClock.tick", (node) => MatrixClock.empty.tick(node)],
    ["MatrixClock.learn", (node) => MatrixClock.empty.learn(node, MatrixClock.empty.tick(a), a)],
    ["LamportClock.of", (node) => LamportClock.of(node)],
    ["CausalContext.add", (node) => CausalContext.empty.add({ node, counter: 1 })],
    ["CausalContext.of", (node) => CausalContext.of(VersionVector.empty, [{ node, counter: 1 }])],
    ["BitmappedVersionVector.add", (node) => empty.add({ node, counter: 1 })],
    ["BitmappedVersionVector.addAll", (node) => empty.addAll([{ node, counter: 1 }])],
    ["BitmappedVersionVector.addRange", (node) => empty.addRange(node, 1, 2)],
    ["BitmappedVersionVector.event", (node) => empty.event(node)],
    ["DottedVersionVector.of", (node) => DottedVersionVector.of({}, { node, counter: 1 })],
    ["DottedVersionVector.event", (node) => DottedVersionVector.empty.event(node)],
    ["DottedVersionVectorSet.update", (node) => DottedVersionVectorSet.empty.update(node, 1)],
    [
      "DottedCausalContainer.add",
      (node) => DottedCausalContainer.empty.add({ node, counter: 1 }, 1),
    ],
    ["CausalBuffer", (node) => new CausalBuffer(node)],
  ];

  it.each(takers)("is refused by %s", (_, take) => {
    expect(() => take(a)).not.toThrow();
    for (const text of ["", "a\n", "\ud800", "x".repeat(256)]) {
      expect(() => take(text as NodeId)).toThrow(InvalidNodeIdError);
    }
  });
});

describe("a clock that went through JSON", () => {
  const sent = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

  it("is received as it is", () => {
    const lamport = new LamportProcess("b");
    expect(String(lamport.receive(sent(LamportClock.of("a", 4))))).toBe("5@b");
    const vector = new VectorProcess("b");
    expect(String(vector.receive(sent(VectorClock.of({ a: 2 }))))).toBe("{a: 2, b: 1}");
    expect(String(vector.merge(sent(VectorClock.of({ c: 1 }))))).toBe("{a: 2, b: 1, c: 1}");
    const matrix = new MatrixProcess("b");
    expect(String(matrix.receive(sent(MatrixClock.empty.send(a)), a))).toBe(
      "{a: {a: 1}, b: {a: 1, b: 1}}",
    );
    const hybrid = new HybridLogicalProcess(() => 1);
    expect(String(hybrid.receive(sent(HybridLogicalClock.of(10, 2))))).toBe("(10, 3)");
    expect(String(hybrid.merge(sent(HybridLogicalClock.of(10, 9))))).toBe("(10, 9)");
    expect(String(hybrid.tick())).toBe("(10, 10)");
    const tree = new IntervalTreeProcess();
    const other = new IntervalTreeProcess(sent(tree.fork()));
    expect(String(tree.receive(sent(other.send())))).toBe("((1, 0), 1)");
    expect(String(tree.join(sent(other.current)))).toBe("(1, 1)");
    const buffer = new CausalBuffer<string>("b");
    expect(buffer.receive(sent(new CausalBuffer<string>("a").send("hello")))).toEqual(["hello"]);
  });

  it("is gone on from, where a process had left it", () => {
    const clocks = [
      new LamportProcess(sent(LamportClock.of("a", 4))),
      new VectorProcess("a", sent(VectorClock.of({ a: 4 }))),
      new MatrixProcess("a", sent(MatrixClock.of({ a: { a: 4 } }))),
      new HybridLogicalProcess(() => 1, { start: sent(HybridLogicalClock.of(4, 0)) }),
    ].map((process) => String(process.tick()));
    expect(clocks).toEqual(["5@a", "{a: 5}", "{a: {a: 5}}", "(4, 1)"]);
    const buffer = new CausalBuffer("a", { clock: sent(VersionVector.of({ a: 4 })) });
    expect(String(buffer.send("").dot.counter)).toBe("5");
  });

  it("is refused with a typed error when it is none", () => {
    for (const none of [undefined, null, 7, [], { a: -1 }]) {
      expect(() => VectorClock.empty.receive(a, none as never)).toThrow(
        expect.objectContaining({ code: expect.stringMatching(/^VC_CLOCK_/) }),
      );
    }
  });
});

describe("console.log", () => {
  const first = { name: "red" };
  const shown: [unknown, string][] = [
    [VersionVector.of({ a: 2 }), "VersionVector {a: 2}"],
    [VectorClock.of({ a: 2 }), "VectorClock {a: 2}"],
    [new VectorProcess("a", VectorClock.of({ a: 2 })), "VectorProcess a {a: 2}"],
    [LamportClock.of("a", 2), "LamportClock 2@a"],
    [new LamportProcess("a"), "LamportProcess 0@a"],
    [HybridLogicalClock.of(10, 2), "HybridLogicalClock (10, 2)"],
    [new HybridLogicalProcess(() => 1), "HybridLogicalProcess (0, 0)"],
    [MatrixClock.of({ a: { a: 2 } }), "MatrixClock {a: {a: 2}}"],
    [new MatrixProcess("a"), "MatrixProcess a {}"],
    [IntervalTreeClock.seed, "IntervalTreeClock (1, 0)"],
    [new IntervalTreeProcess(), "IntervalTreeProcess (1, 0)"],
    [CausalContext.empty.add(parseDot("a:2")), "CausalContext {} + a:2"],
    [NodeClock.of(2, [4]), "NodeClock 2 + 4"],
    [BitmappedVersionVector.of({ a: 2 }), "BitmappedVersionVector {a: 2}"],
    [DottedVersionVector.of({ a: 1 }, parseDot("a:3")), "DottedVersionVector {a: 1} + a:3"],
    [
      DottedVersionVectorSet.empty.update(a, first),
      "DottedVersionVectorSet {a: 1 [{ name: 'red' }]}",
    ],
    [
      DottedCausalContainer.empty.add(parseDot("a:1"), first),
      "DottedCausalContainer [a:1 { name: 'red' }] {a: 1}",
    ],
    [
      CausalMessage.of("a", VersionVector.of({ a: 1 }), first),
      "CausalMessage a:1 after {}: { name: 'red' }",
    ],
    [new CausalBuffer("a"), "CausalBuffer a {}, 0 waiting"],
  ];

  it.each(shown)("shows what a person wants to see: %#", (value, text) => {
    expect(inspect(value)).toBe(text);
    expect(inspect({ value })).toContain(text);
  });

  it("cuts what is too long", () => {
    const many = VersionVector.of(Array.from({ length: 5_000 }, (_, n) => [`n${n}`, 1]));
    const shown = inspect(many);
    expect(shown).toMatch(/^VersionVector \{n0: 1, .*\.\.\. \d+ more characters$/);
    expect(shown.length).toBeLessThan(10_100);
  });
});
