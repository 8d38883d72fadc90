/**
 * Kinds of fields. Each kind defines in one place what a field may hold, how it is written as plain
 * msgpack data, and how it is read and checked. Messages are tables of kinds: see this folder.
 *
 * Encoding checks as strictly as decoding.
 */
import { keyFault } from "../base/key.js";
import { KEY_BYTES_MAX } from "../base/limits.js";
import { compact, compactShared, type Plain } from "../msgpack/msgpack.js";
import { places } from "../msgpack/places.js";
import { listOf, tuple, type Shape } from "../msgpack/shape.js";
import { truncateToBytes, utf8Length } from "../base/utf8.js";

/** A kind's description, for the generated tables. */
export interface KindDescription {
  /** Such as `"integer 0…255"`. */
  readonly label: string;
  /** The kinds that the label names. */
  readonly inner?: readonly KindDescription[];
  /** A record's fields. */
  readonly fields?: readonly FieldDescription[];
}

export interface FieldDescription {
  readonly name: string;
  readonly kind: KindDescription;
}

/**
 * Converts a field between memory (`T`) and the wire (`Plain`).
 *
 * `encode` and `decode` are properties, not methods, so that the compiler rejects a kind for `A`
 * where a field holds `A | undefined`.
 */
export interface Kind<T> extends KindDescription {
  /**
   * Its array on the wire; `undefined` for a scalar. Long messages with other arrays are rejected
   * before they are decoded.
   */
  readonly shape?: Shape | undefined;
  /** @throws {Mismatch} */
  readonly encode: (value: T) => Plain;
  /** @throws {Mismatch} */
  readonly decode: (plain: unknown) => T;
}

/**
 * A value that does not match its kind. Becomes a `ShapeError` once message and field are known.
 */
export class Mismatch extends Error {
  /** From the innermost to the outermost. */
  readonly path: (string | number)[] = [];

  constructor(
    readonly expected: string,
    readonly found: unknown,
    options?: { readonly cause?: unknown },
  ) {
    super(expected, options);
  }

