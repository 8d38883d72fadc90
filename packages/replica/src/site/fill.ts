/**
 * Fills the store of a new worker from copies of other workers' stores. Each part comes from one
 * copy, with its entries of the indexes. A copy is read once, in the order of its keys, which is
 * also the quickest to write.
 *
 * @see SPEC.md S-9
 */
import { VersionVector } from "@vclock/clock";
import { hasPart, partOfKey } from "@vclock/protocol/internal";
import { compareBytes } from "../bytes/compare-bytes.js";
import { fromUtf8 } from "../bytes/utf8.js";
import { InvalidConfigError } from "../errors.js";
import { inspectCut, inspectIdentity } from "../inspect.js";
import { countConflict } from "../state/conflicts.js";
import { freshIdentity } from "../state/identity.js";
import { BATCHES_KEY } from "../state/layout/format.js";
import { BOOTSTRAP_MARK, Table, textOfKey } from "../state/layout/keyspace.js";
import type { StorePut } from "../state/raw-writes.js";
import { type Cut, decodeContainer, encodeBootstrapMark } from "../state/layout/records.js";
import { lowestLimit } from "../state/format-limit.js";
import { State } from "../state/state.js";
import type { Batch, Range, Store } from "../store.js";
import { clusterOfOne } from "./config.js";
import type { PartRange, SiteConfig } from "./io.js";
import { isClusterReceipt } from "./origin.js";
import {
  checkPatterns,
  clockOf,
  type CopiedParts,
  encodeParts,
  FILLING_KEY,
  PARTS_KEY,
  PARTS_RECORD,
  readParts,
  recordBatches,
  type StoredParts,
} from "./parts-record.js";
import { sequenceOf } from "./sequence.js";
import { encodeBookmarks, BOOKMARKS_KEY, storedStamps } from "./bookmarks.js";

/**
 * What goes into one batch. A store on disk would write a shorter one twice: first to its journal.
 */
const BATCH_ENTRIES = 4_096;
const BATCH_BYTES_MIN = 256 << 10;
const BATCH_BYTES_MAX = 4 << 20;

/**
 * The parts in a worker's store; `undefined` if it is empty, or was not filled completely.
 * @throws StoreReadError, StoreDamagedError
 */
export function storedParts(store: Store): PartRange | undefined {
  return readParts(store)?.range;
}

/** The metadata of a copy. */
interface Source {
  readonly store: Pick<Store, "get">;
  readonly cut: Cut;
  readonly held: StoredParts;
  /** The parts to take from it. */
  readonly wanted: Set<number>;
}

/** A copy that is being read. */
interface Copy extends Pick<Source, "wanted"> {
  /** Its records of the table `meta`, by name. */
  readonly meta: Map<string, Uint8Array | undefined>;
  /** The greatest key so far. */
  last: Uint8Array;
}

/** The tables whose values are the users' keys. */
const INDEXES: ReadonlySet<unknown> = new Set([Table.versions, Table.deletes, Table.expiries]);

/**
 * Fills an empty store. Each part comes from the newest copy that has it. A part that no copy has
 * begins empty, with the first entries of the logs.
 *
 * If this fails, start over with another empty store.
 *
 * @param copies stores of workers, of this site or another. Nothing else uses them meanwhile
 * @throws InvalidConfigError if the store is not empty, or a copy is not one of this cluster's
 *   workers
 * @throws StoreError
 */
export async function fillStore(
  store: Store,
  copies: readonly Store[],
  config: SiteConfig,
): Promise<void> {
  for (const batch of fillBatches(store, copies, config)) await store.write(batch);
}

/**
 * As {@link fillStore}, for callers that write the batches themselves: each must be in the store
 * before they ask for the next.
 */
export function* fillBatches(
  store: Store,
  copies: readonly Store[],
  config: SiteConfig,
): Generator<Batch, void, void> {
  const filler = new StoreFiller(store, config);
  const sources = copies.map((copy) => sourceOf(copy, new Set(), config));
  chooseSources(sources, config);
  for (const [at, { wanted }] of sources.entries()) {
    if (wanted.size === 0) continue;
    yield* filler.begin(wanted);
    for (const record of storeRecords(copies[at] as Store)) yield* filler.add(record);
  }
  yield* filler.finish();
}

