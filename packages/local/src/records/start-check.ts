/**
 * Notices a `startAfter` that JSON has moved to another place in the order. A date comes back from
 * JSON as a string, which sorts after all dates, so the next page would be empty.
 *
 * Such a string can also be a real value, or have no effect on the order. So the start is wrong
 * only if a record has a date there, and a date would give the start another place.
 */
import { copyOf, isDate, isPlainObject, VALUE_DEPTH_MAX } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import type { AnyRecord } from "./model/decode.js";

const JSON_DATE = /^[+-]?\d{4,6}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

/** A value that JSON may have made: a string from a date, or `null` from an infinite number. */
interface Suspect {
  readonly path: readonly string[];
  readonly value: string | null;
}

export class StartCheck {
  /** A copy of the start, which gets its original values back as they become known. */
  readonly #restored: AnyRecord;
  readonly #suspects: Set<Suspect>;
  readonly #isAtStart: (record: AnyRecord) => boolean;

  constructor(start: AnyRecord, isAtStart: (record: AnyRecord) => boolean) {
    this.#restored = copyOf(start);
    this.#suspects = new Set(findSuspects(start, []));
    this.#isAtStart = isAtStart;
  }

  /** @throws {InvalidOptionError} */
  compareWith(record: AnyRecord): void {
    for (const suspect of this.#suspects) {
      const { path, value } = suspect;
      const stored = readPath(record, path);
      const isInfinite = stored === Infinity || stored === -Infinity;
      const isChanged =
        value === null ? isInfinite && record.id === this.#restored.id : isDate(stored);
      if (!isChanged) continue;
      const parent = readPath(this.#restored, path.slice(0, -1)) as Record<string, unknown>;
      parent[path.at(-1) as string] = value === null ? stored : new Date(value);
      if (!this.#isAtStart(this.#restored)) throw wrongType(suspect);
      this.#suspects.delete(suspect);
    }
  }
}

function findSuspects(value: unknown, path: readonly string[]): Suspect[] {
  if (value === null || (typeof value === "string" && JSON_DATE.test(value)))
    return [{ path, value }];
  if (path.length > VALUE_DEPTH_MAX || !(Array.isArray(value) || isPlainObject(value))) return [];
  return Object.entries(value).flatMap(([name, item]) => findSuspects(item, [...path, name]));
}

function readPath(record: unknown, path: readonly string[]): unknown {
  return path.reduce((at, name) => (at as Record<string, unknown> | undefined)?.[name], record);
}

function wrongType({ path, value }: Suspect): InvalidOptionError {
  const types = value === null ? "null for an infinite number" : "a string for a date";
  const hint = "JSON changes such a value. Convert it back first, as with new Date(value).";
  return new InvalidOptionError(`startAfter has ${types} (at ${path.join(".")})`, { hint });
}
