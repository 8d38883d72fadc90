/**
 * Read committed and read atomic, by saturation. If a transaction reads x from t1 and has t2,
 * another writer of x, in sight, then the commit order must have t2 before t1.
 *
 * - Read committed: t2 is in sight of the reads that follow a read from t2.
 * - Read atomic: t2 is in sight of all reads if the transaction reads from t2 or if t2 comes before
 *   it in its session.
 *
 * @see Biswas and Enea 2019, On the Complexity of Checking Transactional Consistency, Fig. 2a, 2b
 *   and Algorithm 1
 */
import { groupBy } from "../../collections.js";
import type { TransactionLimits } from "../limits.js";
import type { CompiledHistory } from "../model/compile.js";
import type { BadPattern, IsolationLevel, LevelOutcome } from "../verdict.js";
import { commitOrderFindings } from "./commit-order.js";
import type { Explainer } from "./explain.js";
import { Forced } from "./forced.js";

/** The levels, with the beginning of their patterns' names. */
const LEVELS = [
  ["read-committed", readCommittedEdges, "NonMonoRead"],
  ["read-atomic", readAtomicEdges, "FracturedRead"],
] as const;

export function saturationFindings(
  history: CompiledHistory,
  explainer: Explainer,
  levels: readonly IsolationLevel[],
  { findingsMax }: TransactionLimits,
): readonly (readonly [IsolationLevel, LevelOutcome])[] {
  return LEVELS.filter(([level]) => levels.includes(level)).map(([level, edgesOf, base]) => {
    const forced = edgesOf(history);
    const name = (edges: readonly number[]): BadPattern => nameOf(history, forced, edges, base);
    return [level, commitOrderFindings(level, history, forced, explainer, name, findingsMax)];
  });
}

/** One forced edge contradicts the causal order (CO); several contradict each other (CM). */
function nameOf(
  { reads }: CompiledHistory,
  forced: Forced,
  edges: readonly number[],
  base: "NonMonoRead" | "FracturedRead",
): BadPattern {
  const isRepeated = edges.some((edge) => {
    const via = forced.viaOf(edge);
    return via !== -1 && reads.items[via] === reads.items[forced.readOf(edge)];
  });
  if (isRepeated && base === "FracturedRead") return "NonRepeatableRead";
  const order = edges.length === 1 ? "CO" : "CM";
  if (edges.some((edge) => forced.viaOf(edge) === -1))
    return order === "CO" ? "COConflictCM" : "ConflictCM";
  return `${base}${order}`;
}

/**
 * O(for each transaction, over those it reads from, the fewer of what they write and what it
 * reads).
 */
function readCommittedEdges(history: CompiledHistory): Forced {
  const forced = new Forced(history.nodes);
  forEachInSight(history, (seen, via, readsOfKey) => {
    // The first read of the key from another transaction is enough: that one is in sight of the
    // later reads.
    const read = readsOfKey.find((each) => each > via && history.sources[each] !== seen);
    if (read !== undefined) forced.add(seen, history.sources[read] as number, read, via);
  });
  return forced;
}

/** As above, and O(reads · log writers). */
function readAtomicEdges(history: CompiledHistory): Forced {
  const { nodes, reads, sources, previous, writers, chain, position } = history;
  const forced = new Forced(nodes);
  for (let node = 1; node < nodes; node++) {
    const before = previous[node] as number;
    if (before === 0) continue;
    for (let read = reads.from(node); read < reads.to(node); read++) {
      // The last writer before it in the session is enough: the others come before that one.
      const ofKey = writers[reads.items[read] as number];
      const last = ofKey?.lastIn(chain[before] as number, (position[before] as number) + 1) ?? 0;
      const source = sources[read] as number;
      if (last !== 0 && last !== source) forced.add(last, source, read, -1);
    }
  }
  forEachInSight(history, (seen, via, readsOfKey) => {
    for (const read of readsOfKey)
      if (sources[read] !== seen) forced.add(seen, sources[read] as number, read, via);
  });
  return forced;
}

/**
 * A transaction `seen` that another one reads from, first by the read `via`, and that one's reads
 * of a key that `seen` writes.
 */
type Visit = (seen: number, via: number, readsOfKey: readonly number[]) => void;

/**
 * Calls `visit` for every transaction that another one reads from, with every key that the one
 * writes and the other reads.
 */
function forEachInSight(history: CompiledHistory, visit: Visit): void {
  const { nodes, reads, sources } = history;
  for (let node = 1; node < nodes; node++) {
    const first = reads.from(node);
    const end = reads.to(node);
    if (end - first < 2) continue;
    const numbers = Array.from({ length: end - first }, (_, i) => first + i);
    const readsOf = groupBy(numbers, (read) => reads.items[read] as number);
    const visited = new Set([0]);
    for (const via of numbers) {
      const seen = sources[via] as number;
      if (visited.has(seen)) continue;
      visited.add(seen);
      for (const key of commonKeys(history, seen, readsOf))
        visit(seen, via, readsOf.get(key) as readonly number[]);
    }
  }
}

/** The keys that `writer` writes and that are in `readsOf`. Goes through the fewer of both. */
function commonKeys(
  { writes, writers, chain, position }: CompiledHistory,
  writer: number,
  readsOf: ReadonlyMap<number, unknown>,
): Iterable<number> {
  const written = writes.items.subarray(writes.from(writer), writes.to(writer));
  if (written.length <= readsOf.size) return written.filter((key) => readsOf.has(key));
  const after = (position[writer] as number) + 1;
  return [...readsOf.keys()].filter(
    (key) => writers[key]?.lastIn(chain[writer] as number, after) === writer,
  );
}
