/** Users insert and edit records. Each save that resolves goes into the ledger. */
import { fail } from "../history.js";
import type { Actor } from "./actor.js";
import {
  type Card,
  dayOf,
  fieldOf,
  type Fields,
  marksOfField,
  pickCard,
  shownIn,
} from "./cards.js";
import { DraftEditor, type Editor, FormEditor, RowEditor } from "./editors.js";
import { excuse } from "./excuses.js";
import { type Kind, kindOf, type Mark, marksIn } from "./marks.js";
import type { Stage } from "./stage.js";
import { choose } from "./swarm.js";
import type { User } from "./user.js";

const LONG_NOTE_BYTES = 2_000;

export async function insert(stage: Stage, user: Actor): Promise<void> {
  const { swarm, random, users, ledger } = stage;
  const name = `r${ledger.accounts.size + 1}`;
  const author = swarm.authors && user.isBackend ? random.pick(users).name : undefined;
  const id = swarm.authors ? user.cards.newId({ name, author }) : name;
  const fields = newCard(stage, user);
  stage.tell(user, "inserts", id, fields);
  ledger.of(id).inserted = marksIn(fields);
  const call = user.cards.insert({ ...fields, id });
  await (user.isBackend ? stage.finish("insert", call) : call);
  await saved(stage, user, id, fields, []);
}

/** Enters all fields anew, even if the record is deleted. */
export async function upsert(stage: Stage, user: Actor): Promise<void> {
  const account = stage.random.pick([...stage.ledger.accounts.values()]);
  if (!user.mayEdit(account)) return;
  const { id } = account;
  const before = await user.read(id);
  const fields = newCard(stage, user);
  stage.tell(user, "upserts", id, fields);
  const read = user.watchRead();
  if (!(await resolves(stage, user, user.cards.upsert({ ...fields, id })))) return;
  account.spoilDeletes();
  account.isRevived = true;
  if (before === undefined || isIncomplete(before["$invalid"])) account.dropOptional();
  await saved(stage, user, id, fields, marksIn([before, read()]));
}

export async function openEditor(stage: Stage, user: Actor): Promise<void> {
  user.closeEditor();
  user.editor = await newEditor(stage, user);
  if (user.editor)
    stage.tell(user, `opens a ${user.editor.type}`, user.editor.id, marksIn(user.editor.card));
}

/** Changes one field, and saves it at once. */
export async function edit(stage: Stage, user: Actor, kind?: Kind): Promise<void> {
  const editor = await newEditor(stage, user);
  if (editor === undefined) return;
  enter(stage, user, editor, kind);
  await save(stage, user, editor);
  editor.close();
}

export function enter(stage: Stage, user: Actor, editor: Editor, given?: Kind): void {
  const { card } = editor;
  if (card === undefined) return;
  const kind = given ?? stage.random.pick(["title", "note", ...user.app.kinds] as const);
  const field = fieldOf(kind, user.app.version);
  const fields = { [field]: newValue(stage, kind, card) };
  if (stage.swarm.merges && !user.isReleased) fields["updatedAt"] = stage.world.nowMs;
  editor.seen.push(...marksOfField(card, field));
  if (editor === user.editor) stage.tell(user, "enters", editor.id, fields);
  editor.set(fields);
}

export async function save(stage: Stage, user: Actor, editor: Editor): Promise<void> {
  const { id, entered, seen } = editor;
  if (Object.keys(entered).length === 0) return;
  stage.tell(user, `saves a ${editor.type}`, id, entered, "over", seen);
  if (!(await resolves(stage, user, editor.save(), editor.invalid !== undefined))) {
    if (editor === user.editor) user.closeEditor();
    return;
  }
  if (isIncomplete(editor.invalid)) stage.ledger.of(id).dropOptional();
  Object.assign(editor.saved, entered);
  editor.entered = {};
  editor.seen = [];
  await saved(stage, user, id, entered, seen);
  // A draft also saves the edits again that the servers have rejected.
  if (editor.type === "draft" && user.refusedKeys.length > 0)
    touch(stage, id, marksIn(editor.saved));
}

