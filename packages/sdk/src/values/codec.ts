/** Converts values with the client's options: how they are stored, and what they must be like. */
import type { Value, Version as WireVersion } from "@vclock/protocol";
import { isPlainObject, VALUE_DEPTH_MAX } from "@vclock/protocol/internal";
import { InvalidValueError } from "../api/errors.js";
import { RawValue } from "../api/raw-value.js";
import type { Version } from "../api/read-result.js";
import { validate, type Invalid, type SchemaOf } from "../api/schema.js";
import { hasSymbolKey } from "./check-value.js";
import { decodeVersion, encodeValue } from "./value-codec.js";

export interface CodecOptions {
  readonly valueBytesMax: number;
  readonly omitUndefined: boolean;
  readonly schema: SchemaOf | undefined;
}

export class Codec {
  constructor(readonly options: CodecOptions) {}

  /**
   * Stores the value as given, not as the schema returns it, because a schema may drop properties
   * that another program needs. Returns a promise only with a schema, so that without one, requests
   * leave in the order of their calls.
   *
   * @throws {InvalidValueError | TooLargeError}
   */
  encode(key: string, given: unknown): Value | Promise<Value> {
    const { valueBytesMax, schema } = this.options;
    const value = this.options.omitUndefined ? omitUndefined(given) : given;
    const encoded = encodeValue(value, valueBytesMax);
    if (schema === undefined || given instanceof RawValue) return encoded;
    return validate(schema, key, value).then((validated) => {
      if (validated.type === "valid") return encoded;
      throw new InvalidValueError(`${JSON.stringify(key)}: ${faultOf(validated)}`, validated.path);
    });
  }

  /**
   * Never throws for a value that does not fit the schema: it is returned like one that cannot be
   * decoded. Returns a promise only with a schema.
   */
  decode<T>(
    key: string,
    versions: readonly WireVersion[],
  ): readonly Version<T>[] | Promise<readonly Version<T>[]> {
    const decoded = versions.map((version) => described(decodeVersion<T>(version), version));
    const { schema } = this.options;
    if (schema === undefined) return decoded;
    return Promise.all(
      decoded.map(async (version, index): Promise<Version<T>> => {
        if (version.type !== "value") return version;
        const validated = await validate(schema, key, version.value);
        if (validated.type === "valid") return Object.assign(version, { value: validated.value });
        const sent = versions[index] as WireVersion;
        const reason = faultOf(validated);
        return described({ type: "undecodable", dot: sent.dot, raw: sent.value, reason }, sent);
      }),
    );
  }
}

/** Adds the TTL and the stamp to a new version, in place: a copy takes several times as long. */
function described<T>(
  version: Version<T> & { ttlMs?: number | undefined; writtenAt?: Date; user?: string },
  { ttlMs, writtenAtMs, user }: WireVersion,
): Version<T> {
  if (ttlMs !== undefined) version.ttlMs = ttlMs;
  if (writtenAtMs !== undefined) version.writtenAt = new Date(writtenAtMs);
  if (user !== undefined) version.user = user;
  return version;
}

function faultOf({ message, path }: Invalid): string {
  return `The value does not fit the schema: ${message}${path === "" ? "" : ` (at ${path})`}`;
}

/**
 * Copies a value without the properties that are `undefined`, as JSON does. Elements of arrays
 * stay: without them, others would have another position. What is not an array or a plain object,
 * or nested too deeply to be stored, is returned as it is.
 */
export function omitUndefined(value: unknown, depth = 0): unknown {
  if (typeof value !== "object" || value === null || depth > VALUE_DEPTH_MAX) return value;
  if (Array.isArray(value)) return [...value].map((item) => omitUndefined(item, depth + 1));
  if (!isPlainObject(value) || hasSymbolKey(value)) return value;
  const present: Record<string, unknown> = {};
  // A local copy passes all its rows through here, and `Object.fromEntries` takes several times as
  // long.
  for (const key of Object.keys(value)) {
    const item = omitUndefined(value[key], depth + 1);
    if (item === undefined) continue;
    if (key === "__proto__") Object.defineProperty(present, key, { value: item, enumerable: true });
    else present[key] = item;
  }
  return present;
}
