/** Which changes of a space must not pass which others in the outbox. @see SPEC.md A-6 */
import {
  DELETED,
  isMembership,
  JOIN,
  memberOf,
  MEMBERS,
  spaceKeyOf,
  STEPPED_DOWN,
  textIn,
} from "@vclock/protocol/internal";
import { listIn } from "../../device/group-by.js";
import type { Meta } from "../../device/meta.js";
import { takesAway } from "../../device/outbox/dependencies.js";
import type { Group } from "../../device/rules.js";
import type { Change, StateChanges } from "../../device/state.js";
import { isEmptying, isJoin, isRemoval } from "./changes.js";

/** A removed member must not read what is written in the space afterwards. */
export function linkRemovals(delta: StateChanges, groups: readonly Group[]): void {
  const bySpace = new Map<string | undefined, Group[]>();
  for (const group of groups) {
    for (const change of bySpace.size > 0 ? group.changes : []) {
      if (takesAway(delta, change) || isRemoval(delta.meta, change)) continue;
      for (const base of bySpace.get(spaceKeyOf(change.key)?.space) ?? []) group.buildsOn.add(base);
    }
    for (const change of group.changes)
      if (isRemoval(delta.meta, change)) listIn(bySpace, spaceKeyOf(change.key)?.space).push(group);
  }
}

/**
 * Links the steps that the servers accept only in order. To hand her space over, Ann makes Bob an
 * admin, steps down as its owner, and can only then change her own role. A space is locked before
 * it is emptied. And a user who leaves and joins again must not end up outside.
 */
export function linkSpaceStates({ owner }: Meta, groups: readonly Group[]): void {
  const lastOfKey = new Map<string, Group>();
  const baseKey = (change: Change): string | undefined => {
    const { key, value } = change;
    const { space, path } = spaceKeyOf(key) ?? {};
    if (path === STEPPED_DOWN) return value && space + MEMBERS + textIn(value);
    if (isEmptying(change)) return space + DELETED;
    if (path === JOIN) return space + MEMBERS + owner.user;
    return memberOf(key) === owner.user ? space + STEPPED_DOWN : undefined;
  };
  for (const group of groups) {
    const changes = group.changes.filter((each) => isMembership(each.key) || isJoin(each));
    for (const change of changes) {
      const base = lastOfKey.get(baseKey(change) ?? "");
      if (base !== undefined) group.buildsOn.add(base);
    }
    for (const { key } of changes) lastOfKey.set(key, group);
  }
}
