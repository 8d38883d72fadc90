import type { Benchmark } from "../benchmark.js";
import {
  disturbances,
  measureInTurns,
  over,
  p50,
  perSecond,
  serversCpuUs,
} from "../load/in-turns.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import { medianRatio } from "../statistics.js";
import { withSites } from "../systems/site.js";
import { preload, SERVERS } from "../systems/system.js";
import { Cluster, connectTo } from "../systems/vclock.js";

/** Requests in flight on each connection. */
const DEPTHS = [1, 16];
const WORKERS = [1, 2];

export const siteSpeed: Benchmark = {
  name: "site-speed",
  title: "A site and an ordinary cluster",
  method: `Updates at \`quorum\` from 50 connections, in turns. The cluster has three servers. The workers of a site have equal shares of the keys, and clients know all of them.`,
  run: withSites(async (run, sites) => {
    const keys = run.settings.quick ? 100 : STANDARD_LOAD.keys;
    const cluster = await Cluster.start(run.workspace, SERVERS);
    const stores = [
      { title: "cluster", connect: cluster.connect("quorum"), servers: cluster.pids },
    ];
    for (const count of WORKERS) {
      const { addresses, pids } = await sites.startWorkers(`w${count}`, count);
      const connect = connectTo(addresses, "quorum", "quorum", { connectsToAll: true });
      const title = count === 1 ? "site, 1 worker" : `site, ${count} workers`;
      stores.push({ title, connect, servers: [...sites.pids, ...pids] });
    }
    const load = { ...STANDARD_LOAD, keys, readShare: 0, measureMs: 2_500 };
    for (const { connect } of stores) await preload(connect, new Workload(load).records());
    const cases = DEPTHS.flatMap((depth) =>
      stores.map((store) => ({ ...store, load: { ...load, depth } })),
    );
    const measured = await measureInTurns(run, cases, 5);
    const rows = measured.map((row, at) => {
      const ordinary = measured[at - (at % stores.length)] ?? row;
      return [
        row.of.title,
        row.of.load.connections * row.of.load.depth,
        over(row, perSecond),
        medianRatio(row.turns, ordinary.turns, perSecond),
        over(row, p50),
        over(row, serversCpuUs),
        row === ordinary ? undefined : over(row, sites.cpuUs),
      ];
    });
    const head = [
      "store",
      "in flight",
      "updates per second",
      "to the cluster",
      "p50 ms",
      "servers' CPU µs",
      "of it NATS",
    ];
    return { head, rows, notes: disturbances(measured) };
  }),
};
