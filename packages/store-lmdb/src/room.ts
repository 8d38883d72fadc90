/**
 * Reserves disk space for a batch before LMDB writes it.
 *
 * A batch in the journal is acknowledged long before LMDB writes it, and LMDB reports a write that
 * a full disk cuts short as `EIO`, like a broken disk. So this module first extends the file with
 * zeros. A full disk is then an ordinary error before anything was written.
 */
import { constants as flags } from "node:fs";
import { open, statfs, truncate, type FileHandle } from "node:fs/promises";
import { constants } from "node:os";
import { dirname } from "node:path";

import type { Batch } from "@vclock/replica";

import type { Database, Stats } from "./environment.js";
import { PAGE_HEADER_BYTES } from "./pages.js";
import { SEAL_BYTES } from "./seal.js";

/** The file grows by an eighth, within these bounds, so that it does not grow often. */
const GROWTH_BYTES_MIN = 256 * 1024;
const GROWTH_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Zeros are written in small pieces, many at once. Linux may cache a file in units as large as the
 * writes that made it, and then goes through a whole unit whenever LMDB writes one page of it.
 */
const ZEROS = Buffer.alloc(16 * 1024);
const PIECES_AT_ONCE = 256;

/** Space that is not needed yet is taken only if the disk has this many times as much free. */
const SPARE_TIMES = 4;

/** Left free on a disk. */
const DISK_SPARE_BYTES = 64 * 1024;

/**
 * File systems where a file's blocks may have to be rewritten elsewhere, so that owning them is not
 * enough: btrfs, ZFS and bcachefs always do so, XFS and OCFS2 after a file was copied by sharing
 * its blocks; overlayfs may lie on any of them.
 */
const COPY_ON_WRITE_TYPES: ReadonlySet<number> = new Set([
  0x9123683e, 0x2fc12fc1, 0xca451a4e, 0x58465342, 0x7461636f, 0x794c7630,
]);

/**
 * A full store reserves an eighth of its size, within these bounds: deletes need room before they
 * free any, and so does replication from other servers.
 */
const RESERVE_PAGES_MIN = 64;
const RESERVE_PAGES_MAX = 1024;

/**
 * Hysteresis: a full store accepts batches again only with extra room, or it would flap. The extra
 * is an eighth of its pages, at most this many.
 */
const RESUME_PAGES_MAX = 256;

/**
 * What room is asked for:
 * - `ordinary`: leaves the reserve as it is
 * - `reserve`: may use half of it
 * - `freeing`: may use all of it, so that new values never take the room that deleting needs
 * - `owed`: the same, and ignores the size limit, because acknowledged data must be written
 */
export type Claim = "ordinary" | "reserve" | "freeing" | "owed";

/**
 * The claim of a batch. Batches with only deletes are always accepted. Reserve batches may use all
 * of the reserve if they delete at least as many keys as they put.
 */
export function claimOf({ puts, deletes, reserve }: Batch): Claim {
  if (puts.length === 0) return "owed";
  if (reserve !== true) return "ordinary";
  return deletes.length >= puts.length ? "freeing" : "reserve";
}

const NODE_HEADER_BYTES = 9;
/** The size of the pointer to a large value in its leaf. */
const PAGE_NUMBER_BYTES = 8;
const PAGES_SPARE = 8;

/**
 * How much larger a new leaf may be than the entries in it. LMDB splits by number of entries, not
 * by size.
 */
const LEAF_EMPTINESS_MAX = 8;

/** Transactions are made this small where there is little room. */
export const COMMIT_ENTRIES_MIN = 8;

const MDB_MAP_FULL = -30792;
const { ENOSPC, EDQUOT, EFBIG } = constants.errno;

/** ERROR_HANDLE_DISK_FULL, ERROR_DISK_FULL and ERROR_DISK_QUOTA_EXCEEDED. Windows has no EDQUOT. */
const FULL_ON_WINDOWS = [39, 112, 1295];

/** The `code` of an error is the system's number in lmdb, and a name in Node. */
function fullCodes(): readonly unknown[] {
  const numbers = process.platform === "win32" ? FULL_ON_WINDOWS : [ENOSPC, EDQUOT, EFBIG];
  return [...numbers, MDB_MAP_FULL, "ENOSPC", "EDQUOT", "EFBIG"];
}

/** Whether an error of lmdb or of Node's file system says that there is no room. */
export function isFull(error: unknown): boolean {
  const { code, errno } = (error ?? {}) as { code?: unknown; errno?: number };
  // Node has no name for EDQUOT, and gives only its negated number.
  return fullCodes().includes(code) || errno === -EDQUOT;
}

/** There is no room; the message says where. */
export class NoRoomError extends Error {}

/** The room of one data file. Only its single writer uses this, between writes. */
export class Room {
  #fileBytes: number;
  #copyOnWrite: boolean | undefined;
  /** As of the last commit. */
  #knownStats: Stats | undefined;
  #making: Promise<void> = Promise.resolve();
  /** A batch was refused, and no ordinary claim was granted since. */
  #isFull = false;

