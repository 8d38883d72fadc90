/** Turns pages of changed keys into batches of changed records. */
import { DELETED, findParent, hasPath, headKey } from "@vclock/protocol/internal";
import type { RecordPlace } from "./api.js";
import { findPlace, type Pattern } from "./pattern.js";
import type { KeyPages } from "./source.js";

/** A batch ends at the page that takes it beyond this. */
const BATCH_MAX = 10_000;

export interface Batch {
  /** By the keys of their heads, so that each record is there once. */
  readonly places: ReadonlyMap<string, RecordPlace>;
  /** The spaces whose lock was lifted. Their changes were held back until now. */
  readonly unlocked: ReadonlySet<string>;
  readonly hasGap: boolean;
  /** Continues the stream of keys once all of the batch is handled. */
  readonly token: string;
}

/** All that has changed by now, or else the next change. `undefined` if the stream has ended. */
export async function nextBatch(pages: KeyPages, pattern: Pattern): Promise<Batch | undefined> {
  const places = new Map<string, RecordPlace>();
  const unlocked = new Set<string>();
  let hasGap = false;
  for (;;) {
    const { done, value: page } = await pages.next();
    if (done) return undefined;
    hasGap ||= page.hasGap;
    for (const { key, versions } of page.changes) {
      const place = findPlace(pattern, key);
      if (place !== undefined) places.set(headKey(place.prefix, place.id), place);
      const parent = versions.length === 0 && hasPath(key, DELETED) && findParent(pattern, key);
      if (parent) unlocked.add(parent);
    }
    if (page.isComplete || places.size + unlocked.size >= BATCH_MAX)
      return { places, unlocked, hasGap, token: page.token };
  }
}
