/**
 * Converts records and messages to arrays of their fields, in the order of the table that describes
 * them.
 */
import { arrayOf, Mismatch, within, type Kind } from "./kind.js";
import type { Plain } from "../msgpack/msgpack.js";
import { tuple } from "../msgpack/shape.js";

/**
 * A kind for every property of `T`; the compiler reports missing ones. Their order is that on the
 * wire.
 */
export type Fields<T> = { readonly [K in keyof T]-?: Kind<T[K]> };

/**
 * The conversion of a frequent record or message, written out for its fields: three times as fast
 * as the loop over the table.
 *
 * It need not tell which field is wrong. If it throws, the loop runs, and throws an error that
 * does.
 */
export interface Direct<T> {
  /** @param code a message's code, the first item */
  readonly encode: (value: T, code: number) => Plain[];
  readonly decode: (items: readonly unknown[]) => T;
}

/** A message's code, and its fields after it. */
export interface MessageSpec<T, M = T> {
  /** The first item of the array on the wire. Never reused for another message. */
  readonly code: number;
  readonly fields: Fields<T>;
  /**
   * Fields that follow by name if they have a value, and that a reader skips if it does not know
   * them. Scalars only: `packed` makes one of any other kind.
   */
  readonly optional?: object;
  readonly direct?: Direct<M>;
}

/** A spec for every message of a union with the discriminant `type`. */
export type MessageTable<M extends { readonly type: string }> = {
  readonly [T in M["type"]]: MessageSpec<
    Omit<Extract<M, { readonly type: T }>, "type">,
    Extract<M, { readonly type: T }>
  >;
};

/** A record: an object in memory, an array of its fields on the wire. */
export function record<T extends object>(
  label: string,
  fields: Fields<T>,
  direct?: Direct<T>,
): Kind<T> {
  const rows = fieldList(fields);
  const encode = (value: T): Plain[] => encodeFields([], rows, value);
  const decode = (plain: unknown): T => decodeFields({}, rows, arrayOf(plain, rows.length), 0) as T;
  return {
    label,
    fields: rows,
    shape: tuple(...rows.map(({ kind }) => kind.shape)),
    encode: direct === undefined ? encode : orElse((value) => direct.encode(value, 0), encode),
    decode:
      direct === undefined
        ? decode
        : orElse((plain) => direct.decode(arrayOf(plain, rows.length)), decode),
  };
}

/** Converts with `direct`, or if that throws, with `table`. */
export function orElse<A, B>(direct: (value: A) => B, table: (value: A) => B): (value: A) => B {
  return (value) => {
    try {
      return direct(value);
    } catch {
      return table(value);
    }
  };
}

/** A property and its kind. */
export interface Field {
  readonly name: string;
  readonly kind: Kind<unknown>;
}

export function fieldList(fields: object): readonly Field[] {
  return Object.entries(fields).map(([name, kind]) => ({ name, kind: kind as Kind<unknown> }));
}

/** Appends the object's fields to `target`. @throws {Mismatch} */
export function encodeFields(target: Plain[], fields: readonly Field[], value: object): Plain[] {
  if (typeof value !== "object" || value === null) throw new Mismatch("an object", value);
  const values = value as Readonly<Record<string, unknown>>;
  for (const { name, kind } of fields) {
    try {
      target.push(kind.encode(values[name]));
    } catch (error) {
      throw within(error, name);
    }
  }
  return target;
}

/** Sets the fields of `target` from `items`, after the first `skip`. @throws {Mismatch} */
export function decodeFields(
  target: object,
  fields: readonly Field[],
  items: readonly unknown[],
  skip: number,
): object {
  const values = target as Record<string, unknown>;
  let i = 0;
  try {
    for (; i < fields.length; i++) {
      const { name, kind } = fields[i] as Field;
      values[name] = kind.decode(items[i + skip]);
    }
  } catch (error) {
    throw within(error, (fields[i] as Field).name);
  }
  return target;
}

/**
 * Appends the optional fields that have a value as one array, `[name, value, name, value, …]`,
 * unless none has.
 * @throws {Mismatch}
 */
export function encodeOptional(target: Plain[], fields: readonly Field[], value: object): Plain[] {
  const values = value as Readonly<Record<string, unknown>>;
  const pairs: Plain[] = [];
  for (const field of fields) {
    if (values[field.name] === undefined) continue;
    pairs.push(field.name);
    encodeFields(pairs, [field], value);
  }
  if (pairs.length > 0) target.push(pairs);
  return target;
}

/**
 * Sets the optional fields of `target` that are among `pairs`, and skips unknown names.
 * @throws {Mismatch}
 */
export function decodeOptional(
  target: object,
  fields: readonly Field[],
  pairs: readonly unknown[],
): object {
  for (let i = 0; i < pairs.length; i += 2) {
    if (typeof pairs[i] !== "string" || i + 1 === pairs.length || Array.isArray(pairs[i + 1]))
      throw new Mismatch("optional fields, each a name and a scalar", pairs);
    const field = fields.find(({ name }) => name === pairs[i]);
    if (field !== undefined) decodeFields(target, [field], pairs, i + 1);
  }
  return target;
}
