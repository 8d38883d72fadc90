/**
 * Reads an entry without checksums, as releases up to c9607f31 write it. This decodes every page,
 * and drops those that make no sense. Only a comparison with the servers can find a wrong value.
 *
 * @see SPEC.md D-17
 */
import { type Dot, nodeId } from "@vclock/clock";
import { packValue, type Value } from "@vclock/protocol";
import { unpackViews } from "@vclock/protocol/internal";
import { Loss, worst } from "../device/damage.js";
import { compareKeys, type Pair } from "../device/key-order.js";
import type { Page } from "../device/paged-map.js";
import { type Change, type StoredVersion, isEdited, type Row } from "../device/state.js";
import type { Decoded } from "./entry.js";
import { FIXMAP, HEAD_FIELDS } from "./envelope.js";
import { checkFormat, decodeHead, FORMAT, type Head, headAfter, type StoredHead } from "./head.js";
import type { Packer } from "./packer.js";
import { pageOf, rowOf, unpackRows } from "./page.js";

type Item = Uint8Array | Pair<Row>;

interface Stored extends StoredHead {
  readonly rows: readonly Item[];
  readonly others?: readonly Item[];
  readonly pages?: readonly Pair<Uint8Array>[];
}

/** How many occurrences of the name `pages` are tried. Keys and values can contain it too. */
const CUTS_MAX = 16;

/** @throws {StoreFailedError} with the detail `outdated` */
export async function decodeUnchecked(
  bytes: Uint8Array,
  before: Head,
  packer: Packer,
): Promise<Decoded> {
  const whole = attempt(() => unpackViews(bytes));
  const stored = Object(whole ?? withoutPages(bytes)) as Stored;
  checkFormat(stored);
  // With `front` or `back`, the entry has checksums, but both of its indexes are damaged.
  if (!Array.isArray(stored.rows) || "front" in stored || "back" in stored)
    return { ...headAfter(before), rows: [], loss: Loss.members, condition: classifyBytes(bytes) };

  const head = attempt(() => decodeHead(stored, before.meta), isHead);
  let loss: Loss = head ? Loss.nothing : Loss.changes;
  const list = async (items: readonly Item[]): Promise<Pair<Row>[]> => {
    const lists: Pair<Row>[][] = [];
    for (const item of Array.isArray(items) ? items : [items]) {
      const rows = attempt(
        () => decodeRows(item as Item, stored.format),
        (all) => all.every(isRow),
      );
      if (rows === undefined) loss = Loss.members;
      else lists.push(rows);
      await packer.handled(rows?.length ?? 0);
    }
    return lists.flat();
  };
  const rows = await list(stored.rows);
  const others = stored.others && (await list(stored.others));
  const hasPages = stored.format === FORMAT && others !== undefined;
  const pages = hasPages ? await soundPages(stored.pages, packer) : undefined;
  if (pages?.length !== stored.pages?.length) loss = worst(loss, Loss.versions);
  return { ...(head ?? headAfter(before)), rows, others, pages, loss, condition: "unchecked" };
}

/** Damaged bytes can make decoding and checking throw anything. */
function attempt<T>(decode: () => T, isSound: (decoded: T) => boolean = () => true): T | undefined {
  try {
    const decoded = decode();
    return isSound(decoded) ? decoded : undefined;
  } catch {
    return undefined;
  }
}

/** The pages come last, so the outbox is readable even if their list is not. */
function withoutPages(bytes: Uint8Array): unknown {
  let end = 0;
  for (let cuts = 0; cuts < CUTS_MAX; cuts++) {
    end = indexOfName(bytes, "pages", end + 1);
    if (end < 0) break;
    const start = new Uint8Array(bytes.subarray(0, end));
    // The head, `rows` and `others`.
    start[0] = FIXMAP + HEAD_FIELDS + 2;
    const stored = attempt(() => unpackViews(start));
    if (stored !== undefined) return stored;
  }
  return undefined;
}

function classifyBytes(bytes: Uint8Array): Decoded["condition"] {
  if (bytes.length === 0) return "missing";
  const hasName = ["position", "confirmed"].some((name) => indexOfName(bytes, name, 0) >= 0);
  return hasName ? "worn" : "foreign";
}

function indexOfName(bytes: Uint8Array, name: string, from: number): number {
  const packed = packValue(name);
  for (let at = from; at < bytes.length; at++)
    if (packed.every((byte, offset) => bytes[at + offset] === byte)) return at;
  return -1;
}

function decodeRows(item: Item, format: number): Pair<Row>[] {
  if (format === FORMAT) return unpackRows(item as Uint8Array);
  const rows = (Array.isArray(item) ? [item] : unpackViews(item as Uint8Array)) as Pair<Row>[];
  return rows.map(([key, row]) => [key, rowOf(row)]);
}

/** A key that is out of order could be listed, but never found or removed. */
async function soundPages(stored: Stored["pages"], packer: Packer): Promise<Pair<Page<Row>>[]> {
  const pages: Pair<Page<Row>>[] = [];
  let lastKey = "";
  const isSound = ([first, { pairs }]: Pair<Page<Row>>): boolean =>
    first === pairs[0]?.[0] &&
    pairs.every((pair) => isRow(pair) && !isEdited(pair[1])) &&
    pairs.every(([key], at) => compareKeys(pairs[at - 1]?.[0] ?? lastKey, key) < 0);
  for (const item of Array.isArray(stored) ? (stored as Pair<Uint8Array>[]) : []) {
    const page = attempt((): Pair<Page<Row>> => [item[0], pageOf(item[1])], isSound);
    if (page === undefined) continue;
    const { pairs } = page[1];
    pages.push(page);
    lastKey = (pairs.at(-1) as Pair<Row>)[0];
    await packer.handled(pairs.length);
  }
  return pages;
}

function isHead({ origin, position, meta }: Head): boolean {
  return (
    [origin, position, meta.serial, meta.cuts, meta.resets, meta.push].every(isCount) &&
    [meta.owner, meta.clock, meta.seen, meta.confirmed, meta.adopted].every(Boolean) &&
    [nodeId(meta.node), meta.writer].every((id) => typeof id === "string") &&
    [...meta.opened, ...meta.refused].every(({ prefix }) => typeof prefix === "string") &&
    [meta.destroyed, meta.followed, meta.copied, meta.runs, meta.files].every(Array.isArray) &&
    [...meta.ahead, ...meta.repeats].every(({ dot }) => isDot(dot)) &&
    (meta.witness === undefined || isDot(meta.witness.dot))
  );
}

function isRow([key, { versions, changes, rejected, lost, aliases }]: Pair<Row>): boolean {
  const isChange = (change: Change): boolean =>
    change.key === key &&
    [change.serial, ...change.group].every(isCount) &&
    Number.isFinite(change.atMs) &&
    (change.value === undefined || isValue(change.value));
  return (
    typeof key === "string" &&
    versions.every(isVersion) &&
    changes.every(isChange) &&
    rejected.every(isChange) &&
    lost.every(({ version }) => isVersion(version)) &&
    aliases.every(({ dot }) => isDot(dot))
  );
}

function isVersion({ dot, value, parts }: StoredVersion): boolean {
  return isDot(dot) && isValue(value) && (parts === undefined || parts.every(isDot));
}

function isDot({ node, counter }: Dot): boolean {
  return nodeId(node) === node && isCount(counter) && counter > 0;
}

function isValue({ tag, bytes }: Value): boolean {
  return isCount(tag) && ArrayBuffer.isView(bytes);
}

function isCount(count: number): boolean {
  return Number.isSafeInteger(count) && count >= 0;
}
