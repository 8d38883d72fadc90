/**
 * How rows are stored. A page is a msgpack array of three: a flat list of items as JSON, which
 * engines write and read fastest; the bytes of the values; and the rows that are not plain.
 *
 * A row starts with two items for its key: how many UTF-16 units it shares with the previous key,
 * and the rest. `null` follows if it is the next of the rows that are not plain. A plain row has
 * just one version, and seven items: its node, user, counter and time, the tag and length of its
 * value, and the serial of its alias or 0. The first four are relative to the previous plain row: 0
 * is the same name, and a counter or time is the difference.
 */
import { CausalContext, dotsEqual, type NodeId } from "@vclock/clock";
import { packValue } from "@vclock/protocol";
import { sharedLength, unpackViews } from "@vclock/protocol/internal";
import { join, omitUndefined } from "@vclock/sdk/internal";
import type { Pair } from "../device/key-order.js";
import { asMade, spelledOut } from "../device/outbox/batch.js";
import type { Page } from "../device/paged-map.js";
import { type StoredVersion, isEdited, NO_ROW, type Row } from "../device/state.js";
import { storageError } from "./storage.js";

export function packRows(rows: readonly Pair<Row>[]): Uint8Array {
  const items: unknown[] = [];
  const values: Uint8Array[] = [];
  const others: unknown[] = [];
  let lastKey = "";
  let node = "";
  let counter = 0;
  let atMs = 0;
  let lastUser: string | undefined;
  for (const [key, row] of rows) {
    const shared = sharedLength(lastKey, key);
    items.push(shared, key.slice(shared));
    lastKey = key;
    if (!isPlain(row)) {
      items.push(null);
      const stored = { ...row, changes: spelledOut(row.changes) };
      others.push(omitUndefined(withContexts(stored, (context) => context.toBytes())));
      continue;
    }
    const { dot, writtenAtMs, user, value } = row.versions[0] as StoredVersion;
    // JSON has `null` for `undefined`.
    items.push(
      dot.node === node ? 0 : dot.node,
      user === lastUser ? 0 : user,
      dot.counter - counter,
      writtenAtMs === undefined ? null : writtenAtMs - atMs,
      value.tag,
      value.bytes.length,
      row.aliases[0]?.serial ?? 0,
    );
    values.push(value.bytes);
    ({ node, counter } = dot);
    lastUser = user;
    atMs = writtenAtMs ?? atMs;
  }
  // Copied, because a page would keep the encoder's larger buffer in memory.
  return new Uint8Array(packValue([JSON.stringify(items), join(values), others]));
}

/** The values are views of `bytes`. */
export function unpackRows(bytes: Uint8Array): Pair<Row>[] {
  const [json, values, others] = unpackViews(bytes) as [string, Uint8Array, Row[]];
  const items = JSON.parse(json) as unknown[];
  const rows: Pair<Row>[] = [];
  let at = 0;
  let end = 0;
  let key = "";
  let node = "" as NodeId;
  let counter = 0;
  let atMs = 0;
  let user: string | undefined;
  // Spreading `NO_ROW` into each row takes several times as long.
  const { changes, rejected, lost } = NO_ROW;
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the place tells the type
  const next = <Item>(): Item => items[at++] as Item;
  while (at < items.length) {
    key = key.slice(0, next<number>()) + next<string>();
    const id = next<NodeId | 0 | null>();
    if (id === null) {
      rows.push([key, rowOf(others.shift() as Row)]);
      continue;
    }
    const name = next<string | 0 | null>();
    if (id !== 0) node = id;
    if (name !== 0) user = name ?? undefined;
    const dot = { node, counter: (counter += next<number>()) };
    const laterMs = next<number | null>();
    const writtenAtMs = laterMs === null ? undefined : (atMs += laterMs);
    const value = { tag: next<number>(), bytes: values.subarray(end, (end += next<number>())) };
    const serial = next<number>();
    const aliases = serial === 0 ? NO_ROW.aliases : [{ serial, dot }];
    const versions = [{ dot, value, writtenAtMs, user }];
    rows.push([key, { versions, changes, rejected, lost, aliases }]);
  }
  return rows;
}

/** @param pairs they stay until they are read or released. Without them, a read decodes the page */
export function pageOf(bytes: Uint8Array, pairs?: readonly Pair<Row>[]): LazyPage {
  return new LazyPage(bytes, pairs);
}

/**
 * Rows take ten times the memory of their bytes, so the garbage collector may take them after a
 * read. A class, because thousands of objects with their own getters are slow to make.
 */
export class LazyPage implements Page<Row> {
  #kept: readonly Pair<Row>[] | undefined;
  #released: WeakRef<readonly Pair<Row>[]> | undefined;

  constructor(
    readonly bytes: Uint8Array,
    pairs: readonly Pair<Row>[] | undefined,
  ) {
    this.#kept = pairs;
  }

  get pairs(): readonly Pair<Row>[] {
    try {
      const pairs = this.#released?.deref() ?? (this.#kept ??= unpackRows(this.bytes));
      this.release();
      return pairs;
    } catch (cause) {
      throw storageError(cause);
    }
  }

  release(): void {
    // Older versions of Hermes have no weak references.
    if (this.#kept === undefined || typeof WeakRef === "undefined") return;
    this.#released = new WeakRef(this.#kept);
    this.#kept = undefined;
  }
}

/** Decodes a row that is stored as an object, as all rows of earlier formats are. */
export function rowOf(stored: Row): Row {
  // Format 1 has no lost versions.
  const row = { ...NO_ROW, ...stored };
  const made = { ...row, changes: asMade(row.changes), rejected: asMade(row.rejected) };
  return withContexts(made, (bytes) => CausalContext.fromBytes(bytes as never));
}

function isPlain(row: Row): boolean {
  const { versions, aliases } = row;
  const [version] = versions;
  if (version === undefined || versions.length > 1 || aliases.length > 1) return false;
  if (row.replaced !== undefined) return false;
  const isAlone = aliases.every(({ dot }) => dotsEqual(dot, version.dot)) && !isEdited(row);
  // A difference of fractions would not add up exactly.
  const isWhole = Number.isInteger(version.writtenAtMs ?? 0);
  return isAlone && isWhole && (version.expiresAtMs ?? version.parts) === undefined;
}

function withContexts(row: Row, convert: (context: CausalContext) => unknown): Row {
  const each = <Item extends { readonly context: CausalContext }>(item: Item): Item => ({
    ...item,
    context: convert(item.context),
  });
  const { changes, rejected, lost } = row;
  return { ...row, changes: changes.map(each), rejected: rejected.map(each), lost: lost.map(each) };
}
