/** Compares the records that the healed devices show with what their users saw and did. */
import { headKey } from "@vclock/protocol/internal";
import { fail } from "../history.js";
import type { Actor } from "./actor.js";
import { type Card, CARDS, dayOf, shownIn } from "./cards.js";
import { isIncomplete } from "./edits.js";
import { excuse } from "./excuses.js";
import type { Account, Delete, Save } from "./ledger.js";
import { kindOf, type Mark, marksIn } from "./marks.js";
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

/** The times of devices and servers are not exact (D-13). */
const SLACK_MS = 5_000;
/** A value that is written back is dated this much earlier (C-5), which each delete can cause. */
const MARGIN_MS = 5_000;

/** One record at the end of a run. */
interface Case {
  readonly stage: Stage;
  readonly account: Account;
  readonly card: Card | undefined;
  /** What each user's app can get back. */
  readonly setAside: ReadonlyMap<Actor, readonly Mark[]>;
  /** The keys that an app lists as lost, after it was told of a refusal. */
  readonly ignored: ReadonlySet<string>;
}

export async function checkRecords(stage: Stage): Promise<void> {
  const cards = await stage.users[0].list();
  const setAside = new Map<User, Mark[]>();
  const ignored = new Set<string>();
  for (const user of stage.users) {
    if (user.isReleased && mayMixLayouts(stage)) excuse(stage, "the release shows less");
    else await checkConverged(user, cards);
    const lost = await user.local.lost();
    setAside.set(user, marksIn([await user.local.rejected(), lost]));
    for (const { key } of lost)
      if (user.resends === "never" && wasRefused(user, key)) ignored.add(key);
  }
  for (const account of stage.ledger.accounts.values()) {
    const card = cards.find(({ id }) => id === account.id);
    if (card?.$conflicts) stage.world.history.count("ends with a conflict");
    if (card?.$conflicts?.$deleted) stage.world.history.count("ends with a delete in conflict");
    if (card?.["$invalid"]) stage.world.history.count("ends invalid");
    for (const check of [checkSaves, checkWhole, checkOrder, checkDeleted, checkLostDeletes])
      check({ stage, account, card, setAside, ignored });
  }
}

/** @param before the records before some months in which no user did anything */
export async function checkUnchanged(stage: Stage, before: readonly Card[]): Promise<void> {
  const after = await stage.users[0].list();
  for (const card of before) {
    const now = after.find(({ id }) => id === card.id);
    const account = stage.ledger.of(card.id);
    const isKept = marksIn(card).every((mark) => marksIn(now).includes(mark));
    if (isKept && shownIn(now).sort().join() === shownIn(card).sort().join()) continue;
    // If the editor's rescue was refused, a reader rescues the record later.
    if (isKept && card.$conflicts?.$deleted) excuse(stage, "a late rescue returns replaced values");
    else if (isKept && isIncomplete(card["$invalid"]))
      excuse(stage, "a refused rescue leaves a record incomplete");
    else if (now === undefined && card.$conflicts?.$deleted && isOfBackendAndAdmin(account))
      excuse(stage, "an admin's delete takes a backend's edit with it");
    else if (!isLeftToRelease(stage, account))
      fail("time", `${summaryOf(card)} has become ${summaryOf(now)}`);
  }
}

async function checkConverged(user: User, expected: readonly Card[]): Promise<void> {
  const own = await user.list();
  const isKnown = (mark: Mark): boolean => user.app.kinds.includes(kindOf(mark));
  for (const id of new Set([...expected, ...own].map((card) => card.id))) {
    const [first, card] = [expected, own].map((cards) => cards.find((each) => each.id === id));
    if (user.isReleased && first?.["$invalid"]) continue;
    // The release leaves out the values of a conflict that fail the schema.
    const marksOf = user.isReleased ? shownIn : marksIn;
    const isSame = [shownIn, marksOf].every(
      (of) => of(first).filter(isKnown).sort().join() === of(card).filter(isKnown).sort().join(),
    );
    if (!isSame)
      fail("convergence", `${user.name} has ${summaryOf(card)} instead of ${summaryOf(first)}`);
    const row = user.openRows?.get(id);
    if (
      user.openRows &&
      !card?.["$invalid"] &&
      shownIn(row).sort().join() !== shownIn(card).sort().join()
    )
      fail("convergence", `${user.name} has the row ${summaryOf(row)} for ${summaryOf(card)}`);
  }
}

