/** Tells the device, in its own terms, what is special about a key or a change. */
import {
  endsAccess,
  isMembership,
  lowersRole,
  memberOf,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import type { ChangeTraits, KeyTraits } from "../device/rules.js";
import {
  type Change,
  isLibraryWriteBack,
  type StateChanges,
  type StoredVersion,
} from "../device/state.js";
import { isDefault } from "./records/defaults.js";
import { isRescue } from "./records/write-back.js";
import { goesAlone, goesFirst, isJoin, isRemoval, isRestriction } from "./spaces/changes.js";

export function classifyKey(key: string): KeyTraits {
  const scope = spaceKeyOf(key)?.space;
  if (scope === undefined) return {};
  return { scope, isAccessKey: isMembership(key), roleHolder: memberOf(key) };
}

export function classifyChange(delta: StateChanges, change: Change): ChangeTraits {
  const { key, value } = change;
  const ofAnyKey = {
    // If Bob discards one of his edits of a deleted card, another may still need the rescue. If
    // none does, `takeOutOfWriteBack` ends it.
    outlivesDiscards: isRescue(change),
    awaitsPull: isDefault(change),
    failsAtQuota: isLibraryWriteBack(change) && !isRestriction(change),
  };
  if (!isMembership(key) && !isJoin(change)) return ofAnyKey;
  const readVersions = (): readonly StoredVersion[] => delta.row(key).versions;
  return {
    ...ofAnyKey,
    goesFirst: goesFirst(delta.meta, change),
    goesAlone: goesAlone(change),
    isBarrier: isRemoval(delta.meta, change),
    lowersAccess:
      value !== undefined && (endsAccess(key, value) || lowersRole(key, value, readVersions)),
    asksForAccess: isJoin(change),
  };
}
