import type { Benchmark } from "../benchmark.js";
import {
  disturbances,
  measureInRounds,
  over,
  p50,
  perSecond,
  ratioOf,
  serversCpuUs,
} from "../load/rounds.js";
import type { LoadResult } from "../load/run-load.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import { nats, startNats } from "../systems/nats.js";
import { startSite } from "../systems/site.js";
import { isInstalled, leftOut, preload, SERVERS } from "../systems/system.js";
import { Cluster, connectTo } from "../systems/vclock.js";

/** Requests in flight on each connection. */
const DEPTHS = [1, 16];
const WORKERS = [1, 2];
const FIGURES = ["updates per second", "p50 ms", "servers' CPU µs"];

export const sites: Benchmark = {
  name: "sites",
  title: "A site and an ordinary cluster",
  method: `Updates at \`quorum\` from 50 connections. The cluster has three servers. The workers of a site have equal shares of the keys, and clients know all of them. A ratio divides by the cluster's figure with as many requests in flight. CPU time is per update, and a site's includes that of NATS.`,
  unpublished: FIGURES,
  run: async (run) => {
    if (!isInstalled(nats)) return { head: ["–"], rows: [], notes: [leftOut(nats)] };
    const { servers, processes, version } = await startNats(run.workspace);
    const natsPids = processes.map(({ pid = 0 }) => pid);
    const keys = run.settings.quick ? 100 : STANDARD_LOAD.keys;
    const cluster = await Cluster.start(run.workspace, SERVERS);
    const stores = [
      { title: "cluster", connect: cluster.connect("quorum"), servers: cluster.pids },
    ];
    for (const count of WORKERS) {
      const { addresses, pids } = await startSite(run.workspace, servers, count);
      const connect = connectTo(addresses, "quorum", "quorum", { connectsToAll: true });
      const title = count === 1 ? "site, 1 worker" : `site, ${count} workers`;
      stores.push({ title, connect, servers: [...natsPids, ...pids] });
    }
    const load = { ...STANDARD_LOAD, keys, readShare: 0, measureMs: 2_000 };
    for (const { connect } of stores) await preload(connect, new Workload(load).records());
    const cases = DEPTHS.flatMap((depth) =>
      stores.map((store) => ({ ...store, load: { ...load, depth } })),
    );
    const measured = await measureInRounds(run, cases, 2);
    const rows = measured.map((row, at) => {
      const ordinary = measured[at - (at % stores.length)] ?? row;
      return [
        row.of.title,
        row.of.load.connections * row.of.load.depth,
        ratioOf(row, ordinary, perSecond),
        ratioOf(row, ordinary, serversCpuUs),
        over(row, perSecond),
        over(row, p50),
        over(row, serversCpuUs),
        row === ordinary ? undefined : over(row, natsCpuUs),
      ];
    });
    const head = [
      "store",
      "in flight",
      "throughput ratio",
      "CPU ratio",
      ...FIGURES,
      "NATS' CPU µs",
    ];
    return { head, labels: 2, rows, notes: [version, ...disturbances(measured)] };
  },
};

/**
 * The CPU time of NATS per operation, in microseconds, if its servers are the first of the case.
 */
function natsCpuUs({ cost, operations }: LoadResult): number {
  const cpuMs = cost.eachCpuMs.slice(0, SERVERS).reduce<number>((sum, ms = 0) => sum + ms, 0);
  return (1_000 * cpuMs) / operations;
}
