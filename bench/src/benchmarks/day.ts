import type { Benchmark, Run } from "../benchmark.js";
import { type Settings, UsageError, wantedCases } from "../command-line.js";
import { ABSENCE, Company, SEED, type Sizes, SPACES_PER_USER } from "../company/company.js";
import { startServers } from "../company/servers.js";
import { Office, REAL_DEVICES } from "../day/office.js";
import { PHASE_HEAD, runPhases } from "../day/phases.js";
import { PHOTO_BYTES } from "../day/real-device.js";
import { Work } from "../day/work.js";
import { type Cell, figure } from "../results/table.js";

const FULL = { users: 2_000, tasks: 2_000, changeMs: 40_000, turnMs: 2_000, steadyMs: 30_000 };
const QUICK = { users: 32, tasks: 100, changeMs: 8_000, turnMs: 2_000, steadyMs: 2_000 };
const SERVERS = { 1: 1, 3: 3 };
const USERS_FOR_EACH_SPACE = 8;

export const day: Benchmark = {
  name: "day",
  title: "A working day",
  method: [
    `Each user has a JWT, a device, a private prefix and ${SPACES_PER_USER} spaces, and makes a change every ${FULL.changeMs / 1_000} seconds. Of ten changes, seven edit a record, one inserts one, one deletes one, and one is private. A tenth of the users show their presence, and one in 200 types three characters per second. A backend follows all records. ${REAL_DEVICES} devices run \`@vclock/local\`, and share a photo of ${PHOTO_BYTES / 1_000} KB every ${FULL.turnMs / 1_000} seconds. The others make the same requests, but keep no copy. At the end, the copies and the backend are checked against the store.`,
    `In the morning, all devices return at once, after ${ABSENCE.edits} edits and ${ABSENCE.deletes} deletes in each space. The restart stops all servers, and the failover kills one. These three phases last until all devices are current. An edit counts if its device is current, and ends when a pull has brought it back. Memory is the peak of the largest server. After a gap, a restart or a change of server, a device compares digests, and lists the pages that have changed meanwhile.`,
  ].join("\n\n"),
  run: async (run) => {
    const sizes = sizesOf(run.settings);
    const rows: Cell[][] = [];
    const scene = `${figure(sizes.users)} devices, and ${figure(sizes.spaces)} spaces of ${figure(sizes.tasksPerSpace)} records; seed ${SEED}`;
    const notes = [scene];
    run.progress(scene);
    for (const [name, count] of wantedCases(run.settings, SERVERS)) {
      const { phases, gaps } = await runDay(run, sizes, count);
      for (const row of phases) rows.push([name, ...row]);
      notes.push(`Gaps of the backend with ${count} ${count > 1 ? "servers" : "server"}: ${gaps}`);
    }
    return { head: ["servers", ...PHASE_HEAD], rows, labels: 2, notes };
  },
};

function sizesOf({ quick, devices, records }: Settings): Sizes {
  const scale = quick ? QUICK : FULL;
  const users = devices ?? scale.users;
  const usersMin = SPACES_PER_USER * USERS_FOR_EACH_SPACE;
  if (users < usersMin) throw new UsageError(`--devices: day needs at least ${usersMin}.`);
  const spaces = Math.floor(users / USERS_FOR_EACH_SPACE);
  const tasksPerSpace = records ? Math.max(2, Math.ceil(records / spaces)) : scale.tasks;
  return { users, spaces, tasksPerSpace };
}

async function runDay(
  run: Run,
  sizes: Sizes,
  count: number,
): Promise<{ phases: Cell[][]; gaps: number }> {
  const pace = run.settings.quick ? QUICK : FULL;
  const servers = await startServers(run.workspace, count);
  const office = new Office(run, new Company(sizes), servers, await servers.connectBackend());
  const work = new Work(office, pace);
  try {
    await office.prepare();
    const phases = await runPhases(office, work, pace.steadyMs);
    await work.finish();
    await office.check();
    return { phases, gaps: office.backend.gaps };
  } finally {
    work.stop();
    await office.close();
    await servers.cluster.stop();
  }
}
