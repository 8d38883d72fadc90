/**
 * What the planners of this folder take and return. They are pure: each takes a record as it is
 * stored now, and returns the writes of a change. A device puts those into its outbox, and a client
 * sends them.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { type DatedValue, inRounds } from "../deletes.js";
import { patched } from "../field-values.js";
import {
  type AssembledRecord,
  type Fields,
  type RecordKey,
  type RecordVersion,
  valueOfVersion,
  type VersionsByField,
} from "../layout.js";
import { type SplitOptions, splitRecord } from "./split.js";

/** A record with the context of each key's read. */
export type StoredRecord = AssembledRecord<RecordKey & { readonly context: CausalContext }>;

export interface RecordWrite {
  readonly key: string;
  /** `undefined` deletes the key. */
  readonly value: unknown;
  readonly context: CausalContext;
  /** The old time of a value that is written back. */
  readonly writtenAtMs?: number | undefined;
  /** Only the head of a deleted record has one. */
  readonly ttlMs?: number | undefined;
  /** The fields in this key of which only the latest value counts. */
  readonly latestFields?: readonly string[];
}

/** Each is one atomic update. They are sent in this order. */
export type Requests = readonly (readonly RecordWrite[])[];

/** What the user has seen, with their own saves. */
export interface Seen {
  readonly named: VersionsByField;
  readonly heads: readonly RecordVersion[];
}

/**
 * Servers date a write back by 90 days at most. The rest is for a device that stays offline.
 */
const OLD_MS = 60 * 24 * 3_600_000;

interface WriteBackOptions extends SplitOptions<RecordWrite> {
  readonly nowMs: number;
  /** The user's own writes, which go into the first request. */
  readonly first?: readonly RecordWrite[];
}

/** The requests that write values back with their old times. They replace nothing. */
export function planWriteBack(
  values: readonly DatedValue[],
  { nowMs, first = [], ...options }: WriteBackOptions,
): Requests {
  const rounds = inRounds(values);
  // Of two values that are too old for their times, the one that arrives last is shown. So the
  // latest is sent once more.
  const inConflict = new Set(rounds[1]?.map(({ key }) => key));
  const again = rounds[0]?.filter(({ key, atMs }) => inConflict.has(key) && atMs < nowMs - OLD_MS);
  if (again?.length) rounds.push(again);
  const taken = new Set(first.map(({ key }) => key));
  const requests: RecordWrite[][] = [[...first]];
  for (const [round, all] of rounds.entries()) {
    for (const { key, value, atMs } of all) {
      const write: RecordWrite = { key, value, context: CausalContext.empty, writtenAtMs: atMs };
      (requests[round + Number(taken.has(key))] ??= []).push(write);
    }
  }
  return requests.flatMap((writes) => splitRecord(writes, options));
}

/** The content of the head of a record that is one key. */
export function contentOfNames(named: VersionsByField): Fields {
  return patched(
    {},
    Object.fromEntries([...named].map(([name, [first]]) => [name, valueOfVersion(first)])),
  );
}

/** Covers the versions of one key whose values pass a test. */
export function contextCovering(
  now: StoredRecord,
  key: string,
  passes: (value: unknown) => boolean = () => true,
): CausalContext {
  const read = now.reads.get(key);
  // The context of the read also covers the siblings that a server's merge rule has merged.
  const isAll = read?.versions.every((each) => passes(valueOfVersion(each)));
  return read && isAll ? read.context : contextOfDots(now, key, passes);
}

export function contextOfDots(
  { reads }: StoredRecord,
  key: string,
  passes: (value: unknown) => boolean,
): CausalContext {
  const versions = (reads.get(key)?.versions ?? []).filter((each) => passes(valueOfVersion(each)));
  return CausalContext.of(
    VersionVector.empty,
    versions.map(({ dot }) => dot),
  );
}

/** `undefined` deletes the key. */
export function writeOf(
  key: string,
  value: unknown,
  context: CausalContext,
  writtenAtMs?: number,
): RecordWrite[] {
  if (value !== undefined) return [{ key, value, context, writtenAtMs }];
  return context.isEmpty ? [] : [{ key, value, context }];
}
