/**
 * Three users work with records, text and files, through the public APIs alone. Then all faults
 * end, and the oracle looks for each save that has resolved. The same seed gives the same run.
 *
 * @see SPEC.md, Collections and Text
 */
import { fail } from "../history.js";
import { deleteByMistake, deleteCard, purge, undo } from "./deletes.js";
import {
  edit,
  enter,
  insert,
  openEditor,
  resolveConflict,
  save,
  saveAgain,
  upsert,
} from "./edits.js";
import { excuse } from "./excuses.js";
import {
  backUp,
  MONTH_MS,
  passMonth,
  reopen,
  resend,
  restore,
  sync,
  setOnline,
  setPermission,
  switchTab,
} from "./faults.js";
import { Uploaders } from "./files.js";
import { replaceGlobals } from "./globals.js";
import { deleteDuringEdit, editBeforeDelete, runJob } from "./jobs.js";
import { checkRecords, checkUnchanged } from "./oracle.js";
import { checkOtherReaders } from "./readers.js";
import { checkRefusals } from "./rules.js";
import {
  collide,
  deleteAroundRescue,
  deleteTwice,
  ignoreConflicts,
  loseWork,
  refuseRescue,
  rejectSave,
} from "./scenes.js";
import { Stage } from "./stage.js";
import { type Choice, choose } from "./swarm.js";
import { Typists } from "./text.js";
import type { User } from "./user.js";

export const STEPS_MAX = 32;
/** In a long run, a later delete often excuses a fault. */
const STEPS = [4, 6, 10, 16, STEPS_MAX];
/** Longer than the oracle's slack, so that it can tell which of two saves is later. */
const PAUSE_MS = 15_000;
/** Servers date a change back by 90 days at most, and the end of a run takes a month. */
const PASSING_MS_MAX = 2 * MONTH_MS;
/** Each round of resends and rescues can cause another one. */
const ROUNDS_MAX = 8;

/** So few runs start with a key at the limit of siblings, because that takes seconds. */
const CROWDED_EVERY = 199;
/** Random steps rarely type enough for a snapshot, so some runs start with that. */
const SNAPSHOT_EVERY = 17;

export interface RunOptions {
  /** Gets a line for each thing that happens. */
  readonly story?: string[];
  /** The steps to leave out. */
  readonly without?: ReadonlySet<number>;
}

interface Run {
  readonly stage: Stage;
  readonly typists: Typists;
  readonly uploaders: Uploaders;
}

/** @returns how often each thing happened. @throws Violation */
export async function simulateApps(
  seed: number,
  { story = [], without }: RunOptions = {},
): Promise<ReadonlyMap<string, number>> {
  const stage = new Stage(seed, story);
  const { world, users } = stage;
  const run = { stage, typists: new Typists(stage), uploaders: new Uploaders(stage) };
  const randoms = Array.from({ length: stage.random.pick(STEPS) }, () => stage.random.fork());
  const restoreGlobals = replaceGlobals(world, world.random.fork());
  try {
    await begin(stage);
    if (seed % CROWDED_EVERY === 0 && !stage.swarm.quota) await ignoreConflicts(stage, users[0]);
    const typist = users.find(({ isReleased }) => !isReleased);
    if (seed % SNAPSHOT_EVERY === 0 && stage.swarm.text && typist)
      await run.typists.typeChapter(typist);
    for (const [step, random] of randoms.entries()) {
      if (without?.has(step)) continue;
      stage.random = random;
      await act(run, random.pick(users));
      await world.run(random.pick([0, 0, 0, 20, 300, 300, PAUSE_MS]));
    }
    await end(run);
    return world.history.counts;
  } finally {
    await Promise.allSettled(users.map((user) => user.stop()));
    restoreGlobals();
  }
}

async function begin(stage: Stage): Promise<void> {
  const { swarm, users, world } = stage;
  const features = Object.entries(swarm).flatMap(([name, isOn]) => (isOn ? [name] : []));
  for (const feature of features) world.history.count(`with ${feature}`);
  stage.story.push(
    features.join(", "),
    ...users.map(({ name, app, resends }) => `${name}: ${app.version}, resends ${resends}`),
    ...(swarm.tabs ? users.map(({ name, tabs }) => `${name}: ${JSON.stringify(tabs)}`) : []),
  );
  for (const user of users) await user.open();
  // A backup from before the first insert makes a restore lose whole records.
  backUp(stage);
  // An id names its author, and a new copy must first learn who its user is.
  if (swarm.authors) await syncAll(stage);
  await insert(stage, users[swarm.authors ? 1 : 0]);
  await syncAll(stage);
}

