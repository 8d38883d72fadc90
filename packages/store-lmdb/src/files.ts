/** Creates files and directories that survive a crash of the machine. */
import { randomBytes } from "node:crypto";
import { constants, existsSync } from "node:fs";
import { copyFile, link, mkdir, open, readdir, unlink } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";

import { renameWhenFree } from "./rename.js";

/**
 * Whether a write with O_DSYNC survives a power failure. On macOS, it can stay in the drive's
 * cache. Node's `fsync` and `fdatasync` flush that cache there, with F_FULLFSYNC. On Windows, Node
 * has no such flag.
 */
export function isDsyncDurable(): boolean {
  return process.platform === "linux";
}

const OWNER_ONLY_DIRECTORY = 0o700;
const OWNER_ONLY_FILE = 0o600;

/** Creates a directory and its parents, for their owner alone, and makes their names durable. */
export async function makeDirectory(directory: string): Promise<void> {
  const missing = missingDirectories(resolve(directory));
  // `mkdir` returns the first directory that it made, but on Windows in another spelling.
  await mkdir(directory, { recursive: true, mode: OWNER_ONLY_DIRECTORY });
  for (const made of missing) await syncDirectory(dirname(made));
}

/** The directory and its parents, as far as they do not exist. */
function missingDirectories(path: string): string[] {
  const parent = dirname(path);
  return parent === path || existsSync(path) ? [] : [path, ...missingDirectories(parent)];
}

/** Makes the names in a directory durable. Does nothing on Windows, which has no such operation. */
export async function syncDirectory(directory: string): Promise<void> {
  if (process.platform === "win32") return;
  const handle = await open(directory, constants.O_RDONLY);
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Makes the content of a file durable. */
export async function syncFile(path: string): Promise<void> {
  // Windows syncs only through a handle that may write.
  const handle = await open(path, process.platform === "win32" ? "r+" : "r");
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Writes a file as a whole or not at all, and replaces an earlier one. */
export async function replaceFile(
  directory: string,
  name: string,
  content: string | Uint8Array,
): Promise<void> {
  await viaTemporary(directory, name, content, (temporary) =>
    renameWhenFree(temporary, join(directory, name)),
  );
}

/** Creates a file of zeros as a whole, unless it already exists. */
export async function createFile(directory: string, name: string, bytes: number): Promise<void> {
  const file = join(directory, name);
  if (existsSync(file)) return;
  await viaTemporary(directory, name, Buffer.alloc(bytes), async (temporary) => {
    await link(temporary, file)
      // Some file systems have no links.
      .catch((error: NodeJS.ErrnoException) => {
        if (error.code === "EEXIST") throw error;
        return copyFile(temporary, file, constants.COPYFILE_EXCL);
      })
      .catch((error: NodeJS.ErrnoException) => {
        if (error.code !== "EEXIST") throw error;
      });
    await unlink(temporary);
  });
}

/**
 * Gives a file its own blocks. A copy may share blocks with the original until one of them is
 * written. On a full disk, that write fails, and ends the process if the file is mapped.
 *
 * @param at the offset in each of `blockBytes` where writing a zero changes nothing
 */
export async function ownBlocks(path: string, blockBytes: number, at: number): Promise<void> {
  const handle = await open(path, "r+");
  try {
    const { size } = await handle.stat();
    for (let block = 0; block + at < size; block += blockBytes)
      await handle.write(Buffer.of(0), 0, 1, block + at);
  } finally {
    await handle.close();
  }
}

/** Checks that a file of this size can be written, and deletes it. */
export async function trySpace(directory: string, bytes: number): Promise<void> {
  await viaTemporary(directory, "trial", Buffer.alloc(bytes), unlink);
}

/** What {@link replaceFile} and {@link createFile} leave behind when the process dies half-way. */
export function isTemporary(name: string): boolean {
  return /\.[0-9a-f]{12}\.tmp$/.test(name);
}

/** Deletes the temporary files of these files, which only the caller may write. */
export async function removeTemporaries(directory: string, of: readonly string[]): Promise<void> {
  for (const name of await readdir(directory)) {
    if (isTemporary(name) && of.some((file) => name.startsWith(file)))
      await unlink(join(directory, name));
  }
}

async function viaTemporary(
  directory: string,
  name: string,
  content: string | Uint8Array,
  place: (temporary: string) => Promise<void>,
): Promise<void> {
  const temporary = join(directory, `${name}.${randomBytes(6).toString("hex")}.tmp`);
  try {
    const handle = await open(temporary, "wx", OWNER_ONLY_FILE);
    try {
      await handle.writeFile(content);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await place(temporary);
  } catch (error) {
    await unlink(temporary).catch(() => undefined);
    throw error;
  }
  await syncDirectory(directory);
}
