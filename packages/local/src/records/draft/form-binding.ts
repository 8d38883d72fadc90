/**
 * Keeps a draft and the values of react-hook-form equal. Each side gets only the other's changes.
 *
 * Not every change of the form's values is an edit. An input that mounts gives its absent field a
 * blank value, and one that loses the focus copies its text: if Bob has chosen a status that Ann's
 * `<select>` lacks, tabbing past it would erase his choice. So only reported changes count.
 *
 * Nor is every report an edit: the library also reports a whole row after a change of one input,
 * and version 7.77 reports each array that mounts. So an object or array counts only if the library
 * has replaced it, and then only where it differs from the replaced one.
 */
import { copyOf, type Fields, own } from "@vclock/protocol/internal";
import type { Draft } from "../api.js";
import { isSame } from "../model/values.js";
import { type FormEvent, FormInputs, type LibraryForm } from "./form-inputs.js";
import {
  applyChange,
  childOf,
  isContainer,
  isSameOrBlank,
  isUnparsed,
  namesIn,
  type Path,
  valueAt,
  withoutUnparsed,
  withValueAt,
} from "./form-values.js";
import { hideDefaults, restoreDefaults } from "./row-defaults.js";

export class FormBinding {
  readonly #form: LibraryForm;
  readonly #inputs: FormInputs;
  #draft: Draft<Fields>;
  /** The values of each side, when they were last compared. */
  #ofDraft: Fields;
  #ofForm: Fields = {};
  /** By field and by name: the form's own objects and arrays, which it changes in place. */
  readonly #containers = new Map<string, Map<string, unknown>>();
  /** The record as it was last stored and valid. */
  #stored: Fields;
  /** The form is dirty where it differs from these, and its `reset` returns to them. */
  #defaults: Fields = {};
  /** The value of each field before the user began to edit it. */
  readonly #unedited = new Map<string, unknown>();
  /** The rows that the user has added, until the next render. */
  readonly #newRows = new Set<unknown>();
  /** The values that a `reset` has dropped, until the next render. */
  #cancelled: Fields | undefined;
  /** Set while this class changes one side, which reports those changes too. */
  #isWriting = false;
  #watching: { unsubscribe(): void } | undefined;
  /**
   * Version 7.77 repeats its last report, with the same object of values, when its state changes.
   */
  readonly #reported = new WeakSet<object>();

  /** @param values of the draft, with which the form has started */
  constructor(form: LibraryForm, draft: Draft<Fields>, values: Fields) {
    this.#form = form;
    this.#inputs = new FormInputs(form);
    this.#draft = draft;
    this.#ofDraft = values;
    this.#stored = values;
  }

