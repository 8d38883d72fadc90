/**
 * One of three servers has a small disk, misses updates, and catches up after most keys are deleted
 * (SPEC.md ).
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { freshDir, TestCluster } from "./support/cluster.js";
import { waitFor } from "./support/wait-for.js";

const [WRITTEN, DELETED, AT_ONCE] = [2_600, 2_000, 10];
const VALUE = "x".repeat(10_000);

it("a full server catches up once the data fits", { timeout: 180_000 }, async ({ skip }) => {
  const disk = await freshDir();
  const { status } = spawnSync("mount", ["-t", "tmpfs", "-o", "size=30m", "tmpfs", disk]);
  skip(status !== 0, "only root on Linux can mount a small disk");
  onTestFinished(() => void spawnSync("umount", ["-l", disk]));
  const cluster = await TestCluster.start(3, {
    optionsFor: (name) => (name === "s3" ? { dataDir: join(disk, name) } : {}),
  });
  const client = await cluster.client("s1");
  const forKeys = async (count: number, ask: (key: string) => Promise<unknown>): Promise<void> => {
    for (let first = 0; first < count; first += AT_ONCE) {
      const asked = Array.from({ length: AT_ONCE }, (_, i) => ask(`key ${first + i}`));
      for (const reply of await Promise.all(asked))
        expect(reply).toMatchObject({ type: "writeReply" });
    }
  };
  const small = cluster.server("s3");

  await forKeys(WRITTEN, (key) => client.update(key, VALUE, { consistency: "quorum" }));
  await waitFor("a full disk", () => small.status().storeFull, 60_000);
  expect(small.status().keys).toBeLessThan(DELETED);
  await forKeys(DELETED, (key) => client.delete(key, { consistency: "quorum" }));

  const { clock } = cluster.server("s1").status();
  const hasRecovered = (): boolean => {
    const now = small.status();
    return now.phase === "serving" && !now.storeFull && now.clock.equals(clock);
  };
  await waitFor("s3 to catch up", hasRecovered, 90_000);
  expect(small.status().keys).toBe(WRITTEN - DELETED);
  const reader = await cluster.client("s3");
  expect(await reader.texts(`key ${WRITTEN - 1}`)).toEqual([VALUE]);
  expect(await reader.texts("key 0")).toEqual([]);
});
