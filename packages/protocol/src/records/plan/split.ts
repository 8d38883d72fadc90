/** Splits the writes of a record that is too large for one request. @see SPEC.md C-4 */

/** One request has at most 999 keys. Only a large set makes a record need several. */
export const GROUP_KEYS_MAX = 900;

/** The last group has the head and the plain fields. */
export function splitRecord<Write extends { readonly key: string }>(
  writes: readonly Write[],
): (readonly Write[])[] {
  if (writes.length <= GROUP_KEYS_MAX) return writes.length > 0 ? [writes] : [];
  const rankOf = ({ key }: Write): number => (key.includes("}/$") ? 0 : key.endsWith("}") ? 2 : 1);
  const sorted = [...writes].sort((a, b) => rankOf(a) - rankOf(b));
  const last = sorted.splice(-GROUP_KEYS_MAX);
  return [...splitRecord(sorted), last];
}
