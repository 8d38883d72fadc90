/** Where new workers get the data of their parts. */
import { mkdir, readdir, readlink, rename, rm, stat, symlink } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { TestClient } from "./support/client.js";
import { freshDir, startMember } from "./support/cluster.js";
import { clientOf, hasNats, keys, skipped, TestSite } from "./support/site.js";

async function write(client: TestClient, value: string): Promise<void> {
  for (const key of keys)
    expect(await client.update(key, value)).toMatchObject({ type: "writeReply" });
}

async function expectAll(client: TestClient, value: string): Promise<void> {
  for (const key of keys) expect(await client.texts(key)).toEqual([value]);
}

describe.skipIf(!hasNats)(`the data of a worker${skipped}`, () => {
  it("comes from a snapshot and the log, also if the worker was away for too long", async () => {
    const site = await TestSite.clustered();
    const [first, away] = [await site.worker("w1"), await site.worker("w2")];
    await write(await clientOf(first), "old");
    await Promise.all([first.stop(), away.stop()]);
    const again = await site.worker("w1");
    const client = await clientOf(again);
    await write(client, "new");
    await site.trim();
    const trimmedMs = Date.now();
    const late = await startMember("w3", await site.options("w3"));
    expect(await site.closed(late)).toMatchObject({
      type: "failed",
      error: { code: "VC_SERVER_SITE" },
    });
    await again.stop();
    // It saves a snapshot as soon as it runs.
    const last = await clientOf(await site.worker("w1", undefined, { snapshotMs: 500 }));
    await last.update(keys[0] ?? "", "newest");
    await site.snapshotSince(trimmedMs);
    for (const name of ["w2", "w3"]) {
      const reader = await clientOf(await site.worker(name));
      expect(await reader.texts(keys[0] ?? "")).toEqual(["newest"]);
      expect(await reader.texts(keys[1] ?? "")).toEqual(["new"]);
    }
    const found = await readdir(site.dir);
    expect(found.filter((name) => name.startsWith("w2.set-aside"))).toHaveLength(1);
  });

  it("shrinks if its folder is replaced after a snapshot, as the guide says", async () => {
    const site = await TestSite.start();
    const dir = join(site.dir, "w1");
    const bytes = async (): Promise<number> => (await stat(join(dir, "data.mdb"))).size;
    const large = Array.from({ length: 40 }, (_, i) => `large-${i}`);
    const first = await site.worker("w1");
    const writer = await clientOf(first);
    for (const key of large) await writer.update(key, "x".repeat(250_000));
    await first.stop();
    const second = await site.worker("w1");
    const client = await clientOf(second);
    for (const key of large) await client.delete(key);
    await second.stop();
    const deletedMs = Date.now();
    const saving = await site.worker("w1", undefined, { snapshotMs: 1 });
    await site.snapshotSince(deletedMs);
    await saving.stop();
    // These are only in the log.
    const last = await site.worker("w1");
    await write(await clientOf(last), "kept");
    await last.stop();
    expect(await bytes()).toBeGreaterThan(10_000_000);

    await rename(dir, `${dir}.old`);
    const rebuilt = await site.worker("w1");
    const reader = await clientOf(rebuilt);
    await expectAll(reader, "kept");
    expect(await reader.texts("large-0")).toEqual([]);
    await rebuilt.stop();
    expect(await bytes()).toBeLessThan(2_500_000);
  }, 120_000);

  it("is not set aside a sixth time, and none of the five folders is deleted", async () => {
    const site = await TestSite.start();
    const [one, two] = [await site.worker("w1", "1/2"), await site.worker("w2", "2/2")];
    await write(await clientOf(one), "value");
    await Promise.all([one.stop(), two.stop()]);
    const earlier = [1, 2, 3, 4, 5].map((day) => `w1.set-aside-2026-01-0${day}`);
    for (const name of earlier) await mkdir(join(site.dir, name));
    await expect(site.worker("w1")).rejects.toThrow("5 earlier data folders");
    expect((await readdir(site.dir)).toSorted()).toEqual(["w1", ...earlier, "w2"]);
    // With its former share, it has nothing to load.
    await (await site.worker("w1", "1/2")).stop();
    await rm(join(site.dir, "w1.set-aside-2026-01-01"), { recursive: true });
    await expectAll(await clientOf(await site.worker("w1")), "value");
    expect(await readdir(site.dir)).toEqual(expect.arrayContaining(earlier.slice(1)));
  });

  it("stays on the disk that its directory links to", async () => {
    const site = await TestSite.start();
    const disk = await freshDir();
    for (const name of ["w1", "w3"]) {
      await mkdir(join(disk, name));
      await symlink(join(disk, name), join(site.dir, name));
    }
    const [one, two] = [await site.worker("w1", "1/2"), await site.worker("w2", "2/2")];
    await write(await clientOf(one), "value");
    await Promise.all([one.stop(), two.stop()]);
    // One gets more parts, the other is new.
    for (const name of ["w1", "w3"]) {
      await expectAll(await clientOf(await site.worker(name)), "value");
      expect(await readlink(join(site.dir, name))).toBe(join(disk, name));
    }
    expect((await readdir(site.dir)).toSorted()).toEqual(["w1", "w2", "w3"]);
  });

  it("goes on when a worker gets other parts", async () => {
    const site = await TestSite.start();
    const [one, two] = [await site.worker("w1", "1/2"), await site.worker("w2", "2/2")];
    await write(await clientOf(one), "value");
    // The planned stop saves a snapshot.
    await Promise.all([one.stop(), two.stop()]);
    await expectAll(await clientOf(await site.worker("w1")), "value");
    const left = await readdir(site.dir);
    expect(left.filter((name) => !name.includes("set-aside")).toSorted()).toEqual(["w1", "w2"]);
  });
});
