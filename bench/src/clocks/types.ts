/**
 * The operations of every clock of `@vclock/clock`.
 */
import {
  BitmappedVersionVector,
  CausalBuffer,
  CausalContext,
  DottedVersionVector,
  DottedVersionVectorSet,
  HybridLogicalClock,
  IntervalTreeClock,
  LamportClock,
  MatrixClock,
  nodeId,
  VectorClock,
  VersionVector,
  type Dot,
  type NodeId,
} from "@vclock/clock";
import { pairs, type Pair, type PlainClock } from "./inputs.js";
import { subject, type Subject } from "./measure.js";

interface Clock<T> {
  compare(other: T): unknown;
  toBytes(): Uint8Array;
}

/** A class of clocks. */
interface Decoder<T> {
  readonly fromBytes: (bytes: Uint8Array) => T;
}

/** What clocks call differently. */
interface Operations<T> {
  /** The next event of a node. */
  readonly event: (clock: T, node: NodeId) => unknown;
  readonly merge: (clock: T, other: T, node: NodeId) => unknown;
}

/** One type of clock: its operations on clocks made of these pairs. `node` is in all of them. */
type Type = (plain: readonly Pair<PlainClock>[], node: NodeId) => Subject[];

const WALL_MS = 1_700_000_000_000;

/** Clocks that do not grow with the number of nodes. */
export const SCALAR_TYPES: Readonly<Record<string, Type>> = {
  LamportClock: type(LamportClock, {
    make: (clock, node) => LamportClock.of(node, clock[node] ?? 0),
    event: (a) => a.tick(),
    merge: (a, b) => a.receive(b),
  }),
  HybridLogicalClock: type(HybridLogicalClock, {
    make: (clock, node) => HybridLogicalClock.of(WALL_MS, (clock[node] ?? 0) % 16),
    event: (a) => a.send(WALL_MS),
    merge: (a, b) => a.receive(WALL_MS, b),
  }),
};

export const VECTOR_TYPES: Readonly<Record<string, Type>> = {
  VersionVector: type(VersionVector, {
    make: (clock) => VersionVector.of(clock),
    event: (a, node) => a.increment(node),
    merge: (a, b) => a.merge(b),
  }),
  VectorClock: type(VectorClock, {
    make: (clock) => VectorClock.of(clock),
    event: (a, node) => a.tick(node),
    merge: (a, b, node) => a.receive(node, b),
  }),
  // One dot beyond a gap.
  CausalContext: type(CausalContext, {
    make: (clock, node) => CausalContext.of(VersionVector.of(clock), [later(clock, node)]),
    event: (a, node) => a.add({ node, counter: a.cut.get(node) + 2 }),
    merge: (a, b) => a.merge(b),
  }),
  // A gap in the events of each node.
  BitmappedVersionVector: type(BitmappedVersionVector, {
    make: (clock) => {
      const dots = Object.keys(clock).map((id) => later(clock, nodeId(id)));
      return BitmappedVersionVector.of(clock, dots);
    },
    event: (a, node) => a.event(node),
    merge: (a, b) => a.merge(b),
  }),
  DottedVersionVector: type(DottedVersionVector, {
    make: (clock, node) => DottedVersionVector.of(clock, later(clock, node)),
    event: (a, node) => a.event(node),
    merge: (a, b) => DottedVersionVector.sync([a], [b]),
  }),
  DottedVersionVectorSet: dottedSet,
  MatrixClock: type(MatrixClock, {
    make: (clock) => MatrixClock.of(Object.keys(clock).map((id) => [id, VersionVector.of(clock)])),
    event: (a, node) => a.tick(node),
    merge: (a, b, node) => a.receive(node, b, node),
  }),
  IntervalTreeClock: intervalTree,
  CausalBuffer: causalBuffer,
};

function type<T extends Clock<T>>(
  decoder: Decoder<T>,
  { make, ...operations }: Operations<T> & { make: (clock: PlainClock, node: NodeId) => T },
): Type {
  return (plain, node) => {
    const clocks = plain.map(([a, b]) => [make(a, node), make(b, node)] as const);
    return subjects(decoder, clocks, node, operations);
  };
}

function subjects<T extends Clock<T>>(
  decoder: Decoder<T>,
  clocks: readonly Pair<T>[],
  node: NodeId,
  { event, merge }: Operations<T>,
): Subject[] {
  const bytes = clocks.map(([a]) => [a.toBytes(), 0] as const);
  return [
    subject("event", clocks, (a) => event(a, node)),
    subject("compare", clocks, (a, b) => a.compare(b)),
    subject("merge", clocks, (a, b) => merge(a, b, node)),
    subject("encode", clocks, (a) => a.toBytes()),
    subject("decode", bytes, (given) => decoder.fromBytes(given)),
  ];
}

/** A dot of the node that leaves out two events. */
function later(clock: PlainClock, node: NodeId): Dot {
  return { node, counter: (clock[node] ?? 0) + 3 };
}

/** One value; its context has all nodes. */
function dottedSet(plain: readonly Pair<PlainClock>[], node: NodeId): Subject[] {
  const make = (clock: PlainClock): DottedVersionVectorSet<number> =>
    DottedVersionVectorSet.empty.update(node, 1, VersionVector.of(clock));
  const sets = plain.map(([a, b]) => [make(a), make(b)] as const);
  const codec = {
    encode: (value: number) => Uint8Array.of(value),
    decode: (bytes: Uint8Array) => bytes[0] ?? 0,
  };
  const contexts = sets.map(([a]) => [a, a.join()] as const);
  const bytes = sets.map(([a]) => [a.toBytes(codec), 0] as const);
  return [
    subject("event", contexts, (a, context) => a.update(node, 2, context)),
    subject("compare", sets, (a, b) => a.compare(b)),
    subject("merge", sets, (a, b) => a.sync(b)),
    subject("encode", sets, (a) => a.toBytes(codec)),
    subject("decode", bytes, (given) => DottedVersionVectorSet.fromBytes(given, codec)),
  ];
}

/** As many participants as entries, each with an event. */
function intervalTree(plain: readonly Pair<PlainClock>[], node: NodeId): Subject[] {
  const participants = Object.keys(plain[0]?.[0] ?? {}).length;
  const clocks = [IntervalTreeClock.seed];
  while (clocks.length < participants) clocks.push(...(clocks.shift() as IntervalTreeClock).fork());
  const known = clocks.map((clock) => clock.event().peek()).reduce((all, each) => all.join(each));
  const informed = clocks.slice(0, 17).map((clock) => clock.join(known).event());
  const next = informed.map((clock) => clock.event());
  const compared = informed.slice(1).map((clock, at) => [clock, next[at]] as Pair<typeof clock>);
  return subjects(IntervalTreeClock, compared, node, {
    event: (a) => a.event(),
    merge: (a, b) => a.receive(b.peek()),
  });
}

/** An event is a message that one node sends and another receives. */
function causalBuffer(plain: readonly Pair<PlainClock>[]): Subject[] {
  const clock = VersionVector.of(plain[0]?.[0] ?? {});
  const [sender = "", receiver = ""] = clock.nodes();
  const buffers = [sender, receiver].map((id) => new CausalBuffer<number>(id, { clock }));
  const [from, to] = buffers as [CausalBuffer<number>, CausalBuffer<number>];
  return [subject("event", [[from, to]], (a, b) => b.receive(a.send(1)))];
}

/** The operations of one type on clocks with so many entries. */
export function typeSubjects(make: Type, entries: number): Subject[] {
  const plain = pairs(entries);
  return make(plain, nodeId(Object.keys(plain[0]?.[0] ?? {})[1] ?? ""));
}
