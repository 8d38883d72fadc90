import type { Benchmark } from "../benchmark.js";
import {
  clientCpuUs,
  disturbances,
  measureInRounds,
  over,
  p50,
  p99,
  perSecond,
  ratioOf,
  serversCpuUs,
  serversMiB,
  type Case,
  type Measured,
} from "../load/rounds.js";
import type { Cell } from "../results/table.js";
import { startSystems } from "../systems/start.js";

const HEAD = [
  "operation",
  "compared with",
  "per second",
  "servers' CPU µs",
  "throughput ratio",
  "CPU ratio",
  "p50 ms",
  "p99 ms",
  "client's CPU µs",
  "MiB of all 3 servers",
];

export const systems: Benchmark = {
  name: "systems",
  title: "vclock and other systems",
  method: `Three servers and 50 connections, each with one request in flight. vclock is used through its SDK, unless a row says HTTP. Its connections are spread over the servers. With \`same order\`, all clients list the servers in the same order, and so use the first, as those of Redis use its primary. Both ratios are vclock's figure divided by this row's, and \`compared with\` names the row of vclock with the closest guarantee. CPU time is per operation. A client can limit throughput, so read both ratios.`,
  run: async (run) => {
    const { load, ways, notes } = await startSystems(run);
    const cases = ways.map(({ title, kind, connect, servers, counterparts = [undefined] }) => ({
      title,
      connect,
      servers,
      counterparts,
      load: { ...load, readShare: kind === "read" ? 1 : 0 },
    }));
    const measured = await measureInRounds(run, cases, 3);
    const rowOf = (row: Measured<Case>, counterpart: string | undefined): Cell[] => {
      const ours = measured.find(({ of }) => of.title === counterpart);
      return [
        row.of.title,
        counterpart?.replace("vclock ", ""),
        over(row, perSecond),
        over(row, serversCpuUs),
        ratioOf(ours, row, perSecond),
        ratioOf(ours, row, serversCpuUs),
        ...[p50, p99, clientCpuUs, serversMiB].map((figure) => over(row, figure)),
      ];
    };
    const rows = measured.flatMap((row) => row.of.counterparts.map((each) => rowOf(row, each)));
    return { head: HEAD, labels: 2, rows, notes: [...notes, ...disturbances(measured)] };
  },
};
