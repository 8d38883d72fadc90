/**
 * Finds which item of an edited list was which. An app passes a whole new list, so nothing says
 * that `{ text: "milk", done: true }` is the earlier `{ text: "milk", done: false }`.
 *
 * An item is recognised by its `id`. Without one, it is recognised by
 *
 * 1. its position, if nothing was added, removed or moved;
 * 2. its unchanged value;
 * 3. its texts, if no other item has these, as when Ann ticks an item and it moves to the end.
 *
 * @see SPEC.md C-8
 */
import { isPlainObject, own } from "@vclock/protocol/internal";
import { isSame } from "./values.js";

type Items = readonly unknown[];

/** For each edited item, its earlier position; `undefined` if it is new, or may be. */
export function findOrigins(edited: Items, earlier: Items): (number | undefined)[] {
  if (isEditedInPlace(edited, earlier)) return [...edited.keys()];
  const gone = new Set(earlier.keys());
  const origins = edited.map((item) => {
    for (const at of gone) if (isSameItem(item, earlier[at]) && gone.delete(at)) return at;
    return undefined;
  });
  const changed = edited.filter((_, at) => origins[at] === undefined);
  const findByTexts = (item: unknown): number | undefined => {
    if (Object.keys(textsOf(item)).length === 0) return undefined;
    const candidates = [...gone].filter((at) => hasSameTexts(item, earlier[at]));
    const rivals = changed.filter((each) => hasSameTexts(item, each));
    return candidates.length === 1 && rivals.length === 1 ? candidates[0] : undefined;
  };
  return origins.map((origin, at) => origin ?? findByTexts(edited[at]));
}

export function isSameItem(a: unknown, b: unknown): boolean {
  return isSame(own(a, "id") ?? a, own(b, "id") ?? b);
}

/** Any items may be ticked, but only one may be renamed. Two new texts may be a new list. */
function isEditedInPlace(edited: Items, earlier: Items): boolean {
  if (edited.length !== earlier.length) return false;
  const changed = [...edited.keys()].filter((at) => !isSameItem(edited[at], earlier[at]));
  const renamed = changed.filter((at) => !hasSameTexts(edited[at], earlier[at]));
  if (renamed.length > 1 || renamed.some((at) => !keepsText(edited[at], earlier[at]))) return false;
  const hasMoved = (at: number): boolean =>
    changed.some((from) => isSame(edited[at], earlier[from]));
  return changed.every((at) => own(earlier[at], "id") === undefined && !hasMoved(at));
}

/** Only one of them may have some texts, such as the name of the user who has ticked the item. */
function hasSameTexts(a: unknown, b: unknown): boolean {
  if (own(a, "id") !== undefined || own(b, "id") !== undefined) return false;
  const ofA = textsOf(a);
  const ofB = textsOf(b);
  const common = Object.keys(ofA).filter((name) => Object.hasOwn(ofB, name));
  if (common.length > 0) return common.every((name) => ofA[name] === ofB[name]);
  return isSame(ofA, ofB) && sharesValue(a, b);
}

/** "oat milk" is an edit of "milk". "eggs" may be a new item, even if both have `done: false`. */
function keepsText(edited: unknown, earlier: unknown): boolean {
  const before = textsOf(earlier);
  return Object.entries(textsOf(edited)).some(([name, text]) => {
    const old = own(before, name);
    return typeof old === "string" && isMostlySame(text, old);
  });
}

/** Whether more than half of the shorter text is also at the start or the end of the other. */
function isMostlySame(a: string, b: string): boolean {
  const length = Math.min(a.length, b.length);
  let start = 0;
  let end = 0;
  while (start < length && a[start] === b[start]) start++;
  while (end < length && a.at(-1 - end) === b.at(-1 - end)) end++;
  return start + end > length / 2;
}

function textsOf(item: unknown): Record<string, string> {
  const entries = Object.entries(isPlainObject(item) ? item : {});
  return Object.fromEntries(
    entries.flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : [])),
  );
}

function sharesValue(a: unknown, b: unknown): boolean {
  return isPlainObject(a) && Object.entries(a).some(([name, value]) => isSame(value, own(b, name)));
}
