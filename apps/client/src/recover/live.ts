/** Reads what the servers have now. */
import type { Access, ReadResult } from "@vclock/sdk";

import { isSdkError } from "../base/failure.js";
import { toGivenVersion } from "../values/given-version.js";
import { isInScope, type KeyScope } from "./scope.js";
import type { Versions } from "./versions.js";

const READ_KEYS_MAX = 1_000;

export interface LiveKey {
  readonly read: ReadResult;
  /** Dated when the reply came. A TTL that is dated later would look like a change of the key. */
  readonly versions: Versions;
}

/** In the order of their UTF-8 bytes. A single key is listed even if it is absent. */
export async function* liveKeys(
  client: Access,
  scope: KeyScope,
  signal: AbortSignal,
): AsyncGenerator<string, void> {
  for (const { start, isOneKey } of scope) {
    for await (const { key } of isOneKey ? [{ key: start }] : client.keys(start, { signal }))
      if (isInScope(scope, key)) yield key;
  }
}

/** Reads any number of keys, with the siblings that a merge rule would hide. */
export async function readAll(
  client: Access,
  keys: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, LiveKey>> {
  const reads = await inParts(client, keys, signal);
  return new Map(reads.map((live) => [live.read.key, live]));
}

async function inParts(
  client: Access,
  keys: readonly string[],
  signal: AbortSignal,
): Promise<readonly LiveKey[]> {
  try {
    if (keys.length <= READ_KEYS_MAX) {
      const reads = await client.readMany(keys, { unmerged: true, signal });
      return reads.map((read) => ({ read, versions: read.versions.map(toGivenVersion) }));
    }
  } catch (error) {
    if (keys.length === 1 || !isSdkError(error) || error.code !== "VC_TOO_LARGE") throw error;
  }
  const half = Math.ceil(keys.length / 2);
  const first = await inParts(client, keys.slice(0, half), signal);
  return [...first, ...(await inParts(client, keys.slice(half), signal))];
}
