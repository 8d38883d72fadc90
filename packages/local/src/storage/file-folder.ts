/**
 * Keeps the content of files in a folder. Each has a data file, and a label whose text is its name
 * and whose time is that of its last use. The label is written first and removed last.
 */
import { createHash } from "node:crypto";
import { mkdir, open, readdir, readFile, rm, stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { saysDiskFull } from "./disk-full.js";
import type { FileStorage, StoredFile } from "./storage.js";

const LABEL = ".name";

export function fileFolder(folder: string): FileStorage & { clear(): Promise<void> } {
  const pathOf = (name: string): string =>
    join(folder, createHash("sha256").update(name).digest("hex"));
  const touch = (name: string, atMs: number): Promise<void> =>
    utimes(pathOf(name) + LABEL, new Date(atMs), new Date(atMs));
  const describe = async (label: string): Promise<StoredFile> => {
    const path = join(folder, label);
    const data = await stat(path.slice(0, -LABEL.length)).catch(ifMissing);
    const [name, { mtimeMs }] = await Promise.all([readFile(path, "utf8"), stat(path)]);
    return { name, size: data?.size ?? 0, usedAtMs: mtimeMs };
  };
  return {
    async list() {
      const stored: StoredFile[] = [];
      for (const each of (await readdir(folder).catch(ifMissing)) ?? []) {
        const file = each.endsWith(LABEL) && (await describe(each).catch(ifMissing));
        if (file) stored.push(file);
      }
      return stored;
    },
    async read(name, usedAtMs) {
      const bytes = await readFile(pathOf(name)).catch(ifMissing);
      await touch(name, usedAtMs).catch(ifMissing);
      return bytes && new Blob([bytes]);
    },
    async write(name, blob, usedAtMs) {
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 });
        await writeDurably(pathOf(name) + LABEL, name);
        await touch(name, usedAtMs);
        await writeDurably(pathOf(name), new Uint8Array(await blob.arrayBuffer()));
        // Windows cannot sync a folder.
        if (process.platform !== "win32") await writeDurably(folder, undefined);
      } catch (error) {
        if (!saysDiskFull(error)) throw error;
        throw new DOMException((error as Error).message, "QuotaExceededError");
      }
    },
    async remove(name) {
      await rm(pathOf(name), { force: true });
      await rm(pathOf(name) + LABEL, { force: true });
    },
    clear: () => rm(folder, { recursive: true, force: true, maxRetries: 3 }),
  };
}

/** @param content `undefined` only syncs */
async function writeDurably(path: string, content: Uint8Array | string | undefined): Promise<void> {
  const file = await open(path, content === undefined ? "r" : "w");
  try {
    if (content !== undefined) await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
  return undefined;
}
