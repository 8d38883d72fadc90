/**
 * The unsaved edits of one record, for a form that stays open while other users change the record.
 *
 * Each edited field has its own base: the record that the user saw when they started to edit it.
 * Ann starts a note, and Bob changes the title and the note. She then corrects his title, and
 * saves. Her title replaces his, which she has seen. Her note and his stay as a conflict.
 *
 * @see SPEC.md C-9
 */
import { copyOf, type Fields, headKey, own, patched } from "@vclock/protocol/internal";
import { InvalidOptionError, type VclockError } from "@vclock/sdk";
import { checkOptions } from "../../check-options.js";
import { FailureError, failureOf } from "../../foundation/index.js";
import type { Draft, DraftOptions } from "../api.js";
import { apply } from "../write/apply.js";
import type { AnyRecord } from "../model/decode.js";
import type { FieldUpdate } from "../write/edits.js";
import { isField } from "../model/fields.js";
import { type Attempt, EditBase, tick } from "../model/edit-base.js";
import { select } from "../query.js";
import { earlierChanges, fieldsOf } from "../model/schema.js";
import { checkId, readRecord } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { isDeletedSince } from "../write/recent.js";
import { noRecord } from "../write/target.js";
import { checkSameId, save } from "../write/update.js";
import { isSame } from "../model/values.js";
import { asTyped, findTyped, type Typed } from "./as-typed.js";
import { Autosave } from "./autosave.js";
import type { Unsaved } from "./handover.js";

const ONLY_CHANGED = "Set only the fields that the user has changed.";

/** @throws {NoRecordError | InvalidOptionError} */
export async function openDraft(
  table: Table,
  id: string,
  options: DraftOptions = {},
): Promise<Draft<Fields>> {
  const { autosave = false } = checkDraftOptions(options);
  const key = headKey(table.prefix, checkId(id));
  await earlierChanges(table, key);
  const record = await read(table, id, undefined);
  if (record === undefined) throw noRecord({ key });
  // Vue does not wrap a frozen object in a proxy, through which private fields would throw.
  return Object.freeze(new RecordDraft(table, record, autosave));
}

/** @throws {InvalidOptionError} */
export function checkDraftOptions(options: DraftOptions): DraftOptions {
  checkOptions(options, "autosave");
  if (typeof (options.autosave ?? false) === "boolean") return options;
  const hint = "It stores each change at once, and needs no delay.";
  throw new InvalidOptionError("autosave must be true or false", { hint });
}

async function read(
  table: Table,
  id: string,
  earlier: EditBase | undefined,
): Promise<AnyRecord | undefined> {
  const readAt = tick();
  const stored = await readRecord(table.store, table.prefix, id);
  return select(table, { includeInvalid: true }, stored, readAt, earlier);
}

/** The methods are bound, so that an app can pass them as handlers. */
class RecordDraft implements Draft<Fields> {
  readonly id: string;
  readonly #table: Table;
  readonly #listeners = new Set<() => void>();
  /** The edits that `#latest` does not show yet. */
  readonly #edits = new Map<string, FieldUpdate>();
  /** The edits that a save is storing, and the last one of each field that it has taken. */
  readonly #saving = new Map<FieldUpdate, Promise<void>>();
  readonly #saved = new Map<string, FieldUpdate>();
  /** The saved values that the schema has changed. */
  readonly #typed = new Map<string, Typed>();
  /** By field. An error stays while the user types on, until the field is saved or reset. */
  readonly #errors = new Map<string, VclockError>();
  readonly #rejected = new WeakSet<FieldUpdate>();
  readonly #autosave: Autosave | undefined;
  /** The value of each field when the app last set it, or when the draft was opened. */
  #passed: Fields;
  /** The record as it was last read. It stays when the record is deleted, or becomes invalid. */
  #latest: AnyRecord;
  /** Whether the stored record is not `#latest`, for one of these reasons. */
  #isOutdated = false;
  /** The base of the record whose values the app has last looked at. */
  #seen: EditBase;
  readonly #opened: EditBase;
  #values: Fields | undefined;
  #shownErrors: Draft<Fields>["errors"] = {};
  #refreshing: Promise<void> = Promise.resolve();
  #unwatch: (() => void) | undefined;
  #isClosed = false;

  constructor(table: Table, record: AnyRecord, autosave: boolean) {
    this.id = record.id;
    this.#table = table;
    this.#latest = record;
    this.#opened = this.#base;
    this.#seen = this.#base;
    this.#passed = this.#base.opened.shown;
    this.#autosave = autosave ? this.#startAutosave() : undefined;
    this.#follow();
  }

