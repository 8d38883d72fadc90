/**
 * Finds in a JSON text what `JSON.parse` would lose. Strings are skipped by hand: a pattern for
 * them overflows the stack on long ones.
 */

/** All that matters outside of strings. */
const MARK = /["{}[\],]/g;

/**
 * Finds a field that an object in a JSON text has twice. `JSON.parse` keeps only the last one,
 * without an error. O(length).
 *
 * @param json valid JSON
 * @returns the name of the first such field; `undefined` if there is none
 * @see RFC 8259, The JavaScript Object Notation (JSON) Data Interchange Format, §4
 * @example
 * repeatedField('{"a": 1, "a": 2}') //=> "a"
 */
export function repeatedField(json: string): string | undefined {
  /** The names of each open object; `undefined` for an open list. */
  const open: (Set<string> | undefined)[] = [];
  let isName = false;
  MARK.lastIndex = 0;
  for (let found = MARK.exec(json); found !== null; found = MARK.exec(json)) {
    const [mark] = found;
    if (mark === '"') {
      const end = endOfString(json, found.index + 1);
      MARK.lastIndex = end;
      if (!isName) continue;
      isName = false;
      const text = json.slice(found.index, end);
      const name = text.includes("\\") ? (JSON.parse(text) as string) : text.slice(1, -1);
      const names = open.at(-1);
      if (names?.has(name) === true) return name;
      names?.add(name);
    } else if (mark === "{" || mark === "[") {
      open.push(mark === "{" ? new Set() : undefined);
      isName = mark === "{";
    } else if (mark === ",") isName = open.at(-1) !== undefined;
    else {
      open.pop();
      isName = false;
    }
  }
  return undefined;
}

/**
 * Replaces the numbers in a JSON text, but not the digits in its strings. O(length), even if the
 * text is not valid JSON.
 *
 * @example
 * replaceNumbers('[1, "2"]', (number) => `${number}0`) //=> '[10, "2"]'
 */
export function replaceNumbers(json: string, replace: (number: string) => string): string {
  const start = /"|-?\d[\d.eE+-]*/g;
  let replaced = "";
  let copied = 0;
  for (let found = start.exec(json); found !== null; found = start.exec(json)) {
    const [token] = found;
    if (token === '"') {
      start.lastIndex = endOfString(json, start.lastIndex);
      continue;
    }
    const other = replace(token);
    if (other === token) continue;
    replaced += json.slice(copied, found.index) + other;
    copied = start.lastIndex;
  }
  return replaced + json.slice(copied);
}

/**
 * Finds the first number in a JSON text that `JSON.parse` would change: an integer that it rounds,
 * or a number that becomes infinite.
 *
 * @param acceptsPrinted accepts a large double as JavaScript prints it, with zeros in place of its
 *   last digits
 */
export function inexactNumber(json: string, acceptsPrinted: boolean): string | undefined {
  if (!/\d{16}|[eE]\+?\d{3}/.test(json)) return undefined;
  let found: string | undefined;
  replaceNumbers(json, (token) => {
    const number = Number(token);
    if (acceptsPrinted && String(number) === token) return token;
    if (!Number.isFinite(number) || (/^-?\d+$/.test(token) && BigInt(token) !== BigInt(number)))
      found ??= token;
    return token;
  });
  return found;
}

/** @returns the position behind the closing quote */
function endOfString(json: string, start: number): number {
  for (let end = json.indexOf('"', start); end >= 0; end = json.indexOf('"', end + 1)) {
    let slashes = 0;
    while (json.charAt(end - 1 - slashes) === "\\") slashes += 1;
    if (slashes % 2 === 0) return end + 1;
  }
  return json.length;
}
