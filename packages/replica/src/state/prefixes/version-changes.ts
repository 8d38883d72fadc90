/** Collects what one batch changes in the versions of prefix indexes. */
import type { NodeId } from "@vclock/clock";
import { DIGESTS, VersionHasher } from "@vclock/protocol/internal";
import type { Store } from "../../store.js";
import { unstamped } from "../../values/stamp.js";
import { isSpecial } from "../../values/stored-value.js";
import { type Container, hasValue } from "../container.js";
import type { Write } from "../raw-writes.js";
import type { Catalog } from "./catalog.js";
import { type ListChanges, VersionList } from "./version-list.js";
import { UNHASHED } from "./version-row.js";

export class VersionChanges {
  readonly #byIndex = new Map<number, Map<NodeId, ListChanges>>();
  readonly #hasher = new VersionHasher();

  /** Replaces the versions of a key in an index. A later call overrides an earlier one. */
  replace(id: number, key: string, before: Container, after: Container): void {
    const hash = this.#hash(key, after);
    for (const { dot } of before) this.#of(id, dot.node).set(dot.counter, undefined);
    for (const { dot } of after) this.#of(id, dot.node).set(dot.counter, hash);
  }

  seal(store: Store, catalog: Catalog, rowSize: number, write: Write): void {
    for (const [id, byNode] of this.#byIndex) {
      catalog.use(id, ({ versions }) => {
        let growth = 0;
        for (const [node, changes] of byNode)
          growth += new VersionList(store, id, node).change(changes, rowSize, write);
        if (growth !== 0) catalog.update(id, { versions: versions + growth });
      });
    }
  }

  /**
   * What a client sees of siblings, counters and values with a TTL depends on the merge rules and
   * the time. Only other versions have a hash that stays true.
   */
  #hash(key: string, [version, sibling]: Container): number {
    if (version === undefined || sibling !== undefined) return UNHASHED;
    if (isSpecial(version.value) || !hasValue(version)) return UNHASHED;
    return this.#hasher.hash(key, unstamped(version)) % DIGESTS;
  }

  #of(id: number, node: NodeId): ListChanges {
    let byNode = this.#byIndex.get(id);
    if (byNode === undefined) this.#byIndex.set(id, (byNode = new Map<NodeId, ListChanges>()));
    let changes = byNode.get(node);
    if (changes === undefined) byNode.set(node, (changes = new Map() as ListChanges));
    return changes;
  }
}
