/**
 * Remembers what the user has seen and saved of a record. So an app can pass the same record to
 * every save, and never conflicts with itself.
 *
 * @see SPEC.md C-2
 */
import { CausalContext } from "@vclock/clock";
import {
  among,
  fieldKey,
  type Fields,
  headKey,
  isFields,
  isPlainObject,
  isReserved,
  own,
  type RecordVersion,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import type { Outcome, Undone } from "../../foundation/index.js";
import { fieldOfName, FieldsView } from "./fields.js";
import { type Opened, PackedOpened } from "./opened.js";
import { isContainer, mergedVersions, rebased } from "./parts.js";
import type { Table } from "./table.js";
import { isSame } from "./values.js";

/** Vue and Svelte wrap records in proxies, which a weak map does not know. They leave functions. */
const BASE = Symbol.for("vclock.form");
const forms = new WeakMap<object, EditBase>();

let ticks = 0;

/** Orders reads and saves within this program. */
export function tick(): number {
  return ++ticks;
}

/** One call that has stored some fields. */
export class Attempt {
  /** By key: what the call has replaced and written. */
  contexts: ReadonlyMap<string, CausalContext> = new Map();
  readonly #ended = new AbortController();
  readonly #foundation: Table["foundation"];
  readonly #resets: number | undefined;
  readonly #listeners: ((outcome: Outcome) => void)[] = [];
  /** The fields that no later save has replaced. */
  readonly #fields: Set<string>;
  #hasFailed = false;

  constructor({ foundation }: Table, fields: Iterable<string>) {
    this.#foundation = foundation;
    this.#resets = foundation?.resets;
    this.#fields = new Set(fields);
  }

  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Whether it was rejected or discarded, or the servers may have lost it. */
  get isDoubtful(): boolean {
    return this.#hasFailed || this.#resets !== this.#foundation?.resets;
  }

  take(outcome: Outcome): void {
    if (outcome.type !== "rejected" && outcome.type !== "lost") return;
    this.#hasFailed = true;
    for (const listener of this.#listeners.splice(0)) listener(outcome);
  }

  onFailure(listener: (outcome: Outcome) => void): void {
    this.#listeners.push(listener);
  }

  /** Otherwise an offline autosave would follow the outcomes of all its keystrokes. */
  release(field: string): void {
    if (this.#fields.delete(field) && this.#fields.size === 0) this.#ended.abort();
  }
}

/** The last save of a field. */
export interface Save {
  readonly value: unknown;
  /** The versions that the user knows under the names that their saves have changed. */
  readonly named: VersionsByField;
  readonly attempt: Attempt;
  /** The names of all fields in the last call that passed this value. */
  readonly passed: readonly string[];
  /** The tick at which the saving form was read; `at` is the tick at which the value was stored. */
  readonly readAt: number;
  readonly at: number;
}

export interface FailedWrite {
  readonly name: string;
  readonly key: string;
  /** What it had replaced, which the next write must replace too. */
  readonly context: CausalContext;
}

/** Shared by the forms that one subscription makes for a record, one after each change. */
interface Series {
  saves: Map<string, Save> | undefined;
  /** The values that other changes have replaced since the user last saved these fields. */
  replaced: Map<string, unknown> | undefined;
}

const NO_SAVES: ReadonlyMap<string, Save> = new Map();

/** Most records are never saved, so the maps and sets of a form are made at their first use. */
export class EditBase {
  /** Whether the record is from a subscription, so that a row and a form may both save it. */
  isShared = false;
  readonly opened: Opened;
  readonly readAt: number;
  readonly #table: Table;
  #saves: Map<string, Save> | undefined;
  /** The merging fields for which the app has passed a value without its earlier saves. */
  #buildsOnRecord: Set<string> | undefined;
  readonly #series: Series;
  /** When the previous form of its series was read. */
  readonly #earlierReadAt: number;

  /** @param earlier the previous form of the same subscription */
  constructor(table: Table, opened: Opened, readAt: number, earlier?: EditBase) {
    this.opened = new PackedOpened(opened);
    this.readAt = readAt;
    this.#table = table;
    this.#series = earlier ? earlier.#series : { saves: undefined, replaced: undefined };
    this.#earlierReadAt = earlier?.readAt ?? 0;
    if (earlier === undefined) return;
    this.#noteReplaced(earlier.opened.shown);
    earlier.#forgetSavesBefore(readAt);
  }

  /** `undefined` for a copy of a record, as from `{ ...record }` or JSON. */
  static of(record: object): EditBase | undefined {
    return forms.get(record) ?? (record as { [BASE]?: () => EditBase })[BASE]?.();
  }

  /** A backend's records get no symbol, because React's server components refuse those. */
  attachTo<R extends object>(record: R): R {
    const isInApp = this.#table.local !== undefined || "document" in globalThis;
    if (isInApp) Object.defineProperty(record, BASE, { value: () => this });
    else forms.set(record, this);
    return record;
  }

  /** What the user has seen, with their own saves. */
  get named(): VersionsByField {
    const saves = [...this.#saved().values()].filter(({ attempt }) => !attempt.isDoubtful);
    const opened = Array.from(this.opened.named, ([name, versions]) => {
      const left = versions.filter((each) => this.#undone(name, each) === undefined);
      return [name, left] as const;
    });
    return new Map([...opened, ...saves.flatMap(({ named }) => Array.from(named))]);
  }

  /**
   * What is known of a record that is gone. A field whose only value was rejected keeps that value,
   * because the one that it had replaced is gone too.
   *
   * @param edited the fields that are about to get new values
   */
  whole(edited: readonly string[]): VersionsByField {
    const named = new Map(this.named);
    for (const [name, versions] of this.opened.named) {
      const field = fieldOfName(this.#table, name);
      const isSaved =
        edited.includes(field) || this.#saved().get(field)?.attempt.isDoubtful === false;
      if (isSaved || isReserved(name) || named.get(name)?.length !== 0) continue;
      const rejected = versions.filter((each) => this.#undone(name, each)?.isRejected);
      named.set(name, rejected);
    }
    return named;
  }

  /**
   * The value to store if the app passes one that it has made from the record, as in
   * `[...record.labels, label]`. Such a value lacks the user's saves since the record was read.
   */
  rebased(field: string, value: unknown): unknown {
    const kind = this.#table.merge.get(field);
    const save = this.#saved().get(field);
    if (kind === undefined || kind === "latest" || !save || save.attempt.isDoubtful) return value;
    const result = rebased(kind, value, own(this.opened.shown, field), save.value);
    // Without a new change, it is a form that takes back its own save, unless the app has already
    // shown that it builds on the record.
    if (result === undefined) return this.#buildsOnRecord?.has(field) ? save.value : value;
    const lacksSaves =
      kind === "set"
        ? (result as unknown[]).length !== (value as unknown[]).length
        : !isSame(result, value);
    if (lacksSaves) (this.#buildsOnRecord ??= new Set()).add(field);
    return result;
  }

  /** The value that the user believes a field to have. */
  valueOf(field: string): unknown {
    const save = this.#saved().get(field);
    return save && !save.attempt.isDoubtful ? save.value : own(this.opened.shown, field);
  }

  /**
   * The writes of a field that may have failed: its last save, or a pending value that the record
   * had when it was read. The field can then have any earlier value.
   */
  failed(field: string): FailedWrite[] {
    const save = this.#saved().get(field);
    if (save === undefined) {
      const read = [...this.opened.named].filter(
        ([name]) => fieldOfName(this.#table, name) === field,
      );
      return read.flatMap(([name, all]) => all.flatMap((each) => this.#undone(name, each) ?? []));
    }
    return [...(save.attempt.isDoubtful ? save.named.keys() : [])].map((name) => {
      const key = this.#keyOf(name);
      return { name, key, context: save.attempt.contexts.get(key) ?? CausalContext.empty };
    });
  }

  /** Whether the user has changed one of the passed fields since the last save. */
  isChanged(field: string, fields: Fields): boolean {
    if (this.failed(field).length > 0) return true;
    return !isSame(fields[field], this.valueOf(field)) && !this.#isBehindRow(field, fields);
  }

  /** Whether a value is the one that another change has just replaced. */
  setsBack(field: string, value: unknown): boolean {
    const { replaced } = this.#series;
    return replaced?.has(field) === true && isSame(replaced.get(field), value);
  }

  didSave(field: string, saved: Pick<Save, "value" | "named" | "attempt" | "passed">): void {
    const saves = (this.#saves ??= new Map<string, Save>());
    const before = saves.get(field);
    const known = before && !before.attempt.isDoubtful ? before.named : [];
    const named = new Map([...known, ...saved.named]);
    const save = { ...saved, named, readAt: this.readAt, at: tick() };
    // Each save of a field that merges writes other keys, so its outcome still matters.
    if (named.size === saved.named.size) before?.attempt.release(field);
    else before?.attempt.onFailure((outcome) => saves.get(field)?.attempt.take(outcome));
    saves.set(field, save);
    this.#series.saves ??= new Map();
    this.#series.saves.set(field, save);
    this.#series.replaced?.delete(field);
  }

  /** @param fields all that a call has passed, changed or not */
  didPass(fields: Fields): void {
    const passed = Object.keys(fields);
    for (const [field, save] of this.#saves ?? NO_SAVES)
      if (passed.includes(field) && isSame(fields[field], save.value))
        this.#saves?.set(field, { ...save, passed });
  }

  #undone(name: string, version: RecordVersion): (FailedWrite & Undone) | undefined {
    if (!("pending" in version)) return undefined;
    const key = this.#keyOf(name);
    const undone = this.#table.foundation?.undone(key, version.dot);
    return undone && { name, key, ...undone };
  }

  #keyOf(name: string): string {
    const head = headKey(this.#table.prefix, this.opened.id);
    const isInHead = !isReserved(name) && isFields(valueOfVersion(this.opened.heads[0]));
    return isInHead ? head : fieldKey(head, name);
  }

  #noteReplaced(before: Fields): void {
    const { shown } = this.opened;
    const { saves = NO_SAVES, replaced = new Map<string, unknown>() } = this.#series;
    for (const field of Object.keys({ ...before, ...shown })) {
      const value = own(shown, field);
      const isOwn = saves.has(field) && isSame(saves.get(field)?.value, value);
      if (!isOwn && !replaced.has(field) && !isSame(own(before, field), value))
        replaced.set(field, own(before, field));
    }
    if (replaced.size > 0) this.#series.replaced = replaced;
  }

  /**
   * Whether a form passes the value that it opened with, after a list row has saved a newer one. A
   * save counts as a row's if it had only some of the fields that the form passes.
   */
  #isBehindRow(field: string, fields: Fields): boolean {
    const passed = this.#saves?.get(field)?.passed;
    if (!this.isShared || passed === undefined) return false;
    const isPart = passed.every((name) => Object.hasOwn(fields, name));
    const isByRow = isPart && passed.length < Object.keys(fields).length;
    return isByRow && isSame(fields[field], own(this.opened.shown, field));
  }

  /**
   * An input that saves each keystroke gets a new record after each one. A keystroke that was saved
   * through the previous record, too late for this one to show it, counts as a save of this form.
   */
  #saved(): ReadonlyMap<string, Save> {
    for (const [field, save] of this.#series.saves ?? NO_SAVES) {
      const knownAt = this.#saves?.get(field)?.at ?? this.readAt;
      if (save.readAt >= this.readAt || save.at <= knownAt) continue;
      this.#saves ??= new Map();
      if (this.#shows(save)) this.#saves.delete(field);
      else this.#saves.set(field, { ...save, value: this.#valueWith(field, save) });
    }
    return this.#saves ?? NO_SAVES;
  }

  /**
   * A save matters only to the forms that were read after the saving one, and before it was stored.
   * If this form is the only one, it takes the save, and the series need not keep it.
   */
  #forgetSavesBefore(nextReadAt: number): void {
    const { saves } = this.#series;
    if (saves === undefined) return;
    this.#saved();
    for (const [field, { readAt, at }] of saves)
      if (readAt >= this.#earlierReadAt && at < nextReadAt) saves.delete(field);
    if (saves.size === 0) this.#series.saves = undefined;
  }

  /** Another form's save of a field that merges lacks what only this record shows. */
  #valueWith(field: string, { value, named }: Save): unknown {
    const view = new FieldsView(
      this.#table,
      this.opened.id,
      new Map([...this.opened.named, ...named]),
    );
    const stored = view.stored(field);
    if (!isContainer(stored.kind, value)) return value;
    const merged = valueOfVersion(mergedVersions(stored)[0]);
    const known = { ...(own(this.opened.shown, field) as object), ...(value as object) };
    const isKnown = ([name]: [string, unknown]): boolean => Object.hasOwn(known, name);
    return isPlainObject(merged)
      ? Object.fromEntries(Object.entries(merged).filter(isKnown))
      : merged;
  }

  #shows({ named }: Save): boolean {
    const opened = this.opened.named;
    return [...named].every(([name, [saved]]) => {
      const values = (opened.get(name) ?? []).map(valueOfVersion);
      return saved ? among(values)(valueOfVersion(saved)) : values[0] === undefined;
    });
  }
}
