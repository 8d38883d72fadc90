/** Finds where a rollback has certainly cut off a node's history. @see SPEC.md D-10 */
import { type Dot, dotsEqual, formatDot, type NodeId } from "@vclock/clock";
import type { StoredVersion } from "../state.js";

/** The versions of a key in the device's copy, and at the servers. */
export interface ComparedKey {
  readonly old: readonly StoredVersion[];
  readonly fresh: readonly StoredVersion[];
}

/**
 * For each node, the lowest counter of a version that is gone, and that no later write can have
 * replaced: another key has its dot now, or its key is back at an earlier dot of that node.
 */
export function firstLostCounters(keys: readonly ComparedKey[]): ReadonlyMap<NodeId, number> {
  const plain = keys.filter(({ old, fresh }) => !isMerged(old, fresh));
  const inUse = new Set(plain.flatMap(({ fresh }) => fresh.map(({ dot }) => formatDot(dot))));
  const first = new Map<NodeId, number>();
  for (const { old, fresh } of plain) {
    // The copy may lack a version with a TTL only because another server had hidden it.
    const added = fresh.filter((each) => each.expiresAtMs === undefined && !hasDot(old, each.dot));
    for (const { dot } of old) {
      if (hasDot(fresh, dot)) continue;
      const { node, counter } = dot;
      const isBack = added.some((each) => each.dot.node === node && each.dot.counter < counter);
      if (isBack || inUse.has(formatDot(dot)))
        first.set(node, Math.min(counter, first.get(node) ?? counter));
    }
  }
  return first;
}

/** The dots of a merged value depend on each server's merge rules, so they cannot be compared. */
export function isMerged(old: readonly StoredVersion[], fresh: readonly StoredVersion[]): boolean {
  return [...old, ...fresh].some(({ parts }) => parts);
}

function hasDot(versions: readonly StoredVersion[], dot: Dot): boolean {
  return versions.some((each) => dotsEqual(each.dot, dot));
}
