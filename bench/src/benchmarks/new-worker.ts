import { rm } from "node:fs/promises";
import { connectSite } from "@vclock/nats";
import type { Benchmark } from "../benchmark.js";
import { usageOf } from "../load/usage.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { withSites, type Sites } from "../systems/site.js";
import { preload } from "../systems/system.js";
import type { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";

const KEYS = 500_000;
const SITE = "new";

export const newWorker: Benchmark = {
  name: "new-worker",
  title: "A new worker",
  method: `A worker that has lost its disk reads all keys again: first from the log, then from a snapshot. Time counts from the start of the process until it serves.`,
  run: withSites(async (run, sites) => {
    const { settings, progress } = run;
    const { quick, keys = quick ? 1_000 : KEYS } = settings;
    const cluster = await sites.startWorkers(SITE, 1);
    progress(`writing ${keys} keys`);
    await preload(cluster.connect("one"), new Workload({ ...STANDARD_LOAD, keys }).records());
    const rows: Cell[][] = [];
    const measure = async (from: string): Promise<void> => {
      progress(`a new worker reads ${from}`);
      await rm(cluster.dataDir(0), { recursive: true });
      rows.push([from, keys, ...(await start(cluster, keys))]);
    };
    await cluster.processes[0]?.kill();
    await measure("the log");
    await cluster.processes[0]?.kill();
    await saveSnapshot(run.workspace, sites);
    await measure("a snapshot");
    return {
      head: ["reads", "keys", "seconds", "keys a second", "its CPU µs a key", "its memory MiB"],
      rows,
    };
  }),
};

async function start(cluster: Cluster, keys: number): Promise<Cell[]> {
  const startMs = performance.now();
  await cluster.startServer(0);
  await cluster.untilServing();
  const seconds = (performance.now() - startMs) / 1_000;
  const usage = usageOf(cluster.pids);
  return [
    seconds,
    keys / seconds,
    usage && (1_000 * usage.cpuMs) / keys,
    usage && usage.memoryBytes / 2 ** 20,
  ];
}

/** A worker that stops has no time to save so many keys, so another one saves them while it runs. */
async function saveSnapshot(workspace: Workspace, sites: Sites): Promise<void> {
  const saver = await sites.startWorkers(SITE, 1, { snapshotMs: 6_000 });
  const site = await connectSite({ servers: sites.nats.servers, site: SITE });
  await workspace.until("a snapshot", async () => (await site.snapshots.list()).length > 0);
  await Promise.all([site.close(), saver.processes[0]?.kill()]);
}
