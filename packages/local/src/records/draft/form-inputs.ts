/**
 * Shows a value in the inputs of react-hook-form. Its `setValue` alone leaves old values on screen:
 *
 * - Setting an object skips the inputs of the properties that it lacks.
 * - Setting a part of a row does not update the `fields` of `useFieldArray`, and so its labels.
 * - For `undefined`, a `Controller` shows the value that it had when it mounted.
 */
import { copyOf, type Fields, isPlainObject } from "@vclock/protocol/internal";
import { isSame } from "../model/values.js";
import { findRow, movedPath } from "./find-row.js";
import {
  childOf,
  isBlank,
  isContainer,
  namesIn,
  type Path,
  valueAt,
  withValueAt,
} from "./form-values.js";
import { keepFocus, needsSameInput } from "./keep-focus.js";

export interface FormEvent {
  /** A path, such as `rows.0.text`; `undefined` after a `reset`, among others. */
  readonly name?: string | undefined;
  /** Only the event of an input has one. */
  readonly type?: string | undefined;
}

/** The part of react-hook-form that the adapter uses. */
export interface LibraryForm {
  /** Only read. No method of the library says which kind of input a name has. */
  readonly control: {
    readonly _fields: object;
    readonly _names: { readonly array: ReadonlySet<string> };
  };
  getValues(): Fields;
  setValue(name: string, value: unknown): void;
  getFieldState(name: string): { readonly error?: unknown };
  setError(name: string, error: object): void;
  clearErrors(name: string): void;
  resetDefaultValues(values: Fields): void;
  watch(callback: (values: object, event: FormEvent) => void): { unsubscribe(): void };
  subscribe(options: {
    formState: { isDirty: true };
    callback: (event: FormEvent) => void;
  }): () => void;
}

interface Input {
  readonly path: Path;
  readonly kind: "rows" | "element" | "controlled";
  readonly shown: unknown;
  readonly value: unknown;
}

