/**
 * One live query over a collection in all of the user's spaces, such as Ann's open findings in her
 * 50 projects. Each space has a subscription of its own, and their first records are merged. So it
 * shares the records that the screens of single spaces have decoded.
 */
import type { Fields } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { foundationOf, pacer } from "../foundation/index.js";
import type { CollectionAcrossSpaces, LeftOutSpace, SpaceList } from "./across-api.js";
import type { CollectionOptions } from "./api.js";
import { collection, type Records } from "./collection.js";
import { type Hit, LiveQuery } from "./live.js";
import type { AnyRecord } from "./model/decode.js";
import { type Table, tableOf, warnOfPlaceholder } from "./model/table.js";
import { Order } from "./order.js";
import { checkQuery, type Query } from "./query.js";

type Listener = (
  records: readonly AnyRecord[],
  isComplete: boolean,
  leftOut: readonly LeftOutSpace[],
) => void;

interface Shown {
  readonly hits: readonly Hit[];
  readonly leftOut: readonly LeftOutSpace[];
  readonly isComplete: boolean;
}

/**
 * The collection at the same path in each of the user's spaces, for live queries. The call reads
 * nothing, and the result needs no closing.
 *
 * @param spaces from `openSpaces` or `useSpaces`
 * @param path the collection's prefix within a space
 * @example
 * const findings = acrossSpaces(local, spaces, "findings/", { schema: Finding });
 */
export function acrossSpaces<T extends object, Input extends object = T>(
  local: Local,
  spaces: SpaceList,
  path: string,
  options: CollectionOptions<T, Input>,
): CollectionAcrossSpaces<T, Input>;
export function acrossSpaces(
  local: Local,
  spaces: SpaceList,
  path: string,
  options: CollectionOptions<Fields>,
): object {
  foundationOf(local);
  if (!Array.isArray(spaces?.all) || typeof spaces.subscribe !== "function")
    throw new InvalidOptionError("acrossSpaces needs the spaces from openSpaces or useSpaces");
  const table = tableOf(local, path, options);
  warnOfPlaceholder(table, path);
  // Vue does not wrap a frozen object in a proxy, through which private fields would throw.
  return Object.freeze(new RecordsAcrossSpaces(table, spaces, options));
}

export class RecordsAcrossSpaces {
  /** Its prefix is the path within a space. */
  readonly table: Table;
  readonly spaces: SpaceList;
  readonly #options: CollectionOptions<Fields>;

  constructor(table: Table, spaces: SpaceList, options: CollectionOptions<Fields>) {
    this.table = table;
    this.spaces = spaces;
    this.#options = options;
  }

  collectionOf(record: { readonly $space: string }): Records {
    if (typeof record?.$space !== "string")
      throw new InvalidOptionError(
        "collectionOf needs a record with $space, as a query returns it",
      );
    const { local, prefix } = this.table;
    return collection(local as Local, record.$space + prefix, this.#options) as unknown as Records;
  }

  subscribe(listener: Listener, query: Query = {}): () => void {
    const live = this.live(listener, query);
    return () => live.stop();
  }

  live(listener: Listener, query: Query = {}): MergedQuery {
    // The same id can be in several spaces, so a record does not name one place in the order.
    for (const name of ["after", "startAfter", "stopsAt"] as const)
      if (query?.[name] !== undefined)
        throw new InvalidOptionError(`${name} does not work across spaces`, {
          hint: "To get more records, raise the limit.",
        });
    checkQuery(this.table, query);
    return new MergedQuery(this, { ...query }, listener);
  }
}

export class MergedQuery {
  readonly #source: RecordsAcrossSpaces;
  readonly #query: Query;
  readonly #listener: Listener;
  readonly #order: Order;
  readonly #unsubscribe: () => void;
  /** By the prefix of the space. */
  readonly #parts = new Map<string, LiveQuery>();
  #shown: Shown | undefined;
  #working: Promise<void> | undefined;
  #isStopped = false;

