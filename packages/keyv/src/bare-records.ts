/**
 * Finds what the first release of this adapter stored under bare keys, among the keys of other
 * programs.
 */
import type { Client, Entry, Version } from "@vclock/sdk";
import { hasCode } from "@vclock/sdk/internal";

/**
 * Reads a key. Returns `undefined` unless it holds only records of Keyv.
 * @param isAny whether every value counts as one
 */
export async function readBareRecord(
  client: Client,
  key: string,
  isAny: boolean,
): Promise<Entry<unknown> | undefined> {
  try {
    const read = await client.read<unknown>(key);
    return read.type !== "absent" && (isAny || read.versions.every(isRecord)) ? read : undefined;
  } catch (error) {
    // The user's permissions may end at the namespace.
    if (hasCode(error, "VC_NOT_ALLOWED")) return undefined;
    throw error;
  }
}

/** Keyv's default serialisation is JSON with a `value`, and perhaps `expires`. */
function isRecord(version: Version<unknown>): boolean {
  const text = version.type === "value" ? version.value : undefined;
  if (typeof text !== "string" || !text.startsWith('{"value":')) return false;
  try {
    return Object.keys(JSON.parse(text) as object).every((name) =>
      /^(?:value|expires)$/.test(name),
    );
  } catch {
    return false;
  }
}
