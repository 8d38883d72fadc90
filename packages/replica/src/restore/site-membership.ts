/**
 * Finds the membership in the backup of a site, from its snapshots and the entries of its logs.
 *
 * @see SPEC.md A-11, S-14
 */
import type { Dot, NodeId, VersionVector } from "@vclock/clock";
import type { LogEntry, Version } from "@vclock/protocol";
import { isMembership } from "@vclock/protocol/internal";
import { MemoryStore } from "../memory-store.js";
import { dotOfChange } from "../site/sequence.js";
import type { Container } from "../state/container.js";
import { Table, textOfKey } from "../state/layout/keyspace.js";
import type { Batch } from "../store.js";
import { type Membership, membershipOf, type StoredMembership } from "./membership.js";

interface LoggedChange {
  readonly added: Version | undefined;
  readonly seen: { covers(dot: Dot): boolean };
}

export class SiteMembership {
  readonly #snapshots: StoredMembership[] = [];
  readonly #changes = new Map<string, LoggedChange[]>();

  /** Takes the snapshots, the oldest first. */
  async addSnapshot(records: AsyncIterable<Batch>): Promise<void> {
    const store = new MemoryStore();
    for await (const { puts, deletes } of records) {
      const needed = puts.filter(([storeKey]) => isNeeded(storeKey));
      await store.write({
        puts: needed.map(([storeKey, value]) => [
          Uint8Array.from(storeKey),
          Uint8Array.from(value),
        ]),
        deletes: deletes.filter(isNeeded),
      });
    }
    const snapshot = membershipOf(store);
    if (snapshot !== undefined) this.#snapshots.push(snapshot);
  }

  /** Takes the entries in any order: each change says itself what it replaces. */
  addEntry(site: NodeId, sequence: number, { deps, changes }: LogEntry): void {
    for (const [at, { key, value, context }] of changes.entries()) {
      if (!isMembership(key)) continue;
      const dot = dotOfChange(site, sequence, at);
      const added = value && { dot, value: { ...value, bytes: Uint8Array.from(value.bytes) } };
      const logged = this.#changes.get(key) ?? [];
      logged.push({ added, seen: context ?? deps.with(site, dot.counter - 1) });
      this.#changes.set(key, logged);
    }
  }

  /** @param clock the ends of the logs */
  finish(clock: VersionVector): Membership {
    const stored = this.#snapshots.flatMap(({ containers }) => [...containers.keys()]);
    const containers = new Map<string, Container>();
    for (const key of new Set([...stored, ...this.#changes.keys()])) {
      const versions = this.#versionsOf(key);
      if (versions.length > 0) containers.set(key, versions);
    }
    return { clock, containers };
  }

  #versionsOf(key: string): Container {
    const snapshot = this.#snapshots.findLast((each) => each.clockOf(key) !== undefined);
    const clock = snapshot?.clockOf(key);
    const changes = this.#changes.get(key) ?? [];
    const later = changes.flatMap(({ added }) => (added && !clock?.covers(added.dot) ? added : []));
    return [...(snapshot?.containers.get(key) ?? []), ...later].filter(
      ({ dot }) => !changes.some(({ seen }) => seen.covers(dot)),
    );
  }
}

function isNeeded(storeKey: Uint8Array): boolean {
  const table = storeKey[0];
  return table === Table.meta || (table === Table.containers && isMembership(textOfKey(storeKey)));
}
