/**
 * The limits of prefix indexes. A follower without an index still gets all changes, or a gap. It
 * only costs more.
 */
import { isMemberName } from "@vclock/protocol/internal";
import type { Tuning } from "../../config.js";
import type { Catalog } from "./catalog.js";
import { type Claim, type Head, type Kind, kindOf } from "./head.js";

export const DAY_MS: number = 24 * 60 * 60 * 1_000;
export const KEPT_MS: number = 30 * DAY_MS;
const UNUSED_MS = 90 * DAY_MS;
/** Near a limit, an unused index makes room much sooner. */
const CROWDED = { fullness: 0.9, unusedMs: 2 * DAY_MS };

const INDEXES_MAX = 100_000;
/** A service, or a server without an access file, has one user for all its devices. */
const USER_INDEXES_MAX: Record<Kind, { endUser: number; other: number }> = {
  device: { endUser: 1_024, other: INDEXES_MAX / 2 },
  scan: { endUser: 256, other: INDEXES_MAX / 4 },
  pattern: { endUser: 64, other: 64 },
  watch: { endUser: 64, other: 64 },
  poll: { endUser: 64, other: 64 },
};
/** For each kind. A write changes every index around its key. */
const DEPTH_MAX = 8;
/** So one end user cannot use up the depth around the prefixes of others. */
const END_USER_DEPTH_MAX = 2;

const DELETES_MIN = 1_024;
/** An index keeps this many times the minimum if it is watched, or does not know its size yet. */
const WATCHED_FACTOR = 64;
/** Beyond these totals, there is no minimum, so the stored data bounds the kept deletes. */
const ALL_DELETES_MAX = 4_000_000;
const END_USER_DELETES_MAX = 65_536;

/** This many rows fit into the room that a full store keeps for deletes. */
export const FRUGAL_ROWS_MAX = 32;

/** The sizes follow from these, so that a simulation with tight limits reaches every case. */
export type IndexTuning = Pick<Tuning, "applyKeysMax" | "rememberedDeletesMax">;

/** Anyone may be able to sign up as one, so their limits are tighter. */
export function isEndUser(user: string | undefined): boolean {
  return user !== undefined && isMemberName(user);
}

/** How much of the room for indexes of this owner and kind is taken: 1 at the limit. */
export function fullness(catalog: Catalog, claim: Claim): number {
  const max = USER_INDEXES_MAX[kindOf(claim)][isEndUser(claim.owner) ? "endUser" : "other"];
  return Math.max(catalog.heads.size / INDEXES_MAX, catalog.shareOf(claim).indexes / max);
}

/** Whether too many indexes of shorter prefixes enclose this one. */
export function isTooDeep(catalog: Catalog, claim: Claim): boolean {
  const { prefix, pattern, owner } = claim;
  const isAlike = (head: Head): boolean =>
    kindOf(head) === kindOf(claim) && head.pattern === pattern;
  const outer = catalog.around(prefix).filter((each) => isAlike(each) && each.prefix !== prefix);
  const own = isEndUser(owner) ? outer.filter((each) => each.owner === owner) : [];
  return outer.length >= DEPTH_MAX || own.length >= END_USER_DEPTH_MAX;
}

export function isUnused(catalog: Catalog, head: Head, wallMs: number): boolean {
  const unusedMs = wallMs - head.usedAtMs;
  return (
    unusedMs > UNUSED_MS ||
    (unusedMs > CROWDED.unusedMs && fullness(catalog, head) > CROWDED.fullness)
  );
}

/** How many deletes an index keeps. With more, comparing the prefix costs about as much. */
export function deletesMax(catalog: Catalog, head: Head, tuning: IndexTuning): number {
  const quarter = Math.floor(head.versions / 4);
  const isUserOver = catalog.shareOf(head).deletes > END_USER_DELETES_MAX && isEndUser(head.owner);
  if (isUserOver || catalog.deletes > ALL_DELETES_MAX) return quarter;
  const min = Math.min(DELETES_MIN, tuning.rememberedDeletesMax);
  const mayCompare = head.isCopied && !head.isWatched && head.stage === "complete";
  return Math.max(mayCompare ? min : WATCHED_FACTOR * min, quarter);
}

/** How many keys or rows one job of upkeep reads for one batch. Requests wait meanwhile. */
export function stepSize({ applyKeysMax }: IndexTuning): number {
  return Math.max(1, Math.min(applyKeysMax, 2_048));
}

/** How many versions share a row. A write rewrites up to two rows. */
export function rowSize({ applyKeysMax }: IndexTuning): number {
  return Math.max(2, Math.min(applyKeysMax, 128));
}