/** The promise itself. */
function checkSaves(given: Case): void {
  const { account, card, setAside } = given;
  const there = marksIn(card);
  for (const save of account.saves.values()) {
    const { mark, user } = save;
    if (there.includes(mark) || save.isReplaced || setAside.get(user)?.includes(mark)) continue;
    if (account.deletes.some((each) => hasDeleted(given, each, save))) continue;
    if (isFaultOfRelease(given, save) || isDeletedByAdmin(given, save)) continue;
    fail("lost", `${user.name}'s ${mark} of ${account.id} is not in ${summaryOf(card)}`);
  }
}

/** Whether a user has deleted this value, and nobody has undone that. */
function hasDeleted(
  { stage, setAside }: Case,
  deletion: Delete,
  { mark, beganAtMs }: Save,
): boolean {
  const { user, seen, repeated = [], undoneBy } = deletion;
  const isKnown = user.app.kinds.includes(kindOf(mark));
  if (!(isKnown ? [...seen, ...repeated].includes(mark) : beganAtMs <= deletion.atMs)) return false;
  if (undoneBy === undefined)
    return isKnown || excuse(stage, "an older app deletes fields that it does not know");
  // The undo was rejected or lost, and its user was told.
  if (setAside.get(undoneBy)?.includes(mark)) return true;
  if (stage.edge.overQuota.has(user.name))
    return excuse(stage, "a delete at the quota keeps nothing");
  return stage.ledger.isRestored && excuse(stage, "a restore takes an undo back");
}

function isDeletedByAdmin({ stage, account }: Case, { user }: Save): boolean {
  if (!user.isBackend || !hasAdminDelete(account)) return false;
  return excuse(stage, "an admin's delete takes a backend's edit with it");
}

function isOfBackendAndAdmin(account: Account): boolean {
  const hasBackendSave = [...account.saves.values()].some(({ user }) => user.isBackend);
  return hasBackendSave && hasAdminDelete(account);
}

function hasAdminDelete({ deletes }: Account): boolean {
  return deletes.some(({ isForeign }) => isForeign);
}

function isFaultOfRelease({ stage, account }: Case, { mark, user }: Save): boolean {
  if (kindOf(mark) === "sprint" && account.hasReleasedWrite)
    return excuse(stage, "the release erases nested fields");
  if (["start", "end"].includes(kindOf(mark)) && account.hasReleasedWrite)
    return excuse(stage, "the release shows less");
  return user.isReleased && isLeftToRelease(stage, account);
}

function isLeftToRelease(stage: Stage, { deletes, hasReleasedWrite }: Account): boolean {
  return hasReleasedWrite && deletes.length > 0 && excuse(stage, "the release rescues nothing");
}

/**
 * A record that is shown has a value for each field of its insert, unless a user has removed it.
 */
function checkWhole(given: Case): void {
  const { stage, account, card } = given;
  if (card === undefined) return;
  if (card["$invalid"] !== undefined) {
    if (isExcusedFragment(given)) return;
    if (dayOf(card["start"]) >= dayOf(card["end"]))
      excuse(stage, "two valid edits make an invalid record");
    else fail("half record", `${summaryOf(card)}: ${JSON.stringify(card["$invalid"])}`);
  }
  const there = marksIn(card);
  for (const mark of account.inserted) {
    const kind = kindOf(mark);
    const save = account.saves.get(mark) as Save;
    const isThere =
      kind === "label"
        ? there.includes(mark) || save.isReplaced
        : there.some((each) => kindOf(each) === kind);
    if (isThere || account.removed.has(kind)) continue;
    if (!isFaultOfRelease(given, save) && !isLeftToRelease(stage, account))
      fail("half record", `${summaryOf(card)} has no ${kind}`);
  }
}

