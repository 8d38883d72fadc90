/**
 * Carries the text and the caret of an input to the one that replaces it. The form's value is not
 * enough: it is 1 when Ann has typed "1.", and her next 5 would make 15.
 *
 * Inputs for numbers and emails hide their text and caret, and a number input refuses "1." as its
 * `value`. So these are read through the page's selection, and typed again.
 */

export interface InputText {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const DATE_TYPES = new Set(["date", "time", "datetime-local", "month", "week"]);
const CARETLESS_TYPES = new Set(["number", "email"]);

/** No browser lets a script read half a date. Firefox also hides half a number. */
export function hidesText(input: HTMLInputElement): boolean {
  if (DATE_TYPES.has(input.type)) return true;
  return CARETLESS_TYPES.has(input.type) && input.value !== "" && readText(input) === undefined;
}

/** @param input has the focus */
export function readText(input: HTMLInputElement): InputText | undefined {
  const { value, selectionStart, selectionEnd } = input;
  if (typeof selectionStart === "number")
    return { text: value, start: selectionStart, end: selectionEnd ?? selectionStart };
  const selection = document.getSelection();
  if (!CARETLESS_TYPES.has(input.type) || !selection?.modify) return undefined;
  const { length } = selection.toString();
  if (length > 0) selection.modify("move", "backward", "character");
  selection.modify("extend", "backward", "lineboundary");
  const start = selection.toString().length;
  selection.modify("move", "backward", "lineboundary");
  selection.modify("extend", "forward", "lineboundary");
  const found = { text: selection.toString(), start, end: start + length };
  placeCaret(input, found);
  return found.text === "" ? undefined : found;
}

/**
 * Only changes how the value is spelled, because another user or a reset may have replaced it.
 *
 * @param input has the focus
 */
export function writeText(input: HTMLInputElement, { text }: InputText): void {
  if (input.value === text || parse(input.value) !== parse(text)) return;
  if (typeof input.selectionStart === "number") {
    input.value = text;
    return;
  }
  // The form must not take this for an edit.
  const hide = (event: Event): void => event.stopPropagation();
  input.addEventListener("input", hide);
  input.select();
  document.execCommand("insertText", false, text);
  input.removeEventListener("input", hide);
}

/** @param input has the focus */
export function placeCaret(input: HTMLInputElement, { start, end }: InputText): void {
  if (typeof input.selectionStart === "number") return input.setSelectionRange(start, end);
  const selection = document.getSelection();
  selection?.modify("move", "backward", "lineboundary");
  for (let at = 0; at < end; at++)
    selection?.modify(at < start ? "move" : "extend", "forward", "character");
}

function parse(text: string): number | string {
  const trimmed = text.trim();
  return /^-?\d+(?:[.,]\d*)?$/.test(trimmed) ? Number(trimmed.replace(",", ".")) : trimmed;
}
