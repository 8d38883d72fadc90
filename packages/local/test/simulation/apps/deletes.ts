/** Users delete records, undo that, and purge. */
import { fail } from "../history.js";
import type { Actor } from "./actor.js";
import { type Card, pickCard, shownIn } from "./cards.js";
import { FormEditor } from "./editors.js";
import { isIncomplete, resolves, touch } from "./edits.js";
import type { Save } from "./ledger.js";
import { type Mark, marksIn } from "./marks.js";
import { ADMIN } from "./rules.js";
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

/** Deletes a record of the list, or the one that a form has opened some time ago. */
export async function deleteCard(
  stage: Stage,
  user: Actor,
  foreverChance: number = 0.25,
): Promise<void> {
  const { random, swarm, ledger, world } = stage;
  const cards = await user.list();
  const form = user.editor instanceof FormEditor && random.chance(0.5) ? user.editor : undefined;
  if (form === undefined && cards.length === 0) return;
  const card = form?.opened ?? pickCard(random, cards);
  if (!user.mayEdit(card)) return deleteForeign(stage, user as User, card.id);
  const { id } = card;
  const forever = swarm.purges && random.chance(foreverChance);
  const mayUseRow =
    swarm.tanstack && !user.isReleased && !user.isBackend && !form && user.editor?.type !== "row";
  const rows = mayUseRow && random.chance(0.5) ? await user.rows() : undefined;
  const account = ledger.of(id);
  const current = cards.find((each) => each.id === id);
  // Users have seen their own saves in this tab, even those that the form does not show.
  const isOwn = (save: Save | undefined): boolean => save?.program === user.program;
  const own = marksIn(current).filter((mark) => isOwn(account.saves.get(mark)));
  const seen = marksIn([card, form?.saved, own]);
  const repeated = marksIn(current).filter((mark) =>
    account.saves.get(mark)?.repeatedBy.has(user.program),
  );
  stage.tell(user, forever ? "deletes forever" : "deletes", id, seen, form ? "in the form" : "");
  // It replaces the deletes that its user has. A backend's does so before its call has resolved.
  if (current === undefined || current.$conflicts?.$deleted) account.spoilDeletes();
  const call = rows?.has(id)
    ? rows.delete(id, { metadata: { forever } }).isPersisted.promise
    : user.cards.delete(card, { forever });
  if (!(await resolves(stage, user, call))) return;

  // The release keeps only the shown values. A form may show values that the copy no longer has.
  const keepsAll = !forever && !user.isReleased && isSame(seen, current);
  // What is left of an incomplete record does not go into the trash.
  const wasIncomplete = isIncomplete(current?.["$invalid"]);
  account.deletes.push({
    user,
    atMs: world.nowMs,
    seen,
    repeated,
    knownTo: new Set([user]),
    isSynced: user.isBackend,
    isIntact: keepsAll && !wasIncomplete,
    wasIncomplete,
  });
  account.hasReleasedWrite ||= user.isReleased;
}

/**
 * Deletes another author's record for good. The servers reject that unless the user is an admin.
 */
async function deleteForeign(stage: Stage, user: User, id: string): Promise<void> {
  // Such a delete removes all that the copy has, even if this tab does not show it yet.
  await user.refresh();
  const card = await user.read(id);
  if (card === undefined) return;
  const isAdmin = user.name === ADMIN;
  const seen = marksIn(card);
  stage.tell(user, isAdmin ? "deletes as an admin" : "tries to delete", id, seen);
  await stage.finish("delete", user.cards.delete(card, { forever: true }));
  if (!isAdmin) return;
  const account = stage.ledger.of(id);
  account.spoilDeletes();
  account.deletes.push({
    user,
    atMs: stage.world.nowMs,
    seen,
    knownTo: new Set([user]),
    isSynced: false,
    isIntact: false,
    isForeign: true,
    wasIncomplete: isIncomplete(card["$invalid"]),
  });
}

/** Restores a deleted record, or keeps one that has the conflict `$deleted`. */
export async function undo(stage: Stage, user: Actor): Promise<void> {
  const known = [...stage.ledger.accounts.values()].filter(
    (account) => account.deletes.length > 0 && user.mayEdit(account),
  );
  if (known.length === 0) return;
  const account = pickCard(stage.random, known);
  const { id } = account;
  const before = await user.read(id);
  if (before !== undefined && before.$conflicts?.$deleted === undefined) return;
  // A toast with "Undo" has only the id, and does not know that the record is back.
  const keeps = before !== undefined && account.saves.size % 2 === 0;
  stage.tell(user, keeps ? "keeps" : "undoes", id);
  const inList = before === undefined ? await inTrash(stage, user, id) : undefined;
  const target = keeps ? before : (inList ?? id);
  if (!(await resolves(stage, user, user.cards.restore(target)))) return;
  stage.tell(user, "sees", id, shownIn(await user.read(id)));
  const undone = account.deletes.filter(({ isIntact, knownTo }) => isIntact && knownTo.has(user));
  if (!keeps && !user.isReleased) for (const each of undone) each.undoneBy = user;
  account.spoilDeletes();
  account.isRevived = true;
  account.hasReleasedWrite ||= user.isReleased;
  if (user.isReleased) touch(stage, id, [...account.saves.keys()]);
}

/** An offline user deletes a record and undoes that, which must be as if nothing had happened. */
export async function deleteByMistake(stage: Stage, user: User): Promise<void> {
  // Otherwise the delete may bring this tab a pull that another tab has stored.
  await user.refresh();
  const [card] = await user.listEditable();
  if (card === undefined || card["$invalid"] || card.$conflicts?.$deleted) return;
  const stateOf = (shown: Card | undefined): string =>
    JSON.stringify([
      shown,
      shown && user.cards.versionOf(shown, "note"),
      user.local.status.pending,
    ]);
  const before = stateOf(card);
  stage.tell(user, "deletes by mistake", card.id);
  await user.cards.delete(card);
  await user.cards.restore(card);
  const after = stateOf(await user.read(card.id));
  if (after !== before) fail("cancelled delete", `${before} has become ${after}`);
}

export async function purge(stage: Stage, user: Actor): Promise<void> {
  stage.tell(user, "purges");
  await stage.finish("purge", user.cards.purge());
  stage.ledger.spoilDeletes();
}

/** Some apps list the deleted records, and others only remember the id. */
async function inTrash(stage: Stage, user: Actor, id: string): Promise<Card | undefined> {
  if (user.isReleased || stage.random.chance(0.5)) return undefined;
  const first = user.cards.list({ id, deleted: true })[Symbol.asyncIterator]().next();
  return (await (user.isBackend ? stage.finish("trash", first) : first)).value as Card | undefined;
}

function isSame(seen: readonly Mark[], card: Card | undefined): boolean {
  return [...seen].sort().join() === marksIn(card).sort().join();
}
