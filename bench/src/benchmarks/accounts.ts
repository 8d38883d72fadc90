import { fillCouchDb } from "../accounts/couchdb-host.js";
import type { Host } from "../accounts/host.js";
import { inRounds, Syncs } from "../accounts/syncs.js";
import { startVclockHost, type VclockHost } from "../accounts/vclock-host.js";
import type { Benchmark, Run } from "../benchmark.js";
import { UsageError } from "../command-line.js";
import { ABSENCE, Company, SEED, SPACES_PER_USER, type User } from "../company/company.js";
import { ratio } from "../results/ratio.js";
import { type Cell, figure } from "../results/table.js";
import { medianOf, type Rounds } from "../statistics.js";
import { COUCHDB, startCouchDb } from "../systems/couchdb.js";
import { isWanted } from "../systems/start.js";
import { isInstalled, leftOut } from "../systems/system.js";

const FULL = { users: 40, tasksPerSpace: 1_000, together: 18, written: 30_000, deleted: 5_000 };
const QUICK = { users: 5, tasksPerSpace: 50, together: 4, written: 300, deleted: 50 };
const SYNCS_BESIDE_WRITE = 4;

export const accounts: Benchmark = {
  name: "accounts",
  title: "What one device costs the server",
  method: `One server. Each account has ${SPACES_PER_USER} spaces, and all were written in turns. The devices are those of \`day\` that keep no copy. CPU time is the server's, for one device, and includes its connection. The first syncs are those of the same ${FULL.together} accounts, one after the other or all at once. ${FULL.together} devices return at once, after ${ABSENCE.edits} edits and ${ABSENCE.deletes} deletes in each account. Meanwhile, another account has had ${figure(FULL.written)} keys written and ${figure(FULL.deleted)} deleted. CouchDB has a database of one shard for each space, checks no permissions, and does not busy-wait. Its devices pull with \`_changes\` and \`_bulk_get\`, in batches of 1,000, and store no checkpoints on the server.`,
  run: async (run) => {
    const { settings, workspace, progress } = run;
    const { tasksPerSpace, together, ...scale } = settings.quick ? QUICK : FULL;
    const users = settings.devices ?? scale.users;
    if (users <= together) throw new UsageError(`--devices: accounts needs more than ${together}.`);
    const company = new Company({ users, spaces: SPACES_PER_USER * users, tasksPerSpace });
    const scene = `${figure(users)} accounts of ${figure(SPACES_PER_USER * tasksPerSpace)} records; seed ${SEED}`;
    const notes = [scene];
    const others: Host[] = [];
    progress(`writing ${scene}`);
    if (isWanted(settings, COUCHDB.name)) {
      const server = isInstalled(COUCHDB) ? await startCouchDb(workspace) : undefined;
      if (server) others.push(await fillCouchDb(server, company));
      notes.push(server ? `CouchDB ${server.version}` : leftOut(COUCHDB));
    }
    const ours = await startVclockHost(workspace, company);
    const rows = await measure(run, company, ours, others);
    await ours.close();
    const head = ["measure", "ratio to a first sync", "ratio to CouchDB", "vclock", "CouchDB"];
    return { head, rows, notes };
  },
};

async function measure(
  run: Run,
  company: Company,
  ours: VclockHost,
  others: readonly Host[],
): Promise<Cell[][]> {
  const scale = run.settings.quick ? QUICK : FULL;
  const users = company.users.slice(0, scale.together);
  const syncs = new Syncs(run, company, [ours, ...others]);
  const together = await syncs.first(users);
  const alone = await syncs.firstInTurn(users);
  const syncFew = (): Promise<void> => ours.syncNew(users.slice(0, SYNCS_BESIDE_WRITE));
  const waits = await inRounds(run, "writes beside first syncs", () =>
    ours.longestWriteMs(company.users.at(-1) as User, syncFew),
  );
  const changed = await syncs.afterChanges(users, scale);
  const ownSyncs = new Syncs(run, company, [ours]);
  const restarted = await ownSyncs.afterRestart(users, ours.restart);
  const earlier = company.users.slice(users.length, -1);
  const warm = await ownSyncs.afterRestart(users, async () => {
    await ours.restart();
    await ours.syncAgain(earlier);
  });
  const rowOf = (title: string, [own = [], other = []]: readonly Rounds[]): Cell[] => [
    `${title}, CPU ms`,
    ratio(own, alone[0] ?? []),
    ratio(own, other),
    medianOf(own),
    medianOf(other),
  ];
  const wait = `another user's longest write beside ${SYNCS_BESIDE_WRITE} first syncs, ms`;
  return [
    rowOf("first sync, alone", alone),
    rowOf(`first sync, beside ${users.length - 1} others`, together),
    rowOf("return after changes", changed),
    rowOf("return after a restart", restarted),
    rowOf(`the same after ${earlier.length} others have returned`, warm),
    [wait, undefined, undefined, medianOf(waits), undefined],
  ];
}
