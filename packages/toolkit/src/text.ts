/** Text for people: escaped for terminals and shells, counted, in columns. */

// Control characters (C0, DEL, C1), and the characters that change the direction of a line.
const UNSAFE = /(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu;
const UNSAFE_IN_LINE = /[\p{Cc}\u2028\u2029\p{Bidi_Control}]/gu;

const SHORT_ESCAPES: Readonly<Record<string, string>> = { "\n": "\\n", "\t": "\\t", "\r": "\\r" };

function escapeCharacter(character: string): string {
  const short = SHORT_ESCAPES[character];
  if (short !== undefined) return short;
  const code = character.charCodeAt(0);
  return code < 0x100
    ? `\\x${code.toString(16).padStart(2, "0")}`
    : `\\u${code.toString(16).padStart(4, "0")}`;
}

/** Shows control characters instead of sending them to the terminal. Keeps line breaks and tabs. */
export function escapeControls(text: string): string {
  return text.replace(UNSAFE, escapeCharacter);
}

/**
 * Shows all control characters, line breaks and tabs too, for text that has to stay in one line.
 */
export function escapeInLine(text: string): string {
  return text.replace(UNSAFE_IN_LINE, escapeCharacter);
}

/**
 * Quotes `text` so that a POSIX shell takes it as one word. Control characters become visible:
 * `$'a\012b'`.
 */
export function shellWord(text: string): string {
  if (/^[A-Za-z0-9_@%+=:,./-]+$/.test(text)) return text;
  if (escapeInLine(text) === text) return `'${text.replaceAll("'", `'\\''`)}'`;
  // No argument can hold NUL. A shell would cut the word off there, and so name another key.
  const escaped = text.replaceAll("\0", "\\0").replaceAll(/['\\]/g, octal);
  return `$'${escaped.replace(UNSAFE_IN_LINE, octal)}'`;
}

/** The bytes of a character. Octal escapes mean the same in every shell and locale. */
function octal(character: string): string {
  const bytes = new TextEncoder().encode(character);
  return Array.from(bytes, (byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
}

/** `"1 key"`, `"2 keys"`, `"100,000 keys"`. */
export function count(n: number, noun: string, plural = `${noun}s`): string {
  return `${n.toLocaleString("en-US")} ${n === 1 ? noun : plural}`;
}

/** `"6 ms"`, `"1.4 s"`, `"2 min 5 s"`. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1_000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

const UNITS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/**
 * @returns milliseconds; a number without a unit is in seconds; `NaN` if `text` is not a duration
 * @example
 * durationMs("1.5m") //=> 90000
 */
export function durationMs(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?)\s*(ms|s|m|min|h|d|)$/.exec(text.trim()) ?? [];
  return Number(number) * (UNITS[unit || "s"] ?? 1_000);
}

/** `"512 bytes"`, `"1.0 MiB"`, `"1.0 GiB"`. */
export function byteCount(bytes: number): string {
  if (bytes < 1_024) return count(bytes, "byte");
  if (bytes < 1 << 20) return `${(bytes / 1_024).toFixed(1)} KiB`;
  if (bytes < 1 << 30) return `${(bytes / (1 << 20)).toFixed(1)} MiB`;
  return `${(bytes / (1 << 30)).toFixed(1)} GiB`;
}

/** `"a"`, `"a and b"`, `"a, b and c"`; `none` when empty. */
export function list(words: readonly string[], none = "none", before = "and"): string {
  if (words.length < 2) return words[0] ?? none;
  return `${words.slice(0, -1).join(", ")} ${before} ${words.at(-1)}`;
}

/** `s1 is`, `s1 and s2 are` */
export function areOrIs(names: readonly string[]): string {
  return `${list(names)} ${names.length === 1 ? "is" : "are"}`;
}

/** Cuts `text` to at most `columns` code points, the last of which is then an ellipsis. */
export function shorten(text: string, columns: number): string {
  if (text.length <= columns) return text;
  // Splits no more than it needs: the text may have a megabyte.
  const points = Array.from(text.slice(0, columns * 2 + 2));
  return points.length <= columns ? text : `${points.slice(0, columns - 1).join("")}…`;
}

/** Indents every line except empty ones. */
export function indent(text: string, by: string): string {
  return text.replace(/^(?=.)/gm, by);
}

/** A cell of a table. Its colour is applied after padding. */
export interface Cell {
  readonly text: string;
  readonly style?: ((text: string) => string) | undefined;
  readonly right?: boolean;
}

/** Lines up cells in columns, two spaces apart. */
export function columns(rows: readonly (readonly Cell[])[]): string {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [i, cell] of row.entries()) {
      widths[i] = Math.max(widths[i] ?? 0, Array.from(cell.text).length);
    }
  }
  const lines = rows.map((row) =>
    row
      .map((cell, i) => {
        const pad = " ".repeat((widths[i] ?? 0) - Array.from(cell.text).length);
        const styled = cell.style?.(cell.text) ?? cell.text;
        if (cell.right) return pad + styled;
        return i === row.length - 1 ? styled : styled + pad;
      })
      .join("  ")
      .trimEnd(),
  );
  return lines.join("\n");
}
