/**
 * Short sequences that random steps would rarely make. They start from whatever state the run has,
 * and only the oracle judges them.
 */
import { fail } from "../history.js";
import { deleteCard, undo } from "./deletes.js";
import { edit, enter, insert, openEditor, save, saveAgain } from "./edits.js";
import { backUp, restore, setOnline, setPermission, sync } from "./faults.js";
import type { Kind } from "./marks.js";
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

/**
 * Two users edit one field, or the two ends of the range. One may then delete the record and undo
 * that.
 */
export async function collide(stage: Stage, user: User): Promise<void> {
  const { random, swarm } = stage;
  const other = otherThan(stage, user);
  const kind = random.pick(other.app.kinds.filter((each) => user.app.kinds.includes(each)));
  const kinds: Kind[] = swarm.ranges && random.chance(0.5) ? ["start", "end"] : [kind, kind];
  setOnline(stage, user, false);
  await edit(stage, user, kinds[0]);
  await edit(stage, other, kinds[1]);
  await sync(stage, other);
  await sync(stage, user);
  if (!swarm.deletes || random.chance(0.5)) return;
  await deleteCard(stage, user);
  await sync(stage, user);
  await undo(stage, user);
}

/** Two users each edit and delete, without seeing the other. Then one undoes both deletes. */
export async function deleteTwice(stage: Stage, user: User): Promise<void> {
  const other = otherThan(stage, user);
  for (const each of [user, other]) setOnline(stage, each, false);
  for (const each of [user, other]) {
    await edit(stage, each);
    await deleteCard(stage, each);
  }
  await sync(stage, other);
  await sync(stage, user);
  await undo(stage, user);
}

/** One delete has seen an edit, and arrives after the rescue that another delete has caused. */
export async function deleteAroundRescue(stage: Stage, editor: User): Promise<void> {
  const [early, late] = stage.users.filter((each) => each !== editor) as [User, User];
  setOnline(stage, early, false);
  await deleteCard(stage, early);
  await edit(stage, editor);
  await sync(stage, editor);
  await sync(stage, late);
  setOnline(stage, late, false);
  await deleteCard(stage, late);
  for (const each of [early, editor, late]) await sync(stage, each);
}

/** The servers accept an edit and a concurrent delete, but not the rescues. */
export async function refuseRescue(stage: Stage, editor: User): Promise<void> {
  const deleter = otherThan(stage, editor);
  setOnline(stage, deleter, false);
  await deleteCard(stage, deleter, 0.75);
  await edit(stage, editor);
  await sync(stage, editor);
  setPermission(stage, editor, false);
  const { writes } = stage;
  setOnline(stage, deleter, true);
  await stage.world.run(1_000, () => stage.writes > writes);
  setPermission(stage, deleter, false);
  for (const each of [deleter, editor]) setOnline(stage, each, true);
  await stage.world.run(2_000);
  for (const each of [deleter, editor]) setPermission(stage, each, true);
}

/** Two users edit one field at once, more often than a key can have siblings, and never resolve. */
export async function ignoreConflicts(stage: Stage, user: User): Promise<void> {
  const both = [user, otherThan(stage, user)];
  for (let round = 0; round < 66; round++) {
    for (const each of both) setOnline(stage, each, false);
    for (const each of both) await edit(stage, each, "title");
    for (const each of [...both, user]) await sync(stage, each);
  }
  for (const { name, isReleased, refusedKeys } of both)
    if (refusedKeys.length > 0 && !isReleased)
      fail("rejected", `${name}'s edit of ${refusedKeys[0]}`);
}

export async function rejectSave(stage: Stage, user: User): Promise<void> {
  await openEditor(stage, user);
  const { editor } = user;
  if (editor === undefined) return;
  setPermission(stage, user, false);
  enter(stage, user, editor);
  await save(stage, user, editor);
  await sync(stage, user);
  setPermission(stage, user, true);
  if (user.editor === editor) await saveAgain(stage, user, editor);
}

/** A restore loses what one user has made, and what another has built on it. */
export async function loseWork(
  stage: Stage,
  user: User,
  work: (user: User) => Promise<unknown>,
): Promise<void> {
  const other = otherThan(stage, user);
  backUp(stage);
  if (user.app.kinds.includes("priority") && stage.random.chance(0.4)) await insert(stage, user);
  for (const each of [user, other]) {
    await sync(stage, each);
    await work(each);
    await sync(stage, each);
  }
  restore(stage);
}

function otherThan({ random, users }: Stage, user: User): User {
  return random.pick(users.filter((each) => each !== user));
}
