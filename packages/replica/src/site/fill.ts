/**
 * Fills the store of a new worker from copies of other workers' stores. Each part comes from the newest copy that has it.
 *
 * @see SPEC.md S-9
 */
import { VersionVector } from "@vclock/clock";
import { InvalidConfigError } from "../errors.js";
import { inspectCut, inspectIdentity } from "../inspect.js";
import { countConflict } from "../state/conflicts.js";
import type { Container } from "../state/container.js";
import { expiryEntries } from "../state/expiry-changes.js";
import { freshIdentity } from "../state/identity.js";
import {
  BOOTSTRAP_MARK,
  counterOfDotKey,
  dotKey,
  fromUtf8,
  nodeOfDotKey,
  Table,
  tableRange,
  textKey,
  textOfKey,
  utf8,
} from "../state/layout/keyspace.js";
import type { StorePut } from "../state/raw-writes.js";
import { type Cut, decodeContainer, encodeBootstrapMark } from "../state/layout/records.js";
import { State } from "../state/state.js";
import type { Batch, Range, Store } from "../store.js";
import { clusterOfOne } from "./config.js";
import type { PartRange, SiteConfig } from "./io.js";
import { partOf } from "./part-of.js";
import {
  clockOf,
  type CopiedParts,
  encodeParts,
  FILLING_KEY,
  PARTS_KEY,
  PARTS_RECORD,
  readParts,
  type StoredParts,
} from "./parts-record.js";

/** What goes into one batch. */
const BATCH_ENTRIES_MAX = 4_096;
const BATCH_BYTES_MAX = 4 << 20;

/** The parts in a worker's store; `undefined` if it is empty, or was not filled completely. @throws StoreReadError, StoreDamagedError */
export function storedParts(store: Store): PartRange | undefined {
  return readParts(store)?.range;
}

/** A store to copy from. */
interface Source {
  readonly store: Store;
  readonly cut: Cut;
  readonly held: StoredParts;
  /** The parts to take from it. */
  readonly wanted: Set<number>;
}

/**
 * Fills an empty store. A part that no copy has begins empty, with the first entries of the logs.
 *
 * If this fails, begin again with another empty store.
 *
 * @param copies stores of workers, of this site or another. Nothing else uses them meanwhile
 * @throws InvalidConfigError if the store is not empty, or a copy is not one of this cluster's workers
 * @throws StoreError
 */
export async function fillStore(
  store: Store,
  copies: readonly Store[],
  config: SiteConfig,
): Promise<void> {
  for (const batch of fillBatches(store, copies, config)) await store.write(batch);
}

/** As {@link fillStore}, for callers that write the batches themselves: each must be in the store before they ask for the next. */
export function* fillBatches(
  store: Store,
  copies: readonly Store[],
  config: SiteConfig,
): Generator<Batch, void, void> {
  if (inspectIdentity(store) !== undefined)
    throw new InvalidConfigError("store: only an empty store can be filled");
  const sources = copies.map((copy) => sourceOf(copy, config));
  const { parts, mergeRules = {} } = config;
  const clocks = chooseSources(sources, config);
  const identity = freshIdentity(clusterOfOne(config));
  const state = State.load({ store, recentBytesMax: 0, mergeRules }, identity);
  const flush = function* (): Generator<Batch, void, void> {
    const batch = state.seal();
    if (batch === undefined) return;
    yield batch;
    state.settle();
  };
  state.putRaw(BOOTSTRAP_MARK, FILLING_KEY, encodeBootstrapMark());
  const counts = { keys: 0, conflicts: 0, merged: 0, mergeRules };
  for (const { store: source, wanted } of sources) {
    if (wanted.size === 0) continue;
    const isWanted = (key: string): boolean => wanted.has(partOf(key, parts.count));
    yield* walk(source, Table.containers, flush, (storeKey, record) => {
      const key = textOfKey(storeKey);
      if (!isWanted(key)) return;
      const container = decodeContainer(record);
      state.putNew(entriesOf(key, container, record));
      counts.keys++;
      countConflict(counts, key, [], container);
    });
    yield* walk(source, Table.deletes, flush, (storeKey, name) => {
      const key = fromUtf8(name);
      const dot = { node: nodeOfDotKey(storeKey), counter: counterOfDotKey(storeKey) };
      if (isWanted(key)) state.rememberDelete(dot, key);
    });
  }
  const used = sources.filter(({ wanted }) => wanted.size > 0);
  const clock = clocks.reduce((common, each) => common.meet(each));
  const floor = used.reduce((all, { cut }) => all.merge(cut.floor), VersionVector.empty);
  state.updateCut({ ...counts, clock, floor });
  const ahead = clocks.flatMap((each, at): CopiedParts[] =>
    each.equals(clock) ? [] : [{ first: parts.first + at, last: parts.first + at, clock: each }],
  );
  state.putRaw(PARTS_RECORD, PARTS_KEY, encodeParts({ range: parts, ahead }));
  state.putRaw(BOOTSTRAP_MARK, FILLING_KEY, undefined);
  yield* flush();
}

