/**
 * The positions and lengths of a message's arrays, derived from the tables in this folder. A scan
 * rejects other arrays before anything is decoded, because an empty array takes one byte on the
 * wire and an object in memory.
 */

/** An array of a message. */
export interface ArrayShape {
  /** The number of items; `undefined` for any number. */
  readonly length: number | undefined;
  /**
   * The arrays among its items, by position; `undefined` for a scalar. If `length` is `undefined`,
   * the first applies to all items.
   */
  readonly items: readonly (Shape | undefined)[];
  /** Of a message: the same array with optional fields at its end. */
  readonly extended?: ArrayShape;
}

/**
 * An array, or a function from a message's code to its array.
 * @throws {UnknownMessageError} for an unknown code
 */
export type Shape = ArrayShape | ((code: number | undefined) => ArrayShape);

/** An array of exactly these items. */
export function tuple(...items: readonly (Shape | undefined)[]): ArrayShape {
  return { length: items.length, items };
}

/** An array of any number of equal items. */
export function listOf(item: Shape | undefined): ArrayShape {
  return { length: undefined, items: [item] };
}

/** An array that contains no arrays, such as ids and counters. */
export const FLAT: ArrayShape = listOf(undefined);

/** A message: its code, these fields, and perhaps an array of optional ones. */
export function messageShape(fields: readonly (Shape | undefined)[]): ArrayShape {
  return { ...tuple(undefined, ...fields), extended: tuple(undefined, ...fields, FLAT) };
}
