/**
 * Splits a line into words, with quotes and backslashes as in a POSIX shell.
 */
import { UsageError } from "../cli/errors.js";

/** How `shellWord` quotes a word with control characters. */
const ESCAPED_WORD = /\$'(?:[^'\\]|\\[0-3][0-7]{2})*'/y;

/**
 * @throws UsageError when a quote is not closed
 * @example
 * splitWords(`update "my key" it\\'s`) //=> ["update", "my key", "it's"]
 */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote = "";
  for (let i = 0; i < line.length; i += 1) {
    const character = line[i] ?? "";
    const next = line[i + 1];
    ESCAPED_WORD.lastIndex = i;
    const escaped = quote === "" && character === "$" ? ESCAPED_WORD.exec(line)?.[0] : undefined;
    if (escaped?.includes("\\") === true) {
      word = (word ?? "") + escaped.slice(2, -1).replaceAll(/(?:\\[0-3][0-7]{2})+/g, fromOctal);
      i += escaped.length - 1;
    } else if (quote !== "" && character === quote) quote = "";
    else if (character === "\\" && next !== undefined && mayEscape(quote, next)) {
      word = (word ?? "") + next;
      i += 1;
    } else if (quote !== "") word = (word ?? "") + character;
    else if (character === '"' || character === "'") {
      quote = character;
      word ??= "";
    } else if (/\s/.test(character)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? "") + character;
  }
  if (quote !== "") throw new UsageError(`Missing closing quote: ${quote}`);
  if (word !== undefined) words.push(word);
  return words;
}

function fromOctal(escapes: string): string {
  const digits = escapes.split("\\").slice(1);
  return Buffer.from(digits.map((byte) => Number.parseInt(byte, 8))).toString();
}

/**
 * Within single quotes, a backslash escapes nothing; within double quotes, only a double quote or a
 * backslash.
 */
function mayEscape(quote: string, next: string): boolean {
  return quote === "" || (quote === '"' && (next === '"' || next === "\\"));
}
