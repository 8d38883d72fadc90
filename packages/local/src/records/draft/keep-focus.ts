/**
 * When another user changes a row, react-hook-form mounts all rows of that array again. The
 * input in which this user is typing would lose the focus, and their next keystrokes with it.
 */
import { own } from "@vclock/protocol/internal";
import { isSame } from "../model/values.js";
import { childOf, namesIn, type Path } from "./form-values.js";

/**
 * Call it before the rows change. Once the focused input is replaced, it focuses the same input of
 * the same row. If that row cannot be found, it focuses none, rather than a wrong one.
 *
 * @param name of the value that changes, such as `rows`
 */
export function keepFocus(name: string, before: unknown, after: unknown): void {
  const input = globalThis.document?.activeElement as HTMLInputElement | null | undefined;
  const inputName = input?.getAttribute("name");
  if (!input || !inputName?.startsWith(`${name}.`)) return;
  const path = movedPath(inputName.slice(name.length + 1).split("."), before, after);
  if (path === undefined) return;

  // Inputs for numbers and dates have no selection.
  const { selectionStart: start, selectionEnd: end } = input;
  const parent = input.form ?? document;
  const observer = new MutationObserver(() => {
    if (document.activeElement === input) return;
    observer.disconnect();
    if (input.isConnected) return;
    const successorName = [name, ...path].join(".");
    const named = Array.from(parent.querySelectorAll<HTMLInputElement>("[name]")).filter(
      (each) => each.getAttribute("name") === successorName,
    );
    // The checkboxes of a group share their name.
    const successor = named.find(({ value }) => value === input.value) ?? named[0];
    successor?.focus();
    if (typeof start === "number") successor?.setSelectionRange(start, end);
  });
  observer.observe(parent, { childList: true, subtree: true });
}

function movedPath([step, ...rest]: Path, before: unknown, after: unknown): Path | undefined {
  if (step === undefined) return [];
  const areRows = Array.isArray(before) && Array.isArray(after);
  const moved = areRows ? findRow(Number(step), before, after)?.toString() : step;
  if (moved === undefined) return undefined;
  const inner = movedPath(rest, childOf(before, step), childOf(after, moved));
  return inner && [moved, ...inner];
}

function findRow(at: number, before: unknown[], after: unknown[]): number | undefined {
  const row = before[at];
  const isRow = (each: unknown): boolean => isSame(own(each, "id") ?? each, own(row, "id") ?? row);
  const found = isRow(after[at]) ? at : after.findIndex(isRow);
  if (found >= 0) return found;
  // A row without an id was edited in its place if it keeps a value, and no other row has changed.
  const isInPlace =
    own(row, "id") === undefined &&
    before.length === after.length &&
    before.every((each, other) => other === at || isSame(each, after[other])) &&
    namesIn(row).some((name) => isSame(own(row, name), own(after[at], name)));
  return isInPlace ? at : undefined;
}
