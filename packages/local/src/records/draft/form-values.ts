/**
 * Compares the values of a form with those of its draft. They differ even without an edit: the form
 * has `""` or `NaN` for each empty input, where the draft has nothing.
 */
import { type Fields, isPlainObject, own } from "@vclock/protocol/internal";
import { isSame } from "../model/values.js";

/** Such as `["rows", "0", "text"]`. */
export type Path = readonly string[];

export function isContainer(value: unknown): value is Fields | unknown[] {
  return Array.isArray(value) || isPlainObject(value);
}

export function namesIn(...values: readonly unknown[]): string[] {
  return [...new Set(values.filter(isContainer).flatMap((each) => Object.keys(each)))];
}

export function childOf(parent: unknown, step: string): unknown {
  return Array.isArray(parent) ? parent[Number(step)] : own(parent, step);
}

export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce(childOf, root);
}

/** @param ofForm supplies the objects on the path that `root` lacks */
export function withValueAt(root: unknown, path: Path, value: unknown, ofForm?: unknown): unknown {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  const parent = isContainer(root) ? root : withoutUnparsed(ofForm);
  const child = withValueAt(childOf(parent, step), rest, value, childOf(ofForm, step));
  return Object.assign(Array.isArray(parent) ? [...parent] : { ...(parent as Fields) }, {
    [step]: child,
  });
}

interface Replacement {
  /** A submit leaves out disabled inputs, so `reset(data)` must not remove what its data lacks. */
  readonly keepsMissing?: boolean;
  readonly onNewRow?: (row: unknown) => void;
}

/**
 * Changes the draft's value as the form's has changed. A row that has only moved stays as it is.
 */
export function applyChange(
  ofDraft: unknown,
  before: unknown,
  now: unknown,
  how: Replacement,
): unknown {
  if (now === undefined && how.keepsMissing) return ofDraft;
  if (Array.isArray(now) && Array.isArray(before) && now.length > 0)
    return originsOf(before, now, how).map((from, at) => {
      const row = childOf(ofDraft, `${from}`);
      if (row !== undefined) return applyChange(row, before[from], now[at], how);
      how.onNewRow?.(now[at]);
      return withoutUnparsed(now[at]);
    });
  if (isSame(before, now)) return ofDraft;
  if (![ofDraft, before, now].every(isPlainObject)) return withoutUnparsed(now);
  const changed = (name: string): unknown =>
    applyChange(own(ofDraft, name), own(before, name), own(now, name), how);
  return Object.fromEntries(namesIn(ofDraft, now).map((name) => [name, changed(name)]));
}

/**
 * The earlier index of each row, or -1. Actions such as `swap` keep the objects of the rows,
 * `setValue` copies them, and `update` changes one in its place.
 */
function originsOf(
  before: readonly unknown[],
  now: readonly unknown[],
  how: Replacement,
): number[] {
  const origins = now.map(() => -1);
  const free = new Set(before.keys());
  const match = (fits: (from: number, at: number) => boolean): void => {
    for (const at of now.keys()) {
      const from = origins[at] === -1 ? [...free].find((each) => fits(each, at)) : undefined;
      if (from === undefined) continue;
      origins[at] = from;
      free.delete(from);
    }
  };
  match((from, at) => before[from] === now[at]);
  match((from, at) => isSame(before[from], now[at]));
  if (before.length !== now.length) return origins;
  // A new row must not be completed with the values of the row that had its place.
  match((from, at) => from === at && !(how.keepsMissing && isOtherRow(before[from], now[at])));
  return origins;
}

/**
 * Rows without ids count as different if a text and at least half of their common fields differ.
 * A resolver may have trimmed or converted the values of the same row.
 */
function isOtherRow(before: unknown, now: unknown): boolean {
  const pair = (name: string): unknown[] => [own(before, name), own(now, name)];
  const names = namesIn(now).filter((name) => !pair(name).some(isBlank));
  if (names.includes("id")) return !isSame(own(before, "id"), own(now, "id"));
  const plain = (value: unknown): unknown =>
    typeof value === "string" ? value.trim().toLowerCase() : value;
  const changed = names.map(pair).filter(([a, b]) => !isSame(plain(a), plain(b)));
  const hasOtherText = changed.some((values) => values.every((each) => typeof each === "string"));
  return hasOtherText && changed.length * 2 >= names.length;
}

export function isSameOrBlank(before: unknown, now: unknown): boolean {
  if (before === undefined) return isBlank(now);
  const haveOneShape = Array.isArray(before)
    ? Array.isArray(now) && now.length === before.length
    : isPlainObject(before) && isPlainObject(now);
  if (!haveOneShape) return isSame(before, now);
  return namesIn(before, now).every((step) =>
    isSameOrBlank(childOf(before, step), childOf(now, step)),
  );
}

export function isBlank(value: unknown): boolean {
  if (isContainer(value)) return Object.values(value).every(isBlank);
  return isUnparsed(value) || (value !== 0 && !value);
}

/** What an empty input has with `valueAsNumber` or `valueAsDate`. */
export function isUnparsed(value: unknown): boolean {
  return Number.isNaN(value instanceof Date ? value.getTime() : value);
}

export function withoutUnparsed(value: unknown): unknown {
  if (!isPlainObject(value)) return value;
  const parsed = Object.entries(value).filter(([, each]) => !isUnparsed(each));
  return Object.fromEntries(parsed.map(([name, each]) => [name, withoutUnparsed(each)]));
}
