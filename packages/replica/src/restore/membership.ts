/**
 * Reads the membership of all spaces from a store: roles, invitations, step-downs and locks.
 *
 * @see SPEC.md A-11
 */
import type { VersionVector } from "@vclock/clock";
import {
  DELETED,
  hasPart,
  isMembership,
  partOfKey,
  spaceKeyOf,
  STEPPED_DOWN,
} from "@vclock/protocol/internal";
import { StoreDamagedError } from "../errors.js";
import { inspectCut, inspectIdentity } from "../inspect.js";
import type { PartRange } from "../site/io.js";
import { clockOf, FILLING_KEY, readParts } from "../site/parts-record.js";
import type { Container } from "../state/container.js";
import { Table, tableRange, textOfKey } from "../state/layout/keyspace.js";
import { decodeContainer } from "../state/layout/records.js";
import { soundRange } from "../state/salvage.js";
import type { Store } from "../store.js";

export interface Membership {
  readonly clock: VersionVector;
  /** The keys of members and invitations, with their values as they are stored. */
  readonly containers: ReadonlyMap<string, Container>;
}

export interface StoredMembership extends Membership {
  readonly cluster: string;
  /** The id of the server, or of a worker's site. */
  readonly node: string;
  /** The parts of a worker. */
  readonly parts: PartRange | undefined;
  /** What the store has seen of a key; `undefined` for a key of other workers. */
  clockOf(key: string): VersionVector | undefined;
  /** Whether a space is locked or has no keys. Its absent members were then not removed. */
  isEmptied(space: string): boolean;
}

/**
 * Walks through all keys. Damage to other values does not matter.
 *
 * @returns `undefined` if the store has no updates yet, or is still fetching its first data
 * @throws StoreReadError, StoreDamagedError
 */
export function membershipOf(store: Store): StoredMembership | undefined {
  const cut = inspectCut(store);
  const identity = inspectIdentity(store);
  if (cut === undefined || identity === undefined || cut.clock.size === 0) return undefined;
  if (store.get(FILLING_KEY) !== undefined) return undefined;
  const containers = new Map<string, Container>();
  const used = new Set<string>();
  for (const [storeKey, record] of soundRange(store, tableRange(Table.containers))) {
    const key = textOfKey(storeKey);
    const found = spaceKeyOf(key);
    if (found === undefined) continue;
    if (found.path !== STEPPED_DOWN) used.add(found.space);
    if (!isMembership(key)) continue;
    if (record === undefined) throw new StoreDamagedError(`the value of ${key} is damaged`);
    containers.set(key, decodeContainer(Uint8Array.from(record)));
  }
  const stored = readParts(store);
  const clock = cut.clock.merge(identity.closed);
  return {
    cluster: identity.cluster,
    node: identity.node,
    parts: stored?.range,
    clock,
    containers,
    clockOf(key) {
      if (stored === undefined) return clock;
      const part = partOfKey(key, stored.range);
      return hasPart(stored.range, part)
        ? (clockOf(stored, part)?.merge(clock) ?? clock)
        : undefined;
    },
    isEmptied: (space) => !used.has(space) || containers.has(space + DELETED),
  };
}
