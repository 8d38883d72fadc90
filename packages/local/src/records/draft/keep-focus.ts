/**
 * When another user adds or removes a row, react-hook-form mounts all rows of that array again. The
 * input in which this user is typing would lose the focus, and their next keystrokes with it.
 */
import { isSame } from "../model/values.js";

/**
 * Call it before the rows change. Once the focused input is replaced, it focuses the same input of
 * the same row. If that row has changed or is gone, it focuses none, rather than a wrong one.
 *
 * @param name of the array, such as `rows`
 */
export function keepFocus(
  name: string,
  before: readonly unknown[],
  after: readonly unknown[],
): void {
  const input = globalThis.document?.activeElement as HTMLInputElement | null | undefined;
  const inputName = input?.getAttribute("name");
  if (!input || !inputName?.startsWith(`${name}.`)) return;
  const [index, ...rest] = inputName.slice(name.length + 1).split(".");
  const row = before[Number(index)];
  const at = isSame(after[Number(index)], row)
    ? Number(index)
    : after.findIndex((each) => isSame(each, row));
  if (at < 0) return;

  const parent = input.form ?? document;
  const observer = new MutationObserver(() => {
    if (document.activeElement === input) return;
    observer.disconnect();
    if (input.isConnected) return;
    const selector = `[name="${CSS.escape([name, at, ...rest].join("."))}"]`;
    const successor = parent.querySelector<HTMLInputElement>(selector);
    successor?.focus();
    // Inputs for numbers and dates have no selection.
    const { selectionStart: start, selectionEnd: end } = input;
    if (typeof start === "number") successor?.setSelectionRange(start, end);
  });
  observer.observe(parent, { childList: true, subtree: true });
}