function isExcusedFragment({ stage, account, ignored }: Case): boolean {
  // The app was told of the refusal, and has ignored that.
  if (ignored.has(headKey(CARDS, account.id)))
    return excuse(stage, "a refused rescue leaves a record incomplete");
  if (stage.ledger.isRestored && account.deletes.some(({ wasIncomplete }) => wasIncomplete))
    return excuse(stage, "a restore brings back a fragment that was deleted");
  if (stage.ledger.isRestored && hasAdminDelete(account) && account.removed.size > 0)
    return excuse(stage, "a restore brings back a field that an admin's delete did not see");
  if (account.hasReleasedWrite && stage.ledger.isRestored)
    return excuse(stage, "the release rescues nothing");
  return isLeftToRelease(stage, account);
}

/** In a conflict, the latest save is shown, whatever has been written back since. */
function checkOrder({ stage, account: { saves, deletes }, card }: Case): void {
  const shown = shownIn(card);
  const mayMeetOthers = deletes.length > 1 || stage.ledger.isRestored;
  for (const mark of marksIn(card)) {
    const kind = kindOf(mark);
    if (shown.includes(mark) || kind === "label") continue;
    const hiding = saves.get(shown.find((each) => kindOf(each) === kind) ?? "");
    const earlierMs = (saves.get(mark)?.atMs ?? 0) - (hiding?.lastAtMs ?? Infinity);
    if (earlierMs <= SLACK_MS) continue;
    if (earlierMs <= SLACK_MS + MARGIN_MS * Math.max(1, deletes.length))
      excuse(stage, "a value that is written back is dated earlier");
    else if (mayMeetOthers && deletes.some(({ user }) => user.isReleased))
      excuse(stage, "the release's delete keeps no times");
    else fail("hidden", `${hiding?.mark} hides the later ${mark} in ${summaryOf(card)}`);
  }
}

/** A rescue needs a reason: a record whose only delete has seen all of its edits stays deleted. */
function checkDeleted({ stage, account, card }: Case): void {
  const [only, ...others] = account.deletes;
  if (card === undefined || only === undefined || others.length > 0) return;
  if (account.isRevived || wasDisturbed(stage, account)) return;
  if (
    [...account.saves.values()].every(
      ({ mark, isReplaced }) => !isReplaced && only.seen.includes(mark),
    )
  )
    fail("deleted", `${summaryOf(card)} has come back`);
}

/** A restore may have been meant to undo a delete, so no device sends that again. */
function checkLostDeletes({ account, card }: Case): void {
  if (card?.$conflicts?.$deleted && account.deletes.every(({ isLost }) => isLost))
    fail("resent delete", `${summaryOf(card)} has a delete that the servers had lost`);
}

/** If a field is in a head and in its own key (C-1), the release shows only the key. */
function mayMixLayouts({ swarm }: Stage): boolean {
  return swarm.oneKey && swarm.merges;
}

function wasDisturbed({ ledger, users }: Stage, account: Account): boolean {
  return ledger.isRestored || users.some((user) => wasRefused(user, headKey(CARDS, account.id)));
}

function wasRefused({ refusedKeys }: Actor, head: string): boolean {
  return refusedKeys.some((key) => key.startsWith(head));
}

function summaryOf(card: Card | undefined): string {
  if (card === undefined) return "no record";
  const shown = shownIn(card).sort();
  const others = marksIn(card).filter((mark) => !shown.includes(mark));
  return `${card.id} [${shown.join("")}] with the conflicts [${others.sort().join("")}]`;
}
