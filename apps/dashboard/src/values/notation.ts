/**
 * Data as JSON that can be edited, and back without loss, in the notation of `vc export`: what JSON
 * lacks is an object with one field, such as `{ "$date": "2026-01-01T00:00:00.000Z" }`. A stored
 * object that looks like one of these is wrapped in `$object`.
 */
import {
  BIGINT_FIELD,
  fits64Bits,
  fromJson,
  type Notation,
  NUMBER_FIELD,
  OBJECT_FIELD,
  toJson,
} from "@vclock/protocol/internal";
import { fromBase64, toBase64 } from "./bytes.js";
import type { Data } from "./msgpack.js";

const EXACT: Notation = {
  fields: {
    $bigint: { ...BIGINT_FIELD, read: readBigint },
    $number: NUMBER_FIELD,
    $date: { takes: "a date", read: readDate },
    $binary: { takes: "base64", read: readBytes },
    $object: OBJECT_FIELD,
  },
  toBase64,
  invalid: (name, content) => new Error(`${JSON.stringify(content)} is not valid after ${name}`),
};

/** Data as JSON, with an indent. @param isSorted orders the fields of objects by name */
export function writeData(data: Data, isSorted = false): string {
  const text = JSON.stringify(toJson(data, EXACT, isSorted), undefined, 2);
  // In JSON, a line break is never part of a string.
  return text.replaceAll(/\{\n\s*("\$\w+": (?:"[^"\n]*"))\n\s*\}/g, "{ $1 }");
}

/**
 * The inverse of {@link writeData}, for JSON that is parsed already.
 *
 * @throws Error if one of the special fields has no valid value
 */
export function readData(json: unknown): Data {
  return fromJson(json, EXACT) as Data;
}

/** Data as `vc read` writes it for other programs, where dates become strings. */
export function writePlain(data: Data): string {
  return JSON.stringify(toJson(data, { ...EXACT, fields: {} }));
}

function readBigint(text: unknown): bigint | undefined {
  const value = BIGINT_FIELD.read(text, EXACT) as bigint | undefined;
  return value !== undefined && fits64Bits(value) ? value : undefined;
}

function readDate(text: unknown): Date | undefined {
  const date = new Date(typeof text === "string" ? text : Number.NaN);
  return Number.isNaN(date.getTime()) ? undefined : date;
}

function readBytes(base64: unknown): Uint8Array | undefined {
  try {
    return typeof base64 === "string" ? fromBase64(base64) : undefined;
  } catch {
    return undefined;
  }
}