  private constructor(
    private readonly file: FileHandle,
    private readonly path: string,
    private readonly fileBytesMax: number,
    private readonly database: Database,
    fileBytes: number,
  ) {
    this.#fileBytes = fileBytes;
  }

  /** @param fileBytesMax what the file may grow to */
  static async of(path: string, fileBytesMax: number, database: Database): Promise<Room> {
    // Appending leaves no holes, in whatever order the pieces are written.
    const file = await open(path, flags.O_RDWR | flags.O_APPEND);
    return new Room(file, path, fileBytesMax, database, (await file.stat()).size);
  }

  /**
   * Makes room for a batch that is committed next.
   *
   * @throws NoRoomError, and errors of the file system.
   */
  async make(batch: Batch, claim: Claim): Promise<void> {
    await this.#grant(claim, pagesNeeded(batch, this.#stats), this.#stats);
  }

  /**
   * Makes sure that what waits to be committed will have room, in small transactions if need be.
   *
   * @param bytes the size of the waiting pairs in full LMDB pages. Real pages may be only half full
   * @throws NoRoomError, and errors of the file system.
   */
  async expect(bytes: number, claim: Claim): Promise<void> {
    await this.#grant(claim, pagesExpected(bytes, this.#stats), this.#stats);
  }

  /** Whether {@link expect} would grant any claim, and find nothing to do. */
  isAmple(bytes: number): boolean {
    if (this.#isFull || this.#copyOnWrite !== false) return false;
    const stats = this.#stats;
    const pages = stats.lastPageNumber + 1 + pagesExpected(bytes, stats) + reservePages(stats);
    return pages * stats.root.pageSize <= Math.min(this.#fileBytes, this.fileBytesMax);
  }

  /** What LMDB's pages take up, without the free ones. */
  get bytesInUse(): number {
    return pagesInUse(this.#stats) * this.#stats.root.pageSize;
  }

  get #stats(): Stats {
    return (this.#knownStats ??= this.database.getStats());
  }

  async #grant(claim: Claim, needed: number, stats: Stats): Promise<void> {
    if (claim === "owed") return this.#makePages(needed, stats);
    const reserve = reservePages(stats);
    const spare = this.#sparePages(claim, reserve, stats);
    this.#checkLimit(needed + spare - reserve, stats);
    await this.#makeSpare(needed, spare, Math.min(spare, reserve >> 2), stats);
    if (claim === "ordinary") this.#isFull = false;
  }

  /** How many pages must stay free after a batch. */
  #sparePages(claim: Claim, reserve: number, { lastPageNumber }: Stats): number {
    if (claim === "freeing") return 0;
    if (claim === "reserve") return reserve >> 1;
    return reserve + (this.#isFull ? Math.min(lastPageNumber >> 3, RESUME_PAGES_MAX) : 0);
  }

  /** Whether so many bytes of the disk can be taken for what is not needed at once. */
  async canSpare(bytes: number): Promise<boolean> {
    return !this.#isFull && (await this.#diskBytesFree()) > SPARE_TIMES * bytes;
  }

  /** A batch was refused. */
  refused(): void {
    this.#isFull = true;
  }

  /**
   * Makes room for `needed` and `spare` pages. If the file cannot grow, freed pages count too.
   * These are scattered through the file, so `spare` pages must be free in total, but only
   * `spareAtEnd` of them at its end.
   */
  async #makeSpare(needed: number, spare: number, spareAtEnd: number, stats: Stats): Promise<void> {
    try {
      await this.#makePages(needed + spare, stats);
    } catch (error) {
      const free = this.#fileBytes / stats.root.pageSize - pagesInUse(stats);
      if (free < needed + spare) throw error;
      await this.#makePages(needed + spareAtEnd, stats);
    }
  }

  #checkLimit(needed: number, stats: Stats): void {
    if ((pagesInUse(stats) + needed) * stats.root.pageSize > this.fileBytesMax)
      throw new NoRoomError("the store has reached its size limit, mapSizeMax");
  }

  /** A transaction was committed, or failed. */
  changed(): void {
    this.#knownStats = undefined;
  }

  /** Makes all writes to the file durable, including LMDB's. */
  async sync(): Promise<void> {
    await this.file.datasync();
  }

  async close(): Promise<void> {
    await this.file.close();
  }

  /**
   * Extends the file if needed. Calls are serialised, because a batch may ask while another is
   * being committed.
   */
  async #makePages(needed: number, { root, lastPageNumber }: Stats): Promise<void> {
    const { pageSize } = root;
    const bytes = (lastPageNumber + 1 + needed) * pageSize;
    // The usual case: there is room, and nothing to wait for.
    if (this.#copyOnWrite === false && bytes <= this.#fileBytes) return;
    const made = this.#making.then(() => this.#extend(bytes, needed * pageSize));
    this.#making = made.catch(() => undefined);
    await made;
  }

