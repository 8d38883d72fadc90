/**
 * Keeps a draft and the values of react-hook-form equal. Each side gets only the other's changes.
 *
 * Not every change of the form's values is an edit. An input that mounts gives its absent field a
 * blank value, and one that loses the focus copies its text: if Bob has chosen a status that Ann's
 * `<select>` lacks, tabbing past it would erase his choice. So only reported changes count.
 */
import { copyOf, type Fields, isPlainObject, own } from "@vclock/protocol/internal";
import type { Draft } from "../api.js";
import { isSame } from "../model/values.js";
import { keepFocus } from "./keep-focus.js";

/** The part of react-hook-form that this uses. A name is a path, such as `rows.0.text`. */
export interface LibraryForm {
  getValues(): Fields;
  setValue(name: string, value: unknown): void;
  resetDefaultValues(values: Fields): void;
  subscribe(options: {
    formState: { values: true } | { isDirty: true };
    callback: (event: { readonly name?: string | undefined }) => void;
  }): () => void;
}

/** The library would read a key with one of these as a path. */
const SEPARATOR = /[.[\]'"|]/;

export class FormBinding {
  readonly #form: LibraryForm;
  /** The values of each side, when they were last compared. */
  #ofDraft: Fields;
  #ofForm: Fields = {};
  /** The record as it was last stored and valid. */
  #stored: Fields;
  /** The form is dirty where it differs from these, and its `reset` returns to them. */
  #defaults: Fields = {};
  /** The value of each field before the user began to edit it. */
  readonly #unedited = new Map<string, unknown>();
  /** Set while this class changes one side, which reports those changes too. */
  #isWriting = false;
  #stopValues: (() => void) | undefined;

  constructor(form: LibraryForm, values: Fields) {
    this.#form = form;
    this.#ofDraft = values;
    this.#stored = values;
  }

  /**
   * @returns stops following the draft. Changes of the form still reach it, because an upload can
   *   set a value while the form is hidden
   */
  connect(draft: Draft<Fields>): () => void {
    this.#stopValues?.();
    this.#stopValues = this.#form.subscribe({
      formState: { values: true },
      callback: ({ name }) => this.#update(draft, () => this.#toDraft(draft, name)),
    });
    const follow = (): void => this.#update(draft, () => this.#toForm(draft));
    const stops = [
      draft.subscribe(follow),
      // The blank value of an input that mounts must not make the form dirty.
      this.#form.subscribe({ formState: { isDirty: true }, callback: () => this.#update(draft) }),
    ];
    follow();
    return () => stops.forEach((stop) => stop());
  }

  /** Runs a change of one side, and then tells the form which of its values are saved. */
  #update(draft: Draft<Fields>, change?: () => void): void {
    if (this.#isWriting) return;
    this.#isWriting = true;
    try {
      change?.();
      const now = copyOf(this.#form.getValues());
      if (change) this.#ofForm = now;
      const { values, record, isDirty } = draft;
      this.#stored = record ?? this.#stored;
      const saved = (isDirty ? namesIn(now) : [])
        .filter((field) => !isSame(own(values, field), own(this.#stored, field)))
        .map((field) => [field, own(this.#stored, field)]);
      this.#defaults = { ...now, ...(Object.fromEntries(saved) as Fields) };
      this.#form.resetDefaultValues(this.#defaults);
    } finally {
      this.#isWriting = false;
    }
  }

  /** @param name of the input that has changed; `undefined` after a `reset`, among others */
  #toDraft(draft: Draft<Fields>, name: string | undefined): void {
    const now = copyOf(this.#form.getValues());
    if (name !== undefined) return this.#inputToDraft(draft, name.split("."), now);
    const changed = namesIn(this.#ofForm, now).filter(
      (field) => !isSameOrBlank(own(this.#ofForm, field), own(now, field)),
    );
    if (changed.length === 0) return;
    if (isSameOrBlank(this.#defaults, now)) draft.reset();
    else
      for (const field of changed)
        draft.set({ [field]: completed(own(now, field), own(draft.values, field)) });
    for (const field of changed) this.#write(field, own(now, field), own(draft.values, field));
    this.#toForm(draft);
  }

  #inputToDraft(draft: Draft<Fields>, path: readonly string[], now: Fields): void {
    const [field = ""] = path;
    const before = own(draft.values, field);
    if (isSame(before, own(this.#stored, field))) this.#unedited.set(field, before);
    const unedited = this.#unedited.get(field);
    const typed = own(withPath(draft.values, now, path), field);
    // If Ann types into the input of an absent note and erases that, the form has "" for it.
    const isErased =
      isEmptyInput(now, path) && !isSame(before, unedited) && isSameOrBlank(unedited, typed);
    const value = isErased ? unedited : typed;
    draft.set({ [field]: value });
    this.#ofDraft = { ...this.#ofDraft, [field]: value };
    // Once her edit is gone, the draft may show a value of Bob's. She must see it before she types.
    this.#toForm(draft);
  }

  #toForm({ values }: Draft<Fields>): void {
    for (const field of namesIn(this.#ofDraft, values)) {
      const value = own(values, field);
      if (!isSame(value, own(this.#ofDraft, field)) && !SEPARATOR.test(field))
        this.#write(field, own(this.#form.getValues(), field), value);
    }
    this.#ofDraft = values;
  }

  /** Sets the innermost values that differ. Setting a whole array would mount its rows again. */
  #write(name: string, shown: unknown, value: unknown): void {
    if (isSame(shown, value)) return;
    const children = childrenOf(shown, value);
    if (!children && Array.isArray(shown) && Array.isArray(value)) keepFocus(name, shown, value);
    // A group of checkboxes is one input for a whole array.
    const isOneInput = Array.isArray(value) && !value.some(isPlainObject);
    if (children === undefined || isOneInput || children.some(([step]) => SEPARATOR.test(step)))
      return this.#form.setValue(name, value);
    for (const [step, a, b] of children) this.#write(`${name}.${step}`, a, b);
  }
}

function namesIn(...objects: readonly Fields[]): string[] {
  return [...new Set(objects.flatMap((each) => Object.keys(each)))];
}

/** Pairs the items of two objects, or of two arrays of one length. */
function childrenOf(a: unknown, b: unknown): [string, unknown, unknown][] | undefined {
  if (isPlainObject(a) && isPlainObject(b))
    return namesIn(a, b).map((name) => [name, own(a, name), own(b, name)]);
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return undefined;
  return a.map((item: unknown, at) => [`${at}`, item, b[at]]);
}

/** Combines each pair of children. If the two have different shapes, the result is `ofForm`. */
function combine(
  ofForm: unknown,
  ofDraft: unknown,
  child: (step: string, ofForm: unknown, ofDraft: unknown) => unknown,
): unknown {
  const entries = childrenOf(ofForm, ofDraft)?.map((each) => [each[0], child(...each)] as const);
  if (entries === undefined) return ofForm;
  return Array.isArray(ofForm) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

/** The draft's value, with what the form has at one path. */
function withPath(ofDraft: unknown, ofForm: unknown, [first, ...rest]: readonly string[]): unknown {
  if (first === undefined) return ofForm;
  return combine(ofForm, ofDraft, (step, a, b) => (step === first ? withPath(b, a, rest) : b));
}

/** A submit leaves out disabled inputs, so `reset(data)` must not remove what its data lacks. */
function completed(ofForm: unknown, ofDraft: unknown): unknown {
  return ofForm === undefined ? ofDraft : combine(ofForm, ofDraft, (_, a, b) => completed(a, b));
}

function isSameOrBlank(before: unknown, now: unknown): boolean {
  if (before === undefined) return isBlank(now);
  const children = childrenOf(before, now);
  return children ? children.every(([, a, b]) => isSameOrBlank(a, b)) : isSame(before, now);
}

/** An empty number input has `NaN`. */
function isEmptyInput(values: Fields, path: readonly string[]): boolean {
  const value = path.reduce<unknown>((parent, step) => Reflect.get(Object(parent), step), values);
  return value === "" || Number.isNaN(value);
}

function isBlank(value: unknown): boolean {
  if (Array.isArray(value) || isPlainObject(value)) return Object.values(value).every(isBlank);
  // An empty input with `valueAsDate` has an invalid date.
  return value instanceof Date ? Number.isNaN(value.getTime()) : value !== 0 && !value;
}
