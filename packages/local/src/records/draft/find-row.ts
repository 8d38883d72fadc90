/**
 * Finds a row again after another user has changed its array, so that the focus, an error or a
 * typed space can follow it. In doubt it finds none, rather than a wrong one.
 */
import { own } from "@vclock/protocol/internal";
import { isSameItem } from "../model/list-items.js";
import { isSame } from "../model/values.js";
import { childOf, namesIn, type Path } from "./form-values.js";

/** Where the value at a path is afterwards. */
export function movedPath(
  [step, ...rest]: Path,
  before: unknown,
  after: unknown,
): Path | undefined {
  if (step === undefined) return [];
  const areRows = Array.isArray(before) && Array.isArray(after);
  const moved = areRows ? findRow(Number(step), before, after)?.toString() : step;
  if (moved === undefined) return undefined;
  const inner = movedPath(rest, childOf(before, step), childOf(after, moved));
  return inner && [moved, ...inner];
}

export function findRow(at: number, before: unknown[], after: unknown[]): number | undefined {
  const row = before[at];
  if (isSameItem(after[at], row)) return at;
  const changed = [...after.keys()].filter((each) => !isSame(before[each], after[each]));
  const found = changed.find((each) => isSameItem(after[each], row));
  if (found !== undefined || own(row, "id") !== undefined) return found;

  // If Bob doubles all quantities, the texts still tell the rows apart.
  const texts = namesIn(row).filter((name) => typeof own(row, name) === "string");
  const hasTexts = (each: unknown): boolean =>
    texts.every((name) => own(each, name) === own(row, name));
  const isUnique = [before, after].every((rows) => rows.filter(hasTexts).length === 1);
  if (texts.length > 0 && isUnique) return after.findIndex(hasTexts);

  // It was edited in its place if it keeps more values there than any move would explain.
  const kept = countShared(row, after[at]);
  const mayHaveMoved = (other: number): boolean =>
    other !== at &&
    (countShared(row, after[other]) >= kept || countShared(before[other], after[at]) >= kept);
  return before.length === after.length && kept > 0 && !changed.some(mayHaveMoved) ? at : undefined;
}

function countShared(a: unknown, b: unknown): number {
  return namesIn(a).filter((name) => isSame(childOf(a, name), childOf(b, name))).length;
}
