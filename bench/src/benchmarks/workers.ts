import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark, Run } from "../benchmark.js";
import { wantedCases } from "../command-line.js";
import { WAIT_MS } from "../crowd/crowd.js";
import { PATTERNS, PERMISSIONS, TEAM_SIZE, Teams } from "../devices/teams.js";
import { type Cost, countCost, usageOf } from "../load/usage.js";
import { ratio } from "../results/ratio.js";
import { figure } from "../results/table.js";
import { endUsers } from "../systems/end-users.js";
import { nats, type NatsServers, startNats } from "../systems/nats.js";
import { isInstalled, leftOut, SERVERS } from "../systems/system.js";
import { startSite } from "../systems/site.js";

const WORKERS = { 1: 1, 2: 2, 4: 4, 8: 8 };
/** The ratios divide by the figures of so many workers. */
const BASE = 2;
/**
 * In a round, each idle device gets one reply and asks again. The warm-ups are long, because each
 * of eight workers gets so few requests that it would still be compiling its code.
 */
export const FULL = { devices: 1_000, roundMs: WAIT_MS, shortRoundMs: 6_000, warmUpMs: 36_000 };
const QUICK = { devices: 20, roundMs: 500, shortRoundMs: 100, warmUpMs: 0 };
/** Few enough that NATS, eight workers and the devices fit on two slow cores. */
export const EDITS_PER_SECOND = 25;

/** CPU time in microseconds, of one edit, or of one idle device in a second. */
interface Shares {
  readonly workers: number;
  readonly busiest: number;
  readonly nats: number;
}

interface Measured {
  readonly count: number;
  readonly edit: Shares;
  readonly idle: Shares;
  readonly memoryBytes: number;
  readonly othersShare: number;
}

export const workers: Benchmark = {
  name: "workers",
  title: "Devices on a site",
  method: `${figure(FULL.devices)} devices on a site with the pattern \`${PATTERNS.join(" ")}\` and ${SERVERS} NATS servers. Each is an end user with a JWT and a WebSocket to any worker, and follows its private prefix and a space with ${TEAM_SIZE} members. The devices make the requests of \`@vclock/local\`, but keep no copy. They make ${EDITS_PER_SECOND} edits per second in their spaces, and each edit reaches all members. Idle devices ask again every ${WAIT_MS / 1_000} s, evenly spread. Each load is measured for that long, after a warm-up. Figures are CPU time in µs: for one edit, without what idle devices cost meanwhile, and for one idle device in a second. A ratio divides the busiest worker's figure by that with ${BASE} workers.`,
  run: async (run) => {
    if (!isInstalled(nats)) return { head: ["–"], rows: [], notes: [leftOut(nats)] };
    const log = await startNats(run.workspace);
    const all: Measured[] = [];
    for (const [, count] of wantedCases(run.settings, WORKERS))
      all.push(await measure(run, log, count));
    const base = all.find(({ count }) => count === BASE);
    const rows = (["edit", "idle"] as const).flatMap((load) =>
      all.map(({ count, [load]: own }) => [
        load === "edit" ? "synced edit" : "idle device",
        count,
        ratio([own.busiest], [base?.[load].busiest]),
        own.busiest,
        own.workers,
        own.nats,
      ]),
    );
    const memory = all.map(({ memoryBytes }) => figure(Math.round(memoryBytes / 1e6)));
    const others = Math.round(100 * Math.max(...all.map(({ othersShare }) => othersShare)));
    const notes = [
      log.version,
      `The workers had ${memory.join(", ")} MB of memory together.`,
      `Other processes took up to ${others} % of the CPU.`,
    ];
    const head = ["load", "workers", "ratio", "busiest worker", "all workers", "NATS"];
    return { head, labels: 2, rows, notes };
  },
};

async function measure(run: Run, log: NatsServers, count: number): Promise<Measured> {
  const { workspace, settings, progress } = run;
  const sizes = settings.quick ? QUICK : FULL;
  const devices = settings.devices ?? sizes.devices;
  const users = endUsers(workspace.directory, PERMISSIONS);
  const options = { accessFile: users.accessFile, limits: { clientsMax: devices + 100 } };
  const site = await startSite(workspace, log.servers, count, { patterns: PATTERNS, options });
  const pids = [...log.processes.map(({ pid = 0 }) => pid), ...site.pids];
  const teams = new Teams(workspace, site, users);
  try {
    progress(`site of ${count}: connecting ${figure(devices)} devices`);
    await teams.start(devices);

    progress(`site of ${count}: idle devices`);
    teams.roundMs = sizes.shortRoundMs;
    await delay(sizes.warmUpMs);
    teams.roundMs = sizes.roundMs;
    await delay(sizes.shortRoundMs);
    const endIdle = countCpu(pids);
    await delay(sizes.roundMs);
    const idle = endIdle();
    const idleShares = idle.eachMs.map((ms) => ms / idle.tookMs);

    progress(`site of ${count}: edits`);
    await teams.edit(EDITS_PER_SECOND, sizes.warmUpMs);
    const endEdits = countCpu(pids);
    const edits = await teams.edit(EDITS_PER_SECOND, sizes.roundMs);
    const busy = endEdits();
    const editsMs = busy.eachMs.map((ms, at) => ms - (idleShares[at] ?? 0) * busy.tookMs);
    return {
      count,
      edit: sharesOf(editsMs.map((ms) => (1_000 * ms) / edits)),
      idle: sharesOf(idleShares.map((share) => (1e6 * share) / devices)),
      memoryBytes: usageOf(site.pids)?.memoryBytes ?? NaN,
      othersShare: Math.max(idle.othersShare, busy.othersShare),
    };
  } finally {
    teams.close();
    await site.stop();
  }
}

function countCpu(
  pids: readonly number[],
): () => Pick<Cost, "othersShare"> & { readonly eachMs: number[]; readonly tookMs: number } {
  const startMs = performance.now();
  const end = countCost(pids);
  return () => {
    const { eachCpuMs, othersShare } = end();
    const eachMs = eachCpuMs.map((ms) => ms ?? NaN);
    return { eachMs, othersShare, tookMs: performance.now() - startMs };
  };
}

/** @param each the figures of NATS' servers, then those of the workers */
function sharesOf(each: readonly number[]): Shares {
  const sum = (some: readonly number[]): number => some.reduce((all, one) => all + one, 0);
  const ofWorkers = each.slice(SERVERS);
  return {
    workers: sum(ofWorkers),
    busiest: Math.max(...ofWorkers),
    nats: sum(each.slice(0, SERVERS)),
  };
}
