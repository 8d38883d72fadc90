/**
 * Makes text from logs safe to show: it may contain control characters, invisible ones, and those
 * that change the writing direction.
 */

/**
 * Controls, line and paragraph separators, directions, invisible characters, halves of surrogate
 * pairs, non-characters.
 */
const HIDDEN =
  /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}\u00ad\u061c\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\ufffe\uffff\u{e0000}-\u{e0fff}]/gu;
const NOT_ASCII = /[^\x20-\x7e]/gu;
const QUOTED_LENGTH_MAX = 60;

/**
 * Replaces hidden characters by visible ones: a C0 control by its picture (`␛`, `␊`), half a
 * surrogate pair by `�`, others by `\u{202e}`. The joiners of emoji and of Persian and Indic words
 * stay. O(length).
 *
 * @example
 * showControls("a\u001b[31mb\nc") //=> "a␛[31mb␊c"
 */
export function showControls(text: string): string {
  return text.replaceAll(HIDDEN, (character) => {
    const code = character.codePointAt(0) ?? 0;
    if (code < 0x20) return String.fromCharCode(0x24_00 + code);
    if (code === 0x7f) return "␡";
    return code >= 0xd8_00 && code <= 0xdf_ff ? "�" : escaped(character);
  });
}

/** Replaces everything that is not printable ASCII, by `\n` or `\u{e9}`. */
export function showAscii(text: string): string {
  return text.replaceAll(NOT_ASCII, escaped);
}

/** A host's name for a drawing. Blank names are in quotes. */
export function nameOf(host: string, show: (text: string) => string = showControls): string {
  return host.trim() === "" ? JSON.stringify(show(host)) : show(host);
}

/** Replaces hidden characters by `\n` or `\u{1b}`: for formats with one record a line. */
export function escapeControls(text: string): string {
  return text.replaceAll(HIDDEN, escaped);
}

function escaped(character: string): string {
  if (character === "\n") return String.raw`\n`;
  if (character === "\r") return String.raw`\r`;
  if (character === "\t") return String.raw`\t`;
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/**
 * Text for content and quoted attributes of XML and HTML.
 *
 * @example
 * escapeMarkup('<b a="\u0000">') //=> "&lt;b a=&quot;␀&quot;&gt;"
 */
export function escapeMarkup(text: string): string {
  return showControls(text).replaceAll(/[&<>"']/g, (character) => ENTITIES[character] ?? "");
}

/**
 * JSON on one line, without hidden characters and `<`, so that it can stand in a `script` element.
 *
 * @example
 * jsonOf("</script>\u202e") //=> '"\\u003c/script>\\u202e"'
 */
export function jsonOf(value: unknown): string {
  return hiddenAsJson(JSON.stringify(value)).replaceAll("<", String.raw`\u003c`);
}

/** Text from a log for messages, in quotes and at most 60 characters long: `"s1"`. */
export function quote(text: string): string {
  const quoted = hiddenAsJson(JSON.stringify(text.slice(0, QUOTED_LENGTH_MAX)));
  return text.length > QUOTED_LENGTH_MAX ? `${quoted}… (${text.length} characters)` : quoted;
}

/** `JSON.stringify` escapes only a part of the hidden characters. */
function hiddenAsJson(json: string): string {
  return json.replaceAll(HIDDEN, (character) =>
    Array.from({ length: character.length }, (_, i) => {
      return `\\u${character.charCodeAt(i).toString(16).padStart(4, "0")}`;
    }).join(""),
  );
}
