/**
 * Checks a data file for damage before LMDB maps it.
 *
 * Visits the tree and the list of free pages breadth first, until a budget is spent. Checks page
 * numbers, types, bounds, the order of the keys, and that no free page is in use. A value is
 * checked when it is read, because damage to it affects only one key.
 */
import { closeSync, fstatSync, openSync } from "node:fs";

import { RowKind } from "./environment.js";
import { isSound } from "./packs/pack.js";
import {
  PageError,
  PageFlag,
  branchesOf,
  check,
  checkPages,
  isDataPage,
  leavesOf,
  readBig,
  readMetas,
  readPage,
  type Leaf,
  type Meta,
  type Tree,
} from "./pages.js";
import { unseal } from "./seal.js";

/** The result of checking a data file. */
export interface FileReport {
  /**
   * What is wrong, completing "the data file is damaged: …"; `undefined` when nothing was found.
   */
  readonly problem: string | undefined;
  /** Entries of the last commit; 0 when the header cannot be read. */
  readonly entries: number;
  /** The value of the lowest key, as it lies in the file. */
  readonly firstValue: Buffer | undefined;
}

/**
 * How often the headers are read before they count as damaged: a process that has the store open
 * may be changing them.
 */
const HEADER_TRIES = 5;

/**
 * Checks the headers only; lmdb crashes on bad ones. Also works while another process has the file
 * open.
 */
export function checkHeaders(path: string): FileReport {
  let report = withFile(path, () => undefined);
  for (let tries = 1; report.problem !== undefined && tries < HEADER_TRIES; tries++) {
    report = withFile(path, () => undefined);
  }
  return report;
}

/** Reads the headers and the lowest key: enough to tell which store the file belongs to. */
export function lookAtFile(path: string): FileReport {
  return withFile(path, (file, meta) => {
    let level: number | undefined = meta.main.root;
    for (let depth = meta.main.depth; level !== undefined && depth > 1; depth--) {
      level = branchesOf(readPage(file, meta, level, 1))[0]?.page;
    }
    if (level === undefined) return undefined;
    const [leaf] = leavesOf(readPage(file, meta, level, 1));
    return leaf?.value;
  });
}

/**
 * Checks the whole file, or as much as the budget allows.
 *
 * @param budgetBytes how much of the file to read at most; the upper levels of the tree come first
 */
export function checkFile(path: string, budgetBytes: number): FileReport {
  const isOwnRecord = ({ key }: Leaf): boolean => key[0] === RowKind.own;
  return withFile(path, (file, meta) => checkTrees(file, meta, budgetBytes, isOwnRecord));
}

/** Checks the whole file, with the checksums of all values. It needs no permission to write. */
export function checkValues(path: string): FileReport {
  return withFile(path, (file, meta) => checkTrees(file, meta, Infinity, () => true), "r");
}

/** @param isChecked whether to compare a value with its checksum @throws PageError */
function checkTrees(
  file: number,
  meta: Meta,
  budgetBytes: number,
  isChecked: (leaf: Leaf) => boolean,
): undefined {
  const { root } = meta.main;
  const newest = root === undefined ? undefined : readPage(file, meta, root, 1).transaction;
  // Every commit rewrites the root page. If the transaction numbers differ, an older header
  // claims to be the newest.
  check(newest === undefined || newest === meta.transaction, "its header was changed");
  const walk = new Walk(file, meta, Math.floor(budgetBytes / meta.pageBytes));
  const main = walk.tree(meta.main, compareKeys, (leaf, value) => {
    if (!isChecked(leaf)) return;
    const key = leaf.key.subarray(1);
    const isWhole = leaf.key[0] === RowKind.pack ? isSound(key, value) : unseal(key, value);
    check(Boolean(isWhole), "a record of the store is damaged");
  });
  const freePages: number[] = [];
  const free = walk.tree(meta.free, compareTransactions, (_, value) => {
    for (const page of freePagesIn(value, meta)) freePages.push(page);
  });
  if (!main || !free) return;
  check(
    !freePages.some((page) => walk.visited.has(page)),
    "its list of free pages names one that is in use",
  );
}

/**
 * A page of the tree, and the range that its keys must be in. A search would not find keys outside
 * it.
 */
interface Place {
  readonly number: number;
  /** `undefined` for the first page of a level. */
  readonly from: Buffer | undefined;
  /** The exclusive upper bound of its keys. `undefined` for the last page of a level. */
  readonly to: Buffer | undefined;
}

class Walk {
  readonly visited = new Set<number>();

  constructor(
    readonly file: number,
    readonly meta: Meta,
    private pagesLeft: number,
  ) {}

