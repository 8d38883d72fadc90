/** What clients see of a container: plain values, and one number for a counter. */
import { packValue, ValueTag, type Version } from "@vclock/protocol";
import type { Dot, NodeId } from "@vclock/clock";
import { compareDots, dotsEqual } from "@vclock/clock";
import { expiryOfParts, partsOf, total } from "./counter.js";
import { latestOf, unstamped } from "./stamp.js";
import { type Expiry, expiryOf, interpret, isSpecial, mayExpire } from "./stored-value.js";

/** The number of a counter, in a reply of the replica. Messages to clients do not carry `nodes`. */
export interface CounterVersion extends Version {
  /** The node ids that have added to it. */
  readonly nodes: readonly NodeId[];
}

/**
 * The versions whose time is not up, and the one that is `spared`. The parts of a counter expire
 * together.
 */
export function unexpired(
  container: readonly Version[],
  wallMs: number,
  spared?: Dot,
): readonly Version[] {
  if (!container.some(({ value }) => mayExpire(value.tag))) return container;
  const parts = partsOf(container);
  const counter = parts.map(({ version }) => version);
  const stays = (versions: readonly Version[], expiry: Expiry | undefined): boolean =>
    expiry === undefined ||
    expiry.atMs > wallMs ||
    (spared !== undefined && versions.some(({ dot }) => dotsEqual(dot, spared)));
  const counterStays = stays(counter, expiryOfParts(parts));
  return container.filter((version) =>
    counter.includes(version) ? counterStays : stays([version], expiryOf(version.value)),
  );
}

/** @param wallMs the time by the clock that values expire by */
export function view(container: readonly Version[], wallMs: number): readonly Version[] {
  if (!container.some(({ value }) => isSpecial(value)))
    return container.map(container.length > 1 ? sibling : unstamped);
  const parts = partsOf(container);
  const values = container.flatMap((version): Version[] => {
    const found = interpret(version.value);
    if (found === undefined) return [sibling(version)];
    if (found.type === "part") return [];
    const { value, expiry } = found;
    return [{ ...unstamped(version), value, ttlMs: remainingMs(expiry, wallMs) }];
  });
  const last = parts.at(-1);
  if (last === undefined) return values;
  const value = { tag: ValueTag.msgpack, bytes: packValue(total(parts)) };
  const { dot } = last.version;
  const expiry = expiryOfParts(parts);
  const ttlMs = expiry && remainingMs(expiry, wallMs);
  const nodes = parts.map(({ version }) => version.dot.node);
  const latest = latestOf(parts.map(({ version }) => unstamped(version)));
  const counter: CounterVersion = {
    ...latest,
    dot,
    value,
    nodes,
    ...(ttlMs === undefined ? {} : { ttlMs }),
  };
  return [...values, counter].sort((a, b) => compareDots(a.dot, b.dot));
}

const siblings = new WeakMap<Version, Version>();

/**
 * A version without its stamp: the same object every time, by which the merge rules recognize it.
 */
function sibling(version: Version): Version {
  const found = siblings.get(version) ?? unstamped(version);
  siblings.set(version, found);
  return found;
}

/** Never more than the whole TTL, even by a clock that is behind the coordinator's. */
function remainingMs({ atMs, ttlMs }: Expiry, wallMs: number): number {
  return Math.max(0, Math.min(ttlMs, atMs - wallMs));
}

/** How many values clients see: several are a conflict. */
export function countValues(container: readonly Version[]): number {
  if (container.length <= 1) return container.length;
  return container.length - Math.max(0, partsOf(container).length - 1);
}

export function isConflict(container: readonly Version[]): boolean {
  return countValues(container) > 1;
}
