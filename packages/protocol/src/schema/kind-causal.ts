/**
 * Kinds for node ids, dots, version vectors and causal contexts.
 *
 * All are flat arrays of ids and counters, since every message has several. Reading three entries
 * this way takes about half the time of `@vclock/clock`'s compact bytes, at the same size.
 */
import {
  CausalContext,
  ClockError,
  VectorClock,
  VersionVector,
  type Dot,
  type NodeId,
} from "@vclock/clock";
import { IdTable } from "./id-table.js";
import { arrayOf, integer, Mismatch, within, type Kind } from "./kind.js";
import type { Plain } from "../msgpack/msgpack.js";
import { places } from "../msgpack/places.js";
import { FLAT, listOf, tuple } from "../msgpack/shape.js";

const ids = new IdTable(1024);

const ID_LABEL = "node id";

export const node: Kind<NodeId> = {
  label: ID_LABEL,
  encode: checkNode,
  decode: checkNode,
};

const counter: Kind<number> = integer(1);

/** `[id, counter]` */
export const dot: Kind<Dot> = {
  label: "dot",
  shape: tuple(undefined, undefined),
  encode: (value) => {
    if (typeof value !== "object" || value === null) throw new Mismatch("a dot", value);
    let field = "node";
    try {
      const id = checkNode(value.node);
      field = "counter";
      return [id, counter.encode(value.counter)];
    } catch (error) {
      throw within(error, field);
    }
  },
  decode: (plain) => {
    const items = arrayOf(plain, 2);
    let field = "node";
    try {
      const id = checkNode(items[0]);
      field = "counter";
      return { node: id, counter: counter.decode(items[1]) };
    } catch (error) {
      throw within(error, field);
    }
  },
};

/**
 * `[id, counter, id, counter, …]`, ids ascending. Other orders are accepted, repeated ids are not.
 */
export const versionVector: Kind<VersionVector> = {
  label: "version vector",
  shape: FLAT,
  encode: (value) => {
    if (!(value instanceof VersionVector)) throw new Mismatch("a version vector", value);
    const items = places<Plain>(2 * value.size);
    let i = 0;
    for (const [id, count] of value) {
      items[i++] = id;
      items[i++] = count;
    }
    return items;
  },
  decode: (plain) => vectorOf(arrayOf(plain)),
};

/**
 * Like a version vector, but counts events instead of updates. Has at most `entriesMax` entries.
 */
export function vectorClock(entriesMax: number = Number.POSITIVE_INFINITY): Kind<VectorClock> {
  const label = Number.isFinite(entriesMax)
    ? `vector clock of 0…${entriesMax} entries`
    : "vector clock";
  return {
    label,
    shape: FLAT,
    encode: (value) => {
      if (!(value instanceof VectorClock) || value.size > entriesMax)
        throw new Mismatch(label, value);
      return versionVector.encode(value.toVersionVector());
    },
    decode: (plain) => {
      const items = arrayOf(plain);
      if (items.length > 2 * entriesMax) throw new Mismatch(label, plain);
      return VectorClock.fromVersionVector(vectorOf(items));
    },
  };
}

/**
 * `[version vector, [[id, counter, counter, …], …]]`: the cut, then the single dots beyond it,
 * grouped by id.
 */
export const causalContext: Kind<CausalContext> = {
  label: "context",
  shape: tuple(FLAT, listOf(FLAT)),
  encode: (value) => {
    if (!(value instanceof CausalContext)) throw new Mismatch("a context", value);
    return [versionVector.encode(value.cut), runsOf(value.dots)];
  },
  decode: (plain) => {
    const items = arrayOf(plain, 2);
    const cut = vectorOf(arrayOf(items[0]));
    const dots: Dot[] = [];
    for (const run of arrayOf(items[1])) pushRun(dots, arrayOf(run));
    return dots.length === 0 ? CausalContext.of(cut) : CausalContext.of(cut, dots);
  },
};

function checkNode(value: unknown): NodeId {
  const id = ids.find(value);
  if (id === undefined) throw new Mismatch(ID_LABEL, value);
  return id;
}

/**
 * The last vector that was decoded, and its items. The same vector often occurs twice in a reply,
 * and in consecutive replies to reads.
 */
let last: readonly [readonly unknown[], VersionVector] = [[], VersionVector.empty];

function vectorOf(items: readonly unknown[]): VersionVector {
  const [lastItems, lastVector] = last;
  if (items.length === lastItems.length && items.every((item, i) => item === lastItems[i]))
    return lastVector;
  const vector = checkedVectorOf(items);
  last = [items, vector];
  return vector;
}

function checkedVectorOf(items: readonly unknown[]): VersionVector {
  if (items.length === 0) return VersionVector.empty;
  if (items.length % 2 !== 0) throw new Mismatch("pairs of node id and counter", items);
  const entries = places<[NodeId, number]>(items.length / 2);
  let i = 0;
  try {
    for (; i < entries.length; i++)
      entries[i] = [checkNode(items[2 * i]), counter.decode(items[2 * i + 1])];
  } catch (error) {
    throw within(error, i);
  }
  try {
    return VersionVector.of(entries);
  } catch (cause) {
    if (cause instanceof ClockError) throw new Mismatch("each node id once", items, { cause });
    throw cause;
  }
}

/** Groups sorted dots by node. */
function runsOf(dots: readonly Dot[]): Plain[][] {
  const runs: Plain[][] = [];
  let id: NodeId | undefined;
  for (const { node, counter } of dots) {
    if (node !== id) runs.push([node]);
    id = node;
    runs.at(-1)?.push(counter);
  }
  return runs;
}

function pushRun(dots: Dot[], run: readonly unknown[]): void {
  if (run.length < 2) throw new Mismatch("a node id and counters", run);
  const id = checkNode(run[0]);
  for (let i = 1; i < run.length; i++) dots.push({ node: id, counter: counter.decode(run[i]) });
}