/** Discards the rejected saves of the open form, and presses its button again. */
export async function saveAgain(stage: Stage, user: User, editor: Editor): Promise<void> {
  const own = new Set(
    marksIn(editor.saved).filter(
      (mark) => stage.ledger.of(editor.id).saves.get(mark)?.user === user,
    ),
  );
  const rejected = (await user.local.rejected()).filter(({ key, value }) => {
    const marks = marksIn(value);
    return (
      key.includes(`{${editor.id}}/`) && marks.length > 0 && marks.every((mark) => own.has(mark))
    );
  });
  if (rejected.length === 0 || editor.type === "row" || user.isReleased) return;
  const marks = marksIn(rejected.map(({ value }) => value));
  const isRejected = ([, value]: [string, unknown]): boolean =>
    marksIn(value).some((mark) => marks.includes(mark));
  editor.entered = {
    ...Object.fromEntries(Object.entries(editor.saved).filter(isRejected)),
    ...editor.entered,
  };
  stage.tell(user, "saves again", editor.id, marks);
  await save(stage, user, editor);
  if (user.editor === editor) for (const { id } of rejected) await user.local.discard(id);
}

/** Enters a new value for each field in conflict. */
export async function resolveConflict(stage: Stage, user: Actor): Promise<void> {
  const card = (await user.listEditable()).find(({ $conflicts }) => marksIn($conflicts).length > 0);
  if (card === undefined) return;
  const fields: Fields = {};
  for (const kind of user.app.kinds) {
    const field = fieldOf(kind, user.app.version);
    if (card.$conflicts?.[field]) fields[field] = newValue(stage, kind, { ...card, ...fields });
  }
  if (card.$conflicts?.["updatedAt"]) fields["updatedAt"] = stage.world.nowMs;
  const seen = Object.keys(fields).flatMap((field) => marksOfField(card, field));
  stage.tell(user, "resolves", card.id, fields, "over", seen);
  if (await resolves(stage, user, user.cards.resolve(card, fields)))
    await saved(stage, user, card.id, fields, seen);
}

/** @returns `false` if the call has told the user that it cannot be done */
export async function resolves(
  stage: Stage,
  user: Actor,
  call: Promise<unknown>,
  wasInvalid: boolean = false,
): Promise<boolean> {
  user.calledAtMs = stage.world.nowMs;
  try {
    await stage.finish("a change of a record", call);
    return true;
  } catch (error) {
    const { code, message } = error as Error & { code?: string };
    const mayBeInvalid =
      stage.swarm.ranges || wasInvalid || (await user.list()).some((card) => card["$invalid"]);
    if (code === "VC_TOO_MANY_SIBLINGS" && user.isBackend)
      excuse(stage, "two write-backs fill a key");
    else if (code !== "VC_NO_RECORD" && !(code === "VC_INVALID_VALUE" && mayBeInvalid)) throw error;
    stage.tell(user, `gets ${code}`, message);
    return false;
  }
}

/** Notes that these values may have been written with the present time. */
export function touch({ ledger, world }: Stage, id: string, marks: readonly Mark[]): void {
  for (const each of ledger.of(id).saves.values())
    if (marks.includes(each.mark)) each.lastAtMs = world.nowMs;
}

