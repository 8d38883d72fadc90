import { stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

import { InvalidConfigError, StoreFullError } from "@vclock/replica";
import { FORMATS } from "@vclock/replica/internal";

import { checkFile } from "./check-file.js";
import { Environment, JOURNAL_KEY, MARKER_KEY, type Database } from "./environment.js";
import {
  DirectoryDamagedError,
  DirectoryHeldError,
  DirectoryUnusableError,
  StoreDirectoryError,
} from "./errors.js";
import {
  createFile,
  makeDirectory,
  ownBlocks,
  removeTemporaries,
  syncDirectory,
  trySpace,
} from "./files.js";
import { Hold, LOCK_FILE } from "./hold.js";
import { Journal } from "./journal/journal.js";
import { SEGMENT_FILES } from "./journal/segment.js";
import { parseState } from "./journal/state.js";
import { LmdbStore } from "./lmdb-store.js";
import { MARKER_FILE, formatMarker, makeMarker, writeMarker, type Marker } from "./marker.js";
import { canMap } from "./native.js";
import { Room, isFull } from "./room.js";
import { Sealer } from "./seal.js";
import { DATA_FILE, damagedData, markerIn, survey, type Survey } from "./survey.js";
import { Tree } from "./tree.js";

export interface LmdbStoreOptions {
  /**
   * Where the store's files are. Made when missing, for its owner alone. Nothing else should be
   * kept there.
   */
  readonly directory: string;
  /**
   * The largest size of the data file, in bytes. Beyond it, batches that put something fail with
   * `StoreFullError`. The file can exceed it by one batch and the content of the journal, which
   * takes up to another 128 MiB. Address space of this size is reserved at once, memory and disk
   * only as needed. Default 1 TiB, or less if the process has less address space: 64 GiB with
   * addresses of 39 bits.
   */
  readonly mapSizeMax?: number;
  /**
   * How many bytes of the data file to check for damage when opening it, the upper levels of its
   * tree first. Takes 1 ms for a MiB of large values, about 20 ms for a MiB of small ones. Default
   * 16 MiB; the rest is checked when it is read.
   */
  readonly checkBytesMax?: number;
  /**
   * Whether counters and TTLs leave a store at format 1. Release 727507a wrote them under that
   * number, and opens no other.
   */
  readonly keepsFormat1?: boolean;
}

const MIB = 2 ** 20;
const MAP_SIZE_DEFAULT = 2 ** 40;
const MAP_SIZE_MIN = MIB;
const CHECK_BYTES_DEFAULT = 16 * MIB;

/**
 * LMDB's lock file. Written whole before it is mapped: on a full disk, touching a hole in it would
 * end the process.
 */
const LOCK_FILE_BYTES = 32 * 1024;

/**
 * LMDB keeps 64 bytes for each reader and uses 24, so the last byte of each block can safely be
 * overwritten.
 */
const LOCK_BLOCK_BYTES = 4096;

/**
 * The disk space that is tested before a store is created: lmdb crashes if the disk is full while
 * it creates its file.
 */
const FIRST_BYTES = 64 * 1024;

/** Each of the journal's two files, before it has been full. */
const SEGMENT_BYTES = 4 * MIB;

/** A holder that was just killed may take a moment to release its lock. */
const HELD_GRACE_MS = 500;
const HELD_RETRY_MS = 25;

/**
 * Opens the store in a directory, or creates it.
 *
 * Only one process can have a store open, and only once. The kernel releases the lock when the
 * process ends.
 *
 * @throws DirectoryHeldError, DirectoryDamagedError, DirectoryForeignError, DirectoryNewerError,
 *   DirectoryUnusableError if it cannot be opened; nothing was changed
 * @throws StoreFullError if there is no room to create it
 * @throws InvalidConfigError for an invalid size
 */
export function openLmdbStore(options: LmdbStoreOptions): Promise<LmdbStore> {
  return openWith(options, SEGMENT_BYTES);
}

/**
 * Like `openLmdbStore`, with segments of another size.
 *
 * @internal
 */
export async function openWith(
  options: LmdbStoreOptions,
  segmentBytes: number,
): Promise<LmdbStore> {
  const directory = resolve(options.directory);
  const { mapSizeMax = defaultMapSize(), checkBytesMax = CHECK_BYTES_DEFAULT } = options;
  checkOption("mapSizeMax", mapSizeMax, MAP_SIZE_MIN);
  if (!canMap(mapSizeMax)) {
    throw new InvalidConfigError(`mapSizeMax is ${mapSizeMax}, more than this process can map`);
  }
  checkOption("checkBytesMax", checkBytesMax, 0);
  try {
    await makeDirectory(directory);
    const sizes = { mapSizeMax: Math.floor(mapSizeMax), checkBytesMax, segmentBytes };
    const opening = { directory, keepsFormat1: options.keepsFormat1 ?? false, ...sizes };
    const giveUpAtMs = performance.now() + HELD_GRACE_MS;
    for (;;) {
      try {
        return await openHeld(opening);
      } catch (error) {
        if (!(error instanceof DirectoryHeldError) || performance.now() >= giveUpAtMs) throw error;
      }
      await delay(HELD_RETRY_MS);
    }
  } catch (error) {
    throw explain(directory, error);
  }
}

interface Opening extends Required<LmdbStoreOptions> {
  readonly segmentBytes: number;
}

async function openHeld(opening: Opening): Promise<LmdbStore> {
  const { directory } = opening;
  const hold = Hold.take(directory);
  if (hold === undefined) throw new DirectoryHeldError(directory, Hold.holderOf(directory));
  try {
    const found = await survey(directory);
    hold.sign();
    return await openOnce(opening, found, hold);
  } catch (error) {
    hold.release();
    throw error;
  }
}

/** Releases from before {@link Hold} use only LMDB's locks, so those are checked too. */
async function openOnce(opening: Opening, found: Survey, hold: Hold): Promise<LmdbStore> {
  const { directory, mapSizeMax, checkBytesMax } = opening;
  const path = join(directory, DATA_FILE);
  if (found.type === "empty") await trySpace(directory, FIRST_BYTES);
  await createFile(directory, LOCK_FILE, LOCK_FILE_BYTES);
  await ownBlocks(join(directory, LOCK_FILE), LOCK_BLOCK_BYTES, LOCK_BLOCK_BYTES - 1);
  const mapBytes = await mapBytesFor(path, mapSizeMax);
  // lmdb crashes if the kernel refuses the mapping.
  if (!canMap(mapBytes)) {
    const problem = `this process cannot map ${mapBytes} bytes of memory`;
    throw new DirectoryUnusableError(directory, problem);
  }
  const environment = new Environment(directory, mapBytes);
  const checkNoReader = (): void => {
    const [holder] = environment.readers();
    if (holder !== undefined) throw new DirectoryHeldError(directory, holder);
  };
  try {
    checkNoReader();
    const problem = found.type === "empty" ? undefined : checkFile(path, checkBytesMax).problem;
    if (problem !== undefined) {
      // The file also looks damaged if another process has opened it meanwhile and is writing to
      // it.
      checkNoReader();
      throw damagedData(directory, problem);
    }
    const marker = found.type === "empty" ? makeMarker() : found.marker;
    const claim = claimStore(environment.database(), found.type === "empty" ? marker : undefined);
    if (!claim.isOurs) throw new DirectoryHeldError(directory, environment.readers()[0]);
    if (markerIn(directory, claim.record)?.id !== marker.id) {
      const mixed = `${DATA_FILE} and ${MARKER_FILE} are of two stores`;
      throw new DirectoryDamagedError(directory, mixed);
    }
    if (found.type !== "store") await writeMarker(directory, marker);
    await removeTemporaries(directory, SEGMENT_FILES);
    await syncDirectory(directory);
    return await withJournal(opening, environment, marker, hold);
  } catch (error) {
    await environment.close();
    throw error;
  }
}

async function withJournal(
  { directory, mapSizeMax, segmentBytes, keepsFormat1 }: Opening,
  environment: Environment,
  marker: Marker,
  hold: Hold,
): Promise<LmdbStore> {
  const room = await Room.of(join(directory, DATA_FILE), mapSizeMax, environment.database());
  try {
    const tree = new Tree({ directory, environment, room, hold });
    if (marker.version >= FORMATS.compact) tree.useCompactLayout();
    const state = parseState(directory, tree.get(JOURNAL_KEY));
    const journal = await Journal.open({ tree, storeId: marker.id, segmentBytes }, state);
    return LmdbStore.on(tree, journal, marker, keepsFormat1);
  } catch (error) {
    await room.close();
    throw error;
  }
}

/**
 * Claims the store for this process, unless another has it.
 *
 * LMDB's lock file counts the reader slots in use. The count restarts when the file is opened while
 * no other process has it open. So it is above 0 exactly if another opener has taken a slot and the
 * file has been open ever since. Checking and claiming happen under LMDB's write lock, so one of
 * two openers comes second.
 *
 * @param fresh the marker for a new store
 */
function claimStore(
  database: Database,
  fresh: Marker | undefined,
): { isOurs: false } | { isOurs: true; record: Uint8Array | undefined } {
  return database.transactionSync(() => {
    if (database.env.info().numReaders > 0) return { isOurs: false };
    database.useReadTransaction().done();
    const record = database.get(MARKER_KEY);
    if (record !== undefined || fresh === undefined) return { isOurs: true, record };
    const pair = [MARKER_KEY, formatMarker(fresh)] as const;
    const sealed = new Sealer([pair]).seal(...pair);
    database.put(MARKER_KEY, sealed);
    return { isOurs: true, record: sealed };
  });
}

/** The map is somewhat larger than what the file may become, so that lmdb never has to move it. */
async function mapBytesFor(path: string, mapSizeMax: number): Promise<number> {
  const fileBytes = await stat(path).then(
    ({ size }) => size,
    () => 0,
  );
  const bytes = Math.max(mapSizeMax, fileBytes);
  return bytes + Math.max(64 * MIB, Math.ceil(bytes / 16));
}

/** Leaves the larger part of the address space to the program and to other stores. */
function defaultMapSize(): number {
  let bytes = MAP_SIZE_DEFAULT;
  while (bytes > MAP_SIZE_MIN && !canMap(4 * bytes)) bytes /= 2;
  return bytes;
}

function checkOption(name: string, value: number, min: number): void {
  if (value >= min && value <= Number.MAX_SAFE_INTEGER) return;
  throw new InvalidConfigError(`${name} is ${value}; it is a number of bytes, at least ${min}`);
}

function explain(directory: string, error: unknown): unknown {
  if (error instanceof StoreDirectoryError) return error;
  if (isFull(error)) {
    return new StoreFullError(`${directory}: no room for a store: no space left on the disk`, {
      cause: error,
    });
  }
  const reason = error instanceof Error ? error.message : String(error);
  return new DirectoryUnusableError(directory, reason, { cause: error });
}
