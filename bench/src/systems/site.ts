/**
 * Sites of vclock: workers that share the keys, with their logs on three NATS servers.
 */
import { initSite } from "@vclock/nats";
import type { Benchmark, Run } from "../benchmark.js";
import type { LoadResult } from "../load/run-load.js";
import type { Table } from "../results/table.js";
import type { Workspace } from "../workspace.js";
import { nats, startNats, type NatsServers } from "./nats.js";
import { isInstalled, leftOut, SERVERS } from "./system.js";
import { Cluster } from "./vclock.js";

export class Sites {
  readonly nats: NatsServers;
  readonly #workspace: Workspace;

  constructor(workspace: Workspace, servers: NatsServers) {
    this.#workspace = workspace;
    this.nats = servers;
  }

  /** Process ids of the NATS servers. */
  get pids(): number[] {
    return this.nats.processes.map(({ pid = 0 }) => pid);
  }

  /** The CPU time of NATS per operation, in microseconds, for a load whose servers begin with `pids`. */
  readonly cpuUs = ({ cost, operations }: LoadResult): number =>
    (1_000 * cost.eachCpuMs.slice(0, SERVERS).reduce<number>((sum, ms = 0) => sum + ms, 0)) /
    operations;

  /** Creates a site without workers. */
  async create(site: string, parts?: number): Promise<void> {
    await this.#workspace.until("the start of NATS", async () => {
      await initSite({ servers: this.nats.servers, site, parts, replicas: SERVERS });
      return true;
    });
  }

  /** Creates a site, and starts workers with equal shares of the keys. */
  async startWorkers(
    site: string,
    count: number,
    more: { readonly snapshotMs?: number } = {},
  ): Promise<Cluster> {
    await this.create(site);
    return Cluster.start(this.#workspace, count, (member, at) => ({
      members: [member],
      site: { nats: this.nats.servers, name: site, parts: `${at + 1}/${count}`, ...more },
    }));
  }
}

/** What a benchmark of sites runs. Where NATS is not installed, its table is empty. */
export function withSites(measure: (run: Run, sites: Sites) => Promise<Table>): Benchmark["run"] {
  return async (run) => {
    if (!isInstalled(nats)) return { head: ["–"], rows: [], notes: [leftOut(nats)] };
    const sites = new Sites(run.workspace, await startNats(run.workspace));
    const table = await measure(run, sites);
    return { ...table, notes: [sites.nats.version, ...(table.notes ?? [])] };
  };
}
