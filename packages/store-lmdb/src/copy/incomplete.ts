/** Builds a directory under another name, so that a crash never leaves half of one. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, resolve } from "node:path";

import { DirectoryForeignError, DirectoryHeldError } from "../errors.js";
import { makeDirectory, syncDirectory } from "../files.js";
import { Hold } from "../hold.js";
import { renameWhenFree } from "../rename.js";

/** Added to the name of a directory until it is complete. */
export const INCOMPLETE = ".incomplete";

/**
 * Renames what `build` has made, or deletes it after an error.
 *
 * @param directory must not exist yet
 * @param build creates the directory that it is given, and syncs its files
 * @throws StoreDirectoryError if there is such a directory, or another process is building it
 */
export async function buildDirectory(
  directory: string,
  build: (building: string) => Promise<void>,
): Promise<void> {
  const target = resolve(directory);
  const building = target + INCOMPLETE;
  if (existsSync(target)) throw new DirectoryForeignError(target, "it exists already");
  await clear(building);
  try {
    await build(building);
    await syncDirectory(building);
    await renameWhenFree(building, target);
  } catch (error) {
    if (!(error instanceof DirectoryHeldError))
      await rm(building, { recursive: true, force: true });
    throw error;
  }
  await syncDirectory(dirname(target));
}

/** Creates a directory if need be, and keeps other processes out of it. */
export async function holdDirectory(building: string): Promise<Hold> {
  await makeDirectory(building);
  const hold = Hold.take(building);
  if (hold === undefined) throw new DirectoryHeldError(building, Hold.holderOf(building));
  return hold;
}

/** Deletes the incomplete directory that a killed process has left. */
async function clear(building: string): Promise<void> {
  const hold = await holdDirectory(building);
  hold.release();
  await rm(building, { recursive: true });
}
