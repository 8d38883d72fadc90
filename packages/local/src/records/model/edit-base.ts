/**
 * The base of an edit: the versions of a record that its user has seen, and their own saves since.
 *
 * Ann reads the title "bread", and saves "rye" and then "oat" with the same base. The second save
 * replaces "rye", because that is her own. If Bob's "toast" has arrived meanwhile, it stays as a
 * conflict, because it is not in her base.
 *
 * @see SPEC.md C-2
 */
import { CausalContext, dotsEqual } from "@vclock/clock";
import {
  among,
  fieldKey,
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
import { isContainer, mergedVersions } from "./parts.js";
import type { Table } from "./table.js";
import { isSame } from "./values.js";

/**
 * An app's record carries its base in a function under this symbol. Vue and Svelte wrap records in
 * proxies, which a weak map would not find, but they do not wrap functions.
 */
const BASE = Symbol.for("vclock.form");
const bases = new WeakMap<object, EditBase>();

let ticks = 0;

/** Orders reads and saves within this program. */
export function tick(): number {
  return ++ticks;
}

/** One call that has stored some fields on the device. The servers may still reject it. */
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

  /**
   * A later save has replaced this field. Once that holds for all, the outcome no longer matters.
   * Without this, an offline autosave would keep a listener for each keystroke.
   */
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
  /** The tick at which the saving base was read; `at` is the tick at which the value was stored. */
  readonly readAt: number;
  readonly at: number;
}

export interface FailedWrite {
  readonly name: string;
  readonly key: string;
  /** What it had replaced, which the next write must replace too. */
  readonly context: CausalContext;
}

/** Shared by the bases that one subscription or draft makes for a record, one after each change. */
interface Series {
  saves: Map<string, Save> | undefined;
}

const NO_SAVES: ReadonlyMap<string, Save> = new Map();

/** Most records are never saved, so the map of saves is made at its first use. */
export class EditBase {
  /** Whether the record is from a subscription. */
  isSubscribed = false;
  readonly opened: Opened;
  readonly readAt: number;
  readonly #table: Table;
  #saves: Map<string, Save> | undefined;
  readonly #series: Series;
  /** When the previous base of its series was read. */
  readonly #earlierReadAt: number;

  /** @param earlier the previous base of the same subscription or draft */
  constructor(table: Table, opened: Opened, readAt: number, earlier?: EditBase) {
    this.opened = opened instanceof PackedOpened ? opened : new PackedOpened(opened);
    this.readAt = readAt;
    this.#table = table;
    this.#series = earlier ? earlier.#series : { saves: undefined };
    this.#earlierReadAt = earlier?.readAt ?? 0;
    if (earlier) earlier.#forgetSavesBefore(readAt);
  }

  /** `undefined` for a copy of a record, as from `{ ...record }` or JSON. */
  static of(record: object): EditBase | undefined {
    return bases.get(record) ?? (record as { [BASE]?: () => EditBase })[BASE]?.();
  }

  /** A backend's records get no symbol, because React's server components refuse those. */
  attachTo<R extends object>(record: R): R {
    const isInApp = this.#table.local !== undefined || "document" in globalThis;
    if (isInApp) Object.defineProperty(record, BASE, { value: () => this });
    else bases.set(record, this);
    return record;
  }

  /** The same object for all bases that one subscription or draft has read of a record. */
  get series(): object {
    return this.#series;
  }

  /**
   * What the user has seen, with their own saves. The new values of a failed change are left out.
   * Those that it has only written back, as an undo does, stay: the delete still has them.
   */
  get named(): VersionsByField {
    const saves = [...this.#saved().values()].filter(({ attempt }) => !attempt.isDoubtful);
    const opened = Array.from(this.opened.named, ([name, versions]) => {
      const left = versions.filter((each) => "isWrittenBack" in each || !this.#undone(name, each));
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
      const isSaved = edited.includes(field) || this.hasSaved(field);
      if (isSaved || isReserved(name) || named.get(name)?.length !== 0) continue;
      const rejected = versions.filter((each) => this.#undone(name, each)?.isRejected);
      named.set(name, rejected);
    }
    return named;
  }

  /**
   * Whether the shown value of a name has failed, so that another is the first in {@link named}.
   * The two names of a renamed field count as one.
   */
  hasMovedUp(name: string): boolean {
    const field = fieldOfName(this.#table, name);
    const versionsIn = (named: VersionsByField): readonly RecordVersion[] =>
      isReserved(name)
        ? (named.get(name) ?? [])
        : new FieldsView(this.#table, this.opened.id, named).stored(field).original;
    const [shown, ...others] = versionsIn(this.opened.named);
    const first = others.length > 0 ? versionsIn(this.named)[0] : undefined;
    if (!first?.dot || !others.some(({ dot }) => dot && dotsEqual(dot, first.dot))) return false;
    return !isSame(valueOfVersion(first), valueOfVersion(shown));
  }

  /** Whether the user has saved a field since the read, and that save has not failed. */
  hasSaved(field: string): boolean {
    return this.#saved().get(field)?.attempt.isDoubtful === false;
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

  /** Whether storing a value would be an edit. After a failed save, any value is one. */
  isChangedBy(field: string, value: unknown): boolean {
    return this.failed(field).length > 0 || !isSame(value, this.valueOf(field));
  }

  didSave(field: string, saved: Pick<Save, "value" | "named" | "attempt">): void {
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

  /**
   * The saves through this base, and those through earlier ones that were stored after it was read.
   * Ann types "r" and "ry" into one record, and the next record, which shows only "r", arrives. Her
   * "rye" through that record must replace "ry" too.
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
   * A save matters only to the bases that were read after the saving one, and before it was stored.
   * If this base is the only one, it takes the save, and the series need not keep it.
   */
  #forgetSavesBefore(nextReadAt: number): void {
    const { saves } = this.#series;
    if (saves === undefined) return;
    this.#saved();
    for (const [field, { readAt, at }] of saves)
      if (readAt >= this.#earlierReadAt && at < nextReadAt) saves.delete(field);
    if (saves.size === 0) this.#series.saves = undefined;
  }

  /** Adds to a save through an earlier base what other users have since merged into its field. */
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