/**
 * Turns copies into the batches of an empty store. Each batch must be in the store before the next
 * is made.
 */
export class StoreFiller {
  readonly #store: Store;
  readonly #config: SiteConfig;
  readonly #state: State;
  readonly #counts: Record<"keys" | "receipts" | "conflicts" | "merged" | "deletes", number> &
    Pick<Cut, "mergeRules">;
  readonly #copies: Copy[] = [];
  /** The next batch. */
  #puts: StorePut[] = [];
  #bytes = 0;
  /** That of the copies. Nothing else is known yet of what the other workers accept. */
  #formatLimit = 1;

  /** @throws InvalidConfigError if the store is not empty */
  constructor(store: Store, config: SiteConfig) {
    if (inspectIdentity(store) !== undefined)
      throw new InvalidConfigError("store: only an empty store can be filled");
    const { mergeRules = {} } = config;
    const identity = freshIdentity(clusterOfOne(config));
    this.#store = store;
    this.#config = config;
    this.#state = State.load({ store, recentBytesMax: 0, mergeRules }, identity);
    this.#counts = { keys: 0, receipts: 0, conflicts: 0, merged: 0, deletes: 0, mergeRules };
    this.#state.putRaw(BOOTSTRAP_MARK, FILLING_KEY, encodeBootstrapMark());
  }

  /** Starts with the next copy. @param wanted the parts to take from it, and from no other copy */
  *begin(wanted: Set<number>): Generator<Batch, void, void> {
    yield* this.#flush();
    this.#copies.push({ wanted, meta: new Map(), last: new Uint8Array() });
  }

