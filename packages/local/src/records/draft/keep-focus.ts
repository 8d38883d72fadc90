/**
 * When another user changes a row, react-hook-form mounts all rows of that array again. The
 * input in which this user is typing would lose the focus, and their next keystrokes with it.
 */
import { isSame } from "../model/values.js";
import { movedPath } from "./find-row.js";
import { valueAt } from "./form-values.js";
import { hidesText, placeCaret, readText, writeText } from "./input-text.js";

/** Whether mounting the rows again could lose what the user is typing in one. */
export function needsSameInput(name: string): boolean {
  const input = focusedInputIn(name);
  return input !== undefined && hidesText(input);
}

/**
 * Call it before the rows change. Once the focused input is replaced, it focuses the same input of
 * the same row. If that row cannot be found, it focuses none, rather than a wrong one.
 *
 * @param name of the value that changes, such as `rows`
 */
export function keepFocus(name: string, before: unknown, after: unknown): void {
  const input = focusedInputIn(name);
  if (input === undefined) return;
  const oldPath = (input.getAttribute("name") as string).slice(name.length + 1).split(".");
  const path = movedPath(oldPath, before, after);
  if (path === undefined) return;

  const typed = readText(input);
  const keepsValue = isSame(valueAt(before, oldPath), valueAt(after, path));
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
    if (typed === undefined || successor !== document.activeElement) return;
    if (keepsValue) writeText(successor, typed);
    placeCaret(successor, typed);
  });
  observer.observe(parent, { childList: true, subtree: true });
}

function focusedInputIn(name: string): HTMLInputElement | undefined {
  const input = globalThis.document?.activeElement as HTMLInputElement | null | undefined;
  return input?.getAttribute("name")?.startsWith(`${name}.`) ? input : undefined;
}
