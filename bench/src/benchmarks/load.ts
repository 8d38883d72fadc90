import type { Benchmark } from "../benchmark.js";
import { clientCpuUs, serversCpuUs } from "../load/rounds.js";
import { runLoad, type LoadResult } from "../load/run-load.js";
import { STANDARD_LOAD, Workload, type Load } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { preload, SERVERS } from "../systems/system.js";
import { Cluster, connectTo } from "../systems/vclock.js";

/** To size a cluster for a load of your own, and to make profiles. */
export const load: Benchmark = {
  name: "load",
  title: "A load that the flags describe",
  method: "Each connection sends its next request when the last one is answered.",
  run: async ({ settings, workspace, progress }) => {
    const { connections, depth, reads, updates, seconds, servers } = settings;
    const asked: Load = {
      connections,
      depth,
      keys: settings.keys ?? STANDARD_LOAD.keys,
      valueBytes: settings["value-bytes"],
      readShare: settings["read-share"],
      warmUpMs: 1_000,
      measureMs: 1_000 * seconds,
    };
    const { addresses, pids } =
      servers === undefined
        ? await Cluster.start(workspace, SERVERS)
        : { addresses: servers.split(","), pids: [] };
    progress(`writing ${asked.keys} keys`);
    await preload(connectTo(addresses, "all", "all"), new Workload(asked).records());
    progress("measuring");
    const result = await runLoad(connectTo(addresses, reads, updates), asked, pids);
    return { head: ["figure", "value"], rows: rows(result) };
  },
};

function rows(result: LoadResult): Cell[][] {
  const { operations, perSecond, latencyMs, absent, errors, cost } = result;
  return [
    ["operations", operations],
    ["per second", perSecond],
    ["p50 ms", latencyMs.p50],
    ["p99 ms", latencyMs.p99],
    ["max ms", latencyMs.max],
    ["reads without a value", absent],
    ...Object.entries(errors).map(([name, count]) => [`failed with ${name}`, count]),
    ["servers' CPU µs", serversCpuUs(result)],
    ["client's CPU µs", clientCpuUs(result)],
    ["others' share of the CPU, %", 100 * cost.othersShare],
  ];
}