async function act({ stage, typists, uploaders }: Run, user: User): Promise<void> {
  const { swarm, random, ledger, world, edge, backend } = stage;
  const { editor } = user;
  const isCurrent = !user.isReleased;
  const isOffline = user.link.state === "down" && !user.local.status.online;
  const types = swarm.text && isCurrent;
  // The release cannot make a whole record if it does not know all fields.
  const inserts = ledger.accounts.size < 3 && user.app.kinds.includes("priority");
  const isEmpty = (await user.list()).length === 0;
  const work = async (each: User): Promise<void> => {
    await edit(stage, each);
    if (swarm.text && !each.isReleased) await typists.type(each);
    if (swarm.files && !each.isReleased) await uploaders.save(each);
  };
  const choices: Choice<() => unknown>[] = [
    [14, () => edit(stage, user)],
    [inserts && (isEmpty ? 6 : 1), () => insert(stage, user)],
    [swarm.upserts && isCurrent && 2, () => upsert(stage, user)],
    [2, () => resolveConflict(stage, user)],
    [editor ? 1 : 5, () => openEditor(stage, user)],
    [swarm.deletes && 6, () => deleteCard(stage, user)],
    [swarm.deletes && (isEmpty ? 30 : 5), () => undo(stage, user)],
    // At the quota, a delete keeps nothing.
    [isCurrent && isOffline && !user.hasMetQuota && 2, () => deleteByMistake(stage, user)],
    [swarm.deletes && swarm.purges && 2, () => purge(stage, user)],
    [types && 8, () => typists.type(user)],
    [types && random.chance(0.3) && 1, () => typists.typeMany(user)],
    [types && 2, () => typists.erase(user)],
    [types && 1, () => typists.retry(user)],
    [types && 1, () => stage.finish("close", user.closeDocument())],
    [swarm.files && isCurrent && 3, () => uploaders.save(user)],
    [swarm.files && isCurrent && 1, () => uploaders.delete(user)],
    [user.link.state === "up" ? 10 : 2, () => setOnline(stage, user, user.link.state !== "up")],
    [6, () => sync(stage, user)],
    [swarm.reopening && 2, () => reopen(stage, user)],
    [
      swarm.rejections && (edge.readOnly.has(user.name) ? 8 : 3),
      () => setPermission(stage, user, edge.readOnly.has(user.name)),
    ],
    [swarm.restores && 1, () => backUp(stage)],
    [swarm.restores && 2, () => restore(stage)],
    [(ledger.isRestored || swarm.rejections) && 2, () => resend(stage, user)],
    [swarm.months && world.nowMs < PASSING_MS_MAX && 2, () => passMonth(stage)],
    [3, () => collide(stage, user)],
    [swarm.deletes && 1, () => deleteTwice(stage, user)],
    [swarm.deletes && 1, () => deleteAroundRescue(stage, user)],
    [swarm.deletes && swarm.rejections && 2, () => refuseRescue(stage, user)],
    [swarm.rejections && 3, () => rejectSave(stage, user)],
    [swarm.restores && 3, () => loseWork(stage, user, work)],
    [user.tabs.apps > 1 && 15, () => switchTab(stage, user)],
  ];
  if (backend) {
    choices.push(
      [30, () => runJob(stage, backend, user)],
      [swarm.deletes && 3, () => editBeforeDelete(stage, backend, user)],
      [swarm.deletes && 3, () => deleteDuringEdit(stage, backend, user)],
    );
  }
  if (editor) {
    choices.push(
      [4, () => enter(stage, user, editor)],
      [4, () => save(stage, user, editor)],
      [4, () => (enter(stage, user, editor), save(stage, user, editor))],
      [user.local.status.rejected > 0 && 10, () => saveAgain(stage, user, editor)],
    );
  }
  await choose(random, choices)();
}

async function end(run: Run): Promise<void> {
  const { stage, typists, uploaders } = run;
  await heal(run);
  await checkRecords(stage);
  const cards = await stage.users[0].list();
  await passMonth(stage);
  await syncAll(stage);
  await checkUnchanged(stage, cards);
  await checkOtherReaders(stage);
  const { authors, rejections, quota, restores } = stage.swarm;
  if (authors && !rejections && !quota && !restores) checkRefusals(stage.users);
  if (stage.swarm.text) {
    // A document that opens tries again to fill the gaps whose fillers the servers have refused.
    await typists.reopen();
    await syncAll(stage);
    await typists.check();
  }
  if (stage.swarm.files) await uploaders.check();
}

/** Ends the faults. The users get back what their apps have told them about. */
async function heal({ stage, typists, uploaders }: Run): Promise<void> {
  const { swarm, users, world, edge } = stage;
  stage.tell("servers", "accept everything");
  edge.readOnly.clear();
  if (swarm.quota) world.servers.storageBytes = 1 << 30;
  for (const user of users) {
    if (user.hasMetQuota) world.history.count("meets the quota");
    user.closeEditors();
    user.setOnline(true);
  }
  for (let round = 0; round < ROUNDS_MAX; round++) {
    await syncAll(stage);
    let resent = 0;
    for (const user of users) {
      resent += await resend(stage, user);
      await typists.retry(user);
      if (swarm.files) await uploaders.drain(user);
    }
    if (resent === 0 && users.every(({ local }) => local.status.pending === 0))
      return syncAll(stage);
  }
  if (!users.some(({ hasMetFullKey }) => hasMetFullKey))
    fail("stuck", "the devices do not stop resending");
  excuse(stage, "two write-backs fill a key");
  await syncAll(stage);
}

/** Syncs until no device has had anything to send, since a pull can cause a rescue. */
async function syncAll(stage: Stage): Promise<void> {
  const { users, world } = stage;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const { writes } = stage;
    await stage.finish("synced", Promise.all(users.map((user) => user.synced())));
    if (stage.writes === writes && users.every(({ local }) => local.status.pending === 0)) return;
    await world.run(150);
  }
  fail("stuck", "the devices do not stop writing");
}