  /**
   * @returns stops following the draft. Changes of the form still reach it, because an upload can
   *   set a value while the form is hidden
   */
  connect(draft: Draft<Fields>): () => void {
    this.#draft = draft;
    this.#watching?.unsubscribe();
    // In version 7.77, `subscribe` would report a `reset` with the name of the last input.
    this.#watching = this.#form.watch((values, event) => {
      if (this.#reported.has(values)) return;
      this.#reported.add(values);
      this.#update(() => this.#toDraft(event));
    });
    // An action such as `swap` reports its values only after the render, but its state at once.
    const stateChanged = ({ name }: FormEvent): void => {
      const isRows = name !== undefined && this.#inputs.kindOf(name.split(".")) === "rows";
      this.#update(isRows ? () => this.#toDraft({ name }) : undefined);
    };
    const follow = (): void => this.#update(() => this.#toForm());
    const stops = [
      draft.subscribe(follow),
      this.#form.subscribe({ formState: { isDirty: true }, callback: stateChanged }),
    ];
    for (const field of namesIn(this.#form.getValues())) this.#noteContainers(field);
    follow();
    return () => stops.forEach((stop) => stop());
  }

  /** Does what has to wait until new inputs have mounted. */
  didRender(): void {
    if (this.#newRows.size === 0 && this.#cancelled === undefined) return;
    this.#update(() => {
      if (this.#cancelled) this.#inputs.emptyAfterReset(this.#cancelled, this.#ofDraft);
      this.#cancelled = undefined;
      // A row from `append({})` gets the values of its empty inputs, which the schema may require.
      const all = [...this.#containers.values()].flatMap((each) => Array.from(each));
      const added = all.filter(([, row]) => this.#newRows.has(row));
      this.#newRows.clear();
      for (const [name, row] of added) this.#edit(name.split("."), withoutUnparsed(row));
    });
  }

  /** Takes all that a call changes in the form as one change. It may remove fields. */
  batch(call: () => void): void {
    if (this.#isWriting) return call();
    this.#update(() => {
      const before = copyOf(this.#form.getValues());
      call();
      this.#inputs.refreshRows(before);
      this.#allToDraft({ removesFields: true });
    });
  }

  withoutBlanks(values: Fields): Fields {
    return this.#inputs.withoutBlanks(values, this.#ofDraft);
  }

  /** Runs a change of one side, and then tells the form which of its values are saved. */
  #update(change?: () => void): void {
    if (this.#isWriting) return;
    this.#isWriting = true;
    try {
      change?.();
      const now = copyOf(this.#form.getValues());
      if (change) this.#ofForm = now;
      this.#defaults = this.#savedValues(now);
      this.#form.resetDefaultValues(this.#defaults);
    } finally {
      this.#isWriting = false;
    }
  }

  /** A saved field keeps the form's value, or a blank input would make the form dirty. */
  #savedValues(now: Fields): Fields {
    const { values, record, isDirty } = this.#draft;
    this.#stored = record ?? this.#stored;
    const saved = (isDirty ? namesIn(this.#form.getValues()) : [])
      .filter((field) => !isSame(own(values, field), own(this.#stored, field)))
      .map((field) => [field, hideDefaults(own(this.#stored, field), own(now, field))]);
    return this.#inputs.withBlanks(now, { ...now, ...(Object.fromEntries(saved) as Fields) });
  }

  #toDraft({ name, type }: FormEvent): void {
    if (name === undefined) return this.#allToDraft();
    const path = name.split(".");
    if (type !== undefined) this.#inputs.keepUnoffered(path, valueAt(this.#ofDraft, path));
    const now = this.#form.getValues();
    if (type !== undefined) return this.#edit(path, valueAt(now, path));
    // Setting an object may first report a `Controller` inside it.
    const replaced = path
      .map((_, at) => path.slice(0, at + 1))
      .find((each) => ![undefined, valueAt(now, each)].includes(this.#containerAt(each)));
    if (replaced !== undefined) return this.#replace(replaced, this.#containerAt(replaced));
    if (this.#containerAt(path) !== undefined) return;
    if (this.#inputs.kindOf(path) !== "rows") this.#edit(path, valueAt(now, path));
    // `useFieldArray` gives an absent field an empty array.
    else if (namesIn(valueAt(now, path)).length > 0) this.#replace(path, []);
  }

  #replace(path: Path, before: unknown): void {
    const now = valueAt(this.#form.getValues(), path);
    const onNewRow = (row: unknown): void => void this.#newRows.add(row);
    this.#edit(path, applyChange(valueAt(this.#ofDraft, path), before, now, { onNewRow }));
  }

  #edit(path: Path, input: unknown): void {
    const [field = ""] = path;
    const before = own(this.#ofDraft, field);
    if (isSame(before, own(this.#stored, field))) this.#unedited.set(field, before);
    const unedited = this.#unedited.get(field);
    const now = this.withoutBlanks(this.#form.getValues());
    const typed = copyOf(own(withValueAt(this.#ofDraft, path, input, now), field));
    // If Ann types into the input of an absent note and erases that, the form has "" for it.
    const isEmpty = input === "" || isUnparsed(input);
    const isErased = isEmpty && !isSame(before, unedited) && isSameOrBlank(unedited, typed);
    const value = isErased ? unedited : typed;
    this.#draft.set({ [field]: restoreDefaults(value) });
    this.#ofDraft = { ...this.#ofDraft, [field]: value };
    this.#noteContainers(field);
    // Once her edit is gone, the draft may show a value of Bob's. She must see it before she types.
    this.#toForm();
  }

  #allToDraft({ removesFields = false } = {}): void {
    const now = copyOf(this.#form.getValues());
    const changed = namesIn(this.#ofForm, now).filter(
      (field) => !isSameOrBlank(own(this.#ofForm, field), own(now, field)),
    );
    // If Bob has made the same edit as Ann, her `reset` changes no value, but must drop her edit.
    const isReset =
      changed.length > 0
        ? isSameOrBlank(this.#defaults, now)
        : this.#draft.isDirty && isSame(this.#defaults, now);
    if (isReset) {
      this.#cancelled = this.#ofDraft;
      // The form is reset already, so the guard against cleanups must not ignore this call.
      this.#draft.reset.call(undefined);
    } else
      for (const field of changed) {
        const before = this.#containerAt([field]) ?? own(this.#ofForm, field);
        const how = { keepsMissing: !removesFields || own(now, field) !== undefined };
        const value = applyChange(own(this.#ofDraft, field), before, own(now, field), how);
        this.#draft.set({ [field]: restoreDefaults(value) });
      }
    const shown = this.#inputs.withoutBlanks(now, this.#draft.values);
    for (const field of changed) this.#ofDraft = { ...this.#ofDraft, [field]: own(shown, field) };
    for (const field of namesIn(this.#ofForm, now)) this.#noteContainers(field);
    this.#toForm();
  }

  #toForm(): void {
    const { values } = this.#draft;
    const shown = this.#ofDraft;
    this.#ofDraft = values;
    for (const field of namesIn(shown, values)) {
      if (isSame(own(values, field), own(shown, field))) continue;
      this.#inputs.write([field], own(shown, field), own(values, field));
      this.#noteContainers(field);
    }
  }

  #containerAt(path: Path): unknown {
    return this.#containers.get(path[0] as string)?.get(path.join("."));
  }

  #noteContainers(field: string): void {
    const found = new Map<string, unknown>();
    const visit = (name: string, value: unknown): void => {
      if (isContainer(value)) found.set(name, value);
      for (const step of namesIn(value)) visit(`${name}.${step}`, childOf(value, step));
    };
    visit(field, own(this.#form.getValues(), field));
    this.#containers.set(field, found);
  }
}
