/** Compares the starts of keys. In a space, keys often share a hundred characters. */

/** With a prefix as long as that of a space, `startsWith` takes several times as long. */
export function hasPrefix(key: string, prefix: string): boolean {
  return key.slice(0, prefix.length) === prefix;
}

/** Whether a key has one of these prefixes. */
export function isWithin(prefixes: readonly string[], key: string): boolean {
  return prefixes.some((prefix) => hasPrefix(key, prefix));
}

/** Like {@link isWithin}, for many keys. The prefixes of spaces are many, but have few lengths. */
export function withinTest(prefixes: readonly string[]): (key: string) => boolean {
  const all = new Set(prefixes);
  const lengths = [...new Set(prefixes.map(({ length }) => length))];
  return (key) => lengths.some((length) => all.has(key.slice(0, length)));
}

/** The length of the start that two keys have in common. It never ends within a character. */
export function sharedLength(a: string, b: string): number {
  const lengthMax = Math.min(a.length, b.length);
  // Neighbours mostly differ only in their last segment.
  const path = a.slice(0, a.lastIndexOf("/") + 1);
  let length = hasPrefix(b, path) ? path.length : 0;
  while (length < lengthMax && a.charCodeAt(length) === b.charCodeAt(length)) length++;
  return unsplit(a, length);
}

/** The length, or one less if it would split a surrogate pair. */
export function unsplit(whole: string, length: number): number {
  return (whole.codePointAt(length - 1) ?? 0) > 0xffff ? length - 1 : length;
}