  /** Takes the next record of the copy. It may replace or delete what earlier ones have put. */
  *add({ puts, deletes, formatLimit = 1 }: Batch): Generator<Batch, void, void> {
    this.#formatLimit = Math.min(formatLimit, lowestLimit(this.#config).format);
    const copy = this.#copies.at(-1) as Copy;
    let isNew = deletes.length === 0;
    for (const [storeKey] of puts) {
      if (compareBytes(storeKey, copy.last) > 0) copy.last = storeKey;
      else isNew = false;
    }
    if (!isNew) yield* this.#flush();
    const stored = (storeKey: Uint8Array) => (isNew ? undefined : this.#store.get(storeKey));
    const taken = puts.filter(([key, value]) => this.#take(copy, key, stored(key), value));
    if (!isNew) {
      yield { puts: taken, deletes: deletes.filter((key) => this.#take(copy, key, stored(key))) };
      return;
    }
    for (const put of taken) {
      this.#puts.push(put);
      this.#bytes += put[0].length + put[1].length;
    }
    const bytesMax = this.#puts.length < BATCH_ENTRIES ? BATCH_BYTES_MAX : BATCH_BYTES_MIN;
    if (this.#bytes >= bytesMax) yield* this.#flush();
  }

  /** @throws InvalidConfigError if a copy is not one of this cluster's workers */
  *finish(): Generator<Batch, void, void> {
    yield* this.#flush();
    const state = this.#state;
    const { parts } = this.#config;
    const used = this.#copies.map(({ wanted, meta }) =>
      sourceOf({ get: (storeKey) => meta.get(textOfKey(storeKey)) }, wanted, this.#config),
    );
    const clocks = Array.from({ length: parts.last - parts.first + 1 }, (_, at) => {
      const source = used.find(({ wanted }) => wanted.has(parts.first + at));
      return (source && clockIn(source, parts.first + at)) ?? VersionVector.empty;
    });
    if (used.some(({ store }) => store.get(BATCHES_KEY) !== undefined)) recordBatches(state);
    const clock = clocks.reduce((common, each) => common.meet(each));
    const floor = used.reduce((all, { cut }) => all.merge(cut.floor), VersionVector.empty);
    state.updateCut({ ...this.#counts, clock, floor });
    const ahead = clocks.flatMap((each, at): CopiedParts[] =>
      each.equals(clock) ? [] : [{ first: parts.first + at, last: parts.first + at, clock: each }],
    );
    state.putRaw(PARTS_RECORD, PARTS_KEY, encodeParts({ range: parts, ahead }));
    const bookmarks = used.flatMap(({ store }) => storedStamps(store));
    // A copy of an older release has only its clock.
    for (const [site, counter] of used.flatMap(({ cut }) => Array.from(cut.clock)))
      bookmarks.push({ site, sequence: sequenceOf(counter), timeMs: undefined });
    state.putRaw("stamps", BOOKMARKS_KEY, encodeBookmarks(bookmarks));
    state.putRaw(BOOTSTRAP_MARK, FILLING_KEY, undefined);
    yield* this.#flush();
  }

  /**
   * Whether an entry belongs to the wanted parts. If so, counts it. Every copy has the receipts of
   * a cluster, so they come from the first.
   * @param after `undefined` if it is deleted
   */
  #take(copy: Copy, storeKey: Uint8Array, before?: Uint8Array, after?: Uint8Array): boolean {
    const table = storeKey[0];
    if (table === Table.meta) copy.meta.set(textOfKey(storeKey), after?.slice());
    const isContainer = table === Table.containers;
    const name = isContainer ? storeKey.subarray(1) : INDEXES.has(table) && (after ?? before);
    if (!name) return false;
    const key = fromUtf8(name);
    const isWanted = isClusterReceipt(key)
      ? copy === this.#copies[0]
      : copy.wanted.has(partOfKey(key, this.#config.parts));
    if (!isWanted) return false;
    const added = Number(after !== undefined) - Number(before !== undefined);
    if (table === Table.deletes) this.#counts.deletes += added;
    if (!isContainer) return true;
    this.#counts.keys += added;
    countConflict(
      this.#counts,
      key,
      before ? decodeContainer(before) : [],
      after ? decodeContainer(after) : [],
    );
    return true;
  }

  *#flush(): Generator<Batch, void, void> {
    const puts = this.#puts;
    this.#puts = [];
    this.#bytes = 0;
    if (puts.length > 0) yield { puts, deletes: [], formatLimit: this.#formatLimit };
    const records = this.#state.seal();
    if (records === undefined) return;
    yield records;
    this.#state.settle();
  }
}

function sourceOf(
  store: Source["store"],
  wanted: Set<number>,
  { cluster, parts }: SiteConfig,
): Source {
  const cut = inspectCut(store as Store);
  const held = readParts(store);
  const identity = inspectIdentity(store as Store);
  if (cut === undefined || held === undefined || identity === undefined)
    throw new InvalidConfigError("copies: one of them is not of a worker");
  if (identity.cluster !== cluster)
    throw new InvalidConfigError(
      `cluster: the site belongs to the cluster ${identity.cluster}, not to ${cluster}`,
    );
  if (held.range.count !== parts.count)
    throw new InvalidConfigError(`copies: one has ${held.range.count} parts, not ${parts.count}`);
  checkPatterns(held.range, parts);
  return { store, cut, held, wanted };
}

/** Takes each part from the copy that has the most of this site's log. */
function chooseSources(sources: readonly Source[], { parts, site }: SiteConfig): void {
  for (let part = parts.first; part <= parts.last; part++) {
    const counters = sources.map((source) => clockIn(source, part)?.get(site) ?? -1);
    sources[counters.indexOf(Math.max(0, ...counters))]?.wanted.add(part);
  }
}

/**
 * The clock of a part in a copy that has it. A part can be ahead of the copy's clock, so the two
 * clocks are merged.
 */
function clockIn({ cut, held }: Source, part: number): VersionVector | undefined {
  if (!hasPart(held.range, part)) return undefined;
  return cut.clock.merge(clockOf(held, part) ?? VersionVector.empty);
}

/**
 * A store as the records of a copy. Each is a new iteration, because none may last across a write.
 */
export function* storeRecords(store: Store): Generator<Batch, void, void> {
  let range: Range = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) };
  for (;;) {
    const puts: StorePut[] = [];
    let bytes = 0;
    for (const [storeKey, value] of store.range(range)) {
      bytes += value.length;
      puts.push([new Uint8Array(storeKey), new Uint8Array(value)]);
      if (puts.length === BATCH_ENTRIES || bytes >= BATCH_BYTES_MAX) break;
    }
    const last = puts.at(-1);
    if (last === undefined) return;
    yield { puts, deletes: [] };
    range = { from: Uint8Array.of(...last[0], 0), to: range.to };
  }
}
