/**
 * The rescues that a device's pull does not cover: by a client after its own write, and by any
 * reader of a record whose editor has done nothing.
 *
 * @see SPEC.md C-6
 */
import {
  type Before,
  dated,
  planFragmentDelete,
  planRescue,
  type RecordVersion,
  type Requests,
  valuesOfRecord,
} from "@vclock/protocol/internal";
import { onAbort } from "@vclock/sdk/internal";
import { failureOf, type Foundation, type Transaction } from "../../foundation/index.js";
import { isForeign } from "../model/authors.js";
import { readRecord, type Readable, type Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { toSequence } from "./requests.js";

/**
 * Readers leave the editor this much time, because only the editor knows which values the edit has
 * replaced. It counts from the reader's first sight: an edit that was made offline is old on
 * arrival.
 */
const GRACE_MS = 60_000;
/** For so many deletes, a copy or a client remembers that it has seen them. */
const SIGHTINGS_MAX = 1_000;
/** If so many rescues in a row are each interrupted by a delete, a fragment can stay. */
const ATTEMPTS_MAX = 4;

/** The first read of a record that needs a rescue. */
interface Sighting {
  readonly atMs: number;
  /** Whether the rescue was tried, or a timer will try it. */
  isHandled: boolean;
}

/** For each copy or client. */
const sightings = new WeakMap<object, Map<string, Sighting>>();

/**
 * A client has no pull that would show it a concurrent delete or edit, so it reads the record
 * again. It rescues at once even after a delete, because it may never read that record again. A
 * device does the same if the record has vanished while it planned an edit.
 *
 * The user's change is stored by now, so a failure here does not fail their call.
 */
export async function rescueAfterWrite(
  transaction: Transaction,
  table: Table,
  earlier: Stored,
  written: Requests,
): Promise<void> {
  try {
    await rescue(transaction, table, earlier.id, beforeWrite(earlier, written));
  } catch (error) {
    const { message } = failureOf(error);
    warn(table, `a change was stored, but not checked for a concurrent delete or edit: ${message}`);
  }
}

function beforeWrite(earlier: Stored, written: Requests): Before {
  const writes = written.flat();
  const isDelete = writes.some(
    ({ key, value, ttlMs }) => key === earlier.key && (value === undefined || ttlMs !== undefined),
  );
  const isReplaced = (key: string, { dot }: RecordVersion): boolean =>
    !isDelete && writes.some((each) => each.key === key && each.context.covers(dot));
  const replaced = [...earlier.reads.values()].flatMap(({ key, versions }) =>
    versions.filter((each) => isReplaced(key, each)).map((each) => dated(key, each)),
  );
  return { values: valuesOfRecord(earlier), replaced };
}

/** Does not wait, and ignores a refusal: a reader need not be allowed to write. */
export function rescueAfterRead(table: Table, stored: Readable): void {
  if (stored.state !== "edited" || isForeign(table, stored.id)) return;
  const sighting = sightingOf(table, stored);
  const waitMs = Math.max(
    0,
    Math.min(sighting.atMs + GRACE_MS - Date.now(), untilHalfTime(stored)),
  );
  const { foundation } = table;
  // A client has no timers, so it waits for a later read.
  if (sighting.isHandled || (foundation === undefined && waitMs > 0)) return;
  sighting.isHandled = true;
  if (foundation === undefined) rescueOnClient(table, stored);
  else rescueOnDevice(foundation, stored.key, waitMs);
}

function sightingOf({ store: source, foundation }: Table, { key, deletes }: Readable): Sighting {
  const seen = sightings.get(source) ?? new Map<string, Sighting>();
  sightings.set(source, seen);
  // A restore can bring a delete back, and take its rescue away.
  const name = [key, deletes[0]?.writtenAt?.getTime(), foundation?.resets].join(" ");
  const sighting = seen.get(name) ?? { atMs: Date.now(), isHandled: false };
  seen.set(name, sighting);
  if (seen.size > SIGHTINGS_MAX) seen.delete(seen.keys().next().value as string);
  return sighting;
}

function rescueOnDevice(foundation: Foundation, head: string, waitMs: number): void {
  const cancel = foundation.after(waitMs, () => {
    forget();
    void foundation.rescue(head).catch(failureOf);
  });
  const forget = onAbort(foundation.closed, cancel);
}

function rescueOnClient(table: Table, stored: Readable): void {
  const before = { values: valuesOfRecord(stored), replaced: [] };
  void table.store
    .transact((transaction) => rescue(transaction, table, stored.id, before), [stored.key])
    .catch(failureOf);
}

/**
 * How long until the record has spent half of its time in the trash. After that nobody waits, so
 * that even a script that reads only once rescues it.
 */
function untilHalfTime({ key, reads }: Readable): number {
  const times = (reads.get(key)?.versions ?? []).map(({ writtenAt, ttlMs = Infinity }) => {
    const ageMs = Date.now() - (writtenAt?.getTime() ?? Date.now());
    return (ttlMs - ageMs) / 2;
  });
  return Math.min(...times);
}

/**
 * Reads a record, and writes it back if it needs that. The values of a conflict take several
 * requests, and a delete for good between them would leave the later ones as a fragment. So after
 * such a rescue, this looks again.
 */
async function rescue(
  transaction: Transaction,
  table: Table,
  id: string,
  before: Before,
): Promise<void> {
  let { values } = before;
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const now = await readRecord(transaction, table.prefix, id);
    const requests = isForeign(table, id)
      ? planFragmentDelete(now)
      : planRescue(now, { ...before, values }, Date.now());
    if (requests.length > 0) await transaction.writeAll([toSequence(requests)]);
    if (requests.length <= 1) return;
    values = requests
      .flat()
      .map(({ key, value, writtenAtMs = 0 }) => ({ key, value, atMs: writtenAtMs }));
  }
}
