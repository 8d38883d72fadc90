/** Sorts, packs and unpacks many rows, with pauses in which the tab can paint and handle input. */
import { unref } from "@vclock/sdk/internal";
import {
  type byKey,
  compareKeys,
  firstWhere,
  merged,
  orderFor,
  type Pair,
} from "../device/key-order.js";
import type { Page, Pages } from "../device/paged-map.js";
import { isEdited, type Row } from "../device/state.js";
import { type LazyPage, packRows, pageOf } from "./page.js";

/** The most that a page should weigh, which is about 60 rows with short values. */
const PAGE_WEIGHT = 16 * 1024;
/** What a row weighs beside its values. */
const ROW_WEIGHT = 256;
/** How many rows are handled between two pauses. */
const SLICE_ROWS = 8_000;
/** The rows of a first sync stay decoded this long, because an app usually reads them at once. */
const FIRST_ROWS_MS = 2_000;

export class Packer {
  readonly #pause: () => Promise<unknown>;
  #rows = 0;

  constructor(pause: () => Promise<unknown>) {
    this.#pause = pause;
  }

  /** A merge sort: `sort` finds the two sorted halves, and only merges them. */
  async sort(rows: Pair<Row>[], order: typeof byKey = orderFor(rows)): Promise<Pair<Row>[]> {
    if (rows.length <= SLICE_ROWS) return rows.sort(order);
    const second = await this.sort(rows.splice(rows.length / 2), order);
    const first = await this.sort(rows, order);
    await this.#pause();
    return first.concat(second).sort(order);
  }

  /**
   * Divides sorted rows into pages of equal weight.
   * @param keepsRows saves decoding them, if they are read soon
   */
  async pack(rows: readonly Pair<Row>[], keepsRows = false): Promise<Pair<LazyPage>[]> {
    const total = rows.reduce((sum, [, row]) => sum + weighRow(row), 0);
    const share = total / Math.ceil(total / PAGE_WEIGHT);
    const pages: Pair<LazyPage>[] = [];
    for (let end = 0; end < rows.length;) {
      const start = end;
      for (let weight = 0; weight < share && end < rows.length;)
        weight += weighRow((rows[end++] as Pair<Row>)[1]);
      const pairs = rows.slice(start, end);
      pages.push([
        (rows[start] as Pair<Row>)[0],
        pageOf(packRows(pairs), keepsRows ? pairs : undefined),
      ]);
      await this.handled(end - start);
    }
    return pages;
  }

  /**
   * Applies sorted changes to pages, and leaves out the rows that are empty or edited. A page
   * without changes stays as it is.
   */
  async repack(pages: Pages<Row>, changes: readonly Pair<Row>[]): Promise<Pages<Row>> {
    const isKept = ([, row]: Pair<Row>): boolean => row.versions.length > 0 && !isEdited(row);
    if (pages.length === 0) return this.#packFirst(changes.filter(isKept));
    const packed: Pages<Row>[] = [];
    let end = 0;
    for (const [at, page] of pages.entries()) {
      const start = end;
      const next = pages[at + 1]?.[0];
      end = firstWhere(changes, ([key]) => next !== undefined && compareKeys(key, next) >= 0);
      const rows = start < end && [...merged(page[1].pairs, changes.slice(start, end))];
      packed.push(rows ? await this.pack(rows.filter(isKept)) : [page]);
    }
    return packed.flat();
  }

  async #packFirst(rows: readonly Pair<Row>[]): Promise<Pages<Row>> {
    const isLarge = rows.length > SLICE_ROWS;
    const pages = await this.pack(rows, isLarge);
    const release = (): void => {
      for (const [, page] of pages) page.release();
    };
    if (isLarge) unref(setTimeout(release, FIRST_ROWS_MS));
    return pages;
  }

  async unpack(pages: readonly Page<Row>[]): Promise<Pair<Row>[]> {
    const rows: Pair<Row>[] = [];
    for (const { pairs } of pages) {
      for (const pair of pairs) rows.push(pair);
      await this.handled(pairs.length);
    }
    return rows;
  }

  /** Counts rows, and pauses if enough have been handled. */
  async handled(rows: number): Promise<void> {
    this.#rows += rows;
    if (this.#rows < SLICE_ROWS) return;
    this.#rows = 0;
    await this.#pause();
  }
}

function weighRow({ versions }: Row): number {
  return versions.reduce((sum, { value }) => sum + value.bytes.length, ROW_WEIGHT);
}
