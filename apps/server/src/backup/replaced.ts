/**
 * Reads the membership of spaces from the data directories that a restore replaces.
 *
 * @see SPEC.md A-11
 */
import { existsSync } from "node:fs";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { membershipOf, type Replaced, type StoredMembership } from "@vclock/replica/internal";
import { openLmdbStore, StoreDirectoryError } from "@vclock/store-lmdb";
import { hasCompressedCopy, loadCompressedCopy } from "@vclock/store-lmdb/internal";
import { DataDirectoryError, messageOf } from "../errors/errors.js";
import { followLink, listSetAside, RESTORED } from "../incarnation/data-dir.js";
import { giveTo, ownerOf } from "./owner.js";
import { withTemporaryPath } from "./temporary.js";

const NO_DATA = "it has no data";
/**
 * Added to the name of a data directory, for a file that exists until its restore has finished. It
 * lists what had been set aside before that restore.
 */
const REPLACING = ".replacing";

/** The text of the file {@link RESTORED}, if the copy has the members of newer data. */
export const MEMBERS_KEPT = "members kept\n";

/** Never rejects. Opening a store replays its journal, and changes no key. */
export async function readReplaced(path: string): Promise<Replaced> {
  const isCompressed = hasCompressedCopy(path);
  if (!isCompressed && !existsSync(join(path, "data.mdb"))) return { path, problem: NO_DATA };
  try {
    const membership = await (isCompressed ? readCompressed(path) : readStore(path));
    return membership === undefined ? { path, problem: NO_DATA } : { path, membership };
  } catch (error) {
    const problem = error instanceof StoreDirectoryError ? error.problem : messageOf(error);
    return { path, problem };
  }
}

/**
 * Reads directories that the operator has named.
 * @throws DataDirectoryError if one cannot be read
 */
export async function readRequired(paths: readonly string[]): Promise<Replaced[]> {
  const all: Replaced[] = [];
  for (const path of paths) {
    const replaced = await readReplaced(path);
    if ("problem" in replaced) {
      throw new DataDirectoryError(`cannot take members from ${path}: ${replaced.problem}`, {
        hint: "name the folder of a stopped server or worker: the one that has data.mdb",
      });
    }
    all.push({ ...replaced, isRequired: true });
  }
  return all;
}

/**
 * Reads a directory or, if that has no data, what an interrupted restore has set aside. What a
 * finished one has set aside may have links that were withdrawn since.
 */
export async function readLatest(path: string): Promise<Replaced> {
  const present = await readMarked(path);
  const older = await readText(followLink(path) + REPLACING);
  if (!hasNoData(present) || older === undefined) return present;
  // Each attempt can have set aside an empty directory of the attempt before.
  for (const aside of (await listSetAside(path)).toReversed()) {
    if (older.split("\n").includes(basename(aside))) continue;
    const earlier = await readMarked(aside);
    if (!hasNoData(earlier)) return earlier;
  }
  return present;
}

/** Call it before a restore sets a directory aside. A repeat keeps the first attempt's list. */
export async function startReplacing(path: string): Promise<void> {
  const marker = followLink(path) + REPLACING;
  if (existsSync(marker)) return;
  const names = (await listSetAside(path)).map((aside) => basename(aside));
  await writeFile(marker, names.join("\n"), { flag: "wx", flush: true });
}

export async function finishReplacing(path: string): Promise<void> {
  await rm(followLink(path) + REPLACING, { force: true });
}

async function readMarked(path: string): Promise<Replaced> {
  const restored = await readText(join(path, RESTORED));
  const wasReset = restored !== undefined && restored !== MEMBERS_KEPT;
  return { ...(await readReplaced(path)), wasReset };
}

function readText(file: string): Promise<string | undefined> {
  return readFile(file, "utf8").catch(() => undefined);
}

function hasNoData(replaced: Replaced): boolean {
  return "problem" in replaced && replaced.problem === NO_DATA;
}

function readCompressed(backup: string): Promise<StoredMembership | undefined> {
  return withTemporaryPath(async (directory) => {
    await loadCompressedCopy(backup, directory);
    return readStore(directory);
  });
}

async function readStore(directory: string): Promise<StoredMembership | undefined> {
  const owner = ownerOf(directory);
  const before = new Set(await readdir(directory));
  const store = await openLmdbStore({ directory, keepsFormat1: true });
  try {
    return membershipOf(store);
  } finally {
    await store.close();
    // The server must be able to start here again, even if root has added a file.
    for (const name of await readdir(directory))
      if (!before.has(name)) await giveTo(owner, join(directory, name));
  }
}
