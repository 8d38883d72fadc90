import { connect } from "@vclock/sdk";
import type { Benchmark } from "../benchmark.js";
import type { Connect } from "../load/client.js";
import { disturbances, measureInTurns, over, type Case, type Measured } from "../load/in-turns.js";
import type { LoadResult } from "../load/run-load.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import type { Cell, Table } from "../results/table.js";
import { medianRatio } from "../statistics.js";
import { withSites, type Sites } from "../systems/site.js";
import { preload } from "../systems/system.js";
import { connectTo, type Cluster } from "../systems/vclock.js";
import { OPERATIONS } from "./scaling.js";

const WORKERS = [1, 2, 4, 8];
const KEYS = 2_000;

export const sites: Benchmark = {
  name: "sites",
  title: "Workers of a site",
  method: `Operations for each second of CPU time that workers and NATS take together. The same figure for all numbers of workers would mean that each further machine adds as much as the first. 50 requests are in flight for each worker. Clients know all workers, and are connected to them, as they are after some hundred requests. So each request goes to the worker that has the key. \`passed on\`: each client knows only one worker, which passes requests for keys of others on.`,
  run: withSites(async (run, all) => {
    const { quick, keys = quick ? 100 : KEYS } = run.settings;
    const cases: SiteCase[] = [];
    for (const workers of quick ? WORKERS.slice(0, 2) : WORKERS) {
      run.progress(`starting ${workers} workers`);
      const cluster = await all.startWorkers(`w${workers}`, workers);
      const load = { ...STANDARD_LOAD, keys, depth: workers };
      await preload(cluster.connect("one"), new Workload(load).records());
      const share = await largestShare(cluster);
      const servers = [...all.pids, ...cluster.pids];
      for (const { title: operation, readShare, level } of OPERATIONS) {
        const title = `${workers} workers: ${operation}`;
        const one = { operation, workers, share, load: { ...load, readShare }, servers };
        const { addresses } = cluster;
        const knowsAll = connectTo(addresses, level, level, { connectsToAll: true });
        cases.push({ ...one, title, isPassedOn: false, connect: knowsAll });
        if (workers === 1) continue;
        const knowsOne: Connect = (index) =>
          connectTo([addresses[index % workers] as string], level, level)(index);
        cases.push({ ...one, title: `${title}, passed on`, isPassedOn: true, connect: knowsOne });
      }
    }
    return tableOf(await measureInTurns(run, cases, 2), all);
  }),
};

interface SiteCase extends Case {
  readonly operation: string;
  readonly workers: number;
  /** How many keys the worker has that has the most. */
  readonly share: number;
  /** Whether each client knows only one worker. */
  readonly isPassedOn: boolean;
}

function tableOf(measured: readonly Measured<SiteCase>[], { cpuUs }: Sites): Table {
  const head = [
    "operation",
    "workers",
    "most keys in one",
    "a CPU second",
    "to one worker",
    "passed on, to one worker",
    "NATS' CPU µs",
  ];
  const rows = OPERATIONS.flatMap(({ title }) => {
    const own = measured.filter(({ of }) => of.operation === title);
    const toOne = (row: Measured<SiteCase> | undefined): number | undefined =>
      row && medianRatio(row.turns, own[0]?.turns ?? [], perCpuSecond);
    return own
      .filter(({ of }) => !of.isPassedOn)
      .map((row): Cell[] => {
        const { workers, share } = row.of;
        const passedOn = own.find(({ of }) => of.isPassedOn && of.workers === workers);
        return [
          title,
          workers,
          share,
          over(row, perCpuSecond),
          toOne(row),
          toOne(passedOn),
          over(row, cpuUs),
        ];
      });
  });
  return { head, rows, notes: disturbances(measured) };
}

function perCpuSecond({ cost, operations }: LoadResult): number | undefined {
  return cost.serversCpuMs && (1_000 * operations) / cost.serversCpuMs;
}

async function largestShare({ addresses }: Cluster): Promise<number> {
  const client = await connect({ servers: addresses });
  const reports = await client.statusAll();
  await client.close();
  return Math.max(...reports.map((report) => (report.type === "up" ? report.status.keys : 0)));
}
