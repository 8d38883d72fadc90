/**
 * The rescues that a device's pull does not cover: by a client after its own write, and by any
 * reader of a record whose editor has done nothing.
 *
 * @see SPEC.md C-6
 */
import {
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
import { readRecord, type Stored } from "../model/stored.js";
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
    const now = await readRecord(transaction, table.prefix, earlier.id);
    await store(transaction, planAfterWrite(table, now, earlier, written));
  } catch (error) {
    const { message } = failureOf(error);
    warn(table, `a change was stored, but not checked for a concurrent delete or edit: ${message}`);
  }
}

function planAfterWrite(table: Table, now: Stored, earlier: Stored, written: Requests): Requests {
  if (isForeign(table, now.id)) return planFragmentDelete(now);
  const writes = written.flat();
  const isDelete = writes.some(
    ({ key, value, ttlMs }) => key === now.key && (value === undefined || ttlMs !== undefined),
  );
  const isReplaced = (key: string, { dot }: RecordVersion): boolean =>
    !isDelete && writes.some((each) => each.key === key && each.context.covers(dot));
  const replaced = [...earlier.reads.values()].flatMap(({ key, versions }) =>
    versions.filter((each) => isReplaced(key, each)).map((each) => dated(key, each)),
  );
  return planRescue(now, { values: valuesOfRecord(earlier), replaced }, Date.now());
}

/** Does not wait, and ignores a refusal: a reader need not be allowed to write. */
export function rescueAfterRead(table: Table, stored: Stored): void {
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

function sightingOf({ store: source, foundation }: Table, { key, deletes }: Stored): Sighting {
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

function rescueOnClient(table: Table, stored: Stored): void {
  const rescue = async (transaction: Transaction): Promise<void> => {
    const now = await readRecord(transaction, table.prefix, stored.id);
    const before = { values: valuesOfRecord(stored), replaced: [] };
    await store(transaction, planRescue(now, before, Date.now()));
  };
  void table.store.transact(rescue, [stored.key]).catch(failureOf);
}

/**
 * How long until the record has spent half of its time in the trash. After that nobody waits, so
 * that even a script that reads only once rescues it.
 */
function untilHalfTime({ key, reads }: Stored): number {
  const times = (reads.get(key)?.versions ?? []).map(({ writtenAt, ttlMs = Infinity }) => {
    const ageMs = Date.now() - (writtenAt?.getTime() ?? Date.now());
    return (ttlMs - ageMs) / 2;
  });
  return Math.min(...times);
}

async function store(transaction: Transaction, requests: Requests): Promise<void> {
  if (requests.length > 0) await transaction.writeAll([toSequence(requests)]);
}
