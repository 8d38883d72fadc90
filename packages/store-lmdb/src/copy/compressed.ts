/**
 * Keeps a copy as one file, compressed with Brotli, instead of making a store from it. A store
 * repeats its keys, node ids and users so often that the file is many times smaller.
 *
 * The file has only the stream of `format.ts`, with its format number and its checksums. No server
 * opens its directory: a store must first be made from it.
 */
import { createReadStream, existsSync } from "node:fs";
import { open, stat } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { constants, createBrotliCompress, createBrotliDecompress } from "node:zlib";

import { FORMAT_MAX } from "@vclock/replica/inspect";

import { CopyError, DirectoryNewerError } from "../errors.js";
import type { Hold } from "../hold.js";
import { DATA_FILE } from "../survey.js";
import { readCopy } from "./format.js";
import { buildDirectory, holdDirectory } from "./incomplete.js";
import { loadCopy } from "./load.js";

const COMPRESSED_FILE = "backup.br";

const PIECE_BYTES = 256 * 1024;

/**
 * Higher qualities take twice as long, and gain almost nothing. This one is still faster than
 * making a store, so the server waits no longer for its reader. The largest window, 16 MiB, finds
 * the prefixes that the index repeats far apart.
 */
const PARAMETERS = {
  [constants.BROTLI_PARAM_QUALITY]: 5,
  [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
};

/** Whether a directory has a compressed copy in place of a store. */
export function hasCompressedCopy(directory: string): boolean {
  return existsSync(join(directory, COMPRESSED_FILE)) && !existsSync(join(directory, DATA_FILE));
}

/**
 * Saves a copy of any format. Like `loadCopy`, it works in `DIRECTORY.incomplete`, which is renamed
 * when the file is on the disk and has been read back, and deleted after an error.
 *
 * @param directory must not exist yet
 * @returns the number of a format that this release does not know
 * @throws CopyError if the copy is cut off or damaged
 * @throws StoreDirectoryError, and errors of the file system
 */
export async function saveCompressedCopy(
  directory: string,
  copy: AsyncIterable<Uint8Array>,
  signal?: AbortSignal,
): Promise<number | undefined> {
  let newer: number | undefined;
  let hold: Hold | undefined;
  try {
    await buildDirectory(directory, async (building) => {
      hold = await holdDirectory(building);
      await compress(copy, join(building, COMPRESSED_FILE));
      await check(building, (format) => (newer = format), signal);
    });
  } finally {
    hold?.release();
  }
  return newer;
}

/**
 * Compares all records with their checksums. It only reads, so it works on a full disk.
 *
 * @returns the size of the copy without compression
 * @throws CopyError, DirectoryNewerError, and errors of the file system
 */
export function verifyCompressedCopy(directory: string): Promise<number> {
  return check(directory, refuseNewer(directory));
}

/**
 * Makes a store from the compressed copy in `source`.
 *
 * @param target must not exist yet. After an error, the caller deletes it
 * @throws DirectoryNewerError, and the errors of `loadCopy`
 */
export async function loadCompressedCopy(
  source: string,
  target: string,
  signal?: AbortSignal,
): Promise<void> {
  // The error of `loadCopy` would not tell a newer copy from a damaged one.
  const start = decompress(source, signal);
  try {
    await readCopy(start, refuseNewer(source)).next();
  } finally {
    await start.return();
  }
  await readWhole(source, (copy) => loadCopy(target, copy), signal);
}

function refuseNewer(directory: string): (format: number) => never {
  return (format) => {
    throw new DirectoryNewerError(directory, format, FORMAT_MAX);
  };
}

async function compress(copy: AsyncIterable<Uint8Array>, path: string): Promise<void> {
  const file = await open(path, "wx", 0o600);
  try {
    const compressor = createBrotliCompress({ params: PARAMETERS, chunkSize: PIECE_BYTES });
    await pipeline(copy, compressor, async (pieces: AsyncIterable<Uint8Array>) => {
      for await (const piece of pieces) await file.appendFile(piece);
    });
    await file.sync();
  } finally {
    await file.close();
  }
}

function check(
  directory: string,
  onNewer: (format: number) => void,
  signal?: AbortSignal,
): Promise<number> {
  const readAll = async (copy: AsyncIterable<Uint8Array>): Promise<void> => {
    for await (const _ of readCopy(copy, onNewer));
  };
  return readWhole(directory, readAll, signal);
}

/**
 * A reader stops at the last record. This goes on to the end of the file, which may be damaged too.
 *
 * @returns the size of the copy without compression
 */
async function readWhole(
  directory: string,
  read: (copy: AsyncIterable<Uint8Array>) => Promise<void>,
  signal: AbortSignal | undefined,
): Promise<number> {
  let bytes = 0;
  async function* counted(): AsyncGenerator<Uint8Array, void> {
    for await (const piece of decompress(directory, signal)) {
      bytes += piece.length;
      yield piece;
    }
  }
  const copy = counted();
  try {
    await read(copy);
    if ((await copy.next()).done !== true) throw trailingBytes();
    return bytes;
  } finally {
    await copy.return();
  }
}

async function* decompress(
  directory: string,
  signal: AbortSignal | undefined,
): AsyncGenerator<Uint8Array, void> {
  const path = join(directory, COMPRESSED_FILE);
  const { size } = await stat(path);
  const file = createReadStream(path);
  const decompressor = createBrotliDecompress({ chunkSize: PIECE_BYTES });
  let readError: Error | undefined;
  file.on("error", (error) => decompressor.destroy((readError = error)));
  try {
    for await (const piece of file.pipe(decompressor)) {
      signal?.throwIfAborted();
      yield piece as Uint8Array;
    }
  } catch (cause) {
    signal?.throwIfAborted();
    throw readError ?? new CopyError(`${COMPRESSED_FILE} is cut off or damaged`, { cause });
  } finally {
    file.destroy();
  }
  // Node ignores what follows the end of the compressed data.
  if (decompressor.bytesWritten !== size) throw trailingBytes();
}

function trailingBytes(): CopyError {
  return new CopyError(`${COMPRESSED_FILE} is damaged: it has bytes after its end`);
}
