import { spawnSync } from "node:child_process";
import { mkdirSync, statSync } from "node:fs";
import { join } from "node:path";

import { StoreFullError, type Batch } from "@vclock/replica";
import { describe, expect, it } from "vitest";

import { openLmdbStore, openWith } from "../src/open.js";
import { lastWhole } from "./support/batches.js";
import { Child, childProgram } from "./support/child.js";
import { pageScale } from "./support/data-file.js";
import { freshDirectory, freshDirectoryInMemory, freshDisk } from "./support/directory.js";

const MIB = 2 ** 20;

/** The store reserves room in pages. */
const SCALE = await pageScale();

/**
 * For a disk that has room for that reserve, but not for all that a child keeps, which does not
 * grow with the pages.
 */
const TIGHT_SCALE = (1 + SCALE) / 2;

/** Small enough for small disks. */
const SEGMENT_BYTES = `${64 * 1024}`;

const program = childProgram();

/**
 * A child that fills its store is full, stays full, reads all the while, and goes on once there is
 * room again.
 */
async function fillsAndGoesOn(child: Child, makeRoom: () => void): Promise<number> {
  const full = await child.next("full");
  const n = full["n"] as number;
  expect(n).toBeGreaterThan(5);
  expect(full["last"], "what was written before is there, and nothing of the batch").toBe(n - 1);
  expect(full["message"]).toContain("Nothing was written, and reads continue");
  for (let again = 0; again < 5; again++) {
    child.process.stdin.write("\n");
    await expect(child.next("full", "durable")).resolves.toMatchObject({ event: "full", n });
  }
  makeRoom();
  for (let more = 0; more < 20; more++) {
    child.process.stdin.write("\n");
    await expect(child.next("full", "durable")).resolves.toEqual({ event: "durable", n: n + more });
  }
  await child.end();
  return n + 19;
}

