/** Reads whole records with few requests: all of a pattern, or those that have changed. */
import {
  assembleRecord,
  DELETED,
  findParent,
  headKey,
  pastPrefix,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import { compareKeys } from "../../foundation/index.js";
import { compareIds, readRecord, readRecords, type Stored } from "../model/stored.js";
import type { RecordPlace } from "./api.js";
import type { Pattern } from "./pattern.js";
import type { Position } from "./position.js";
import type { Source } from "./source.js";

/** How many records are read at once, each with a request of its own. */
const PARALLEL_MAX = 16;

export interface Found {
  readonly place: RecordPlace;
  readonly stored: Stored;
}

type Finding = AsyncGenerator<Found, void, undefined>;

/** All records that are not deleted, in the order of their keys. */
export async function* findAll(
  source: Source,
  pattern: Pattern,
  listed: NonNullable<Position["listed"]>,
): Finding {
  const last = listed === "start" ? undefined : listed;
  let parent = last?.parent ?? (await nextParent(source, pattern, undefined));
  for (let after = last?.id; parent !== undefined; after = undefined) {
    yield* findIn(source, pattern, parent, after);
    parent = await nextParent(source, pattern, parent);
  }
}

/** The same within one parent. @param start the id to start after */
export async function* findIn(
  source: Source,
  { path }: Pattern,
  parent: string,
  start?: string,
): Finding {
  const prefix = parent + path;
  for (let after = start; ;) {
    const { records, isLast } = await readRecords(source, prefix, { after });
    const found = records
      .filter((stored) => !isGone(stored))
      .map((stored) => ({ place: { parent, prefix, id: stored.id }, stored }));
    yield* await withoutLocked(source, found);
    if (isLast) return;
    after = records.at(-1)?.id;
  }
}

/** These records, even if they are gone, in the order of their keys. */
export async function* findEach(source: Source, places: Iterable<RecordPlace>): Finding {
  const left = [...places].sort((a, b) =>
    compareKeys(headKey(a.prefix, a.id), headKey(b.prefix, b.id)),
  );
  const read = async (place: RecordPlace): Promise<Found> => {
    return { place, stored: await readRecord(source, place.prefix, place.id) };
  };
  let found: readonly Found[] = [];
  while (left.length > 0) {
    // Records that change together are often neighbours, as after an import. Pages then pay off.
    const last = found[PARALLEL_MAX - 1] && found.at(-1)?.place;
    const mayBeDense = last !== undefined && last.prefix === left[PARALLEL_MAX - 1]?.prefix;
    found = mayBeDense
      ? await takePage(source, last, left)
      : await Promise.all(left.splice(0, PARALLEL_MAX).map(read));
    yield* await withoutLocked(source, found);
  }
}

/** Reads the page after a record, and takes the places that it covers from the start of `left`. */
async function takePage(
  source: Source,
  { prefix, id: after }: RecordPlace,
  left: RecordPlace[],
): Promise<Found[]> {
  const { records, isLast } = await readRecords(source, prefix, { after });
  const lastId = records.at(-1)?.id ?? after;
  const end = left.findIndex(
    (place) => place.prefix !== prefix || (!isLast && compareIds(place.id, lastId) > 0),
  );
  const byId = new Map(records.map((stored) => [stored.id, stored]));
  return left.splice(0, end < 0 ? left.length : end).map((place) => {
    return { place, stored: byId.get(place.id) ?? assembleRecord(prefix, place.id, []) };
  });
}

/**
 * Reads the first key of each parent without its value, which is often a photo. A listing of keys
 * would not do: it ignores the session, so a server that is behind could leave out a new space.
 */
async function nextParent(
  source: Source,
  pattern: Pattern,
  previous: string | undefined,
): Promise<string | undefined> {
  if (pattern.onlyParent !== undefined)
    return previous === undefined ? pattern.onlyParent : undefined;
  let after = previous && pastPrefix(previous);
  do {
    const page = await source.page({ prefix: pattern.stem, after }, 1, { keysOnly: true });
    const parent = page.reads[0] && findParent(pattern, page.reads[0].key);
    if (parent !== undefined) return parent;
    after = page.after;
  } while (after !== undefined);
  return undefined;
}

/**
 * The servers empty a deleted space key by key, so its records can lack fields. They lock it first,
 * so the lock is read after the records.
 */
async function withoutLocked(source: Source, found: readonly Found[]): Promise<readonly Found[]> {
  const parents = new Set(found.map(({ place }) => place.parent));
  const spaces = [...parents].filter((parent) => spaceKeyOf(parent) !== undefined);
  const locks = await source.existing(spaces.map((space) => space + DELETED));
  return found.filter(({ place, stored }) => isGone(stored) || !locks.has(place.parent + DELETED));
}

function isGone({ state }: Stored): boolean {
  return state === "absent" || state === "deleted";
}
