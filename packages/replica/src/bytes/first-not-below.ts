/**
 * The position of the first item whose bytes are not below `key`, in the order of `compareBytes`.
 * The length if there is none. O(log n).
 *
 * Keys often have a long start in common. All between two bounds share with `key` what both bounds
 * do, so those bytes are not compared again.
 */
export function firstNotBelow<T>(
  items: readonly T[],
  bytesOf: (item: T) => Uint8Array,
  key: Uint8Array,
): number {
  let low = 0;
  let high = items.length;
  let lowShared = 0;
  let highShared = 0;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const bytes = bytesOf(items[middle] as T);
    const end = Math.min(bytes.length, key.length);
    let at = Math.min(lowShared, highShared);
    while (at < end && bytes[at] === key[at]) at++;
    const isBelow =
      at < end ? (bytes[at] as number) < (key[at] as number) : bytes.length < key.length;
    if (isBelow) {
      low = middle + 1;
      lowShared = at;
    } else {
      high = middle;
      highShared = at;
    }
  }
  return low;
}
