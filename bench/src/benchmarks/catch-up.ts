import { rm } from "node:fs/promises";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Benchmark } from "../benchmark.js";
import { usageOf } from "../load/usage.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { preload, SERVERS } from "../systems/system.js";
import { Cluster, connectTo } from "../systems/vclock.js";

const KEYS = 1_000_000;
/** How many keys change while a server is away. */
const CHANGES = [0, 1, 1_000];
/** The server that is away. */
const AWAY = 2;

export const catchUp: Benchmark = {
  name: "catch-up",
  title: "Catching up",
  method: `One of three servers stops, some keys change, and it starts again. In the last row, it has lost its disk and fetches everything. Time counts from when it listens until it has the same data as the others. CPU time and memory are its own.`,
  run: async ({ settings: { quick, keys = quick ? 1_000 : KEYS }, workspace, progress }) => {
    progress(`writing ${keys} keys`);
    const records = new Workload({ ...STANDARD_LOAD, keys }).records();
    const cluster = await Cluster.start(workspace, SERVERS);
    await cluster.fill(records);
    const others = connectTo(cluster.addresses.slice(0, AWAY), "one", "one");
    const rows: Cell[][] = [];
    for (const changes of CHANGES.filter((count) => count < keys)) {
      progress(`${changes} keys change while a server is away`);
      await cluster.processes[AWAY]?.stop();
      await preload(others, records.slice(0, changes));
      rows.push([keys, changes, ...(await measure(cluster))]);
    }
    progress("a server lost its disk");
    await cluster.processes[AWAY]?.stop();
    await rm(cluster.dataDir(AWAY), { recursive: true });
    rows.push([keys, keys, ...(await measure(cluster))]);
    return {
      head: ["keys", "missing", "seconds", "KiB received", "CPU seconds", "memory MiB"],
      rows,
    };
  },
};

/** Starts the server that is away. */
async function measure(cluster: Cluster): Promise<Cell[]> {
  const { adminPort } = await cluster.startServer(AWAY);
  const startMs = performance.now();
  await cluster.untilServing();
  const seconds = (performance.now() - startMs) / 1_000;
  const usage = usageOf(cluster.pids.slice(AWAY));
  const metrics = await fetch(`http://${LOOPBACK}:${adminPort}/metrics`);
  const received = (await metrics.text()).matchAll(
    /^vclock_bytes_total\{peer="s\d",direction="in"\} (\d+)/gm,
  );
  const bytes = [...received].reduce((sum, [, count]) => sum + Number(count), 0);
  return [
    seconds,
    bytes / 1_024,
    usage && usage.cpuMs / 1_000,
    usage && usage.memoryBytes / 2 ** 20,
  ];
}
