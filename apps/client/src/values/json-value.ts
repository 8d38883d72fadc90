/**
 * Data as JSON, and back. What JSON lacks is an object with one field: `{"$binary": base64}`, `{"$bigint": decimal}` or
 * `{"$number": "NaN"}`.
 */
import type { Data, RawValue, Storable } from "@vclock/sdk";

import { UsageError } from "../cli/errors.js";

/** A field that makes an object stand for something else. */
export interface SpecialField {
  /** For errors: completes the sentence "It takes …". */
  readonly takes: string;
  /** Returns `undefined` for invalid content. */
  readonly read: (content: unknown) => Storable | undefined;
}

export type SpecialFields = Readonly<Record<string, SpecialField>>;

export const SPECIAL_FIELDS: SpecialFields = {
  $binary: { takes: "text in base64", read: fromBase64 },
  $bigint: {
    takes: "a whole number of at most 64 bits, as text. Store a larger one as plain text",
    read: (content) =>
      typeof content === "string" && /^-?\d{1,20}$/.test(content) ? BigInt(content) : undefined,
  },
  $number: {
    takes: '"NaN", "Infinity", "-Infinity" or "-0"',
    read: (content) =>
      typeof content === "string" && /^(?:NaN|-?Infinity|-0)$/.test(content)
        ? Number(content)
        : undefined,
  },
};

/**
 * Objects keep `__proto__` as an ordinary field.
 *
 * @param exact the special fields of a notation that loses nothing. Without them, dates become texts.
 */
export function toJson(data: Data, exact?: SpecialFields): unknown {
  if (typeof data === "bigint") return { $bigint: data.toString() };
  if (typeof data === "number") {
    const isLost = !Number.isFinite(data) || (exact !== undefined && Object.is(data, -0));
    return isLost ? { $number: Object.is(data, -0) ? "-0" : String(data) } : data;
  }
  if (typeof data !== "object" || data === null) return data;
  if (data instanceof Uint8Array) return { $binary: toBase64(data) };
  if (data instanceof Date) {
    return exact === undefined ? data.toISOString() : { $date: data.toISOString() };
  }
  if (Array.isArray(data)) return data.map((item) => toJson(item, exact));
  const fields = Object.entries(data).map(([name, field]) => [name, toJson(field, exact)] as const);
  const object = Object.fromEntries(fields);
  const [[name] = [""], ...others] = fields;
  const looksSpecial = exact !== undefined && others.length === 0 && Object.hasOwn(exact, name);
  return looksSpecial ? { $object: object } : object;
}

/** Bytes that the SDK does not decode. */
export function rawToJson({ tag, bytes }: Pick<RawValue, "tag" | "bytes">): unknown {
  return { $raw: { tag, bytes: toBase64(bytes) } };
}

/**
 * The inverse of {@link toJson}, except for dates that became texts.
 *
 * @throws UsageError if a special field has invalid content
 */
export function fromJson(json: unknown, special: SpecialFields = SPECIAL_FIELDS): Storable {
  checkDepth(json, 0);
  return partFromJson(json, special);
}

/** Far more than the SDK stores, and far less than overflows the stack. */
const DEPTH_MAX = 500;

function checkDepth(json: unknown, depth: number): void {
  if (typeof json !== "object" || json === null) return;
  if (depth === DEPTH_MAX) throw new UsageError("The value is nested too deeply.");
  for (const part of Object.values(json)) checkDepth(part, depth + 1);
}

function partFromJson(json: unknown, special: SpecialFields): Storable {
  if (typeof json !== "object" || json === null) return json as Storable;
  if (Array.isArray(json)) return json.map((item) => partFromJson(item, special));
  const [[name, content] = ["", undefined], ...others] = Object.entries(json);
  const field = others.length === 0 && Object.hasOwn(special, name) ? special[name] : undefined;
  if (field === undefined) return fieldsFromJson(json, special);
  const value = field.read(content);
  if (value !== undefined) return value;
  const given = JSON.stringify(content)?.slice(0, 40);
  throw new UsageError(`${name}: ${given} is not valid here. It takes ${field.takes}.`);
}

/** An object that stands for itself. */
export function fieldsFromJson(object: object, special: SpecialFields): Storable {
  const fields = Object.entries(object).map(([name, field]) => [
    name,
    partFromJson(field, special),
  ]);
  return Object.fromEntries(fields) as Storable;
}

function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
}

const PADDING = /(?<!=)=+$/;

/** The bytes; `undefined` if the text is not base64. */
export function fromBase64(text: unknown): Uint8Array | undefined {
  if (typeof text !== "string") return undefined;
  const bytes = Buffer.from(text, "base64");
  const isSame = bytes.toString("base64").replace(PADDING, "") === text.replace(PADDING, "");
  return isSame ? new Uint8Array(bytes) : undefined;
}
