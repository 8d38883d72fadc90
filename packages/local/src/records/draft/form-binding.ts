/**
 * Keeps a draft and the values of a form library equal. Each side gets only the other's changes.
 */
import type { Fields } from "@vclock/protocol/internal";
import type { Draft } from "../api.js";
import { copyOf, isObject, isSame, own } from "../model/values.js";

/** The part of react-hook-form that this uses. A name is a path, such as `rows.0.text`. */
export interface LibraryForm {
  getValues(): Fields;
  setValue(name: string, value: unknown): void;
  resetDefaultValues(values: Fields): void;
  subscribe(options: {
    formState: { values: true; isDirty: true };
    callback: (event: { readonly name?: string | undefined }) => void;
  }): () => void;
}

export class FormBinding {
  readonly #form: LibraryForm;
  /** The values of each side, when they were last compared. */
  #ofDraft: Fields;
  #ofForm: Fields;
  /** Set while this class changes the form, which reports those changes too. */
  #isWriting = false;

  constructor(form: LibraryForm, values: Fields) {
    this.#form = form;
    this.#ofDraft = values;
    this.#ofForm = values;
  }

  /** @returns disconnects */
  connect(draft: Draft<Fields>): () => void {
    this.#toForm(draft);
    const stopDraft = draft.subscribe(() => this.#toForm(draft));
    const stopForm = this.#form.subscribe({
      // An input that mounts changes the values without a report, but makes the form dirty.
      formState: { values: true, isDirty: true },
      callback: ({ name }) => this.#toDraft(draft, name),
    });
    return () => {
      stopDraft();
      stopForm();
    };
  }

  /** @param name of the input that has changed; `undefined` after a reset, among others */
  #toDraft(draft: Draft<Fields>, name: string | undefined): void {
    if (this.#isWriting) return;
    const before = this.#ofForm;
    const now = copyOf(this.#form.getValues());
    if (isSame(before, now)) return;
    const [named] = name?.split(".") ?? [];
    const changed = namesIn(before, now).filter((field) => {
      const isUnchanged = field === named ? isSame : isSameOrBlank;
      return !isUnchanged(own(before, field), own(now, field));
    });
    // The draft reports each of these calls, and the form has all their values already.
    this.#isWriting = true;
    for (const field of changed) draft.set({ [field]: own(now, field) });
    const isStored = (field: string): boolean => isSame(own(now, field), own(draft.record, field));
    const isReset = name === undefined && changed.length > 0;
    if (isReset && namesIn(draft.values).every(isStored)) draft.reset();
    this.#isWriting = false;
    this.#toForm(draft);
  }

  #toForm(draft: Draft<Fields>): void {
    if (this.#isWriting) return;
    this.#isWriting = true;
    const { values, record, isDirty } = draft;
    for (const field of namesIn(this.#ofDraft, values)) {
      const value = own(values, field);
      if (!isSame(value, own(this.#ofDraft, field)))
        this.#write(field, own(this.#form.getValues(), field), value);
    }
    this.#ofDraft = values;
    this.#ofForm = copyOf(this.#form.getValues());

    // The form is dirty where it differs from its default values.
    const defaults = { ...this.#form.getValues() };
    for (const field of isDirty ? namesIn(defaults) : [])
      if (!isSame(own(values, field), own(record, field))) defaults[field] = own(record, field);
    this.#form.resetDefaultValues(defaults);
    this.#isWriting = false;
  }

  /** Sets the innermost values that differ. Setting a whole array would mount its rows again. */
  #write(name: string, shown: unknown, value: unknown): void {
    if (isSame(shown, value)) return;
    const children = childrenOf(shown, value);
    // A group of checkboxes is one input for a whole array.
    const isOneInput = Array.isArray(value) && !value.some(isObject);
    if (children === undefined || isOneInput) return this.#form.setValue(name, value);
    for (const [step, a, b] of children) this.#write(`${name}.${step}`, a, b);
  }
}

function namesIn(...objects: readonly Fields[]): string[] {
  return [...new Set(objects.flatMap((each) => Object.keys(each)))];
}

/** Pairs the items of two objects, or of two arrays of one length. */
function childrenOf(a: unknown, b: unknown): [string | number, unknown, unknown][] | undefined {
  if (isObject(a) && isObject(b))
    return namesIn(a, b).map((name) => [name, own(a, name), own(b, name)]);
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return undefined;
  return a.map((item: unknown, at) => [at, item, b[at]]);
}

/** When an input mounts, the form gives its absent field a blank value. That is not an edit. */
function isSameOrBlank(before: unknown, now: unknown): boolean {
  if (before === undefined) return isBlank(now);
  const children = childrenOf(before, now);
  return children ? children.every(([, a, b]) => isSameOrBlank(a, b)) : isSame(before, now);
}

function isBlank(value: unknown): boolean {
  if (Array.isArray(value) || isObject(value)) return Object.values(value).every(isBlank);
  return value !== 0 && !value;
}
