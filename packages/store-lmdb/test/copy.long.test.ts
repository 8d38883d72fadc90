import { existsSync } from "node:fs";
import { join } from "node:path";

import { StoreFullError } from "@vclock/replica";
import { expect, it } from "vitest";

import { loadCopy } from "../src/copy/load.js";
import { openLmdbStore } from "../src/open.js";
import { batchOf, lastWhole } from "./support/batches.js";
import { Child, childProgram, type Line } from "./support/child.js";
import { freshDirectory, freshDisk } from "./support/directory.js";

const program = childProgram();

const ROUNDS = process.env["FULL"] === undefined ? 3 : 20;

it("is complete or not there when its process is killed", { timeout: 120_000 }, async () => {
  for (let round = 0; round < ROUNDS; round++) {
    const directory = freshDirectory();
    const child = new Child(process.execPath, [program.path, "copies", directory]);
    const begun: Line[] = [];
    while (begun.length < 3) begun.push(await child.next("copying"));
    // Somewhere in the third copy, or shortly after it.
    for (let at = Math.random() * 20; at > 0; at--) await new Promise(setImmediate);
    await child.kill();
    let complete = 0;
    for (const { copy, last } of begun) {
      const target = `${directory}-${String(copy)}`;
      if (!existsSync(target)) continue;
      complete++;
      const store = await openLmdbStore({ directory: target });
      expect(lastWhole(store)).toBeGreaterThanOrEqual(last as number);
      await store.close();
    }
    expect(complete).toBeGreaterThanOrEqual(2);

    const store = await openLmdbStore({ directory });
    const target = `${directory}-2`;
    if (!existsSync(target)) await loadCopy(target, store.copy());
    expect(existsSync(`${target}.incomplete`)).toBe(false);
    await store.close();
  }
});

it("fails on a full disk, and leaves nothing there", { timeout: 60_000 }, async () => {
  const disk = freshDisk("16m");
  const store = await openLmdbStore({ directory: freshDirectory() });
  for (let n = 0; n < 40; n++) await store.write(batchOf(n));
  const target = join(disk.path, "copy");
  const value = new Uint8Array(16 * 2 ** 20);
  await store.write({ puts: [[Buffer.from("large"), value]], deletes: [] });
  await expect(loadCopy(target, store.copy())).rejects.toThrow(StoreFullError);
  expect(existsSync(`${target}.incomplete`)).toBe(false);
  expect(existsSync(target)).toBe(false);

  await store.write({ puts: [], deletes: [Buffer.from("large")] });
  await loadCopy(target, store.copy());
  await store.close();
  const copy = await openLmdbStore({ directory: target });
  expect(lastWhole(copy)).toBe(39);
  await copy.close();
});
