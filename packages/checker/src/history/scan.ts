/** Looks at JSON text without parsing it. */

/** Longest line, in UTF-16 code units. */
export const LINE_LENGTH_MAX: number = 16 * 1024 * 1024;

/** Deepest nesting of arrays and objects in a line. */
export const DEPTH_MAX = 100;

/**
 * The strings, brackets, colons and line feeds of a JSON text, up to a string without an end.
 * O(length), no recursion.
 */
export function* symbolsOf(text: string): Generator<string, void> {
  const symbol = /["[\]{}:\n]/g;
  for (let found = symbol.exec(text); found !== null; found = symbol.exec(text)) {
    if (found[0] !== '"') {
      yield found[0];
      continue;
    }
    const end = endOfString(text, found.index + 1);
    if (end < 0) return;
    symbol.lastIndex = end + 1;
    yield text.slice(found.index, end + 1);
  }
}

/** The index of the closing quote; -1 if there is none. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start); end >= 0; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text[end - 1 - escapes] === "\\") escapes++;
    if (escapes % 2 === 0) return end;
  }
  return -1;
}

/**
 * What is wrong with a line, or `undefined`: it is too long or nested too deeply, or a field of the
 * outermost object occurs twice, of which `JSON.parse` would silently take the last.
 */
export function scanLine(text: string): string | undefined {
  if (text.length > LINE_LENGTH_MAX)
    return `expected at most ${LINE_LENGTH_MAX} characters, found ${text.length}`;
  const fields = new Set<string>();
  let depth = 0;
  let last = "";
  for (const symbol of symbolsOf(text)) {
    if (symbol === "{" || symbol === "[") {
      if (++depth > DEPTH_MAX) return `expected at most ${DEPTH_MAX} levels of nesting`;
    } else if (symbol === "}" || symbol === "]") depth--;
    else if (depth === 1 && symbol === ":") {
      const field = unescaped(last);
      if (fields.has(field))
        return `expected each field once, found ${JSON.stringify(field)} twice`;
      fields.add(field);
    } else if (depth === 1) last = symbol;
  }
  return undefined;
}

/** The text of a JSON string. A wrong escape is left for `JSON.parse` to report. */
function unescaped(quoted: string): string {
  if (!quoted.includes("\\")) return quoted.slice(1, -1);
  try {
    return JSON.parse(quoted) as string;
  } catch {
    return quoted;
  }
}

/**
 * The line of every list and object directly within the given brackets, in order.
 *
 * All are 0 if the document has one line only, because that line would not help to find them.
 *
 * @param text well-formed JSON
 * @param within the open brackets: `[` for the elements of a list, `{[[` for those of the lists of
 *   a list of an object
 * @example
 * linesWithin('[\n{"a": [1]},\n{"a": [2]}\n]', "[") //=> [2, 3]
 */
export function linesWithin(text: string, within: string): readonly number[] {
  const lines: number[] = [];
  let open = "";
  let line = 1;
  for (const symbol of symbolsOf(text)) {
    if (symbol === "\n") line++;
    else if (symbol === "}" || symbol === "]") open = open.slice(0, -1);
    else if (symbol === "{" || symbol === "[") {
      if (open === within) lines.push(line);
      open += symbol;
    }
  }
  return text.trim().includes("\n") ? lines : lines.map(() => 0);
}
