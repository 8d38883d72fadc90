/** Reads a key, and what else a person needs to know about it. */
import type { Access, ReadResult } from "@vclock/sdk";

import type { Ui } from "../cli/ui.js";

interface ReadOptions {
  readonly signal: AbortSignal;
  /** Reads the values that a merge rule merges. */
  readonly unmerged: boolean;
}

export async function readKey(
  access: Access,
  key: string,
  { signal, unmerged }: ReadOptions,
  ui: Ui,
) {
  const read = await access.read(key, { signal, unmerged });
  const count = await countMerged(access, read, signal, ui);
  const members = !ui.json && (await hasMembers(access, read, signal));
  return { read, about: { unmerged, mergedFrom: count, hasMembers: members } };
}

/** Reads the values that a merge rule shows as one. `undefined` if the key has one value, or none, or a conflict. */
export async function mergedFrom(
  access: Access,
  { key, versions }: ReadResult,
  signal: AbortSignal,
): Promise<ReadResult | undefined> {
  if (versions.length !== 1) return undefined;
  const read = await access.read(key, { signal, unmerged: true });
  return read.versions.length > 1 ? read : undefined;
}

/** How many values a rule has merged into the one that a person is about to see, if any. */
async function countMerged(
  access: Access,
  read: ReadResult,
  signal: AbortSignal,
  { json, stderr }: Ui,
): Promise<number | undefined> {
  if (json || stderr.isTTY !== true) return undefined;
  const merged = await mergedFrom(access, read, signal).catch(() => undefined);
  return merged?.versions.length;
}

/** Whether a key without a value has members, as sets and maps do: keys that continue it after a slash. */
async function hasMembers(
  access: Access,
  { key, versions }: ReadResult,
  signal: AbortSignal,
): Promise<boolean> {
  if (versions.length > 0) return false;
  const members = access.keys(`${key}/`, { pageSize: 1, signal })[Symbol.asyncIterator]();
  const first = await members.next().catch(() => undefined);
  return first?.done === false;
}
