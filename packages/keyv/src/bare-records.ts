/**
 * Finds what the first release of this adapter stored under bare keys, among the keys of other
 * programs.
 */
import type { Client, Entry, Version } from "@vclock/sdk";
import { hasCode } from "@vclock/sdk/internal";
import { isRecord } from "./records.js";

/** Reads a key. Returns `undefined` if it is absent, or the user may not read it. */
export async function readBare(client: Client, key: string): Promise<Entry<unknown> | undefined> {
  try {
    const read = await client.read<unknown>(key);
    return read.type === "absent" ? undefined : read;
  } catch (error) {
    // The user's permissions may end at the namespace.
    if (hasCode(error, "VC_NOT_ALLOWED")) return undefined;
    throw error;
  }
}

/** Whether a key holds only records of Keyv: as JSON, or without a serialiser. */
export function hasOnlyRecords({ versions }: Entry<unknown>): boolean {
  return versions.every(holdsRecord);
}

export function warnOfSkipped(key: string): void {
  const text =
    `Keyv found no value for ${JSON.stringify(key)}, but the cluster has a key with this name, which may belong to another namespace or program. ` +
    "If the first release of @vclock/keyv stored it, pass allBareKeys: true. To turn this warning off, pass allBareKeys: false.";
  process.emitWarning(text, { type: "VclockWarning", code: "VC_KEYV_BARE_KEY" });
}

/** Without a serialiser, the first release could store a record only if it had a TTL. */
function holdsRecord(version: Version<unknown>): boolean {
  const value = version.type === "value" ? version.value : undefined;
  if (typeof value !== "string") return isRecord(value) && typeof value.expires === "number";
  try {
    return isRecord(JSON.parse(value));
  } catch {
    return false;
  }
}
