import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark, Run } from "../benchmark.js";
import {
  disturbances,
  measureInTurns,
  over,
  p50,
  perSecond,
  serversCpuUs,
  type Case,
  type Measured,
} from "../load/in-turns.js";
import type { LoadResult } from "../load/run-load.js";
import { usageOf } from "../load/usage.js";
import { STANDARD_LOAD, Workload, type Load } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { median, medianRatio } from "../statistics.js";
import { buildIn, THIS_BUILD, type Build } from "../systems/build.js";
import { startSystems, type RunningWay } from "../systems/start.js";
import { SERVERS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";
import { KEYS, measureNewServer } from "./catch-up.js";

/** A row has a figure of each column. Without one, it compares their operations with those of the way with the title `name`. */
interface Row {
  readonly name: string;
  readonly aim?: string;
  readonly figure?: (result: LoadResult) => number | undefined;
}

/** One load, and what is measured with it. */
interface Trial {
  readonly title: string;
  readonly kind: "read" | "update";
  readonly level: "one" | "quorum";
  readonly load?: Partial<Load>;
  readonly rows: readonly Row[];
}

const RATE: Row = { name: "a second", figure: perSecond };
const CPU: Row = { name: "servers' CPU µs", figure: serversCpuUs };
const MEMORY: Row = {
  name: "servers' memory MiB",
  figure: ({ cost }) => cost.serversMemoryBytes && cost.serversMemoryBytes / 2 ** 20,
};

const TRIALS: readonly Trial[] = [
  {
    title: "update",
    kind: "update",
    level: "quorum",
    rows: [
      { name: "Redis SET, WAIT 1", aim: "≥ 0.8" },
      { name: "etcd put", aim: "≥ 4" },
      { name: "NATS KV put", aim: "≥ 4" },
      RATE,
      CPU,
      MEMORY,
    ],
  },
  {
    title: "update, 16 under way",
    kind: "update",
    level: "quorum",
    // Longer than others: at this rate, vclock's store has a checkpoint every two seconds.
    load: { depth: 16, measureMs: 2_000 },
    rows: [
      { name: "Redis SET, WAIT 1", aim: "≥ 0.4" },
      { name: "etcd put", aim: "≥ 8" },
      RATE,
      CPU,
    ],
  },
  {
    title: "read",
    kind: "read",
    level: "quorum",
    rows: [{ name: "etcd get, linearizable", aim: "≥ 8" }, RATE],
  },
  {
    title: "read at one",
    kind: "read",
    level: "one",
    rows: [{ name: "bare echo", aim: "≥ 0.7" }, { name: "etcd get, linearizable" }, RATE],
  },
  {
    title: "update, one connection",
    kind: "update",
    level: "quorum",
    load: { connections: 1 },
    rows: [{ name: "p50 ms", aim: "≤ 1", figure: p50 }, CPU],
  },
];

const BARE_SERVERS = ["no store", "bare store", "bare messages", "bare replication"];
const NO_BARE_SERVERS = BARE_SERVERS.map(() => undefined);

const TURNS = 7;
const JOINS = 3;
const IDLE_MS = 20_000;

export const aims: Benchmark = {
  name: "aims",
  title: "The aims",
  method: `The speed that we aim at, and how near vclock is. Unless a row says otherwise, the level is \`quorum\`, and each of 50 connections has one request under way. _to X_ is how many times as many operations a column does as X. \`before\` is an earlier version. CPU time is for one operation. The last four columns are limits: [servers that leave something out](README.md#the-other-systems).`,
  run: async (run) => {
    const { quick, before, keys = quick ? 1_000 : STANDARD_LOAD.keys } = run.settings;
    const earlier = before === undefined ? undefined : await buildIn(before);
    const standard = { ...STANDARD_LOAD, keys };
    const { ways, notes } = await startSystems(run, standard);
    const old = earlier && (await filledCluster(run, earlier, keys));
    const rows: Cell[][] = [];
    const all: Measured<Case>[] = [];
    for (const trial of TRIALS) {
      const measured = await measureInTurns(run, casesOf(trial, standard, ways, old), TURNS);
      rows.push(...trial.rows.map((row) => rowOf(trial, row, measured)));
      all.push(...measured);
    }
    const ours = ways.find(({ title }) => title === "vclock read, one")?.servers;
    rows.push([
      "idle",
      "% of a core, each server",
      "",
      ...(await idle(run, [old?.pids, ours])),
      ...NO_BARE_SERVERS,
    ]);
    await run.workspace.stopAll();
    rows.push([
      "new server",
      "keys a second",
      "≥ 100,000",
      ...(await joins(run, [earlier, THIS_BUILD])),
      ...NO_BARE_SERVERS,
    ]);
    return {
      head: ["load", "figure", "aim", "before", "vclock", ...BARE_SERVERS],
      rows,
      notes: [
        ...notes,
        ...(earlier ? [`Before: commit ${earlier.commit ?? "unknown"}.`] : []),
        ...disturbances(all),
      ],
    };
  },
};

/** The ways that the columns stand for, by their titles. */
function columnsOf({ kind, level }: Trial): readonly (string | undefined)[] {
  const ways = ["vclock", "no store", "bare store", "bare messages"].map(
    (name) => `${name} ${kind}, ${level}`,
  );
  return ["before", ...ways, kind === "update" ? "bare replication" : undefined];
}

function casesOf(
  trial: Trial,
  standard: Load,
  ways: readonly RunningWay[],
  old: Cluster | undefined,
): Case[] {
  const load = { ...standard, ...trial.load, readShare: trial.kind === "read" ? 1 : 0 };
  const titles = new Set([...columnsOf(trial), ...trial.rows.map(({ name }) => name)]);
  const cases = ways
    .filter(({ title }) => titles.has(title))
    .map(({ title, connect, connectDeep = connect, servers, kind }): Case => ({
      title,
      connect: load.depth > 1 ? connectDeep : connect,
      load: { ...load, readShare: kind === "read" ? 1 : 0 },
      servers,
    }));
  if (old === undefined) return cases;
  return [
    { title: "before", connect: old.connect(trial.level), load, servers: old.pids },
    ...cases,
  ];
}

function rowOf(
  trial: Trial,
  { name, aim = "", figure }: Row,
  measured: readonly Measured<Case>[],
): Cell[] {
  const find = (title: string | undefined): Measured<Case> | undefined =>
    measured.find(({ of }) => of.title === title);
  const other = find(name);
  const cells = columnsOf(trial)
    .map(find)
    .map((column) => {
      if (figure !== undefined) return column && over(column, figure);
      return column && other && medianRatio(column.turns, other.turns, perSecond);
    });
  return [trial.title, figure === undefined ? `to ${name}` : name, aim, ...cells];
}

async function filledCluster(
  { workspace, progress }: Run,
  build: Build,
  keys: number,
): Promise<Cluster> {
  progress(`writing ${keys} keys`);
  const cluster = await Cluster.start(workspace, SERVERS, {}, {}, build);
  await cluster.fill(new Workload({ ...STANDARD_LOAD, keys }).records());
  return cluster;
}

/** What each server of some clusters takes of a core, in percent. */
async function idle(
  { settings, progress }: Run,
  clusters: readonly (readonly number[] | undefined)[],
): Promise<Cell[]> {
  progress("idle servers");
  const idleMs = settings.quick ? 100 : IDLE_MS;
  const read = (): (number | undefined)[] => clusters.map((pids) => pids && usageOf(pids)?.cpuMs);
  // Garbage of the load is collected first.
  await delay(idleMs);
  const starts = read();
  await delay(idleMs);
  return read().map((cpuMs, at) => cpuMs && (100 * (cpuMs - (starts[at] ?? 0))) / idleMs / SERVERS);
}

/** How many keys a second a new server of each build gets. */
async function joins(run: Run, builds: readonly (Build | undefined)[]): Promise<Cell[]> {
  const { quick, keys = quick ? 1_000 : KEYS } = run.settings;
  const clusters: (Cluster | undefined)[] = [];
  for (const build of builds) clusters.push(build && (await filledCluster(run, build, keys)));
  const seconds = clusters.map((): number[] => []);
  for (let turn = 0; turn < (quick ? 1 : JOINS); turn++) {
    run.progress("a server lost its disk");
    for (const [at, cluster] of clusters.entries())
      if (cluster !== undefined) seconds[at]?.push((await measureNewServer(cluster))[0]);
  }
  return seconds.map((each) => (each.length === 0 ? undefined : keys / median(each)));
}
