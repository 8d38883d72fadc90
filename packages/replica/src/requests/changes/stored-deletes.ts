/**
 * Finds the remembered deletes of a prefix, for the time that its index does not reach back to.
 *
 * The store has them by dots. They pile up while a member is down, just as its devices come here
 * and find no index. So the first follower that passes a stretch of them sorts it by keys for the
 * others. A stretch stays complete, because the store gains no dot that its clock covers.
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import { hasPrefix } from "@vclock/protocol/internal";
import { firstWhere } from "../../first-where.js";
import type { Core } from "../../state/core.js";
import { indexEntries } from "../../state/layout/index-entries.js";
import { Table } from "../../state/layout/keyspace.js";
import { entryOf, type KeyedEntry, type Source } from "./entries.js";

const STRETCH_MAX = 256;
/** A stretch with less than this share of the maximum is read again each time. */
const KEPT_SHARE = 1 / 8;

/** All deletes of a node with `after < counter <= until`. */
interface Stretch {
  readonly after: number;
  readonly until: number;
  readonly byKey: readonly KeyedEntry[];
}

export class StoredDeletes {
  readonly #core: Core;
  /** In order, and without overlaps. */
  readonly #byNode = new Map<NodeId, Stretch[]>();
  #count = 0;
  /** The store has none up to here. Passing the rows that it has just removed would be slow. */
  #noneUntil = VersionVector.empty;

  constructor(core: Core) {
    this.#core = core;
  }

  /** Frees the memory once the store has forgotten most of these deletes. */
  prune(): void {
    const { deletes, clock } = this.#core.state.durable;
    if (deletes === 0) this.#noneUntil = clock;
    if (this.#count <= 2 * deletes) return;
    this.#byNode.clear();
    this.#count = 0;
  }

  /** Whatever it has to read counts towards the page, so it also gives those of other prefixes. */
  *between(prefixes: readonly string[], node: NodeId, after: number, until: number): Source {
    const take = Math.max(1, Math.min(STRETCH_MAX, this.#core.tuning.pullEntriesMax));
    const stretches = this.#byNode.get(node) ?? [];
    this.#byNode.set(node, stretches);
    for (let from = Math.max(after, this.#noneUntil.get(node)); from < until;) {
      const at = firstWhere(stretches, (each) => each.until > from);
      const known = stretches[at];
      if (known !== undefined && known.after <= from) {
        yield prefixes
          .flatMap((prefix) => within(known, prefix))
          .sort((a, b) => a.counter - b.counter);
        from = known.until;
        continue;
      }
      const end = Math.min(until, known?.after ?? until);
      const entries = indexEntries(this.#core, node, from, end, [], take, [Table.deletes]).map(
        entryOf,
      );
      const reach = entries[take - 1]?.counter ?? end;
      const none = (entries[0]?.counter ?? end + 1) - 1;
      if (from === this.#noneUntil.get(node) && none > from)
        this.#noneUntil = this.#noneUntil.with(node, none);
      if (entries.length >= KEPT_SHARE * take) {
        const byKey = entries.toSorted((a, b) => (a.key < b.key ? -1 : 1));
        stretches.splice(at, 0, { after: from, until: reach, byKey });
        this.#count += entries.length;
      }
      yield entries;
      from = reach;
    }
  }
}

function within({ byKey }: Stretch, prefix: string): KeyedEntry[] {
  const first = firstWhere(byKey, ({ key }) => key >= prefix);
  let end = first;
  while (end < byKey.length && hasPrefix((byKey[end] as KeyedEntry).key, prefix)) end++;
  return byKey.slice(first, end);
}
