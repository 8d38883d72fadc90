/** What a feature of the servers costs: two clusters that differ only in it take the same load. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hashOf, newToken } from "@vclock/server/access";
import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Benchmark, Run } from "../benchmark.js";
import {
  disturbances,
  measureInTurns,
  over,
  p50,
  perSecond,
  serversCpuUs,
} from "../load/in-turns.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import type { Cell, Table } from "../results/table.js";
import { medianRatio, quantile, ratios } from "../statistics.js";
import { SERVERS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";

export const tracing: Benchmark = {
  name: "tracing",
  title: "Cost of tracing in servers",
  method: `Two clusters take the same updates in turns: one records events, as servers do by default, and the other has \`traceEvents: 0\`. The other columns are ratios, with tracing to without: medians over all pairs of turns.`,
  run: async (run) => {
    const on = await Cluster.start(run.workspace, SERVERS);
    const off = await Cluster.start(run.workspace, SERVERS, { traceEvents: 0 });
    return compare(run, [on, off], ["update, one", "update, quorum"], "not traced");
  },
};

export const protection: Benchmark = {
  name: "protection",
  title: "Cost of TLS and tokens",
  method: `Two clusters take the same requests in turns: one with TLS between all programs, and an access file that every request is checked against, the other open. The other columns are ratios, protected to open: medians over all pairs of turns.`,
  run: async (run) => {
    const on = await startProtected(run.workspace);
    const off = await Cluster.start(run.workspace, SERVERS);
    return compare(run, [on, off], ["update, quorum", "read, one", "read, quorum"], "open");
  },
};

const OPERATIONS = {
  "update, one": { readShare: 0, level: "one" },
  "update, quorum": { readShare: 0, level: "quorum" },
  "read, one": { readShare: 1, level: "one" },
  "read, quorum": { readShare: 1, level: "quorum" },
} as const;

const RATIOS = ["throughput", "lower quartile", "upper quartile", "p50", "servers' CPU"];
const TURNS = 15;

/**
 * Runs the operations on both clusters in turns. A row has the figure without the feature, and ratios, with it to without it.
 *
 * @param without what a cluster without the feature is called
 */
async function compare(
  run: Run,
  clusters: readonly [on: Cluster, off: Cluster],
  operations: readonly (keyof typeof OPERATIONS)[],
  without: string,
): Promise<Table> {
  const load = { ...STANDARD_LOAD, keys: run.settings.quick ? 100 : STANDARD_LOAD.keys };
  for (const cluster of clusters) await cluster.fill(new Workload(load).records());
  const cases = clusters.flatMap((cluster, at) =>
    operations.map((operation) => ({
      title: at === 0 ? operation : `${operation}, ${without}`,
      connect: cluster.connect(OPERATIONS[operation].level),
      load: { ...load, readShare: OPERATIONS[operation].readShare },
      servers: cluster.pids,
    })),
  );
  const measured = await measureInTurns(run, cases, TURNS);
  const rows = measured.slice(operations.length).map((off, at): Cell[] => {
    const on = measured[at]?.turns ?? [];
    const throughput = ratios(on, off.turns, perSecond);
    return [
      operations[at],
      over(off, perSecond),
      quantile(throughput, 0.5),
      quantile(throughput, 0.25),
      quantile(throughput, 0.75),
      medianRatio(on, off.turns, p50),
      medianRatio(on, off.turns, serversCpuUs),
    ];
  });
  const head = ["operation", `a second, ${without}`, ...RATIOS];
  return { head, rows, notes: disturbances(measured) };
}

async function startProtected(workspace: Workspace): Promise<Cluster> {
  const file = async (name: string, content: string): Promise<string> => {
    const path = join(workspace.directory, name);
    await writeFile(path, content);
    return path;
  };
  const authority = await createAuthority("bench", 1);
  // One certificate that names all servers, because they share their options.
  const hosts = [LOOPBACK, ...Array.from({ length: SERVERS }, (_, at) => `s${at + 1}`)];
  const issued = await issueCertificate(authority, { name: "s1", hosts, role: "server", days: 1 });
  const token = newToken();
  const user = { tokens: [hashOf(token)], read: ["key"], write: ["key"], administer: true };
  const tls = {
    cert: await file("server.crt", issued.cert),
    key: await file("server.key", issued.key),
    ca: await file("ca.crt", authority.cert),
  };
  const accessFile = await file("access.json", JSON.stringify({ users: { bench: user } }));
  const credentials = { token, tls: { ca: authority.cert } };
  return Cluster.start(workspace, SERVERS, { tls, accessFile }, credentials);
}
