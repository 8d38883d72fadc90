/** Operations on many dotted version vectors that do not compare each with each. */
import { checkCounter } from "../core/counter.js";
import { compareDots, formatDot, type Dot } from "../core/dot.js";
import type { NodeId } from "../core/node-id.js";
import { nodeMapOf } from "../core/node-map.js";
import type { CausalOrder } from "../core/order.js";
import { fromEntries, VersionVector } from "../version-vector/version-vector.js";

/** What is used here of a dotted version vector. */
interface Version {
  readonly past: VersionVector;
  readonly pastDots: readonly Dot[];
  readonly dot: Dot | undefined;
  ceiling(): VersionVector;
  compare(other: this): CausalOrder;
  equals(other: this): boolean;
  toString(): string;
}

/** The smallest version vector that covers all of them. O(n log n), over all their entries. */
export function joinVersions(versions: Iterable<Version>): VersionVector {
  const all = [...versions];
  if (all.length <= 1) return all[0]?.ceiling() ?? VersionVector.empty;
  const counters = new Map<NodeId, number>();
  for (const version of all) {
    for (const [node, counter] of version.ceiling()) {
      if (counter > (counters.get(node) ?? 0)) counters.set(node, counter);
    }
  }
  return fromEntries(nodeMapOf(counters, checkCounter));
}

/**
 * The versions that no other one supersedes, each once, by dot; a past alone comes last.
 * Near-linear.
 *
 * A version that supersedes `x` has the dot of `x` in its past. Of versions made by `update`, every
 * one with that dot in its past supersedes `x`. So it is enough to compare `x` with the version
 * whose past has the most events of the dot's node, and with one that has the dot beyond its past.
 */
export function newestVersions<V extends Version>(versions: readonly V[]): V[] {
  const withEvents = versions.filter(({ past, pastDots, dot }) => {
    return dot !== undefined || past.size > 0 || pastDots.length > 0;
  });
  const furthest = furthestOf(withEvents);
  const beyond = new Map(
    withEvents.flatMap((version) =>
      version.pastDots.map((dot) => [formatDot(dot), version] as const),
    ),
  );
  const seen = new Map<string, V>();
  const newest = withEvents.filter((version) => {
    const { node, key } = markOf(version);
    const first = seen.get(key);
    if (first?.equals(version) === true) return false;
    if (first === undefined) seen.set(key, version);
    const candidates = [furthest.get(node), beyond.get(key)];
    return candidates.every((other) => other === undefined || version.compare(other) !== "before");
  });
  return newest.sort(byDot);
}

/** For each node, the version with the most of its events in the past. */
function furthestOf<V extends Version>(versions: readonly V[]): Map<NodeId, V> {
  const furthest = new Map<NodeId, V>();
  for (const version of versions) {
    for (const [node, counter] of version.past) {
      if (counter > (furthest.get(node)?.past.get(node) ?? 0)) furthest.set(node, version);
    }
  }
  return furthest;
}

/** Identifies the version: by its dot, or a past alone by its text, with one of its nodes. */
function markOf(version: Version): { readonly node: NodeId; readonly key: string } {
  const { dot } = version;
  if (dot !== undefined) return { node: dot.node, key: formatDot(dot) };
  return { node: version.ceiling().nodes().next().value as NodeId, key: String(version) };
}

function byDot(a: Version, b: Version): number {
  if (a.dot === undefined || b.dot === undefined) {
    return Number(a.dot === undefined) - Number(b.dot === undefined);
  }
  return compareDots(a.dot, b.dot);
}
