/**
 * Values in the files of `vc export`: JSON from which `vc import` makes exactly the same value.
 *
 * Besides the special fields of `json-value.ts`, there are `$date` and `$raw`. A stored object that looks like one of these is
 * wrapped in `$object`.
 */
import { raw, RawValue, type Data, type Storable, type Version } from "@vclock/sdk";

import {
  fieldsFromJson,
  fromBase64,
  fromJson,
  rawToJson,
  SPECIAL_FIELDS,
  type SpecialFields,
  toJson,
} from "./json-value.js";
import { parseDate } from "../import/formats/dates.js";

const FILE_FIELDS: SpecialFields = {
  ...SPECIAL_FIELDS,
  $date: {
    takes: 'a date, such as "2026-12-31T12:00:00Z"',
    read: (content) => {
      const ms = parseDate(content);
      return ms === undefined ? undefined : new Date(ms);
    },
  },
  $raw: {
    takes: 'a tag from 0 to 255 and base64, such as {"tag": 7, "bytes": "AQI="}',
    read: (content) => {
      const { tag, bytes } = (content ?? {}) as {
        readonly tag?: unknown;
        readonly bytes?: unknown;
      };
      const decoded = fromBase64(bytes);
      const isTag = typeof tag === "number" && Number.isInteger(tag) && tag >= 0 && tag < 256;
      return decoded === undefined || !isTag ? undefined : raw(tag, decoded);
    },
  },
  $object: {
    takes: "an object",
    read: (content) =>
      typeof content === "object" && content !== null
        ? fieldsFromJson(content, FILE_FIELDS)
        : undefined,
  },
};

/** @example `toFileValue(version)` of a version with the value 5n `//=> { $bigint: "5" }` */
export function toFileValue(version: Version): unknown {
  return version.type === "value" ? toJson(version.value, FILE_FIELDS) : rawToJson(version.raw);
}

/** The same for a value that is about to be written, to compare it with those that exist. */
export function fileValueOf(value: Storable): unknown {
  if (!(value instanceof RawValue)) return toJson(value as Data, FILE_FIELDS);
  return value.tag === 0 ? toJson(value.bytes) : rawToJson(value);
}

/** The inverse of {@link toFileValue}. @throws UsageError if a special field has invalid content */
export function fromFileValue(value: unknown): Storable {
  return fromJson(value, FILE_FIELDS);
}
