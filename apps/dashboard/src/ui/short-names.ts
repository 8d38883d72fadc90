/** Names for narrow places, such as the head of a column. Names that differ stay different. */

/**
 * Shortens names to a number of characters. The part that all have in common goes first, then the
 * middle of each; `…` stands for both.
 *
 * @param lengthMax 6 or more, so that there is room for a number where names differ too little
 * @returns the short names by the whole ones
 * @example
 * shortNames(["db-0.eu.example.org", "db-1.eu.example.org"], 8).get("db-1.eu.example.org")
 * //=> "db-1…"
 */
export function shortNames(
  names: readonly string[],
  lengthMax: number,
): ReadonlyMap<string, string> {
  const all = [...new Set(names)];
  const head = commonPrefix(all);
  const tail = commonPrefix(all.map((name) => reverse(name.slice(head))));
  const without = (name: string, head: number, tail: number) =>
    `${head > 0 ? "…" : ""}${name.slice(head, name.length - tail)}${tail > 0 ? "…" : ""}`;
  const ways: readonly ((name: string, at: number) => string)[] = [
    (name) => name,
    (name) => without(name, 0, tail),
    (name) => without(name, head, 0),
    (name) => without(name, head, tail),
    (name) => truncateMiddle(without(name, head, tail), lengthMax),
    (name, at) => truncateEnd(`${at + 1} ${name}`, lengthMax),
  ];
  const tried = ways.map((way) => all.map(way));
  const short = tried.find(
    (short) =>
      short.every((name) => name.length <= lengthMax) && new Set(short).size === all.length,
  );
  return new Map(all.map((name, at) => [name, short?.[at] ?? name]));
}

/** Shortens a text at its end. */
export function truncateEnd(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return `${text.slice(0, splits(text, lengthMax - 1) ? lengthMax - 2 : lengthMax - 1)}…`;
}

/** Shortens a text in its middle: names of keys and servers often differ only at their ends. */
export function truncateMiddle(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  const kept = Math.max(0, lengthMax - 1);
  const tail = Math.floor(kept / 2);
  const from = kept - tail;
  const to = text.length - tail;
  const head = text.slice(0, splits(text, from) ? from - 1 : from);
  return `${head}…${text.slice(splits(text, to) ? to + 1 : to)}`;
}

/** Whether a cut at this index would split a surrogate pair, such as an emoji. */
function splits(text: string, at: number): boolean {
  return /[\uDC00-\uDFFF]/.test(text.charAt(at));
}

/** The length of the names' common prefix, up to a character that ends a word. */
export function commonPrefix(names: readonly string[]): number {
  const [first = "", ...others] = names;
  if (others.length === 0) return 0;
  let length = 0;
  while (length < first.length && others.every((name) => name[length] === first[length])) length++;
  const ends = /[^\p{L}\p{N}](?=[\p{L}\p{N}]*$)/u.exec(first.slice(0, length));
  const end = ends === null ? 0 : ends.index + 1;
  return names.every((name) => name.length > end) ? end : 0;
}

function reverse(text: string): string {
  return text.split("").toReversed().join("");
}
