// What `driven-page.ts` runs inside a page. ivya has Playwright's selectors. The actions work in a
// background tab too, which gets no events for the focus.
import { Ivya } from "ivya";

const ivya = Ivya.create({
  browser: navigator.userAgent.includes("Gecko/") ? "firefox" : "webkit",
});

export const all = (selector) => ivya.querySelectorAll(ivya.parseSelector(selector), document);

/** The one element that matches, or `null`. Throws if several do. */
export const one = (selector) => ivya.querySelector(ivya.parseSelector(selector), document, true);

export function isVisible(element) {
  const { width = 0, height = 0 } = element?.getBoundingClientRect() ?? {};
  return width > 0 && height > 0;
}

/** Whether a user could reach it. A modal dialog blocks the rest of the page. */
export function isUsable(element) {
  const dialog = document.querySelector("dialog:modal");
  return isVisible(element) && !element.disabled && (dialog?.contains(element) ?? true);
}

/** WebKit ends it with a line break after a block. */
export const readText = (element) => element.innerText.trimEnd();

function report(element, ...kinds) {
  for (const kind of kinds) element.dispatchEvent(new Event(kind, { bubbles: true }));
}

export function click(element) {
  element.closest("button, input, [contenteditable]")?.focus();
  element.click();
}

/** Home or End, if that was the last key. They go to an end of the whole text. */
let move;

export function press(key) {
  const element = document.activeElement;
  if (key === "Home" || key === "End") move = key;
  else if (key !== "Enter") throw new Error(`The key ${key} is not supported`);
  else if (element.matches("input")) element.form?.requestSubmit();
  else element.click();
}

export function type(text) {
  const element = document.activeElement;
  // Only now, because an editor in a background tab puts its own selection back.
  if (move !== undefined) moveCaret(element, move === "End");
  move = undefined;
  if (element.isContentEditable) return void document.execCommand("insertText", false, text);
  element.setRangeText(text, element.selectionStart, element.selectionEnd, "end");
  report(element, "input");
}

function moveCaret(element, toEnd) {
  if (element.isContentEditable) {
    const line = toEnd ? element.lastElementChild : element.firstElementChild;
    getSelection().collapse(line, toEnd ? line.childNodes.length : 0);
  } else {
    const at = toEnd ? element.value.length : 0;
    element.setSelectionRange(at, at);
  }
}

export function fill(element, text) {
  element.focus();
  if (element.isContentEditable) {
    getSelection().selectAllChildren(element);
    return type(text);
  }
  // React replaces the element's own setter, and would then see no change.
  Reflect.set(HTMLInputElement.prototype, "value", text, element);
  report(element, "input", "change");
}

export function select(element, label) {
  element.selectedIndex = [...element.options].findIndex((each) => each.label === label);
  report(element, "input", "change");
}

export function upload(element, { name, mimeType, bytes }) {
  const transfer = new DataTransfer();
  transfer.items.add(new File([Uint8Array.from(bytes)], name, { type: mimeType }));
  element.files = transfer.files;
  report(element, "input", "change");
}
