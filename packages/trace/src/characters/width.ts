/** The width of text in the cells of a terminal. */

const NARROW = /^[\x20-\x7e]*$/;
/** Texts in which each code unit is a character. */
const SIMPLE = /^[\x20-\x7e\u00a1-\u00ac\u00ae-\u02ff\u2010-\u2027\u2030-\u205e\u2190-\u25ff]*$/;
const MARK = /^[\p{Mn}\p{Me}\p{Cf}]$/u;
const EMOJI = /\p{Emoji_Presentation}|\p{Extended_Pictographic}\uFE0F|^[0-9#*]\uFE0F?\u20E3/u;

/**
 * First and last code points with the East Asian Width W or F, without emoji. Gaps without assigned
 * characters are left out.
 */
const WIDE: readonly (readonly [first: number, last: number])[] = [
  [0x11_00, 0x11_5f],
  [0x23_29, 0x23_2a],
  [0x2e_80, 0x30_3e],
  [0x30_41, 0x4d_bf],
  [0x4e_00, 0xa4_cf],
  [0xa9_60, 0xa9_7f],
  [0xac_00, 0xd7_a3],
  [0xf9_00, 0xfa_ff],
  [0xfe_10, 0xfe_19],
  [0xfe_30, 0xfe_6f],
  [0xff_01, 0xff_60],
  [0xff_e0, 0xff_e6],
  [0x1_6f_e0, 0x1_b2_ff],
  [0x1_f2_00, 0x1_f2_65],
  [0x2_00_00, 0x3_ff_fd],
];

/** Created at its first use, because that takes time and most programs never need it. */
let segmenter: Intl.Segmenter | undefined;

/** Grapheme clusters: a letter with its marks is one, and so is an emoji of several code points. */
export function charactersOf(text: string): string[] {
  if (text.length === 1) return [text];
  if (SIMPLE.test(text)) return text.split("");
  segmenter ??= new Intl.Segmenter(undefined, { granularity: "grapheme" });
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Known widths of single code units, plus 1; 0 for unknown ones. */
const widths = new Uint8Array(0x1_00_00);

/** The width of one character of `charactersOf`: 0, 1 or 2 cells. */
export function characterWidth(character: string): number {
  if (character.length !== 1) return findWidth(character);
  const unit = character.charCodeAt(0);
  const known = widths[unit] ?? 0;
  if (known > 0) return known - 1;
  const width = findWidth(character);
  widths[unit] = width + 1;
  return width;
}

function findWidth(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x7f) return EMOJI.test(character) ? 2 : 1;
  if (EMOJI.test(character) || WIDE.some(([first, last]) => code >= first && code <= last))
    return 2;
  return Array.from(character).every((part) => MARK.test(part)) ? 0 : 1;
}

/**
 * The width of a string without control characters: Chinese, Japanese and Korean characters and
 * emoji take two cells. O(length).
 *
 * @example
 * widthOf("日本 né") //=> 7
 */
export function widthOf(text: string): number {
  if (NARROW.test(text)) return text.length;
  return charactersOf(text).reduce((width, character) => width + characterWidth(character), 0);
}

/** Shortens a text to this many cells, with `mark` at the end of a shortened one. */
export function shorten(text: string, cellsMax: number, mark = "…"): string {
  // Most of a long text would not be shown anyway.
  const head = text.length > 32 * (cellsMax + 2) ? text.slice(0, 32 * (cellsMax + 2)) : text;
  if (head === text && widthOf(text) <= cellsMax) return text;
  if (cellsMax < mark.length) return "";
  let width = mark.length;
  let kept = "";
  for (const character of charactersOf(head)) {
    width += characterWidth(character);
    if (width > cellsMax) break;
    kept += character;
  }
  return `${kept}${mark}`;
}
