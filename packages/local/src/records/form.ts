/**
 * Remembers what the user has seen and saved of a record. So an app can pass the same record to
 * every save, and never conflicts with itself.
 *
 * @see SPEC.md C-2
 */
import type { Fields } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { isEqual, omitUndefined } from "@vclock/sdk/internal";
import type { Stored } from "./stored.js";
import { patched, type Seen } from "./writes.js";

/** A record's form is behind a function, which Vue and Svelte do not wrap in a proxy. */
const FORM = Symbol.for("vclock.form");

let ticks = 0;

/** Orders reads and saves within this program. */
export function tick(): number {
  return ++ticks;
}

interface Save {
  readonly value: unknown;
  /** The names of all fields in the last call that passed this value. */
  readonly passed: readonly string[];
  /** The tick at which the saving form was read; `at` is the tick at which the value was stored. */
  readonly readAt: number;
  readonly at: number;
}

/** Shared by the forms that one subscription makes for a record, one after each change. */
interface Series {
  readonly saves: Map<string, Save>;
  isDeleted: boolean;
}

export class Form {
  /** Whether the record is from a subscription, so that a row and a form may both save it. */
  isShared = false;
  readonly #opened: Seen;
  readonly #shown: Fields;
  readonly #readAt: number;
  readonly #saves = new Map<string, Save>();
  readonly #series: Series;

  /**
   * @param shown the fields as the app gets them
   * @param earlier the previous form of the same subscription
   */
  constructor({ content, versions, heads }: Stored, shown: Fields, readAt: number, earlier?: Form) {
    this.#opened = { content, versions, heads };
    // Copied, because the app may change an array in place before it saves it.
    this.#shown = omitUndefined(shown) as Fields;
    this.#readAt = readAt;
    this.#series = earlier ? earlier.#series : { saves: new Map(), isDeleted: false };
  }

  static of(record: object): Form {
    const form = (record as { [FORM]?: () => Form } | undefined)?.[FORM]?.();
    if (form !== undefined) return form;
    const hint = "A copy of a record, as from { ...record } or JSON, does not tell what was read.";
    throw new InvalidOptionError("Pass a record that a collection returned, or its id", { hint });
  }

  attachTo<R extends object>(record: R): R {
    return Object.defineProperty(record, FORM, { value: () => this });
  }

  get seen(): Seen {
    return { ...this.#opened, content: patched(this.#opened.content, this.#saved()) };
  }

  /** Whether the user has deleted the record through this form, or through one of its series. */
  get isDeleted(): boolean {
    return this.#series.isDeleted;
  }

  /** The fields that the user has changed since the last save. */
  changed(fields: Fields): Fields {
    const before = { ...this.#shown, ...this.#saved() };
    const isChanged = ([field, value]: [string, unknown]): boolean =>
      !isEqual(value, before[field]) && !this.#isBehindRow(field, fields);
    return Object.fromEntries(Object.entries(fields).filter(isChanged));
  }

  /** @param fields all that the call has passed, changed or not */
  didSave(patch: Fields, fields: Fields): void {
    this.#series.isDeleted = false;
    const passed = Object.keys(fields);
    for (const [field, save] of this.#saves)
      if (passed.includes(field) && isEqual(fields[field], save.value))
        this.#saves.set(field, { ...save, passed });
    for (const [field, value] of Object.entries(patch)) {
      const save = { value, passed, readAt: this.#readAt, at: tick() };
      this.#saves.set(field, save);
      this.#series.saves.set(field, save);
    }
  }

  didDelete(): void {
    this.#series.isDeleted = true;
  }

  /**
   * Whether a form passes the value that it opened with, after a list row has saved a newer one. A
   * save counts as a row's if it had only some of the fields that the form passes.
   */
  #isBehindRow(field: string, fields: Fields): boolean {
    const passed = this.#saves.get(field)?.passed;
    if (!this.isShared || passed === undefined) return false;
    const isPart = passed.every((name) => Object.hasOwn(fields, name));
    const isByRow = isPart && passed.length < Object.keys(fields).length;
    return isByRow && isEqual(fields[field], this.#shown[field]);
  }

  /**
   * An input that saves each keystroke gets a new record after each one. A keystroke that was saved
   * through the previous record, too late for this one to show it, counts as a save of this form.
   */
  #saved(): Fields {
    for (const [field, save] of this.#series.saves) {
      const knownAt = this.#saves.get(field)?.at ?? this.#readAt;
      if (save.readAt < this.#readAt && save.at > knownAt) this.#saves.set(field, save);
    }
    return Object.fromEntries([...this.#saves].map(([field, { value }]) => [field, value]));
  }
}
