/** Turns a table of the messages allowed in one direction into an encoder and a decoder. */
import { ShapeError, UnknownMessageError } from "../base/errors.js";
import { arrayOf, Mismatch, within, type Kind } from "./kind.js";
import type { Plain } from "../msgpack/msgpack.js";
import {
  decodeFields,
  decodeOptional,
  encodeFields,
  encodeOptional,
  fieldList,
  orElse,
  type Direct,
  type Field,
  type MessageSpec,
  type MessageTable,
} from "./record.js";
import { messageShape, type ArrayShape } from "../msgpack/shape.js";

/** One message of a set. */
export interface MessageEntry {
  readonly name: string;
  readonly code: number;
  readonly fields: readonly Field[];
  readonly optional?: readonly Field[] | undefined;
  /** Properties with the same value in all messages of this code, such as `type`. */
  readonly constants: Readonly<Record<string, string>>;
  readonly direct?: Direct<never> | undefined;
}

/** How a message of a set is converted. */
interface Converter<M> {
  readonly encode: (message: M) => Plain[];
  readonly decode: (items: readonly unknown[]) => M;
}

/** Encodes and decodes the messages of one union. */
export class MessageSet<M extends object> {
  private readonly byCode = new Map<unknown, Converter<M>>();
  private readonly byName = new Map<string, Converter<M>>();
  private readonly shapes = new Map<number | undefined, ArrayShape>();

  constructor(
    /** What errors call any of them: `"client request"`. */
    readonly label: string,
    readonly entries: readonly MessageEntry[],
    private readonly nameOf: (message: M) => string,
  ) {
    for (const entry of entries) {
      const converter = converterOf<M>(entry);
      this.byCode.set(entry.code, converter);
      this.byName.set(entry.name, converter);
      this.shapes.set(entry.code, messageShape(entry.fields.map(({ kind }) => kind.shape)));
    }
  }

  /** Converts a message to plain data. @throws {ShapeError} if a field breaks its limits. */
  encode(message: M): Plain[] {
    const converter = this.byName.get(this.nameOf(message));
    if (converter === undefined)
      throw new ShapeError(this.label, "type", `a ${this.label}`, this.nameOf(message));
    return converter.encode(message);
  }

  /**
   * Converts plain data to a message.
   *
   * @throws {ShapeError} if a field breaks its limits.
   * @throws {UnknownMessageError} if this set has no message with its code.
   */
  decode(plain: unknown): M {
    if (!Array.isArray(plain))
      throw new ShapeError(this.label, "", "an array that starts with a code", plain);
    const converter = this.byCode.get(plain[0]);
    if (converter === undefined) throw new UnknownMessageError(this.label, plain[0]);
    return converter.decode(plain);
  }

  /**
   * Returns the arrays of messages with this code.
   * @throws {UnknownMessageError} if this set has none.
   */
  readonly shape = (code: number | undefined): ArrayShape => {
    const shape = this.shapes.get(code);
    if (shape === undefined) throw new UnknownMessageError(this.label, code);
    return shape;
  };

  /** Whether messages with this code have a field `version`. */
  isVersioned(code: unknown): boolean {
    return this.entries.some((entry) => entry.code === code && entry.fields[0]?.name === "version");
  }
}

function converterOf<M extends object>(entry: MessageEntry): Converter<M> {
  const { name, code, fields, optional = [] } = entry;
  const length = fields.length + 1;
  const encode = (message: M): Plain[] => {
    try {
      const items = encodeFields([code], fields, message);
      return optional.length === 0 ? items : encodeOptional(items, optional, message);
    } catch (error) {
      throw named(error, name);
    }
  };
  const decode = (items: readonly unknown[]): M => {
    try {
      const pairs = items.length === length + 1 ? items[length] : undefined;
      if (!Array.isArray(pairs))
        return decodeFields(begin(entry), fields, arrayOf(items, length), 1) as M;
      return decodeOptional(decodeFields(begin(entry), fields, items, 1), optional, pairs) as M;
    } catch (error) {
      throw named(error, name);
    }
  };
  const direct = entry.direct as Direct<M> | undefined;
  if (direct === undefined) return { encode, decode };
  // A direct conversion would drop the optional fields.
  const isPlain = (message: M): boolean =>
    optional.every((field) => message[field.name as keyof M] === undefined);
  return {
    encode: orElse(
      (message) => (isPlain(message) ? direct.encode(message, code) : encode(message)),
      encode,
    ),
    decode: orElse(
      (items) => (items.length === length ? direct.decode(items) : decode(items)),
      decode,
    ),
  };
}

/**
 * Creates an object with the message's constants. Not `{ ...constants }`: adding to a spread object
 * is thirty times slower.
 */
function begin({ constants }: MessageEntry): object {
  const target: Record<string, string> = {};
  for (const name in constants) target[name] = constants[name] as string;
  return target;
}

/** Creates the set of a union with the discriminant `type`. */
export function messageSet<M extends { readonly type: string }>(
  label: string,
  table: MessageTable<M>,
): MessageSet<M> {
  return new MessageSet<M>(label, entriesOf(table), ({ type }) => type);
}

/** @param typeOf the type in memory of a message that a table has under another name */
export function entriesOf(
  table: object,
  typeOf: (name: string) => string = (name) => name,
): MessageEntry[] {
  const specs = Object.entries(table as Record<string, MessageSpec<never>>);
  return specs.map(([name, spec]) => entryOf(name, { type: typeOf(name) }, spec));
}

export function entryOf<T>(
  name: string,
  constants: MessageEntry["constants"],
  { code, fields, optional = {}, direct }: MessageSpec<T>,
): MessageEntry {
  const rows = { fields: fieldList(fields), optional: fieldList(optional) };
  return { name, code, ...rows, constants, direct: direct as Direct<never> | undefined };
}

/** A message of a set as a field of another message. */
export function message<M extends object>(set: MessageSet<M>): Kind<M> {
  return {
    label: set.label,
    shape: set.shape,
    encode: (value) => nested(() => set.encode(value)),
    decode: (plain) => nested(() => set.decode(plain)),
  };
}

function nested<R>(convert: () => R): R {
  try {
    return convert();
  } catch (error) {
    if (!(error instanceof ShapeError)) throw error;
    const mismatch = new Mismatch(error.expected, error.found);
    throw within(
      mismatch,
      error.field === "" ? error.messageType : `${error.messageType}.${error.field}`,
    );
  }
}

function named(error: unknown, messageType: string): unknown {
  if (!(error instanceof Mismatch)) return error;
  const options = error.cause === undefined ? undefined : { cause: error.cause };
  return new ShapeError(messageType, error.field, error.expected, error.found, options);
}
