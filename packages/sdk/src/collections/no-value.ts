import { InvalidOptionError } from "../errors.js";

/** Options of the methods of counters, sets and maps. */
const OPTIONS = new Set(["consistency", "ttlMs", "timeoutMs", "signal", "resolver"]);

/**
 * In other stores, `set("key", "value")` writes a value. Here it would write nothing, without a word.
 *
 * Earlier releases ignored all further arguments. Those that a working program can have are still ignored: options, and what
 * `names.map(client.set, client)` passes.
 *
 * @throws {InvalidOptionError}
 */
export function checkNoValue(method: string, key: string, more: readonly unknown[]): void {
  const [value, list] = more;
  if (value === undefined || Array.isArray(list) || isOptions(value)) return;
  throw new InvalidOptionError(`${method}(key) takes no value, and would not store it`, {
    hint: `To store a value, use update(${JSON.stringify(key)}, value).`,
  });
}

function isOptions(value: unknown): boolean {
  const isPlain = value !== null && Object.getPrototypeOf(value) === Object.prototype;
  return isPlain && Object.keys(value as object).every((name) => OPTIONS.has(name));
}
