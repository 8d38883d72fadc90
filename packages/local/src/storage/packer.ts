/** Sorts, packs and unpacks many rows, with pauses in which the tab can paint and handle input. */
import { byKey, compareKeys, firstWhere, merged, type Pair } from "../device/key-order.js";
import type { Page, Pages } from "../device/paged-map.js";
import { isEdited, type Row } from "../device/state.js";
import { packRows, pageOf } from "./page.js";

/** The most that a page should weigh, which is about 60 rows with short values. */
const PAGE_WEIGHT = 16 * 1024;
/** What a row weighs beside its values. */
const ROW_WEIGHT = 256;
/** How many rows are handled between two pauses. */
const SLICE_ROWS = 8_000;

export class Packer {
  readonly #pause: () => Promise<unknown>;
  #rows = 0;

  constructor(pause: () => Promise<unknown>) {
    this.#pause = pause;
  }

  /** A merge sort: `sort` finds the two sorted halves, and only merges them. */
  async sort(rows: Pair<Row>[]): Promise<Pair<Row>[]> {
    if (rows.length <= SLICE_ROWS) return rows.sort(byKey);
    const halves = [await this.sort(rows.splice(rows.length / 2)), await this.sort(rows)] as const;
    await this.#pause();
    return halves[1].concat(halves[0]).sort(byKey);
  }

  /**
   * Divides sorted rows into pages of equal weight.
   * @param keepsRows saves decoding them, but their values keep whole replies in memory
   */
  async pack(rows: readonly Pair<Row>[], keepsRows = false): Promise<Pair<Page<Row>>[]> {
    const total = rows.reduce((sum, [, row]) => sum + weightOf(row), 0);
    const share = total / Math.ceil(total / PAGE_WEIGHT);
    const pages: Pair<Page<Row>>[] = [];
    for (let end = 0; end < rows.length;) {
      const start = end;
      for (let weight = 0; weight < share && end < rows.length;)
        weight += weightOf((rows[end++] as Pair<Row>)[1]);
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
    if (pages.length === 0) return this.pack(changes.filter(isKept), true);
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

  async unpack(pages: readonly Page<Row>[]): Promise<Pair<Row>[]> {
    for (const { pairs } of pages) await this.handled(pairs.length);
    return pages.flatMap(({ pairs }) => pairs);
  }

  /** Counts rows, and pauses if enough have been handled. */
  async handled(rows: number): Promise<void> {
    this.#rows += rows;
    if (this.#rows < SLICE_ROWS) return;
    this.#rows = 0;
    await this.#pause();
  }
}

function weightOf({ versions }: Row): number {
  return versions.reduce((sum, { value }) => sum + value.bytes.length, ROW_WEIGHT);
}
