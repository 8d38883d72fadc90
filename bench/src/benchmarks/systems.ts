import type { Benchmark, Run } from "../benchmark.js";
import {
  clientCpuUs,
  disturbances,
  measureInTurns,
  over,
  p50,
  p99,
  perSecond,
  serversCpuUs,
  type Case,
  type Measured,
} from "../load/in-turns.js";
import type { Load } from "../load/workload.js";
import type { Cell, Table } from "../results/table.js";
import { medianRatio } from "../statistics.js";
import { startSystems } from "../systems/start.js";

export const systems: Benchmark = {
  name: "systems",
  title: "vclock and other systems",
  method: `50 connections, each with one request under way. vclock is used through its SDK, unless a row says HTTP. CPU time is for one operation. \`vclock / this\` is how many times as many operations vclock does, with the closest guarantee that it has: the row \`compared with\`. It is the median of the ratios of all turns, so it can differ from the ratio of the two rows. At half load, operations start at random moments, at half the rate that the same system reached before, and latency counts from when an operation was due.`,
  run: (run) => compare(run, {}),
};

export const single: Benchmark = {
  name: "single",
  title: "vclock and other systems, one connection",
  method:
    "One connection with one request under way: how long an operation takes while the servers have nothing else to do.",
  run: (run) => compare(run, { connections: 1, measureMs: 2_000 }),
};

export const pipelined: Benchmark = {
  name: "pipelined",
  title: "vclock and other systems, pipelined",
  method: "50 connections, each with 16 requests under way.",
  // Longer than others: at this rate, vclock's store has a checkpoint every two seconds.
  run: (run) => compare(run, { depth: 16, measureMs: 2_500 }),
};

interface Operation extends Case {
  readonly counterpart: string | undefined;
}

async function compare(run: Run, change: Partial<Load>): Promise<Table> {
  const { load, ways, notes } = await startSystems(run, change);
  const isPipelined = load.depth > 1;
  const isStandard = Object.keys(change).length === 0;
  const cases = ways
    .filter(({ kind }) => kind !== "mix")
    .map(({ title, kind, connect, connectDeep = connect, servers, counterpart }) => ({
      title,
      servers,
      counterpart,
      connect: isPipelined ? connectDeep : connect,
      load: { ...load, readShare: kind === "read" ? 1 : 0 },
    }));
  const measured = await measureInTurns(run, cases, isPipelined ? 2 : 5);
  const halfLoad = isStandard ? await atHalfLoad(run, measured) : [];
  const columns: Record<string, (row: Measured<Operation>, at: number) => Cell> = {
    operation: ({ of }) => of.title,
    "a second": (row) => over(row, perSecond),
    "vclock / this": ({ of, turns }) => {
      const ours = measured.find((each) => each.of.title === of.counterpart);
      return ours && medianRatio(ours.turns, turns, perSecond);
    },
    "compared with": ({ of }) => of.counterpart?.replace("vclock ", ""),
    "p50 ms": (row) => over(row, p50),
    "p99 ms": (row) => over(row, p99),
    ...(isStandard && { "p99 ms at half load": (_, at) => halfLoad[at] }),
    "servers' CPU µs": (row) => over(row, serversCpuUs),
    "client's CPU µs": (row) => over(row, clientCpuUs),
    "servers' memory MiB": (row) =>
      over(row, ({ cost }) => cost.serversMemoryBytes && cost.serversMemoryBytes / 2 ** 20),
  };
  return {
    head: Object.keys(columns),
    rows: measured.map((row, at) => Object.values(columns).map((cell) => cell(row, at))),
    notes: [...notes, ...disturbances(measured)],
  };
}

async function atHalfLoad(run: Run, measured: readonly Measured<Case>[]): Promise<Cell[]> {
  const cases = measured.map((row) => ({
    ...row.of,
    title: `${row.of.title}, half load`,
    ratePerSecond: (over(row, perSecond) ?? 0) / 2,
  }));
  return (await measureInTurns(run, cases, 1, true)).map((row) => over(row, p99));
}