  constructor(source: RecordsAcrossSpaces, query: Query, listener: Listener) {
    this.#source = source;
    this.#query = query;
    this.#listener = listener;
    this.#order = new Order(query);
    this.#unsubscribe = source.spaces.subscribe(() => this.#wake());
    this.#wake();
  }

  /** Resolves when the listener has all changes that are stored. */
  async settled(): Promise<void> {
    this.#wake();
    await this.#working;
  }

  stop(): void {
    this.#isStopped = true;
    this.#unsubscribe();
    for (const live of this.#parts.values()) live.stop();
  }

  #wake(): void {
    this.#working ??= this.#work();
  }

  /** Delivers only when all parts are current, so that it never shows half a transaction. */
  async #work(): Promise<void> {
    try {
      // Yield, so that the caller sets `#working` before `finally` clears it.
      await Promise.resolve();
      const pace = pacer();
      while (!this.#isStopped) {
        const current = this.#source.spaces.all.filter(({ state }) => state === "current");
        const prefixes = new Set(current.map(({ prefix }) => prefix));
        for (const [space, live] of this.#parts)
          if (!prefixes.has(space) && this.#parts.delete(space)) live.stop();
        const busy = [...this.#parts.values()].find((live) => !live.isSettled);
        const added = current.find(({ prefix }) => !this.#parts.has(prefix));
        // One space at a time, or 50 first pages would be read in one long task.
        if (busy !== undefined) await busy.settled().then(pace);
        else if (added !== undefined) this.#add(added.prefix);
        else return this.#deliver(prefixes);
      }
    } finally {
      this.#working = undefined;
    }
  }

  #add($space: string): void {
    // It does not use the collection's `live`, which would make each space download first.
    const { table } = this.#source.collectionOf({ $space });
    this.#parts.set($space, new LiveQuery(table, inSpace(this.#query, $space), () => this.#wake()));
  }

  #deliver(prefixes: ReadonlySet<string>): void {
    const { limit } = this.#query;
    const all = [...prefixes].flatMap(($space) =>
      (this.#parts.get($space) as LiveQuery).shown.map((hit) => ({ hit, $space })),
    );
    // The sort is stable, so equal records are in the order of their spaces.
    const first = all.sort((a, b) => this.#order.compare(a.hit, b.hit)).slice(0, limit);
    const hits = first.map(({ hit }) => hit);
    const before = this.#shown;
    let leftOut = listLeftOut(this.#source.spaces);
    if (before && JSON.stringify(before.leftOut) === JSON.stringify(leftOut))
      ({ leftOut } = before);
    const isSame =
      hits.length === before?.hits.length && hits.every((each, at) => each === before.hits[at]);
    const isComplete =
      !this.#source.spaces.isLoading && leftOut.every(({ state }) => state !== "loading");
    if (isSame && leftOut === before.leftOut && isComplete === before.isComplete) return;
    this.#shown = { hits, leftOut, isComplete };
    const records = first.map(({ hit: { record }, $space }) =>
      "$space" in record ? record : Object.assign(record, { $space }),
    );
    // An error of the listener is reported as uncaught, and does not end the subscription.
    queueMicrotask(() => this.#isStopped || this.#listener(records, isComplete, leftOut));
  }
}

function listLeftOut({ all, off }: SpaceList): readonly LeftOutSpace[] {
  return [
    ...all.flatMap(({ prefix, state }) => (state === "current" ? [] : [{ prefix, state }])),
    ...off.map(({ prefix }) => ({ prefix, state: "off" as const })),
  ];
}

/** Lets `where` and `orderBy` read `$space`. It is hidden, as other queries share the record. */
function inSpace(query: Query, value: string): Query {
  const { where, orderBy } = query;
  const marking = (record: AnyRecord): boolean => {
    if (!("$space" in record)) Object.defineProperty(record, "$space", { value });
    return where ? where(record) : true;
  };
  return where || orderBy !== undefined ? { ...query, where: marking } : query;
}
