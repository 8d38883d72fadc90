/**
 * A list with so many free places, to be filled at once.
 *
 * One that grows item by item starts with room for 17, and most of those in messages are short.
 */
export function places<T>(count: number): T[] {
  // oxlint-disable-next-line unicorn/no-new-array -- `Array.from` takes ten times as long
  return new Array<T>(count);
}
