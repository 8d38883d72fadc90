import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark, Run } from "../benchmark.js";
import { type Activity, MOVES_PER_SECOND } from "../devices/members.js";
import { Team } from "../devices/team.js";
import { countCost } from "../load/usage.js";
import { ratio } from "../results/ratio.js";
import type { Table } from "../results/table.js";
import { median, medianOf } from "../statistics.js";

const MEMBERS = 20;
const EDITS_PER_SECOND = 10;
const CASES: readonly (readonly [Activity, title: string])[] = [
  ["absent", "no presence"],
  ["resting", "cursors at rest"],
  ["moving", "cursors moving"],
];

/** One round of one case. */
interface Measured {
  /** Of the busiest server, in percent of a core. */
  readonly cpuWithoutEdits: number | undefined;
  readonly cpuWithEdits: number | undefined;
  readonly editMs: number;
}

export const presence: Benchmark = {
  name: "presence",
  title: "Cursors in a space",
  method: `${MEMBERS} members of one space each run \`@vclock/local\`, over WebSockets. A moving cursor changes ${MOVES_PER_SECOND} times per second. CPU time is that of the busiest server, in percent of a core: first without edits, and then while one member makes up to ${EDITS_PER_SECOND} per second. An edit ends when another member's device shows it. The ratio is that of the median edits, to the row without presence.`,
  run: async (run) => ({
    head: ["case", "CPU %", "CPU % with edits", "edit, ms", "ratio"],
    rows: [...(await rowsOf(run, 1)), ...(await rowsOf(run, 3))],
  }),
};

async function rowsOf(run: Run, servers: number): Promise<Table["rows"]> {
  const { quick, repetitions = quick ? 1 : 5 } = run.settings;
  const label = servers === 1 ? "1 server" : `${servers} servers`;
  const cases = CASES.map(([activity, title]) => ({ activity, title, rounds: [] as Measured[] }));
  const team = await Team.start(run.workspace, servers, quick ? 3 : MEMBERS);
  try {
    for (let round = quick ? 1 : 0; round <= repetitions; round++) {
      for (const { activity, title, rounds } of round % 2 === 0 ? cases.toReversed() : cases) {
        run.progress(`${round === 0 ? "warm-up" : `round ${round}`}: ${label}, ${title}`);
        await team.begin(activity);
        const measured = await measure(team, quick ? 200 : 3_000);
        if (round > 0) rounds.push(measured);
      }
    }
  } finally {
    await team.close();
  }
  const editsMs = cases.map(({ rounds }) => rounds.map(({ editMs }) => editMs));
  return cases.map(({ title, rounds }, at) => [
    `${label}, ${title}`,
    medianOf(rounds.map(({ cpuWithoutEdits }) => cpuWithoutEdits)),
    medianOf(rounds.map(({ cpuWithEdits }) => cpuWithEdits)),
    medianOf(editsMs[at] ?? []),
    ratio(editsMs[at] ?? [], editsMs[0] ?? []),
  ]);
}

async function measure(team: Team, durationMs: number): Promise<Measured> {
  const editsMs: number[] = [];
  const edit = async (): Promise<void> => {
    for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
      const [editMs] = await Promise.all([team.edit(), delay(1_000 / EDITS_PER_SECOND)]);
      editsMs.push(editMs);
    }
  };
  const cpuWithoutEdits = await cpuPercent(team, () => delay(durationMs));
  const cpuWithEdits = await cpuPercent(team, edit);
  return { cpuWithoutEdits, cpuWithEdits, editMs: median(editsMs) };
}

async function cpuPercent(team: Team, during: () => Promise<void>): Promise<number | undefined> {
  const startMs = performance.now();
  const end = countCost(team.pids);
  await during();
  const { serversCpuMs, eachCpuMs } = end();
  const busiestMs = Math.max(...eachCpuMs.map((ms) => ms ?? 0));
  return serversCpuMs && (100 * busiestMs) / (performance.now() - startMs);
}
