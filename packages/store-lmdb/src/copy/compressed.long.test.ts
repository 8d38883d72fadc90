import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { brotliCompressSync } from "node:zlib";

import { describe, expect, it, vi } from "vitest";

import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { bytes, pairsIn } from "../../test/support/model.js";
import {
  CopyError,
  DirectoryForeignError,
  DirectoryHeldError,
  DirectoryNewerError,
} from "../errors.js";
import { openLmdbStore } from "../open.js";
import { loadCompressedCopy, saveCompressedCopy, verifyCompressedCopy } from "./compressed.js";
import { CopyWriter } from "./format.js";

/** Longer than the pieces in which the file is read, even when it is compressed. */
const PAIRS = Array.from({ length: 40 }, (_, n): [string, string] => [
  `key ${100 + n}`,
  randomBytes(10_000).toString("hex"),
]);

function copyOf(format: number): Buffer {
  const writer = new CopyWriter();
  const header = writer.header(format);
  const records = PAIRS.map(([key, value]) =>
    writer.record({ puts: [[bytes(key), bytes(value)]], deletes: [] }),
  );
  return Buffer.concat([header, ...records, writer.end(format)]);
}

async function saved(copy: Buffer): Promise<string> {
  const directory = freshDirectoryInMemory();
  await saveCompressedCopy(directory, Readable.from([copy]));
  return directory;
}

function flipped(content: Buffer, at: number): Buffer {
  const damaged = Buffer.from(content);
  damaged.writeUInt8(damaged.readUInt8(at) ^ 0x10, at);
  return damaged;
}

describe("a compressed copy", { timeout: 60_000 }, () => {
  it("is one smaller file, from which a store is made", async () => {
    const copy = copyOf(1);
    const directory = await saved(copy);
    expect(readdirSync(directory)).toEqual(["backup.br"]);
    expect(readFileSync(join(directory, "backup.br")).length).toBeLessThan(copy.length * 0.6);
    expect(await verifyCompressedCopy(directory)).toBe(copy.length);
    const target = freshDirectoryInMemory();
    await loadCompressedCopy(directory, target);
    const store = await openLmdbStore({ directory: target });
    expect(pairsIn(store)).toEqual(PAIRS);
    await store.close();
  });

  it("is never opened as an empty store, and never replaced", async () => {
    const directory = await saved(copyOf(1));
    await expect(openLmdbStore({ directory })).rejects.toThrow(DirectoryForeignError);
    const again = saveCompressedCopy(directory, Readable.from([copyOf(1)]));
    await expect(again).rejects.toThrow(DirectoryForeignError);
    expect(readdirSync(directory)).toEqual(["backup.br"]);
  });

  it("is not saved if it arrives cut off or damaged", async () => {
    const copy = copyOf(1);
    for (const bad of [Buffer.alloc(0), copy.subarray(0, -1), flipped(copy, 50_000)]) {
      const directory = freshDirectoryInMemory();
      await expect(saveCompressedCopy(directory, Readable.from([bad]))).rejects.toThrow(CopyError);
      expect([directory, `${directory}.incomplete`].filter(existsSync)).toEqual([]);
    }
  });

  it("is not disturbed by a second one for the same directory", async () => {
    const directory = freshDirectoryInMemory();
    const slow = new PassThrough();
    const first = saveCompressedCopy(directory, slow);
    await vi.waitFor(() => expect(readdirSync(`${directory}.incomplete`)).toHaveLength(1), 30_000);
    const second = saveCompressedCopy(directory, Readable.from([copyOf(1)]));
    await expect(second).rejects.toThrow(DirectoryHeldError);
    slow.end(copyOf(1));
    await expect(first).resolves.toBeUndefined();
  });

  it("is rejected if its file is cut off, damaged, or has bytes after its end", async () => {
    const copy = copyOf(1);
    const directory = await saved(copy);
    const path = join(directory, "backup.br");
    const file = readFileSync(path);
    const bad = [
      ...[0, 1, file.length >> 1, -1].map((length) => file.subarray(0, length)),
      ...[5, 1000, file.length >> 1, file.length - 100].map((at) => flipped(file, at)),
      Buffer.concat([file, Buffer.of(0)]),
      Buffer.concat([file, file]),
      brotliCompressSync("something else\n"),
    ];
    for (const content of bad) {
      writeFileSync(path, content);
      await expect(verifyCompressedCopy(directory)).rejects.toThrow(CopyError);
      const loading = loadCompressedCopy(directory, freshDirectoryInMemory());
      await expect(loading).rejects.toThrow(CopyError);
    }
  });

  it("does not count as damaged if its file cannot be read, or the caller gives up", async () => {
    const directory = freshDirectoryInMemory();
    mkdirSync(join(directory, "backup.br"), { recursive: true });
    await expect(verifyCompressedCopy(directory)).rejects.toMatchObject({ code: "EISDIR" });
    const source = await saved(copyOf(1));
    const loading = loadCompressedCopy(source, freshDirectoryInMemory(), AbortSignal.abort());
    await expect(loading).rejects.toMatchObject({ name: "AbortError" });
  });

  it("of a newer format is saved, but neither verified nor loaded", async () => {
    const directory = freshDirectoryInMemory();
    expect(await saveCompressedCopy(directory, Readable.from([copyOf(99)]))).toBe(99);
    await expect(verifyCompressedCopy(directory)).rejects.toThrow(DirectoryNewerError);
    const loading = loadCompressedCopy(directory, freshDirectoryInMemory());
    await expect(loading).rejects.toThrow(DirectoryNewerError);
  });
});
