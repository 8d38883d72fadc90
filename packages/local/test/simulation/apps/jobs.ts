/** What the backend does. Users often change the same record between two of its requests. */
import type { Backend } from "./backend.js";
import { deleteCard, purge, undo } from "./deletes.js";
import { edit, enter, insert, openEditor, resolveConflict, save, upsert } from "./edits.js";
import { setOnline, sync } from "./faults.js";
import type { Stage } from "./stage.js";
import { choose } from "./swarm.js";
import type { User } from "./user.js";

/**
 * How many requests of a job pass before users interfere. A job lists the records. Its change then
 * reads, writes, reads again, and may write a rescue.
 */
const PASSING = [1, 2, 2, 2, 3, 3, 4, 5];

export async function runJob(stage: Stage, backend: Backend, user: User): Promise<void> {
  const { random, swarm, ledger } = stage;
  const { editor } = backend;
  const saveOpened = async (): Promise<void> => {
    if (editor === undefined) return;
    enter(stage, backend, editor);
    await save(stage, backend, editor);
  };
  const upsertCard = (): Promise<void> => upsert(stage, backend);
  const job = choose<() => Promise<unknown>>(random, [
    [8, () => edit(stage, backend)],
    [3, () => read(stage, backend)],
    [editor ? 1 : 2, () => openEditor(stage, backend)],
    [editor !== undefined && 4, saveOpened],
    [ledger.accounts.size < 3 && 1, () => insert(stage, backend)],
    [swarm.upserts && 1, upsertCard],
    [1, () => resolveConflict(stage, backend)],
    [swarm.deletes && 5, () => deleteCard(stage, backend)],
    [swarm.deletes && ledger.deletes.length > 0 && 5, () => undo(stage, backend)],
    [swarm.deletes && swarm.purges && 1, () => purge(stage, backend)],
  ]);
  // An upsert replaces all that it reads itself, so an edit before that read is no race.
  const passing = Math.max(random.pick(PASSING), job === upsertCard ? 2 : 0);
  const race = { passing, meanwhile: () => interfere(stage, user) };
  // The backend reads from the servers, so it has each delete that has reached them.
  ledger.syncing(backend)();
  await backend.work(job, random.chance(0.6) ? race : undefined);
}

/** A delete has not seen the backend's edit, and arrives after the backend has checked for one. */
export async function editBeforeDelete(stage: Stage, backend: Backend, user: User): Promise<void> {
  setOnline(stage, user, false);
  await deleteCard(stage, user, 0.75);
  await backend.work(() => edit(stage, backend));
  await sync(stage, user);
}

/** A delete arrives after the backend has read the record, and before it writes or checks. */
export async function deleteDuringEdit(stage: Stage, backend: Backend, user: User): Promise<void> {
  const meanwhile = async (): Promise<void> => {
    await deleteCard(stage, user, 0.75);
    await sync(stage, user);
  };
  await backend.work(() => edit(stage, backend), { passing: stage.random.pick([2, 3]), meanwhile });
}

async function read(stage: Stage, backend: Backend): Promise<void> {
  stage.tell(backend, "reads");
  await backend.list();
}

/** A user changes something, and syncs. The sync also sends what the user has done offline. */
async function interfere(stage: Stage, user: User): Promise<void> {
  const { random, swarm } = stage;
  if (random.chance(0.5)) await sync(stage, user);
  await choose<() => unknown>(random, [
    [3, () => edit(stage, user)],
    [swarm.deletes && 4, () => deleteCard(stage, user, 0.5)],
    [swarm.deletes && 2, () => undo(stage, user)],
    [swarm.deletes && swarm.purges && 1, () => purge(stage, user)],
    [1, () => {}],
  ])();
  await sync(stage, user);
}