/** The library would read a key with one of these as a path. */
const SEPARATOR = /[.[\]'"|]/;

export class FormInputs {
  readonly #form: LibraryForm;
  /** By name: the blanks that controlled inputs have got in place of `undefined`. */
  readonly #blanked = new Map<string, unknown>();

  constructor(form: LibraryForm) {
    this.#form = form;
  }

  kindOf(path: Path): Input["kind"] | undefined {
    const { _fields: fields, _names: names } = this.#form.control;
    if (names.array.has(path.join("."))) return "rows";
    const input = valueAt(fields, [...path, "_f", "ref"]) as { type?: string } | undefined;
    if (input === undefined) return undefined;
    return input.type ? "element" : "controlled";
  }

  /** Leaves alone the inputs whose value stays, because one may have half a number. */
  write(path: Path, shown: unknown, value: unknown): void {
    if (isSame(shown, value) || path.some((step) => SEPARATOR.test(step))) return;
    const steps = namesIn(shown, value);
    const isGroup = isPlainObject(shown) && isPlainObject(value) && !this.kindOf(path);
    const staysMounted =
      !isGroup && needsSameInput(path.join(".")) && this.#changesOnlyInputs(path, shown, value);
    if ((isGroup || staysMounted) && !steps.some((step) => SEPARATOR.test(step))) {
      for (const step of steps)
        this.write([...path, step], childOf(shown, step), childOf(value, step));
      return;
    }
    keepFocus(path.join("."), shown, value);
    this.#moveErrors(path, shown, value);
    const inputs = this.#changedInputs(path, shown, value);
    // These come first, because emptying one would create a removed object again.
    for (const input of inputs) if (input.kind === "element") this.#set(input.path, input.value);
    if (!this.kindOf(path)) this.#set(path, value);
    for (const input of inputs) {
      if (input.kind === "rows") this.#set(input.path, input.value ?? []);
      if (input.kind === "controlled") this.#set(input.path, this.#valueOrBlank(input));
    }
    // Setting an object has dropped the earlier blanks inside it.
    for (const [name, blank] of this.#blanked) {
      const inner = name.split(".");
      if (!name.startsWith(`${path.join(".")}.`)) continue;
      if (valueAt(this.#form.getValues(), inner) === undefined) this.#set(inner, blank);
    }
  }

  /** In version 7.77, `setValues` does not update the `fields` of `useFieldArray`. */
  refreshRows(before: Fields): void {
    for (const { path, kind, value } of this.#changedInputs([], before, this.#form.getValues()))
      if (kind === "rows" && value !== undefined) this.#set(path, value);
  }

  /** A group of checkboxes reports only its ticked boxes. This puts the other members back. */
  keepUnoffered(path: Path, shown: unknown): void {
    const refs = valueAt(this.#form.control._fields, [...path, "_f", "refs"]) ?? [];
    const offered = (refs as HTMLInputElement[])
      .filter((box) => box.type === "checkbox" && box.isConnected && !box.disabled)
      .map((box) => box.value);
    if (offered.length === 0 || !Array.isArray(shown)) return;
    const ticked = [valueAt(this.#form.getValues(), path) || []].flat();
    const others = shown.filter(
      (each) => !offered.includes(String(each)) && !ticked.includes(each),
    );
    if (others.length > 0) this.#set(path, [...ticked, ...others]);
  }

  /**
   * A `reset` empties the inputs of absent values without React noticing. If Ann ticks a box,
   * cancels, and ticks it again, React would report no change.
   */
  emptyAfterReset(before: Fields, now: Fields): void {
    for (const { path, kind, value } of this.#changedInputs([], before, now))
      if (
        kind === "element" &&
        value === undefined &&
        valueAt(this.#form.getValues(), path.slice(0, -1))
      )
        this.#set(path, undefined);
  }

  /** The saved values, with a blank for each controlled input that a `reset` must empty. */
  withBlanks(shown: Fields, saved: Fields): Fields {
    let values = saved;
    for (const input of this.#changedInputs([], shown, saved))
      if (input.kind === "controlled" && input.value === undefined && !this.#isInRow(input.path))
        values = withValueAt(values, input.path, this.#valueOrBlank(input)) as Fields;
    return values;
  }

  /**
   * The form's values without those blanks, which the schema of an optional number would refuse.
   */
  withoutBlanks(ofForm: Fields, ofDraft: Fields): Fields {
    let values = ofForm;
    for (const name of this.#blanked.keys()) {
      const path = name.split(".");
      const value = valueAt(values, path);
      if (value !== undefined && isBlank(value) && valueAt(ofDraft, path) === undefined)
        values = withValueAt(values, path, undefined) as Fields;
    }
    return values;
  }

  /** Whether no row has moved, and an input can show each new value. */
  #changesOnlyInputs(path: Path, shown: unknown, value: unknown): boolean {
    const kind = this.kindOf(path);
    if (isSame(shown, value) || kind === "element") return true;
    if (kind === "controlled") return value !== undefined;
    if (!isContainer(shown) || !isContainer(value)) return false;
    if (Array.isArray(shown) && Array.isArray(value)) {
      const hasMoved = shown.some((_, at) => findRow(at, shown, value) !== at);
      if (hasMoved || shown.length !== value.length) return false;
    }
    return namesIn(shown, value).every((step) =>
      this.#changesOnlyInputs([...path, step], childOf(shown, step), childOf(value, step)),
    );
  }

  /** The library keeps the error of a row by its index. */
  #moveErrors(path: Path, shown: unknown, value: unknown): void {
    const nameOf = (inner: Path): string => [...path, ...inner].join(".");
    const moves = listErrors(this.#form.getFieldState(nameOf([])).error, [])
      .map(([from, error]) => ({ from, to: movedPath(from, shown, value), error }))
      .filter(({ from, to }) => !isSame(from, to));
    for (const { from } of moves) this.#form.clearErrors(nameOf(from));
    for (const { to, error } of moves) if (to) this.#form.setError(nameOf(to), error);
  }

  #isInRow(path: Path): boolean {
    return path.some((_, at) => this.kindOf(path.slice(0, at)) === "rows");
  }

  /** Outer ones first. Those of removed rows are left out, because they are about to unmount. */
  #changedInputs(path: Path, shown: unknown, value: unknown): Input[] {
    if (isSame(shown, value)) return [];
    const kind = this.kindOf(path);
    const steps = Array.isArray(shown) ? namesIn(value) : namesIn(shown, value);
    const inner = steps.flatMap((step) =>
      this.#changedInputs([...path, step], childOf(shown, step), childOf(value, step)),
    );
    return kind ? [{ path, kind, shown, value }, ...inner] : inner;
  }

  #valueOrBlank({ path, shown, value }: Input): unknown {
    // Rows mount again, so their inputs have no earlier value.
    if (value !== undefined || this.#isInRow(path)) return value;
    this.#blanked.set(path.join("."), blankLike(shown));
    return blankLike(shown);
  }

  #set(path: Path, value: unknown): void {
    this.#form.setValue(path.join("."), copyOf(value));
  }
}

function listErrors(tree: unknown, path: Path): [Path, object][] {
  const isError = ["type", "message"].some((name) => typeof childOf(tree, name) === "string");
  if (isError) return [[path, tree as object]];
  return namesIn(tree).flatMap((step) => listErrors(childOf(tree, step), [...path, step]));
}

function blankLike(value: unknown): unknown {
  if (typeof value === "string") return "";
  if (typeof value === "boolean") return false;
  return Array.isArray(value) ? [] : null;
}