  get values(): Fields {
    this.#seen = this.#base;
    if (this.#values !== undefined) return this.#values;
    const shown = Object.entries(this.#latest).filter(([name]) => isField(name));
    for (const field of this.#typed.keys()) shown.push([field, copyOf(this.#shown(field))]);
    const edits = Array.from(this.#edits.values(), ({ field, value }) => [field, copyOf(value)]);
    return (this.#values = patched(Object.fromEntries(shown), Object.fromEntries(edits) as Fields));
  }

  get record(): AnyRecord | undefined {
    this.#seen = this.#base;
    return this.#isOutdated || "$invalid" in this.#latest ? undefined : this.#latest;
  }

  get isDirty(): boolean {
    return this.#edits.size > 0;
  }

  get errors(): Draft<Fields>["errors"] {
    return this.#shownErrors;
  }

  readonly set = (given: object): void => {
    const fields = fieldsOf(given);
    checkSameId(given, this.id);
    const entries = Object.entries(fields);
    const changed = entries.filter(([field, value]) => {
      const edit = this.#edits.get(field);
      return !isSame(value, edit ? edit.value : this.#shown(field));
    });
    const isWholeForm = changed.length < entries.length;
    for (const [field, value] of changed) {
      const earlier = this.#edits.get(field);
      if (earlier !== undefined) this.#editAgain({ ...earlier, value, followsEdit: true });
      else if (entries.length > 1 && isSame(value, own(this.#passed, field)))
        this.#editWithOldValue(field, value, isWholeForm);
      else this.#edits.set(field, { field, value, base: this.#seen });
    }
    this.#passed = patched(this.#passed, fields);
    // An effect that depends on the draft and sets a value would otherwise never end.
    if (changed.length === 0) return;
    this.#autosave?.changed();
    if (this.#isClosed) this.#autosave?.flush();
    this.#changed();
  };

  readonly save = (): Promise<void> => this.#saveAll([...this.#edits.values()]);

  readonly reset = (): void => {
    const count = this.#edits.size + this.#typed.size;
    for (const [field, edit] of this.#edits) if (!this.#saving.has(edit)) this.#edits.delete(field);
    const saving = Array.from(this.#edits.values(), ({ field, value }) => [field, value]);
    this.#typed.clear();
    this.#passed = patched(this.#base.opened.shown, Object.fromEntries(saving) as Fields);
    if (this.#edits.size < count) this.#changed();
  };

  readonly subscribe = (listener: () => void): (() => void) => {
    const call = (): void => listener();
    this.#listeners.add(call);
    this.#follow();
    return () => void this.#listeners.delete(call);
  };

  readonly close = (): void => {
    this.#isClosed = true;
    this.#autosave?.flush();
    this.#unwatch?.();
    this.#unwatch = undefined;
  };

  get #base(): EditBase {
    return EditBase.of(this.#latest) as EditBase;
  }

  /**
   * If Ann types a letter and erases it, the field is no longer edited, and follows Bob's changes
   * again. While the letter is being saved, only the next save can tell whether it was stored.
   */
  #editAgain(edit: FieldUpdate): void {
    const { field, value, base } = edit;
    const isSaving = [...this.#saving.keys()].some((each) => each.field === field);
    // After a failed save, the base no longer says what is stored.
    const hasFailed = base.failed(field).length > 0;
    const unedited = hasFailed ? this.#shown(field) : this.#asTyped(field, base.valueOf(field));
    if (!isSaving && isSame(value, unedited)) this.#edits.delete(field);
    else this.#edits.set(field, edit);
  }

  /**
   * The app passes the title that it passed before, although Bob has changed it since. Either Ann
   * wants it back, or a form library passes all its fields and has missed his change. If the call
   * looks like a whole form, her title does not replace his, and both stay as a conflict.
   */
  #editWithOldValue(field: string, value: unknown, isWholeForm: boolean): void {
    warn(this.#table, `a draft got the old value of ${field} again. ${ONLY_CHANGED}`);
    // A removal cannot be in a conflict: it would lose to his value.
    if (isWholeForm && value === undefined) return;
    const base = isWholeForm ? (this.#saved.get(field)?.base ?? this.#opened) : this.#seen;
    this.#edits.set(field, { field, value, base });
  }

  #shown(field: string): unknown {
    return this.#asTyped(field, own(this.#base.opened.shown, field));
  }

  #asTyped(field: string, stored: unknown): unknown {
    const typed = this.#typed.get(field);
    return typed === undefined ? stored : asTyped(stored, typed);
  }

  #follow(): void {
    this.#isClosed = false;
    const { foundation, prefix } = this.#table;
    if (foundation === undefined || this.#unwatch !== undefined) return;
    this.#unwatch = foundation.watch(headKey(prefix, this.id), () => void this.#refresh());
    // The record may have changed since it was read.
    void this.#refresh();
  }

  /** With a rejected edit in its atomic update, every later keystroke would be rejected too. */
  get #autosaved(): FieldUpdate[] {
    return [...this.#edits.values()].filter((edit) => !this.#rejected.has(edit));
  }

  #startAutosave(): Autosave {
    const current = (edits: readonly FieldUpdate[]): FieldUpdate[] =>
      edits.filter((edit) => this.#edits.get(edit.field) === edit);
    return new Autosave(this.#table, {
      edits: () => this.#autosaved,
      save: (edits) => this.#saveAll(edits),
      settled: () => Promise.allSettled(this.#saving.values()),
      store: (edits) => this.#save(current(edits)),
      report: (errors) => {
        for (const [field, error] of errors) this.#errors.set(field, error);
        this.#changed();
      },
      unsaved: () => this.#unsaved(),
    });
  }

  #unsaved(): Unsaved | undefined {
    const edits = this.#autosaved;
    if (edits[0] === undefined || isDeletedSince(this.#table, edits[0].base)) return undefined;
    const seen = edits.map(({ field, base }) => [field, base.valueOf(field)]);
    const inFlight = (field: string): { value: unknown }[] =>
      [...this.#saving.keys()].flatMap((each) =>
        each.field === field ? { value: each.value } : [],
      );
    return {
      id: this.id,
      seen: patched(this.#base.opened.shown, Object.fromEntries(seen) as Fields),
      edits: edits.map(({ field, value }) => ({ field, value, inFlight: inFlight(field) })),
    };
  }

  /** Also waits for the saves that have taken some of the edits. */
  async #saveAll(edits: readonly FieldUpdate[]): Promise<void> {
    const earlier = edits.flatMap((edit) => this.#saving.get(edit) ?? []);
    await Promise.all([...earlier, this.#save(edits)]);
  }

  /** Stores those of the edits that no other save has taken. */
  async #save(edits: readonly FieldUpdate[]): Promise<void> {
    const [first, ...others] = edits.filter((edit) => !this.#saving.has(edit));
    if (first === undefined) return;
    const storing = this.#store([first, ...others]);
    for (const edit of [first, ...others]) this.#saving.set(edit, storing);
    await storing;
  }

  async #store(edits: readonly [FieldUpdate, ...FieldUpdate[]]): Promise<void> {
    let isRejected = false;
    const started = (attempt: Attempt): void => {
      for (const edit of edits) this.#saved.set(edit.field, edit);
      attempt.onFailure((outcome) => {
        isRejected = outcome.type === "rejected";
        if (outcome.type === "rejected") this.#takeBack(edits, new FailureError(outcome.error));
      });
    };
    try {
      await apply([save(this.#table, edits, this.#base, started)]);
      // Until then, `values` would go back to the record before the save.
      await this.#refresh();
      const typed = await Promise.all(
        edits.map((edit) => findTyped(this.#table, this.#base, edit)),
      );
      if (!isRejected && !this.#isOutdated)
        for (const [at, edit] of edits.entries()) this.#didSave(edit, typed[at]);
    } finally {
      for (const edit of edits) this.#saving.delete(edit);
    }
    this.#changed();
  }

  #didSave(edit: FieldUpdate, typed: Typed | undefined): void {
    const { field } = edit;
    this.#errors.delete(field);
    // With an asynchronous schema, a later save may have ended first.
    if (!this.#edits.has(field)) return;
    if (this.#edits.get(field) === edit) this.#edits.delete(field);
    if (typed === undefined) this.#typed.delete(field);
    else this.#typed.set(field, typed);
  }

  /** The user gets rejected values back, unless they have changed these fields again. */
  #takeBack(edits: readonly FieldUpdate[], error: VclockError): void {
    for (const edit of edits) {
      const isLast = this.#saved.get(edit.field) === edit && !this.#edits.has(edit.field);
      if (!isLast) continue;
      this.#edits.set(edit.field, edit);
      this.#rejected.add(edit);
      this.#errors.set(edit.field, error);
    }
    queueMicrotask(() => this.#changed());
  }

  /** Never rejects. If a client cannot read, the draft keeps its values. */
  #refresh(): Promise<void> {
    const refresh = async (): Promise<void> => {
      const found = await read(this.#table, this.id, this.#base);
      const hasTurnedInvalid = found && "$invalid" in found && !("$invalid" in this.#latest);
      const record = hasTurnedInvalid ? undefined : found;
      const isNew = record && !isSame(versionsOf(record), versionsOf(this.#latest));
      if (!isNew && this.#isOutdated === (record === undefined)) return;
      this.#isOutdated = record === undefined;
      this.#latest = record ?? this.#latest;
      queueMicrotask(() => this.#changed());
      this.#values = undefined;
    };
    this.#refreshing = this.#refreshing.then(refresh).catch((error) => void failureOf(error));
    return this.#refreshing;
  }

  #changed(): void {
    this.#values = undefined;
    for (const field of this.#errors.keys())
      if (!this.#edits.has(field)) this.#errors.delete(field);
    this.#autosave?.stopGuardingIfDone();
    this.#shownErrors = Object.fromEntries(this.#errors);
    for (const listener of Array.from(this.#listeners)) listener();
  }
}

/** All that a record was made from. */
function versionsOf(record: AnyRecord): unknown {
  const { named } = (EditBase.of(record) as EditBase).opened;
  return [record.$conflicts, ...named].map((each) => copyOf(each));
}
