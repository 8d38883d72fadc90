/** Checks the pattern of `followRecords`, and finds the record of a key. */
import {
  findParent,
  parseRecordPattern,
  recordIdOf,
  type RecordPattern as Pattern,
} from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { checkPrefix } from "@vclock/sdk/internal";
import type { RecordPlace } from "./api.js";

export type { Pattern };

const HINT = 'Pass a pattern such as "spaces/*/cards/" or "users/*/todos/", or one prefix.';

/** @throws {InvalidOptionError | InvalidKeyError} */
export function checkPattern(text: string): Pattern {
  if (typeof text !== "string" || text === "")
    throw new InvalidOptionError("followRecords needs a pattern", { hint: HINT });
  const pattern = parseRecordPattern(checkPrefix(text));
  if (pattern !== undefined) return pattern;
  const message = `A pattern can have one "*", between two slashes and not within a space, unlike ${JSON.stringify(text)}`;
  throw new InvalidOptionError(message, { hint: HINT });
}

/** `undefined` for a key that is not part of a followed record. */
export function findPlace(pattern: Pattern, key: string): RecordPlace | undefined {
  const parent = findParent(pattern, key);
  if (parent === undefined) return undefined;
  const prefix = parent + pattern.path;
  const id = recordIdOf(prefix, key);
  return id === undefined ? undefined : { parent, prefix, id };
}