  async #extend(bytes: number, bytesNeeded: number): Promise<void> {
    const missing = bytes - this.#fileBytes;
    const isLongEnough = missing <= 0;
    if (isLongEnough && !(await this.#isCopyOnWrite())) return;
    const space = await this.#diskBytesFree();
    if (space < (isLongEnough ? bytesNeeded : missing) + DISK_SPARE_BYTES) {
      throw new NoRoomError("no space left on the disk");
    }
    if (isLongEnough) return;
    const eighth = Math.floor(bytes / 8);
    const growth = Math.min(Math.max(eighth, GROWTH_BYTES_MIN), GROWTH_BYTES_MAX);
    const isAmple = space > SPARE_TIMES * growth && bytes + growth <= this.fileBytesMax;
    await this.#writeZeros(isAmple ? bytes + growth : bytes);
  }

  async #writeZeros(until: number): Promise<void> {
    try {
      for (let at = this.#fileBytes; at < until;) {
        const writes: Promise<{ bytesWritten: number }>[] = [];
        for (let end = at; end < until && writes.length < PIECES_AT_ONCE; end += ZEROS.length)
          writes.push(this.file.write(ZEROS, 0, Math.min(ZEROS.length, until - end)));
        // After an error, none may still be in flight when the file is cut back.
        await Promise.allSettled(writes);
        for (const write of writes) at += (await write).bytesWritten;
      }
    } catch (error) {
      // Windows does not truncate through a handle that appends. If this fails, a few zeros stay,
      // which does no harm.
      await truncate(this.path, this.#fileBytes).catch(() => undefined);
      throw error;
    }
    this.#fileBytes = until;
  }

  async #isCopyOnWrite(): Promise<boolean> {
    this.#copyOnWrite ??= COPY_ON_WRITE_TYPES.has((await statfs(dirname(this.path))).type);
    return this.#copyOnWrite;
  }

  /** The free space that the file system reports. Quotas and other writers can make it wrong. */
  async #diskBytesFree(): Promise<number> {
    const { bavail, blocks, bsize } = await statfs(dirname(this.path));
    return blocks === 0 ? Infinity : bavail * bsize;
  }
}

/** The pages for pairs that are committed in small transactions. */
function pagesExpected(bytes: number, stats: Stats): number {
  const largePages = Math.ceil((2 * bytes) / stats.root.pageSize);
  return pagesChanged(COMMIT_ENTRIES_MIN + 1, largePages, stats);
}

function reservePages(stats: Stats): number {
  const eighth = Math.ceil(pagesInUse(stats) / 8);
  return Math.min(Math.max(eighth, RESERVE_PAGES_MIN), RESERVE_PAGES_MAX);
}

function pagesInUse(stats: Stats): number {
  return 2 + pagesOf(stats) + pagesOf(stats.free);
}

function pagesOf({ treeBranchPageCount, treeLeafPageCount, overflowPages }: Stats["free"]): number {
  return treeBranchPageCount + treeLeafPageCount + overflowPages;
}

/**
 * The most pages that a batch can take: LMDB copies the pages that it changes.
 *
 * Large values lie on pages of their own. Of the other entries, each can change its leaf, split it
 * or merge it with its neighbour, and the same with the branches above, which many have in common.
 */
export function pagesNeeded(batch: Batch, stats: Stats): number {
  const { pageSize } = stats.root;
  const nodeBytesMax = (pageSize - PAGE_HEADER_BYTES) / 2 - 2;
  let pages = 0;
  let leafBytes = 0;
  for (const [key, value] of batch.puts) {
    const valueBytes = value.length + SEAL_BYTES;
    const keyBytes = NODE_HEADER_BYTES + key.length;
    if (keyBytes + valueBytes <= nodeBytesMax) {
      leafBytes += keyBytes + valueBytes;
    } else {
      leafBytes += keyBytes + PAGE_NUMBER_BYTES;
      pages += Math.ceil((PAGE_HEADER_BYTES + valueBytes) / pageSize);
    }
  }
  return pagesChanged(batch.puts.length + batch.deletes.length, pages, stats, leafBytes);
}

/**
 * @param largePages those of large values
 * @param leafBytes what the new entries take up in leaves, if it is known
 */
function pagesChanged(
  operations: number,
  largePages: number,
  stats: Stats,
  leafBytes = Infinity,
): number {
  const { treeBranchPageCount, treeLeafPageCount, treeDepth, root } = stats;
  // Each leaf there is can be copied and split once. More leaves need entries to fill them.
  const copies = Math.min(2 * operations, treeLeafPageCount);
  const filled = Math.ceil((leafBytes * LEAF_EMPTINESS_MAX) / root.pageSize);
  const splits = Math.min(operations, treeLeafPageCount + filled);
  let pages = largePages + copies + splits;
  pages += Math.min(2 * operations * (treeDepth + 1), 2 * treeBranchPageCount + splits);
  const listPages = Math.ceil((16 * pages) / stats.root.pageSize) + 2 * (stats.free.treeDepth + 1);
  return pages + listPages + PAGES_SPARE;
}
