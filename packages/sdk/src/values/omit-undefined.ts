import { VALUE_DEPTH_MAX } from "@vclock/protocol/internal";

/**
 * Copies a value without the properties that are `undefined`, as JSON does. Elements of arrays stay: without them, others would
 * have another position. What is not an array or a plain object, or nested too deeply to be stored, is returned as it is.
 */
export function omitUndefined(value: unknown, depth = 0): unknown {
  if (typeof value !== "object" || value === null || depth > VALUE_DEPTH_MAX) return value;
  if (Array.isArray(value)) return Array.from(value, (item) => omitUndefined(item, depth + 1));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.prototype) return value;
  if (Object.getOwnPropertySymbols(value).length > 0) return value;
  const present = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(present.map(([key, item]) => [key, omitUndefined(item, depth + 1)]));
}
