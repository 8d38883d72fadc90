/**
 * Estimates the width of text, in pixels at font size 12. The font is unknown, so estimates are
 * rather too great than too small.
 */
import { characterWidth, charactersOf } from "../characters/width.js";

const THIN = /[iljtfrI.,:;'|!()[\]{} ]/;
const BROAD = /[mwMW@%—…]/;
const CAPITAL = /[A-Z0-9_#$&<>=+~]/;

/** The width of a character in em. */
function emOf(character: string): number {
  return character.length === 1
    ? (ASCII[character.charCodeAt(0)] ?? emBy(character))
    : emBy(character);
}

function emBy(character: string): number {
  const cells = characterWidth(character);
  if (cells !== 1) return cells * 0.55;
  if (THIN.test(character)) return 0.34;
  if (BROAD.test(character)) return 0.95;
  return CAPITAL.test(character) ? 0.7 : 0.6;
}

const ASCII: readonly number[] = Array.from({ length: 127 }, (_, code) =>
  emBy(String.fromCharCode(code)),
);

export function pixelsOf(text: string): number {
  return charactersOf(text).reduce((width, character) => width + 12 * emOf(character), 0);
}

/** Shortens a text to this many pixels, with `…` at the end of a shortened one. */
export function shortenTo(text: string, pixelsMax: number): string {
  // Most of a long text would not be shown anyway.
  const head = text.slice(0, Math.max(0, Math.ceil(pixelsMax)));
  let width = 0;
  let kept = "";
  for (const character of charactersOf(head)) {
    width += 12 * emOf(character);
    if (width > pixelsMax) return truncate(kept, pixelsMax);
    kept += character;
  }
  return head === text ? text : truncate(kept, pixelsMax);
}

function truncate(text: string, pixelsMax: number): string {
  const characters = charactersOf(text);
  let width = pixelsOf(text) + 12 * emOf("…");
  while (characters.length > 0 && width > pixelsMax) width -= 12 * emOf(characters.pop() ?? "");
  return characters.length === 0 ? "" : `${characters.join("").trimEnd()}…`;
}