async function saved(
  stage: Stage,
  user: Actor,
  id: string,
  fields: Fields,
  seen: readonly Mark[],
): Promise<void> {
  const account = stage.ledger.of(id);
  const atMs = stage.world.nowMs;
  const beganAtMs = user.isBackend ? user.calledAtMs : atMs;
  const { program } = user;
  const marks = marksIn(fields);
  const added = marks.filter((mark) => !account.saves.has(mark));
  const replaced = seen.filter((mark) => !marks.includes(mark));
  for (const mark of marks) account.saves.get(mark)?.repeatedBy.add(program);
  for (const mark of added)
    account.saves.set(mark, {
      mark,
      user,
      beganAtMs,
      program,
      repeatedBy: new Set(),
      atMs,
      lastAtMs: atMs,
      isReplaced: false,
    });
  for (const mark of replaced) account.replaced.add(mark);
  for (const each of account.saves.values()) each.isReplaced ||= account.replaced.has(each.mark);
  if ("note" in fields && fields["note"] === undefined) account.removed.add("note");
  account.hasReleasedWrite ||= user.isReleased;

  const card = await user.read(id);
  // A key also has the values that the save has not changed, even if the app does not know them.
  // If a delete has followed the save at once, any value may have been among them.
  const isInKey = (mark: Mark): boolean => card === undefined || marksIn(card).includes(mark);
  const isCarried = (mark: Mark): boolean =>
    (stage.swarm.oneKey && (kindOf(mark) === "sprint" || isInKey(mark))) ||
    (kindOf(mark) === "sprint" && "details" in fields && !user.app.kinds.includes("sprint"));
  touch(stage, id, [...marks, ...[...account.saves.keys()].filter(isCarried)]);
  // The release writes all fields of a deleted record with the present time.
  if (user.isReleased) return touch(stage, id, [...account.saves.keys()]);
  // The backend reads from the servers, where a user may have changed the record since.
  if (user.isBackend) return;
  const missing = added.filter((mark) => !shownIn(card).includes(mark));
  if (missing.length > 0)
    fail("own save", `${user.name} has saved ${missing.join("")} and sees ${JSON.stringify(card)}`);
  const isRemoved = (mark: Mark): boolean => kindOf(mark) === "note" && replaced.includes(mark);
  // Another tab may just have pulled an undo that has written the same value again.
  if (!stage.swarm.oneKey && !stage.swarm.tabs && shownIn(card).some(isRemoved))
    fail(
      "own save",
      `${user.name} has replaced ${replaced.join("")} and sees ${JSON.stringify(card)}`,
    );
}

async function newEditor({ random, swarm }: Stage, user: Actor): Promise<Editor | undefined> {
  const cards = await user.listEditable();
  if (cards.length === 0) return undefined;
  const card = pickCard(random, cards);
  const hasEditors = !user.isReleased && !user.isBackend;
  // A second transaction on a row would build on the edits of the first, which are not saved.
  const mayUseRow = hasEditors && swarm.tanstack && user.editor?.type !== "row";
  const editor = await choose<() => Editor | Promise<Editor>>(random, [
    [1, () => new FormEditor(user.cards, card)],
    [hasEditors && swarm.drafts && 2, async () => new DraftEditor(await user.cards.draft(card.id))],
    [mayUseRow && 2, async () => new RowEditor(await user.rows(), card.id)],
  ])();
  editor.invalid = card["$invalid"];
  return editor;
}

export function isIncomplete(invalid: unknown): boolean {
  return String(invalid).includes("incomplete");
}

function newCard(stage: Stage, { app }: Actor): Fields {
  const [title, note, priority, sprint, label, start, end] = (
    ["title", "note", "priority", "sprint", "label", "start", "end"] as const
  ).map((kind) => app.kinds.includes(kind) && stage.newMark(kind));
  return {
    [fieldOf("title", app.version)]: title,
    note,
    ...(priority && { details: { priority, ...(sprint && { sprint }) }, labels: [label] }),
    ...(start && { start: `${start}0`, end: `${end}9` }),
  };
}

/**
 * The next value of the field that has this kind. It is valid beside the other fields of the card.
 */
function newValue(stage: Stage, kind: Kind, card: Card): unknown {
  const { random, swarm } = stage;
  const mark = stage.newMark(kind);
  const labels = (card["labels"] ?? []) as readonly string[];
  switch (kind) {
    case "note":
      if (random.chance(0.25)) return undefined;
      return swarm.quota && random.chance(0.7) ? mark.padEnd(LONG_NOTE_BYTES, ".") : mark;
    case "priority":
    case "sprint":
      return { ...(card["details"] as Fields), [kind]: mark };
    case "label":
      return labels.length > 0 && random.chance(0.4) ? labels.slice(1) : [...labels, mark];
    case "start":
      return `${mark}${random.below(dayOf(card["end"]) || 1)}`;
    case "end":
      return `${mark}${9 - random.below(9 - dayOf(card["start"]) || 1)}`;
    default:
      return mark;
  }
}
