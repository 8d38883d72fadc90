/**
 * Reads a store with damaged values: the index still has the dots of their versions.
 *
 * @see SPEC.md R-12
 */
import { type Container, EMPTY_CONTAINER, isWhole, MISSING } from "./container.js";
import { DamagedValueError, StoreDamagedError, StoreReadError } from "../errors.js";
import { compareBytes } from "../bytes/compare-bytes.js";
import { utf8 } from "../bytes/utf8.js";
import {
  counterOfDotKey,
  nodeOfDotKey,
  prefixRange,
  Table,
  tableRange,
  textKey,
  textOfKey,
} from "./layout/keyspace.js";
import { decodeContainer } from "./layout/records.js";
import type { Range, Store } from "../store.js";

/** Reading this many bytes of a container costs as much as one more row. */
const ROW_BYTES = 2_048;

/** The container of a key on disk. Values of a damaged record are `MISSING`. */
export function readContainer(store: Store, key: string): Container {
  try {
    const bytes = store.get(textKey(Table.containers, key));
    return bytes === undefined ? EMPTY_CONTAINER : decodeContainer(bytes);
  } catch (error) {
    if (!(error instanceof DamagedValueError || error instanceof StoreDamagedError)) throw error;
    return salvage(store, key);
  }
}

/** The containers on disk of the keys with a prefix, and how many rows each counts for. */
export function* containersWith(
  store: Store,
  prefix: string,
  after?: string,
): Generator<{ key: string; container: Container; rows: number }, void> {
  for (const [storeKey, record] of soundRange(
    store,
    prefixRange(Table.containers, prefix, after),
  )) {
    const key = textOfKey(storeKey);
    const container = unlessDamaged(record, decodeContainer);
    // Salvaging reads the whole index, so a step may do it only once.
    if (container === undefined) yield { key, container: salvage(store, key), rows: Infinity };
    else yield { key, container, rows: 1 + Math.floor((record?.length ?? 0) / ROW_BYTES) };
  }
}

/** Finds the dots of a key by a walk through the whole index. */
function salvage(store: Store, key: string): Container {
  const name = utf8(key);
  const found = [];
  for (const [storeKey, value] of store.range(tableRange(Table.versions))) {
    if (compareBytes(value, name) !== 0) continue;
    const dot = { node: nodeOfDotKey(storeKey), counter: counterOfDotKey(storeKey) };
    found.push({ dot, value: MISSING });
  }
  return found;
}

/** The pairs of a range. A damaged value is `undefined`. */
export function* soundRange(
  store: Store,
  { from, to }: Range,
): Generator<readonly [key: Uint8Array, value: Uint8Array | undefined], void> {
  for (let next: Uint8Array | undefined = from; next !== undefined;) {
    try {
      yield* store.range({ from: next, to });
      next = undefined;
    } catch (error) {
      if (!(error instanceof DamagedValueError)) throw error;
      yield [error.key, undefined];
      next = Uint8Array.of(...error.key, 0);
    }
  }
}

/** The container for a client. @throws StoreReadError if one of its values is damaged. */
export function readable(container: Container): Container {
  if (isWhole(container)) return container;
  throw new StoreReadError(
    "the value is damaged: it is being fetched from the other servers, and an update or a delete replaces it",
  );
}

/** `undefined` if the record is damaged. */
export function unlessDamaged<T>(
  record: Uint8Array | undefined,
  decode: (record: Uint8Array) => T,
): T | undefined {
  try {
    return record && decode(record);
  } catch (error) {
    if (error instanceof StoreDamagedError) return undefined;
    throw error;
  }
}
