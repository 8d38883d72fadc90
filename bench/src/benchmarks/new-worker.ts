import { rm } from "node:fs/promises";
import { connectSite } from "@vclock/nats";
import type { Benchmark } from "../benchmark.js";
import { usageOf } from "../load/usage.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { withSites, type Sites } from "../systems/site.js";
import { preload } from "../systems/system.js";
import type { Cluster } from "../systems/vclock.js";

const KEYS = 500_000;
const SITE = "new";

export const newWorker: Benchmark = {
  name: "new-worker",
  title: "A new worker",
  method: `A worker that has lost its disk reads all keys again: first from the log, then from the snapshot that it saved when it stopped. Time counts from the start of the process until it serves.`,
  run: withSites(async ({ settings: { quick, keys = quick ? 1_000 : KEYS }, progress }, sites) => {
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
    // A worker that stops saves a snapshot.
    await cluster.processes[0]?.stop();
    await checkSnapshot(sites);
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

async function checkSnapshot({ nats: { servers } }: Sites): Promise<void> {
  const site = await connectSite({ servers, site: SITE });
  const saved = await site.snapshots.list();
  await site.close();
  if (saved.length === 0) throw new Error("the worker has saved no snapshot");
}
