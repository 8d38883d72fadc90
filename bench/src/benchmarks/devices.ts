import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark, Run } from "../benchmark.js";
import { Crowd, WAIT_MS } from "../crowd/crowd.js";
import { App, KEYS_PER_USER, PERMISSIONS } from "../devices/app.js";
import { yjsAudience } from "../devices/yjs.js";
import {
  type Case,
  disturbances,
  type Measured,
  measureInRounds,
  over,
  ratioOf,
  serversCpuUs,
} from "../load/rounds.js";
import { countCost } from "../load/usage.js";
import { STANDARD_LOAD } from "../load/workload.js";
import { figure, type Table } from "../results/table.js";
import { medianOf, type Rounds } from "../statistics.js";
import { endUsers } from "../systems/end-users.js";
import { isWanted } from "../systems/start.js";
import { startYjs } from "../systems/yjs.js";

const FULL = { idle: 10_000, audience: 500 };
const QUICK = { idle: 20, audience: 5 };
const EDITS = { ...STANDARD_LOAD, keys: 100, readShare: 0 };

type Row = Table["rows"][number];

/** A case, and the one that its ratio divides by. */
interface Compared extends Case {
  readonly base?: Case;
}

export const devices: Benchmark = {
  name: "devices",
  title: "A server with many devices",
  method: `One server. Each device and each SDK client is an end user with a JWT, and has a WebSocket. An edit ends when a pull has brought it back. An idle device follows ${KEYS_PER_USER} keys of its own. A device that edits alone runs \`@vclock/local\`; the others make the same requests, but keep no copy. A ratio divides by the nearest row above that has none.`,
  run: async (run) => {
    const { workspace, settings, progress } = run;
    const sizes = settings.quick ? QUICK : FULL;
    const count = settings.devices ?? sizes.idle;
    const users = endUsers(workspace.directory, PERMISSIONS);
    const start = (): Promise<App> => App.start(workspace, users, count + 2 * sizes.audience + 100);
    const empty = await start();
    const crowded = await start();
    const crowd = new Crowd(workspace);
    try {
      progress(`connecting ${figure(count)} devices`);
      await crowded.addIdle(crowd, count);
      const cases = [
        ...[1, EDITS.connections].flatMap((editors) => editCases(empty, crowded, count, editors)),
        ...(await fanOutCases(run, empty, sizes.audience)),
      ];
      const measured = await measureInRounds(run, cases, 3);
      const idle = await measureIdle(run, crowded);
      const rows = [
        [`${figure(count)} idle devices`, "% of a core", medianOf(idle), undefined],
        ...measured.map((row) => rowOf(row, measured)),
      ];
      return { head: ["case", "unit", "figure", "ratio"], rows, notes: disturbances(measured) };
    } finally {
      crowd.disconnect();
    }
  },
};

function editCases(empty: App, crowded: App, idle: number, connections: number): Compared[] {
  const caseOf = (title: string, app: App, connect: Case["connect"]): Case => ({
    title: `${title}, ${connections} in flight`,
    connect,
    load: { ...EDITS, connections },
    servers: app.cluster.pids,
  });
  const base = caseOf("SDK update", empty, empty.updater);
  const editor = connections === 1 ? "editor" : "fastEditor";
  return [
    base,
    { base, ...caseOf("synced edit", empty, empty[editor]) },
    {
      base,
      ...caseOf(`synced edit beside ${figure(idle)} idle devices`, crowded, crowded[editor]),
    },
  ];
}

async function fanOutCases(run: Run, app: App, count: number): Promise<Compared[]> {
  const load = { ...EDITS, connections: 1, measureMs: 2_000 };
  const title = `update for ${count} devices`;
  const ours = { title, connect: app.audience(count), load, servers: app.cluster.pids };
  if (!isWanted(run.settings, "yjs")) return [ours];
  const { url, process } = await startYjs(run.workspace);
  const base = {
    title: `${title}, y-websocket`,
    connect: yjsAudience(url.replace("http:", "ws:"), count),
    load,
    servers: [process.pid ?? 0],
  };
  return [base, { base, ...ours }];
}

function rowOf(row: Measured<Compared>, all: readonly Measured<Compared>[]): Row {
  const base = all.find(({ of }) => of === row.of.base);
  return [
    row.of.title,
    "server's CPU µs",
    over(row, serversCpuUs),
    ratioOf(row, base, serversCpuUs),
  ];
}

/** The server's CPU time in percent. In a round, each device gets one reply and asks again. */
async function measureIdle({ settings, progress }: Run, { cluster }: App): Promise<Rounds> {
  const rounds = [];
  const roundMs = settings.quick ? 100 : WAIT_MS;
  for (let left = settings.repetitions ?? (settings.quick ? 1 : 2); left > 0; left--) {
    progress(`idle devices, round ${rounds.length + 1}`);
    const end = countCost(cluster.pids);
    await delay(roundMs);
    const { serversCpuMs } = end();
    rounds.push(serversCpuMs && (100 * serversCpuMs) / roundMs);
  }
  return rounds;
}