function sourceOf(store: Store, { cluster, parts }: SiteConfig): Source {
  const cut = inspectCut(store);
  const held = readParts(store);
  const identity = inspectIdentity(store);
  if (cut === undefined || held === undefined || identity === undefined)
    throw new InvalidConfigError("copies: one of them is not of a worker");
  if (identity.cluster !== cluster)
    throw new InvalidConfigError(
      `cluster: the site belongs to the cluster ${identity.cluster}, not to ${cluster}`,
    );
  if (held.range.count !== parts.count)
    throw new InvalidConfigError(`copies: one has ${held.range.count} parts, not ${parts.count}`);
  return { store, cut, held, wanted: new Set() };
}

/** Takes each part from the copy that has the most of this site's log. @returns the clocks of the parts */
function chooseSources(sources: readonly Source[], { parts, site }: SiteConfig): VersionVector[] {
  const clocks: VersionVector[] = [];
  for (let part = parts.first; part <= parts.last; part++) {
    let chosen: Source | undefined;
    let newest = VersionVector.empty;
    for (const source of sources) {
      const { first, last } = source.held.range;
      // A part that was ahead has also got what came since.
      const clock = source.cut.clock.merge(clockOf(source.held, part) ?? VersionVector.empty);
      if (part < first || part > last) continue;
      if (chosen !== undefined && clock.get(site) <= newest.get(site)) continue;
      chosen = source;
      newest = clock;
    }
    chosen?.wanted.add(part);
    clocks.push(newest);
  }
  return clocks;
}

/** The entries of a container in its table and in the indexes. */
function entriesOf(key: string, container: Container, record: Uint8Array): StorePut[] {
  return [
    [textKey(Table.containers, key), Uint8Array.from(record)],
    ...container.map(({ dot }): StorePut => [dotKey(Table.versions, dot), utf8(key)]),
    ...expiryEntries(key, container),
  ];
}

/** Visits a table. Writes what came of it from time to time: no iteration of a store may last longer. */
function* walk(
  store: Store,
  table: Table,
  flush: () => Generator<Batch, void, void>,
  visit: (storeKey: Uint8Array, value: Uint8Array) => void,
): Generator<Batch, void, void> {
  let range: Range | undefined = tableRange(table);
  while (range !== undefined) {
    const { to }: Range = range;
    let [entries, bytes] = [0, 0];
    let next: Uint8Array | undefined;
    for (const [storeKey, value] of store.range(range)) {
      visit(storeKey, value);
      bytes += value.length;
      if (++entries < BATCH_ENTRIES_MAX && bytes < BATCH_BYTES_MAX) continue;
      next = Uint8Array.of(...storeKey, 0);
      break;
    }
    yield* flush();
    range = next && { from: next, to };
  }
}
