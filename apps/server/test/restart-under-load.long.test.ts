/** SPEC.md R-20, with real sockets and disks. */
import { expect, it } from "vitest";
import { TestCluster } from "./support/cluster.js";
import { get } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

/** So tight that a few writers outrun a transfer. */
const tuning = { pullEntriesMax: 4, waitingOperationsMax: 8, pacedWritesPerSecondMin: 1 };
const WRITERS = 8;
const MISSED = 300;

it("a server that restarts under load catches up, and is ready only then", async () => {
  const cluster = await TestCluster.start(3, { onDisk: true, tuning });
  const client = await cluster.client("s1");
  await client.update("first", "v", { consistency: "all" });
  await cluster.stopOne("s3");
  let written = 0;
  const stopping = new AbortController();
  const writers = Array.from({ length: WRITERS }, async () => {
    while (!stopping.signal.aborted)
      expect((await client.update(`k${written++}`, "v")).type).toBe("writeReply");
  });
  try {
    await waitFor("updates that s3 misses", () => written > MISSED);
    const missed = cluster.server("s1").status().clock;
    const server = await cluster.startOne("s3");
    await waitFor("s3 to be ready", async () => (await get(server, "/readyz")).ok, 90_000);
    expect(server.status().clock.dominates(missed)).toBe(true);
  } finally {
    stopping.abort();
    await Promise.all(writers);
  }
}, 150_000);