  /** `"versions[3].dot"` */
  get field(): string {
    const names = [...this.path]
      .reverse()
      .map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`));
    return names.join("").replace(/^\./, "");
  }
}

/** Adds a step to the error's path. For `catch` blocks around a part of a value. */
export function within(error: unknown, step: string | number): unknown {
  if (error instanceof Mismatch) error.path.push(step);
  return error;
}

/** A kind whose values are plain data already, and only need checking. */
function checked<T extends Plain>(label: string, accepts: (value: unknown) => boolean): Kind<T> {
  const check = (value: unknown): T => {
    if (!accepts(value)) throw new Mismatch(label, value);
    return value as T;
  };
  return { label, encode: check, decode: check };
}

/** A safe integer from `min` to `max`. Large ones may arrive as 64-bit integers or as floats. */
export function integer(min: number, max: number = Number.MAX_SAFE_INTEGER): Kind<number> {
  const label = max === Number.MAX_SAFE_INTEGER ? `integer ${min}…2^53-1` : `integer ${min}…${max}`;
  const check = (value: unknown): number => {
    if (!Number.isSafeInteger(value) || (value as number) < min || (value as number) > max) {
      throw new Mismatch(label, value);
    }
    return (value as number) + 0; // turns -0 into 0
  };
  return { label, encode: check, decode: check };
}

export const boolean: Kind<boolean> = checked("boolean", (value) => typeof value === "boolean");

/** Well-formed text of `bytesMin` to `bytesMax` bytes of UTF-8. */
export function text(bytesMin: number, bytesMax: number): Kind<string> {
  const kind = checked<string>(`text of ${bytesMin}…${bytesMax} bytes`, (value) => {
    if (typeof value !== "string" || value.length < bytesMin || value.length > bytesMax)
      return false;
    const bytes = utf8Length(value);
    return bytes >= bytesMin && bytes <= bytesMax;
  });
  return { ...kind, decode: decodeText(kind, bytesMin, bytesMax) };
}

/**
 * Skips counting the bytes of a short string: a decoded string is well-formed, and each UTF-16 unit
 * takes at most three bytes of UTF-8.
 */
function decodeText(
  kind: Kind<string>,
  bytesMin: number,
  bytesMax: number,
): Kind<string>["decode"] {
  return (plain) =>
    typeof plain === "string" && plain.length >= bytesMin && 3 * plain.length <= bytesMax
      ? plain
      : kind.decode(plain);
}

/** Text for people. Encoding shortens and repairs it, because it must not stop a message. */
export function prose(bytesMax: number): Kind<string> {
  const { label, decode } = text(0, bytesMax);
  return {
    label,
    encode: (value) => {
      if (typeof value !== "string") throw new Mismatch(label, value);
      const bytes = utf8Length(value);
      return bytes >= 0 && bytes <= bytesMax ? value : truncateToBytes(value, bytesMax);
    },
    decode,
  };
}

const checkedKey = checked<string>("key", (value) => keyFault(value) === undefined);
export const key: Kind<string> = {
  ...checkedKey,
  decode: decodeText(checkedKey, 1, KEY_BYTES_MAX),
};

/** Bytes of any length. Keeping decoded bytes keeps at most about twice their size in memory. */
export const binary: Kind<Uint8Array> = {
  label: "binary",
  encode: checkBytes,
  decode: (plain) => compact(checkBytes(plain)),
};

/** The same, but small ones share buffers: keeping decoded bytes may keep 2 KiB. */
export const sharedBinary: Kind<Uint8Array> = {
  ...binary,
  decode: (plain) => compactShared(checkBytes(plain)),
};

function checkBytes(value: unknown): Uint8Array {
  if (!(value instanceof Uint8Array)) throw new Mismatch("binary", value);
  return value;
}

/** One of several names, written as its position from 0. */
export function oneOf<const T extends string>(names: readonly T[]): Kind<T> {
  const label = names.map((name, position) => `${position} ${name}`).join(" · ");
  return {
    label,
    encode: (value) => {
      const position = names.indexOf(value);
      if (position < 0) throw new Mismatch(`one of ${names.join(", ")}`, value);
      return position;
    },
    decode: (plain) => {
      const name = typeof plain === "number" ? names[plain] : undefined;
      if (name === undefined) throw new Mismatch(`an integer from 0 to ${names.length - 1}`, plain);
      return name;
    },
  };
}

/** The given kind, or `undefined` in memory and nil on the wire. */
export function optional<T>(kind: Kind<T>): Kind<T | undefined> {
  return {
    label: `${kind.label}, or nil`,
    inner: [kind],
    shape: kind.shape,
    encode: (value) => (value === undefined ? null : kind.encode(value)),
    decode: (plain) => (plain === null ? undefined : kind.decode(plain)),
  };
}

/** Any number of values of the given kind. */
export function list<T>(kind: Kind<T>): Kind<readonly T[]> {
  return {
    label: `array of (${kind.label})`,
    inner: [kind],
    shape: listOf(kind.shape),
    encode: (values) => mapItems(arrayOf(values) as readonly T[], kind.encode),
    decode: (plain) => mapItems(arrayOf(plain), kind.decode),
  };
}

/** `min` to `max` values of the given kind. */
export function listWithin<T>(min: number, max: number, item: Kind<T>): Kind<readonly T[]> {
  const kind = list(item);
  const label = `${kind.label}, ${min}…${max} of them`;
  const check = <A extends { readonly length: number }>(items: A): A => {
    if (items.length < min || items.length > max) throw new Mismatch(label, items);
    return items;
  };
  return {
    ...kind,
    label,
    encode: (values) => kind.encode(check(values)),
    decode: (plain) => check(kind.decode(plain)),
  };
}

/** A pair of values, each of its own kind. */
export function pair<A, B>(first: Kind<A>, second: Kind<B>): Kind<readonly [A, B]> {
  return {
    label: `[${first.label}, ${second.label}]`,
    inner: [first, second],
    shape: tuple(first.shape, second.shape),
    encode: (value) => {
      const [a, b] = arrayOf(value, 2) as readonly [A, B];
      return [first.encode(a), second.encode(b)];
    },
    decode: (plain) => {
      const [a, b] = arrayOf(plain, 2);
      return [first.decode(a), second.decode(b)];
    },
  };
}

/** Returns the value as an array, of exactly `length` items if given. @throws {Mismatch} */
export function arrayOf(plain: unknown, length?: number): readonly unknown[] {
  if (!Array.isArray(plain))
    throw new Mismatch(length === undefined ? "an array" : `an array of ${length}`, plain);
  if (length !== undefined && plain.length !== length)
    throw new Mismatch(`an array of ${length}`, plain);
  return plain;
}

function mapItems<A, B>(items: readonly A[], convert: (item: A) => B): B[] {
  const results = places<B>(items.length);
  let i = 0;
  try {
    for (; i < items.length; i++) results[i] = convert(items[i] as A);
  } catch (error) {
    throw within(error, i);
  }
  return results;
}
