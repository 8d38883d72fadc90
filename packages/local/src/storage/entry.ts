/**
 * The entries of a storage: msgpack, with the fields of `device/meta.ts` and `device/state.ts`. A
 * change of those fields needs a new format, unless earlier releases can safely ignore it.
 */
import { hashOf } from "@vclock/protocol";
import { unpackViews } from "@vclock/protocol/internal";
import { classifyLoss, Loss, worst } from "../device/damage.js";
import type { Pair } from "../device/key-order.js";
import type { Meta } from "../device/meta.js";
import type { Pages } from "../device/paged-map.js";
import { type Row, State } from "../device/state.js";
import { RULES } from "../rules/index.js";
import { type Section, type Summary, unwrap, wrap } from "./envelope.js";
import {
  checkFormat,
  decodeHead,
  encodeHead,
  type Head,
  headAfter,
  type StoredHead,
} from "./head.js";
import type { Packer } from "./packer.js";
import { pageOf } from "./page.js";

/** A longer list has several groups in each page, because each page costs time and room. */
const SMALL_PAGES_MAX = 256;

export interface Entry extends Head {
  /** The rows that this entry changes. */
  readonly rows: readonly Pair<Row>[];
  /**
   * If it replaces the earlier entries, the remaining rows: the edited ones, which the state
   * indexes when it opens, and the pages of all others.
   */
  readonly others?: readonly Pair<Row>[] | undefined;
  readonly pages?: Pages<Row> | undefined;
}

/** What could be read of an entry. */
export interface Decoded extends Entry {
  readonly loss: Loss;
  /** The pages that were damaged. {@link withLosses} adds them to `loss`. */
  readonly dropped?: readonly Summary[];
  /**
   * - `worn`: it has damage, which may have been corrected.
   * - `unchecked`: it has no checksums.
   * - `missing`: the storage has lost its bytes.
   * - `foreign`: its bytes do not look like an entry.
   */
  readonly condition: "intact" | "worn" | "unchecked" | "missing" | "foreign";
}

/** The state in an entry that replaces the earlier ones. */
export function stateIn({ meta, rows, others = [], pages }: Entry): State {
  const state = new State(meta, RULES, pages);
  state.apply({ meta, rows: others.concat(rows) });
  return state;
}

/** @param before the meta that is stored before the entry */
export async function encodeEntry(entry: Entry, before: Meta, packer: Packer): Promise<Uint8Array> {
  return wrap({
    head: encodeHead(entry, entry.others ? undefined : before),
    rows: await packSections(entry.rows, packer),
    others: entry.others && (await packSections(entry.others, packer)),
    pages: entry.pages?.map(([first, { bytes }]) => [first, bytes]),
  });
}

/**
 * @returns `undefined` if the entry has no checksums
 * @throws {StoreFailedError} with the detail `outdated`
 */
export async function decodeEntry(
  bytes: Uint8Array,
  before: Head,
  packer: Packer,
): Promise<Decoded | undefined> {
  const contents = unwrap(bytes);
  if (contents === undefined) return undefined;
  const head = contents.head && (unpackViews(contents.head) as StoredHead);
  if (head !== undefined) checkFormat(head);
  const list = (pages: readonly Uint8Array[]): Promise<Pair<Row>[]> =>
    packer.unpack(pages.map((page) => pageOf(page)));
  return {
    ...(head ? decodeHead(head, before.meta) : headAfter(before)),
    rows: await list(contents.rows),
    others: contents.others && (await list(contents.others)),
    pages: contents.pages?.map(([first, page]) => [first, pageOf(page)]),
    // The head has the queue of files.
    loss: head ? Loss.nothing : Loss.changes,
    dropped: contents.dropped,
    condition: contents.isWorn ? "worn" : "intact",
  };
}

/** Counts the dropped pages, except those that later entries replace, as after a push. */
export function withLosses(entry: Decoded, later: readonly Entry[]): Decoded {
  const replaced = new Set(later.flatMap(({ rows }) => rows.map(([key]) => hashOf(key))));
  const isLost = ({ keyHashes = [] }: Summary): boolean =>
    keyHashes.length === 0 || keyHashes.some((hash) => !replaced.has(hash));
  const losses = (entry.dropped ?? []).filter(isLost).map(({ loss }) => loss);
  return { ...entry, loss: losses.reduce(worst, entry.loss) };
}

/** Starts a page for each atomic group, so that damage to one change leaves the others. */
async function packSections(rows: readonly Pair<Row>[], packer: Packer): Promise<Section[]> {
  const groupAt = (at: number): number | undefined => rows[at]?.[1].changes.at(-1)?.group[0];
  const sections: Section[] = [];
  for (let start = 0; start < rows.length;) {
    let end = start + Math.ceil(rows.length / SMALL_PAGES_MAX);
    while (end < rows.length && groupAt(end) === groupAt(end - 1)) end++;
    for (const [, { bytes, pairs }] of await packer.pack(rows.slice(start, end), true)) {
      const loss = classifyLoss(pairs, RULES);
      const keyHashes = loss >= Loss.changes ? pairs.map(([key]) => hashOf(key)) : [];
      sections.push({ bytes, loss, keyHashes });
    }
    start = end;
  }
  return sections;
}