  /** @returns whether the budget was enough for the whole tree */
  tree(
    tree: Tree,
    compare: (a: Buffer, b: Buffer) => number,
    onValue: (leaf: Leaf, value: Buffer) => void,
  ): boolean {
    let level: Place[] =
      tree.root === undefined ? [] : [{ number: tree.root, from: undefined, to: undefined }];
    const found = { branchPages: 0, leafPages: 0, overflowPages: 0, entries: 0 };
    for (let depth = tree.depth; level.length > 0; depth--) {
      const below: Place[] = [];
      for (const place of level) {
        const { number } = place;
        if (!this.#take(number, 1)) return false;
        const page = readPage(this.file, this.meta, number, 1);
        const kind = depth > 1 ? PageFlag.branch : PageFlag.leaf;
        check(page.flags === kind, `page ${number} is of the wrong kind`);
        if (depth > 1) {
          const branches = branchesOf(page);
          // LMDB ignores the key of the first branch.
          checkOrder(branches.slice(1), compare, place);
          for (const [i, { page, key }] of branches.entries()) {
            const from = i === 0 ? place.from : key;
            below.push({ number: page, from, to: branches[i + 1]?.key ?? place.to });
          }
          found.branchPages++;
          continue;
        }
        const leaves = leavesOf(page);
        checkOrder(leaves, compare, place);
        found.leafPages++;
        found.entries += leaves.length;
        for (const leaf of leaves) {
          if (leaf.big !== undefined && !this.#take(leaf.big.page, leaf.big.pages)) return false;
          found.overflowPages += leaf.big?.pages ?? 0;
          const value =
            leaf.big === undefined ? leaf.value : readBig(this.file, this.meta, leaf.big);
          if (value !== undefined) onValue(leaf, value);
        }
      }
      level = below;
    }
    for (const name of ["branchPages", "leafPages", "overflowPages", "entries"] as const) {
      check(found[name] === tree[name], `it has ${found[name]} ${name} instead of ${tree[name]}`);
    }
    return true;
  }

  #take(first: number, count: number): boolean {
    checkPages(first, count, this.meta);
    this.pagesLeft -= count;
    if (this.pagesLeft < 0) return false;
    for (let page = first; page < first + count; page++) {
      check(!this.visited.has(page), `page ${page} is in two places`);
      this.visited.add(page);
    }
    return true;
  }
}

function checkOrder(
  nodes: readonly { readonly key: Buffer }[],
  compare: (a: Buffer, b: Buffer) => number,
  { number, from, to }: Place,
): void {
  const keys = nodes.map(({ key }) => key);
  const [first] = keys;
  const last = keys.at(-1);
  if (first === undefined || last === undefined) return;
  const isOrdered =
    (from === undefined || compare(from, first) <= 0) &&
    keys.every((key, i) => i === 0 || compare(keys[i - 1] as Buffer, key) < 0) &&
    (to === undefined || compare(last, to) < 0);
  check(isOrdered, `the keys of page ${number} are out of order`);
}

function compareKeys(a: Buffer, b: Buffer): number {
  return a.compare(b);
}

/** Keys of the free list are transaction numbers. */
function compareTransactions(a: Buffer, b: Buffer): number {
  check(a.length === 8 && b.length === 8, "its list of free pages is broken");
  return Number(a.readBigUInt64LE() - b.readBigUInt64LE());
}

/**
 * Pages of one entry of the free list: a count, then 0 for nothing, a page, or a negative length
 * and the first page.
 */
function* freePagesIn(list: Buffer, meta: Meta): Generator<number> {
  const broken = "its list of free pages is broken";
  const count = list.length < 8 ? -1 : Number(list.readBigInt64LE());
  check(count >= 0 && (count + 1) * 8 <= list.length, broken);
  for (let i = 1; i <= count; i++) {
    const entry = Number(list.readBigInt64LE(i * 8));
    if (entry === 0) continue;
    check(entry > 0 || ++i <= count, broken);
    const first = entry > 0 ? entry : Number(list.readBigInt64LE(i * 8));
    const last = entry > 0 ? entry : first - entry - 1;
    check(isDataPage(first, meta) && isDataPage(last, meta), broken);
    for (let page = first; page <= last; page++) yield page;
  }
}

function withFile(
  path: string,
  look: (file: number, newest: Meta) => Buffer | undefined,
  flags: "r+" | "r" = "r+",
): FileReport {
  const file = openSync(path, flags);
  let entries = 0;
  try {
    const metas = readMetas(file, fstatSync(file).size);
    entries = metas[0].main.entries;
    return { problem: undefined, entries, firstValue: look(file, metas[0]) };
  } catch (error) {
    if (!(error instanceof PageError)) throw error;
    return { problem: error.message, entries, firstValue: undefined };
  } finally {
    closeSync(file);
  }
}
