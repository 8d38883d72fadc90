/** Values as a person reads them. */
import { isJson, unpacked } from "@vclock/protocol/internal";
import type { RawValue, Version } from "../api/types.js";
import { fromBase64, toHex, toPlainText } from "./bytes.js";
import type { Data } from "./msgpack.js";
import { writeData } from "./notation.js";

/** A value for people. */
export interface Shown {
  readonly text: string;
  /** The type's name for the user. `data` is a value with parts that JSON lacks, such as dates. */
  readonly kind: "string" | "number" | "JSON" | "data" | "bytes";
}

/**
 * Caches the result for each value. The dashboard renders once per second, and a slow machine can
 * need longer than that to decode a large value.
 */
function oncePerValue<T>(compute: (value: RawValue) => T): (value: RawValue) => T {
  const results = new WeakMap<RawValue, T>();
  return (value) => {
    if (!results.has(value)) results.set(value, compute(value));
    return results.get(value) as T;
  };
}

/** What a client stored; `undefined` for bytes that only clients can read. */
export const dataOf: (value: RawValue) => Data | undefined = oncePerValue(
  ({ tag, base64 }) => unpacked({ tag, bytes: fromBase64(base64) }) as Data | undefined,
);

export const show: (value: RawValue) => Shown = oncePerValue(describe);

function describe(value: RawValue): Shown {
  const data = dataOf(value);
  if (data === undefined) {
    const bytes = fromBase64(value.base64);
    return { text: toPlainText(bytes) ?? hex(bytes), kind: "bytes" };
  }
  if (typeof data === "string") return { text: data, kind: "string" };
  const kind = !isJson(data) ? "data" : typeof data === "number" ? "number" : "JSON";
  return { text: writeData(data), kind };
}

/** Whether a value is a number that a counter can add to. */
export function isWhole(value: RawValue): boolean {
  const data = dataOf(value);
  return ["number", "bigint"].includes(typeof data) && Number.isSafeInteger(Number(data));
}

/** A value as one short line. */
export function showShort(value: RawValue, lengthMax = 60): string {
  const { text } = show(value);
  const line = text.slice(0, 4 * lengthMax).replaceAll(/\s+/g, " ");
  return line.length > lengthMax ? `${line.slice(0, lengthMax)}…` : line;
}

/** The name of a version's type. */
export function typeOf({ value, countedBy }: Pick<Version, "value" | "countedBy">): string {
  return countedBy === undefined ? show(value).kind : "counter";
}

const LIST = new Intl.ListFormat("en");

/** One line of each value, for a sentence: `“5” and “5” (number)`. */
export function quote(versions: readonly Pick<Version, "value">[], lengthMax?: number): string {
  const quoted = versions.map((version) => {
    const type = typeOf(version);
    return `“${showShort(version.value, lengthMax)}”${type === "string" ? "" : ` (${type})`}`;
  });
  return LIST.format(quoted);
}

/**
 * A short name for each of several different values. No two are the same, even if the values start
 * alike.
 */
export function quoteApart(versions: readonly Pick<Version, "value">[]): readonly string[] {
  const quoted = (lengthMax: number) => versions.map((version) => quote([version], lengthMax));
  const isApart = (names: readonly string[]) => new Set(names).size === names.length;
  const names = [24, 60].map(quoted);
  return names.find(isApart) ?? quoted(24).map((name, i) => `${name}, number ${i + 1}`);
}

const HEX_MAX = 64;

function hex(bytes: Uint8Array): string {
  const rest = bytes.length > HEX_MAX ? ` … (${bytes.length} bytes)` : "";
  return `${toHex(bytes.subarray(0, HEX_MAX))}${rest}`;
}
