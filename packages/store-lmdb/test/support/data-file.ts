import { closeSync, mkdtempSync, openSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { openLmdbStore } from "../../src/open.js";
import { branchesOf, leavesOf, readMetas, readPage, type Meta } from "../../src/pages.js";

/** The size of a data file's pages. */
export function pageBytesOf(path: string): number {
  return newest(path).pageBytes;
}

/**
 * How many times larger than 4 KiB the pages of a new store are: 4 on Apple silicon and the
 * Raspberry Pi 5.
 */
export async function pageScale(): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), "vclock-store-"));
  try {
    await (await openLmdbStore({ directory })).close();
    return pageBytesOf(join(directory, "data.mdb")) / 4096;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** How much of a data file LMDB has written to. */
export function usedBytes(path: string): number {
  const { lastPage, pageBytes } = newest(path);
  return (lastPage + 1) * pageBytes;
}

/** How many rows the tree has. */
export function entriesOf(path: string): number {
  return newest(path).main.entries;
}

/** The number of the last transaction that LMDB has synced. */
export function lastTransaction(path: string): number {
  return newest(path).transaction;
}

/** Where in the file the last key of the tree's first page begins. */
export function lastKeyOfFirstPage(path: string): number {
  const meta = newest(path);
  const file = openSync(path, "r");
  try {
    let page = readPage(file, meta, meta.main.root!, 1);
    for (let depth = meta.main.depth; depth > 1; depth--)
      page = readPage(file, meta, branchesOf(page)[0]!.page, 1);
    const { key } = leavesOf(page).at(-1)!;
    return page.number * meta.pageBytes + key.byteOffset - page.bytes.byteOffset;
  } finally {
    closeSync(file);
  }
}

function newest(path: string): Meta {
  const file = openSync(path, "r");
  try {
    return readMetas(file, statSync(path).size)[0];
  } finally {
    closeSync(file);
  }
}
