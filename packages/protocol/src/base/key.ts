/**
 * Keys: any text of 1 to 1,024 bytes of UTF-8. Keys are not normalised, so two spellings are two
 * keys.
 */
import { InvalidKeyError } from "./errors.js";
import { KEY_BYTES_MAX } from "./limits.js";
import { utf8Length } from "./utf8.js";

/**
 * Checks a key and returns it.
 *
 * @throws {InvalidKeyError} if it breaks a rule; the message says which.
 * @example
 * checkKey("color") //=> "color"
 */
export function checkKey(key: unknown): string {
  const fault = keyFault(key);
  if (fault !== undefined) throw new InvalidKeyError(key, fault);
  return key as string;
}

/** Returns why the value is not a key, or `undefined` if it is one. */
export function keyFault(key: unknown): string | undefined {
  if (typeof key !== "string") return "it is not a string";
  if (key.length === 0) return "it is empty";
  if (key.length > KEY_BYTES_MAX) return `it is longer than ${KEY_BYTES_MAX} bytes`;
  const bytes = utf8Length(key);
  if (bytes < 0) return "it has half a surrogate pair";
  return bytes > KEY_BYTES_MAX ? `it has ${bytes} bytes` : undefined;
}