describe("without room", { timeout: 60_000 }, () => {
  // Only Linux can raise the limit of a running process.
  it.runIf(process.platform === "linux")(
    "refuses batches when a file may not grow, and goes on when it may",
    async () => {
      const directory = freshDirectory();
      const command = `ulimit -S -f ${2048 * TIGHT_SCALE}; exec "$@"`;
      const child = new Child("sh", [
        "-c",
        command,
        "sh",
        process.execPath,
        program.path,
        "fill",
        directory,
        SEGMENT_BYTES,
      ]);
      const last = await fillsAndGoesOn(child, () => {
        const raised = spawnSync("prlimit", ["--pid", `${child.process.pid}`, "--fsize=unlimited"]);
        expect(raised.status).toBe(0);
      });
      const store = await openLmdbStore({ directory });
      expect(lastWhole(store)).toBe(last);
      await store.close();
    },
  );

  it("refuses batches on a full disk, and goes on when it has space again", async () => {
    const disk = freshDisk(`${1200 * TIGHT_SCALE}k`).path;
    const directory = join(disk, "store");
    const child = new Child(process.execPath, [program.path, "fill", directory, SEGMENT_BYTES]);
    const last = await fillsAndGoesOn(child, () => {
      expect(spawnSync("mount", ["-o", "remount,size=32m", disk]).status).toBe(0);
    });
    const store = await openLmdbStore({ directory });
    expect(lastWhole(store)).toBe(last);
    await store.close();

    const noRoom = join(disk, "another");
    mkdirSync(join(disk, "small"));
    spawnSync("dd", ["if=/dev/zero", `of=${join(disk, "small/filler")}`, "bs=4096"]);
    await expect(openLmdbStore({ directory: noRoom })).rejects.toThrow(StoreFullError);
    const again = await openLmdbStore({ directory });
    expect(lastWhole(again), "what is there is read on a full disk, too").toBe(last);
    const large = {
      puts: [[Buffer.from("large"), Buffer.alloc(2 * MIB * SCALE)] as const],
      deletes: [],
    };
    await expect(again.write(large)).rejects.toThrow(StoreFullError);
    await again.close();
  });

  it("takes deletes on a full disk, and then batches again, though the disk stays full", async () => {
    const disk = freshDisk("24m");
    const store = await openWith({ directory: join(disk.path, "store") }, Number(SEGMENT_BYTES));
    const put = (n: number): Batch => ({
      puts: [[Buffer.from(`key ${n}`), Buffer.alloc(20_000, n)]],
      deletes: [],
    });
    const small = { puts: [[Buffer.from("small"), Buffer.from("1")] as const], deletes: [] };
    await store.write(small);
    let count = 0;
    const fill = async (): Promise<never> => {
      for (;;) await store.write(put(count++));
    };
    await expect(fill()).rejects.toThrow(StoreFullError);
    disk.fill();
    await expect(store.write(small), "smaller batches do not take turns").rejects.toThrow(
      StoreFullError,
    );
    for (let n = 0; n < count / 2; n++) {
      const remembered = [Buffer.from(`deleted ${n}`), Buffer.from("1")] as const;
      const deletes = [Buffer.from(`key ${n}`)];
      await store.write({ puts: [remembered], deletes, reserve: true });
    }
    for (let n = 0; n < count / 4; n++) await store.write(put(n));
    expect(store.get(Buffer.from("key 1"))).toHaveLength(20_000);
    await store.close();
  });

  it.each([
    { valueBytes: 200_000, size: "48m", deleted: 1 / 4 },
    { valueBytes: 10_000, size: "12m", deleted: 1 },
  ])(
    "takes deletes and then batches again after other servers' values of $valueBytes bytes took all room",
    async ({ valueBytes, size, deleted }) => {
      const disk = freshDisk(size);
      const store = await openWith({ directory: join(disk.path, "store") }, Number(SEGMENT_BYTES));
      const small = { puts: [[Buffer.from("small"), Buffer.from("1")] as const], deletes: [] };
      await store.write(small);
      let count = 0;
      const fill = async (bytes: number): Promise<never> => {
        for (; ; count++) {
          const value = [Buffer.from(`key ${count}`), Buffer.alloc(bytes)] as const;
          await store.write({ puts: [value], deletes: [], reserve: true });
        }
      };
      await expect(fill(valueBytes)).rejects.toThrow(StoreFullError);
      const large = count;
      disk.fill();
      await expect(fill(100), "small ones take what is left").rejects.toThrow(StoreFullError);
      await expect(store.write(small)).rejects.toThrow(StoreFullError);
      for (let n = 0; n < large * deleted; n++) {
        const remembered = [Buffer.from("deleted"), Buffer.from(`${n}`)] as const;
        const deletes = [Buffer.from(`key ${n}`)];
        await store.write({ puts: [remembered], deletes, reserve: true });
      }
      await store.write(small);
      await store.close();
    },
  );

  it("keeps its file within mapSizeMax, and takes batches again when others are deleted", async () => {
    const directory = freshDirectory();
    const store = await openLmdbStore({ directory, mapSizeMax: 4 * MIB * SCALE });
    const put = (n: number): Promise<void> =>
      store.write({
        puts: [[Buffer.from(`key ${n}`), Buffer.alloc(20_000 * SCALE, n)]],
        deletes: [],
      });
    let n = 0;
    const fill = async (): Promise<never> => {
      for (;;) {
        await put(n);
        n++;
      }
    };
    await expect(fill()).rejects.toThrow(StoreFullError);
    expect(n).toBeGreaterThan(150);
    expect(statSync(join(directory, "data.mdb")).size).toBeLessThan(5 * MIB * SCALE);
    expect(store.get(Buffer.from("key 0"))).toHaveLength(20_000 * SCALE);
    const deletes = Array.from({ length: n }, (_, i) => Buffer.from(`key ${i}`));
    await store.write({ puts: [], deletes });
    n = 0;
    await expect(fill()).rejects.toThrow(/mapSizeMax/);
    expect(n).toBeGreaterThan(150);
    expect(statSync(join(directory, "data.mdb")).size).toBeLessThan(9 * MIB * SCALE);
    await store.close();
    const larger = await openLmdbStore({ directory, mapSizeMax: 8 * MIB * SCALE });
    await larger.write({ puts: [[Buffer.from("more"), Buffer.alloc(MIB)]], deletes: [] });
    await larger.close();
  });

  it("reserves less than half a page for each of many small values", async () => {
    const directory = freshDirectoryInMemory();
    const store = await openLmdbStore({ directory });
    const puts = Array.from(
      { length: 60_000 },
      (_, n) => [Buffer.from(`key ${n}`), Buffer.alloc(80)] as const,
    );
    await store.write({ puts, deletes: [] });
    await store.close();
    expect(statSync(join(directory, "data.mdb")).size).toBeLessThan(60_000 * 2048);
  });

  it("reuses the pages of what was overwritten", async () => {
    const directory = freshDirectoryInMemory();
    const store = await openLmdbStore({ directory });
    const key = Buffer.from("the same key");
    for (let n = 0; n < 10_000; n++) {
      const value = Buffer.alloc(100 + (n % 7) * 900, n);
      await store.write({ puts: [[key, value]], deletes: [] });
      if (n % 1000 === 0) expect(store.get(key)).toEqual(new Uint8Array(value));
    }
    await store.close();
    expect(statSync(join(directory, "data.mdb")).size).toBeLessThan(MIB * SCALE);
    await (await openLmdbStore({ directory })).close();
  });
});
