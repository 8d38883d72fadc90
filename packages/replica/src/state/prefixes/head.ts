/** The _head_ of a prefix index: what it covers, and how far it is. */
import type { VersionVector } from "@vclock/clock";
import { pack } from "@vclock/protocol";
import { clockFromPlain, count, flat, list, read, text } from "../layout/records.js";
import { unlessDamaged } from "../salvage.js";

/** Of heads and their rows. An index in any other format is dropped, and built again. */
const INDEX_FORMAT = 1;

/**
 * An index goes through these stages in order, and may stay in the first.
 *
 * - `deletes`: it keeps deletes, and has no versions.
 * - `building`: it has the versions of the keys up to its cursor, and of those written since.
 * - `complete`: it has all versions.
 */
const STAGES = ["deletes", "building", "complete"] as const;
export type Stage = (typeof STAGES)[number];

/** Which keys an index has. */
export interface Scope {
  readonly prefix: string;
  /** Narrows it to the records of one collection. Such an index only keeps deletes. */
  readonly pattern?: string | undefined;
}

export interface Head extends Scope {
  /** Names its rows. */
  readonly id: number;
  /** The user whose limit it counts against. */
  readonly owner: string | undefined;
  readonly stage: Stage;
  /** Whether a device follows it. */
  readonly isCopied: boolean;
  /** Whether a client without a copy relies on it. That cannot compare, so a gap costs it more. */
  readonly isWatched: boolean;
  /** The last key that the build has read. */
  readonly cursor: string | undefined;
  /** The index keeps all deletes beyond this clock. */
  readonly horizon: VersionVector;
  /** How many versions and deletes it has. */
  readonly versions: number;
  readonly deletes: number;
  /** By the wall clock: when its oldest delete came, and about when it was last followed. */
  readonly oldestAtMs: number;
  readonly usedAtMs: number;
}

/** What a follower asks for, and what the limits need to know of an index. */
export type Claim = Scope & Pick<Head, "owner" | "stage" | "isCopied" | "isWatched">;

/**
 * Each kind has its own limits, so that Ann's exports cannot take the index of her watch, nor her
 * watches that of her phone. A `scan` is a poll that needs the versions too.
 */
export type Kind = "device" | "scan" | "pattern" | "watch" | "poll";

export function kindOf(claim: Claim): Kind {
  if (claim.isCopied) return "device";
  if (claim.pattern !== undefined) return "pattern";
  if (claim.isWatched) return "watch";
  return claim.stage === "deletes" ? "poll" : "scan";
}

/** What an index must be for its earlier followers and a new one. */
export function joined(head: Head, claim: Claim): Claim {
  return {
    ...claim,
    stage: head.stage === "deletes" ? claim.stage : head.stage,
    isCopied: head.isCopied || claim.isCopied,
    isWatched: head.isWatched || claim.isWatched || head.isCopied !== claim.isCopied,
  };
}

/** Stands for the head of a dropped index until its rows are gone. */
export const DROPPED: Uint8Array = pack([]);

export function encodeHead(head: Head): Uint8Array {
  return pack([
    INDEX_FORMAT,
    head.prefix,
    head.pattern ?? null,
    head.owner ?? null,
    STAGES.indexOf(head.stage),
    head.cursor ?? null,
    flat(head.horizon),
    head.versions,
    head.deletes,
    head.oldestAtMs,
    head.usedAtMs,
    Number(head.isWatched),
    Number(head.isCopied),
  ]);
}

/** `undefined` if the index is dropped, damaged, or in another format. */
export function decodeHead(id: number, record: Uint8Array | undefined): Head | undefined {
  return unlessDamaged(record, (bytes) => {
    const [format, prefix, pattern, owner, position, cursor, horizon, ...numbers] = list(
      read(bytes),
    );
    const stage = format === INDEX_FORMAT ? STAGES[count(position)] : undefined;
    if (stage === undefined) return undefined;
    const [versions, deletes, oldestAtMs, usedAtMs, watched, copied] = numbers;
    return {
      id,
      prefix: text(prefix),
      pattern: pattern === null ? undefined : text(pattern),
      owner: owner === null ? undefined : text(owner),
      stage,
      isCopied: copied === 1,
      isWatched: watched === 1,
      cursor: cursor === null ? undefined : text(cursor),
      horizon: clockFromPlain(horizon),
      versions: count(versions),
      deletes: count(deletes),
      oldestAtMs: count(oldestAtMs),
      usedAtMs: count(usedAtMs),
    };
  });
}
