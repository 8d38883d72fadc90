/** Gives the files that root restores to the user that the server runs as. */
import { existsSync, statSync } from "node:fs";
import { lchown, mkdir } from "node:fs/promises";
import { dirname } from "node:path";

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** The owner of a path, or else of the nearest folder above it that exists. */
export function ownerOf(path: string): Owner {
  return existsSync(path) || path === dirname(path) ? statSync(path) : ownerOf(dirname(path));
}

/** Does nothing for other users than root, because they cannot give files away. */
export async function giveTo({ uid, gid }: Owner, path: string): Promise<void> {
  if (process.getuid?.() === 0) await lchown(path, uid, gid);
}

/** Creates the missing folders above a path. */
export async function makeParents(owner: Owner, path: string): Promise<void> {
  const parent = dirname(path);
  if (existsSync(parent) || parent === path) return;
  await makeParents(owner, parent);
  await mkdir(parent);
  await giveTo(owner, parent);
}
