/**
 * Decides what a recovery writes. These functions are pure.
 *
 * @see SPEC.md C-4, C-6, A-3, T-2
 */
import { dot, nodeId } from "@vclock/clock";
import {
  type AssembledRecord,
  assembleRecordAt,
  isWholeRecord,
  memberOf,
  spaceKeyOf,
} from "@vclock/protocol/internal";

import { isText } from "../values/shared-text.js";
import type { ListedKey, Unit } from "./units.js";
import { fromPlain, isAmong, isAsWanted, unexpired, type Versions } from "./versions.js";

export interface ComparedKey extends ListedKey {
  readonly live: Versions;
}

export interface Choices {
  /** Whether to delete what was created since the backup. */
  readonly deletesNew: boolean;
  readonly keepsAuthors: boolean;
}

/** `back`: it is gone from the servers. `created`: the backup does not have it. */
export type Outcome = "changed" | "back" | "created" | "same";

export interface StepKey {
  readonly key: string;
  /** What the preview has seen. */
  readonly live: Versions;
  /** `undefined`: it stays as it is. Empty: it is deleted. */
  readonly wanted: Versions | undefined;
}

/** What becomes of all keys of a unit. */
export interface Step extends Pick<Unit, "kind" | "name"> {
  readonly keys: readonly StepKey[];
}

export interface Decision extends Step {
  readonly outcome: Outcome;
}

/** Devices drop a space only for this role: to them, an absent key may be a lost one. */
const REMOVED: Versions = [fromPlain({ value: "none", expiresMs: undefined })];
const ANY_DOT = dot(nodeId("any"), 1);

export function decide(unit: Unit<ComparedKey>, choices: Choices): Decision {
  const { kind, name } = unit;
  const { differs, isExact } = compareUnit(unit, choices);
  const isLeft = differs === "created" && !choices.deletesNew;
  const goals = unit.keys.map((each) => (isLeft ? undefined : goalOf(each, kind, isExact)));
  const changes = unit.keys.map(({ key, live }, at) => {
    const goal = goals[at];
    return goal !== undefined && !isAsWanted(key, live, goal, choices.keepsAuthors);
  });
  // A head is written only together with all fields.
  const writesAll = kind === "record" && changes[0] === true;
  const keys = unit.keys.map(({ key, live }, at) => {
    const isWritten = changes[at] === true || (writesAll && (goals[at]?.length ?? 0) > 0);
    return { key, live, wanted: isWritten ? goals[at] : undefined };
  });
  const outcome = differs === "created" || changes.includes(true) ? differs : "same";
  return { kind, name, keys, outcome };
}

interface Standing {
  /** The outcome, unless both sides are the same. */
  readonly differs: Exclude<Outcome, "same">;
  /** Whether the keys that the backup lacks are deleted. */
  readonly isExact: boolean;
}

function compareUnit(unit: Unit<ComparedKey>, { deletesNew }: Choices): Standing {
  const { kind, keys, isSaved } = unit;
  if (kind === "members") return { differs: isSaved ? "changed" : "created", isExact: true };
  if (kind === "record") {
    const old = recordOf(unit, savedOf);
    const live = recordOf(unit, (each) => each.live);
    if (isWholeRecord(old))
      return { differs: isWholeRecord(live) ? "changed" : "back", isExact: true };
    if (old.state !== "broken" && isWholeRecord(live)) return { differs: "created", isExact: true };
    if (old.state === "deleted") return { differs: "changed", isExact: true };
    // It was created and deleted since.
    if (old.state === "absent" && live.state === "deleted")
      return { differs: "changed", isExact: deletesNew };
  }
  // A file may have been half uploaded, so its other keys count as new ones.
  const hasOld = keys.some((each) => savedOf(each).length > 0);
  const hasLive = keys.some(({ live }) => live.length > 0);
  if (!hasOld) return { differs: hasLive ? "created" : "changed", isExact: deletesNew };
  return { differs: hasLive ? "changed" : "back", isExact: deletesNew };
}

/** What a key should hold; `undefined` if it may hold anything. */
function goalOf(each: ComparedKey, kind: Unit["kind"], isExact: boolean): Versions | undefined {
  const { key, live } = each;
  const old = savedOf(each);
  // Later updates build on this one, and open documents would not forget it anyway.
  if (isText(key, live)) return undefined;
  if (old.length > 0) return old;
  const member = kind === "members" ? memberOf(key) : undefined;
  const isMember = member !== undefined && member !== spaceKeyOf(key)?.owner;
  if (isMember && live.length > 0) return REMOVED;
  return isExact ? old : undefined;
}

export function savedOf({ saved }: ListedKey): Versions {
  return saved?.versions ?? [];
}

/** One side of a record. */
export function recordOf<Key extends ListedKey>(
  { name, keys }: Unit<Key>,
  side: (each: Key) => Versions,
): AssembledRecord {
  const reads = keys.map((each) => {
    const versions = side(each).map(({ stored, user, writtenAtMs }) => {
      const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
      return { type: "value", value: stored, dot: ANY_DOT, user, writtenAt } as const;
    });
    return { key: each.key, versions };
  });
  return assembleRecordAt(
    name,
    reads.filter(({ versions }) => versions.length > 0),
  );
}

export interface Remaining {
  readonly writes: readonly { readonly key: string; readonly versions: Versions }[];
  /** The keys that stay as they are, because a client has changed them since the preview. */
  readonly edited: readonly string[];
}

/**
 * What is left of a step just before it is written.
 *
 * @param present the versions that its keys have now
 */
export function remainingOf(
  { kind, name, keys }: Step,
  present: (key: string) => Versions,
  keepsAuthors: boolean,
  nowMs: number,
): Remaining {
  const states = keys.map(({ key, live, wanted }) => {
    const now = present(key);
    const versions = wanted && unexpired(wanted, nowMs);
    const isDone = versions !== undefined && isAsWanted(key, now, versions, keepsAuthors);
    const isOurs = isDone || isHalfWritten(now, live, versions ?? []);
    const isEdited = !isOurs && !isAsWanted(key, now, unexpired(live, nowMs), true);
    return { key, versions, isDone, isEdited };
  });
  const head = kind === "record" ? states.find(({ key }) => key === name) : undefined;
  // With another head, or without one, the other keys would not make up the same record.
  const isAllOrNothing =
    kind === "members" || (head !== undefined && (head.versions !== undefined || head.isEdited));
  const edits = states.filter((each) => each.isEdited && (isAllOrNothing || each.versions));
  const edited = edits.map(({ key }) => key);
  if (isAllOrNothing && edited.length > 0) return { writes: [], edited };
  if (states.every(({ versions, isDone }) => versions === undefined || isDone))
    return { writes: [], edited };
  const writes = states.flatMap(({ key, versions, isEdited }) =>
    versions === undefined || isEdited ? [] : { key, versions },
  );
  return { writes, edited };
}

/** An attempt that failed may have written some of the siblings beside the old values. */
function isHalfWritten(now: Versions, before: Versions, wanted: Versions): boolean {
  const added = now.filter((version) => !isAmong([version], before));
  const hasGrown = added.length > 0 || now.length > before.length;
  return hasGrown && isAmong(added, wanted);
}
