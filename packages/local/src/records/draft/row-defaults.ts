/**
 * In react-hook-form, an input that mounts without a value takes the default with its name. The
 * defaults are the saved values. So if Ann puts a new row first, it would show the note of the row
 * that was first before. Such a default is therefore moved to a name that no input has.
 */
import { type Fields, isPlainObject, own } from "@vclock/protocol/internal";
import { childOf } from "./form-values.js";

const HIDDEN = "$vclockSaved";

/** Hides the properties of saved rows that the form's row at the same index lacks. */
export function hideDefaults(saved: unknown, ofForm: unknown, isInRow: boolean = false): unknown {
  if (ofForm === undefined) return saved;
  if (Array.isArray(saved))
    return saved.map((row: unknown, at) => hideDefaults(row, childOf(ofForm, `${at}`), true));
  if (!isPlainObject(saved)) return saved;
  const kept: [string, unknown][] = [];
  const hidden: [string, unknown][] = [];
  for (const [name, value] of Object.entries(saved)) {
    if (isInRow && own(ofForm, name) === undefined) hidden.push([name, value]);
    else kept.push([name, hideDefaults(value, own(ofForm, name), isInRow)]);
  }
  if (hidden.length > 0) kept.push([HIDDEN, Object.fromEntries(hidden)]);
  return Object.fromEntries(kept);
}

/** Puts them back, in a value that has come from the defaults, as after `resetField`. */
export function restoreDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(restoreDefaults);
  if (!isPlainObject(value)) return value;
  const { [HIDDEN]: hidden, ...kept } = value;
  const entries = Object.entries(kept).map(([name, each]) => [name, restoreDefaults(each)]);
  return { ...(Object.fromEntries(entries) as Fields), ...(hidden as Fields) };
}
