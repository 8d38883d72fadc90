/**
 * The digests of the pages of some prefixes. Pages go by dots, and the copy is sorted by keys. So
 * this reads the copy once, and sorts its versions by their dots.
 *
 * @see SPEC.md D-5, R-21
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import { digestOf, isWithin } from "@vclock/protocol/internal";
import { firstWhere } from "../key-order.js";
import type { StoredVersion } from "../state.js";
import { hasExpired } from "../view.js";
import type { Overlay } from "./overlay.js";

interface Keyed {
  readonly key: string;
  readonly versions: readonly StoredVersion[];
}

/** A key with one version, and the counter of its dot. */
interface Entry extends Keyed {
  readonly counter: number;
}

/**
 * The overlay may change while this is in use. A step that adds versions to the cut, or removes
 * some, also ends the pull, or takes their prefix out of it.
 */
export class PageDigests {
  readonly #overlay: Overlay;
  /** An entry counts only while the overlay has no row for its key. */
  readonly #byNode = new Map<NodeId, Entry[]>();
  /** The keys with siblings, or with a TTL, which a correction of the clock moves (D-13). */
  readonly #others: string[] = [];

  constructor(
    overlay: Overlay,
    readonly prefixes: readonly string[],
  ) {
    this.#overlay = overlay;
    for (const { key, versions } of overlay.within(prefixes)) {
      const [version] = versions;
      if (version === undefined) continue;
      const { node, counter } = version.dot;
      const entries = this.#byNode.get(node) ?? [];
      if (entries.length === 0) this.#byNode.set(node, entries);
      if (versions.length > 1 || version.expiresAtMs !== undefined) this.#others.push(key);
      else entries.push({ key, versions, counter });
    }
    for (const entries of this.#byNode.values()) entries.sort((a, b) => a.counter - b.counter);
  }

  /** The digest of the page from `since` to `next`, without the versions that have expired. */
  of(since: VersionVector, next: VersionVector, nowMs: number): number {
    const overlay = this.#overlay;
    const pulled = [...overlay.rows.keys()].filter((key) => isWithin(this.prefixes, key));
    const keys = Array.from(new Set([...pulled, ...this.#others]), (key): Keyed => {
      const versions = overlay.versions(key).filter((version) => !hasExpired(version, nowMs));
      return { key, versions };
    });
    for (const [node, entries] of this.#byNode) {
      const after = (clock: VersionVector): number =>
        firstWhere(entries, ({ counter }) => counter > clock.get(node));
      for (const entry of entries.slice(after(since), after(next)))
        if (!overlay.rows.has(entry.key)) keys.push(entry);
    }
    return digestOf(keys, since, next);
  }
}
