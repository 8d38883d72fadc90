/** Users delete records, undo that, and purge. */
import { fail } from "../history.js";
import { type Card, pickCard, shownIn } from "./cards.js";
import { FormEditor } from "./editors.js";
import { resolves, touch } from "./edits.js";
import { type Mark, marksIn } from "./marks.js";
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

/** Deletes a record of the list, or the one that a form has opened some time ago. */
export async function deleteCard(
  stage: Stage,
  user: User,
  foreverChance: number = 0.25,
): Promise<void> {
  const { random, swarm, ledger, world } = stage;
  const cards = await user.list();
  const form = user.editor instanceof FormEditor && random.chance(0.5) ? user.editor : undefined;
  if (form === undefined && cards.length === 0) return;
  const card = form?.opened ?? pickCard(random, cards);
  const { id } = card;
  const forever = swarm.purges && random.chance(foreverChance);
  const mayUseRow = swarm.tanstack && !user.isReleased && !form && user.editor?.type !== "row";
  const rows = mayUseRow && random.chance(0.5) ? await user.rows() : undefined;
  const account = ledger.of(id);
  const current = cards.find((each) => each.id === id);
  // Users have seen their own saves, even those that the form does not show.
  const own = marksIn(current).filter((mark) => account.saves.get(mark)?.user === user);
  const seen = marksIn([card, form?.saved, own]);
  stage.tell(user, forever ? "deletes forever" : "deletes", id, seen, form ? "in the form" : "");
  const call = rows?.has(id)
    ? rows.delete(id, { metadata: { forever } }).isPersisted.promise
    : user.cards.delete(card, { forever });
  if (!(await resolves(stage, user, call))) return;

  // It replaces the deletes that the copy has.
  if (current === undefined || current.$conflicts?.$deleted) account.spoilDeletes();
  // The release keeps only the shown values. A form may show values that the copy no longer has.
  const isIntact = !forever && !user.isReleased && isSame(seen, current);
  account.deletes.push({
    user,
    atMs: world.nowMs,
    seen,
    knownTo: new Set([user]),
    isSynced: false,
    isIntact,
  });
  account.hasReleasedWrite ||= user.isReleased;
}

/** Restores a deleted record, or keeps one that has the conflict `$deleted`. */
export async function undo(stage: Stage, user: User): Promise<void> {
  const known = [...stage.ledger.accounts.values()].filter(({ deletes }) => deletes.length > 0);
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
  const [card] = await user.list();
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

export async function purge(stage: Stage, user: User): Promise<void> {
  stage.tell(user, "purges");
  await stage.finish("purge", user.cards.purge());
  stage.ledger.spoilDeletes();
}

/** Some apps list the deleted records, and others only remember the id. */
async function inTrash({ random }: Stage, user: User, id: string): Promise<Card | undefined> {
  if (user.isReleased || random.chance(0.5)) return undefined;
  for await (const card of user.cards.list({ id, deleted: true })) return card;
  return undefined;
}

function isSame(seen: readonly Mark[], card: Card | undefined): boolean {
  return [...seen].sort().join() === marksIn(card).sort().join();
}
