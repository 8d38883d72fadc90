/**
 * Chooses where a page of changes finds its operations. Called while no batch is in flight.
 *
 * | the follower | versions | deletes |
 * | --- | --- | --- |
 * | is nearly current | in memory | in memory |
 * | has a prefix index | that index | that index, and up to its horizon the store's |
 * | has a small prefix | its keys | the store's |
 * | any other | a _scan_ of the main index | the store's |
 *
 * @see SPEC.md
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import { StoreError } from "../../errors.js";
import type { Core } from "../../state/core.js";
import { indexEntries } from "../../state/layout/index-entries.js";
import { Table } from "../../state/layout/keyspace.js";
import type { Head } from "../../state/prefixes/head.js";
import { readDeletes } from "../../state/prefixes/kept-deletes.js";
import { VersionList } from "../../state/prefixes/version-list.js";
import { containersWith } from "../../state/salvage.js";
import { entryOf, inStretches, type Operation, type Source, sourceOf } from "./entries.js";
import { type Followed, isPresence } from "./followed.js";
import type { RecentChanges } from "./recent-changes.js";
import type { StoredDeletes } from "./stored-deletes.js";
import type { News } from "./watches.js";

/** As shares of `pullEntriesMax`: a scan that is cheap in any case, and a small prefix. */
const NEAR = 1 / 16;
const SMALL = 1 / 64;
/** What an operation in memory costs, compared with one in the store. */
const IN_MEMORY = 1 / 8;

export interface Plan {
  /** Together they have all followed operations of a node in a range, and maybe others. */
  readonly sources: (node: NodeId, after: number, until: number) => readonly Source[];
  /** How many rows it took to read small prefixes. */
  readonly listedRows: number;
  /** An index that is being built, and without which the page needs a long scan. */
  readonly awaited?: number | undefined;
}

/** A prefix index could not be read, and was dropped. Another plan will do without it. */
export class IndexDroppedError extends Error {}

export class Planner {
  readonly #core: Core;
  readonly #recent: RecentChanges;
  readonly #stored: StoredDeletes;

  constructor(core: Core, recent: RecentChanges, stored: StoredDeletes) {
    this.#core = core;
    this.#recent = recent;
    this.#stored = stored;
  }

  /** Whether so few operations came after a clock that going through all of them is cheap. */
  isNear(since: VersionVector): boolean {
    const { state, tuning } = this.#core;
    let cost = 0;
    for (const [node, until] of state.durable.clock) {
      const { kept, others } = this.#recent.count(node, since.get(node), until);
      cost += kept * IN_MEMORY + others;
    }
    return cost <= NEAR * tuning.pullEntriesMax;
  }

  /** @param news of a watch: all its operations beyond `since` @throws StoreError */
  plan(followed: Followed, since: VersionVector, news?: readonly News[]): Plan {
    if (news !== undefined) return inMemory(() => news.flatMap(({ entries }) => entries));
    const isNear = this.isNear(since);
    if (isNear && this.#recent.hasAll(since, this.#core.state.durable.clock))
      return inMemory((node) =>
        this.#recent.after(node, since.get(node)).filter(({ key }) => followed.has(key)),
      );
    const versions = this.#withoutScan(followed, isNear) ?? this.#scan(followed, isNear);
    if (followed.wantsDigest) return versions;
    return {
      ...versions,
      sources: (...range) => [...versions.sources(...range), ...this.#deletes(followed, ...range)],
    };
  }

  /**
   * `undefined` if a prefix is neither indexed nor small, or a scan is cheaper than finding out.
   */
  #withoutScan({ prefixes, receipts }: Followed, isNear: boolean): Plan | undefined {
    const { store, state, tuning } = this.#core;
    const heads: Head[] = [];
    const listed: Operation[] = [];
    let listedRows = 0;
    const list = (prefix: string, rowsMax: number): boolean => {
      const end = listedRows + rowsMax;
      for (const { key, container, rows } of containersWith(store, prefix)) {
        listedRows += rows;
        if (listedRows > end) return false;
        for (const { dot } of container) listed.push({ dot, key });
      }
      return true;
    };
    for (const prefix of prefixes) {
      const head = state.indexes.touch({ prefix });
      const share = isPresence(prefix) ? 1 : SMALL;
      if (head?.stage === "complete") heads.push(head);
      else if (isNear || !list(prefix, share * tuning.pullEntriesMax)) return undefined;
    }
    for (const prefix of receipts) list(prefix, Infinity);
    const sources = (node: NodeId, after: number): Source[] => [
      sourceOf(listed, node),
      ...heads.map((head) =>
        this.#guarded(head, new VersionList(store, head.id, node).after(after)),
      ),
    ];
    return { listedRows, sources };
  }

  #scan({ prefixes, request }: Followed, isNear: boolean): Plan {
    const core = this.#core;
    const { indexes } = core.state;
    const mayWait = request.device !== undefined && !isNear;
    const ids = mayWait ? prefixes.flatMap((prefix) => indexes.find({ prefix })?.id ?? []) : [];
    const sources = (node: NodeId, after: number, until: number): Source[] => [
      inStretches(after, (from, take) =>
        indexEntries(core, node, from, until, [], take, [Table.versions]).map(entryOf),
      ),
    ];
    return { listedRows: 0, awaited: ids.find((id) => indexes.isBuilding(id)), sources };
  }

  #deletes(followed: Followed, node: NodeId, after: number, until: number): Source[] {
    const sources: Source[] = [];
    /** The prefixes whose index does not reach back far enough, and up to where. */
    const lacking: string[] = [];
    let reach = after;
    for (const prefix of followed.prefixes) {
      const head = followed.deletesOf(prefix);
      if (head !== undefined && head.deletes > 0) sources.push(this.#kept(head, node, after));
      const horizon = Math.min(until, head?.horizon.get(node) ?? until);
      if (horizon > after) lacking.push(prefix);
      reach = Math.max(reach, horizon);
    }
    if (lacking.length === 0) return sources;
    const forgotten = this.#core.state.forgotten
      .between(node, after, reach)
      .filter(({ key }) => followed.has(key))
      .map(({ counter, key }) => ({ counter, key, isDelete: true }));
    return [...sources, [forgotten], this.#stored.between(lacking, node, after, reach)];
  }

  #kept(head: Head, node: NodeId, after: number): Source {
    const source = inStretches(after, (counter, take) =>
      readDeletes(this.#core.store, head, { node, counter }, take).map(({ dot, key }) =>
        entryOf({ dot, key, isDelete: true }),
      ),
    );
    return this.#guarded(head, source);
  }

  *#guarded({ id }: Head, source: Source): Source {
    try {
      yield* source;
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      this.#core.state.indexes.drop(id);
      this.#core.outbox.note("warn", "store failed", { error });
      throw new IndexDroppedError();
    }
  }
}

function inMemory(operationsOf: (node: NodeId) => readonly Operation[]): Plan {
  return { listedRows: 0, sources: (node) => [sourceOf(operationsOf(node), node)] };
}
