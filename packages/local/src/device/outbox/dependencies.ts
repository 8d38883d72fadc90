/**
 * Finds which unsent groups build on which. A group never passes one that it builds on, and does
 * not outlive its discard.
 *
 * @see SPEC.md D-7, A-6
 */
import {
  DELETED,
  isMembership,
  JOIN,
  endsAccess,
  lowersRole,
  memberOf,
  MEMBERS,
  spaceKeyOf,
  STEPPED_DOWN,
  textIn,
} from "@vclock/protocol/internal";
import { localDot, type Meta } from "../meta.js";
import { type Change, type StateChanges, groupsOf } from "../state.js";
import { goesFirst, isEmptying, isJoin, isRemoval } from "./removals.js";
import { isRescue } from "./write-back.js";

export interface Group {
  readonly changes: readonly [Change, ...Change[]];
  /** Earlier groups. It also builds on all that these build on. */
  readonly buildsOn: Set<Group>;
}

interface Entry {
  readonly change: Change;
  readonly group: Group;
  /** Whether it builds on all earlier changes of its key, so that a search can end here. */
  readonly followsAll: boolean;
}

/** The groups of these unsent changes, in the order in which they are due. */
export function unsentGroups(delta: StateChanges, unsent: readonly Change[]): Group[] {
  // While all changes are going to arrive, only a new key could show as half a record.
  return link(delta, [...groupsOf(unsent)], (change) => addsKey(delta, change));
}

/** The group of an unsent change, and then all groups that build on it. */
export function withDependents(delta: StateChanges, { key, serial }: Change): Group[] {
  // Linking is slow, and only keys with the same stem build on each other.
  const stems = new Set([stemOf(key)]);
  const near: Group["changes"][] = [];
  for (const changes of groupsOf(delta.unsent())) {
    // A rescue outlives the discard of an edit, if another one needs it.
    if (isRescue(changes[0]) || !changes.some((each) => stems.has(stemOf(each.key)))) continue;
    for (const each of changes) stems.add(stemOf(each.key));
    near.push(changes);
  }
  const found = new Set<Group>();
  for (const group of link(delta, near, () => true)) {
    const isOwn = group.changes.some((each) => each.serial === serial);
    if (isOwn || [...group.buildsOn].some((base) => found.has(base))) found.add(group);
  }
  return [...found];
}

/** What all keys of a record, or of a space, start with. */
export function stemOf(key: string): string {
  const end = key.indexOf("}");
  return end < 0 ? key : key.slice(0, end);
}

/** @param needsRecord whether a change builds on the other keys of its record */
function link(
  delta: StateChanges,
  unsent: readonly Group["changes"][],
  needsRecord: (change: Change) => boolean,
): Group[] {
  const all = unsent
    .filter(([first]) => !first.isCleanup)
    .map((changes): Group => ({ changes, buildsOn: new Set() }));
  const isUrgent = ({ changes }: Group): boolean => goesFirst(delta.meta, changes[0]);
  const groups = [...all.filter(isUrgent), ...all.filter((group) => !isUrgent(group))];
  linkKeys(delta.meta, groups);
  linkRecords(groups, needsRecord);
  linkRemovals(delta, groups);
  linkSpaceStates(delta.meta, groups);
  return groups;
}

/**
 * Whether a change deletes, lowers a role, steps down or locks. It needs no room, and reveals
 * nothing.
 */
export function takesAway(delta: StateChanges, { key, value, amount }: Change): boolean {
  if (value === undefined) return amount === undefined;
  return endsAccess(key, value) || lowersRole(key, value, () => delta.row(key).versions);
}

/** Divides groups into sets that do not build on each other. Each set keeps their order. */
export function relatedSets(groups: readonly Group[]): Group[][] {
  const neighbours = new Map(groups.map((group) => [group, [...group.buildsOn]]));
  for (const group of groups) for (const base of group.buildsOn) neighbours.get(base)?.push(group);
  const sets = new Map<Group, Group[]>();
  for (const group of groups) {
    const set = sets.get(group) ?? [];
    const reached = new Set(sets.has(group) ? [] : [group]);
    for (const each of reached) {
      sets.set(each, set);
      for (const neighbour of neighbours.get(each) ?? []) reached.add(neighbour);
    }
    set.push(group);
  }
  return [...new Set(sets.values())];
}

function linkKeys(meta: Meta, groups: readonly Group[]): void {
  const byKey = new Map<string, Entry[]>();
  for (const group of groups) {
    for (const change of group.changes) {
      const entries = listIn(byKey, change.key);
      let followsAll = true;
      for (let at = entries.length - 1; at >= 0; at--) {
        const earlier = entries[at] as Entry;
        if (!follows(meta, change, earlier.change)) {
          followsAll = false;
          continue;
        }
        group.buildsOn.add(earlier.group);
        if (earlier.followsAll) break;
      }
      entries.push({ change, group, followsAll });
    }
  }
}

/** Siblings have the same effect in any order, and so do increments. Roles do not. */
function follows(meta: Meta, change: Change, earlier: Change): boolean {
  if (change.amount !== undefined) return earlier.amount === undefined;
  return change.context.covers(localDot(meta, earlier)) || memberOf(change.key) !== undefined;
}

/** A field builds on the head of its record, and a head on the fields (C-4). */
function linkRecords(groups: readonly Group[], isMeant: (change: Change) => boolean): void {
  const lastOfKey = new Map<string, Group>();
  const fieldsSince = new Map<string, Group[]>();
  for (const group of groups) {
    for (const { key } of group.changes.filter(isMeant)) {
      const heads = possibleHeads(key).flatMap((head) => lastOfKey.get(head) ?? []);
      for (const base of [...heads, ...(fieldsSince.get(key) ?? [])]) group.buildsOn.add(base);
      fieldsSince.delete(key);
    }
    for (const { key } of group.changes) {
      lastOfKey.set(key, group);
      for (const head of possibleHeads(key)) listIn(fieldsSince, head).push(group);
    }
  }
}

function addsKey(delta: StateChanges, change: Change): boolean {
  const { versions, changes } = delta.row(change.key);
  return change.value !== undefined && versions.length === 0 && changes[0] === change;
}

/** The outbox does not know the prefixes of collections, so any id in braces may end a head. */
function possibleHeads(key: string): string[] {
  return Array.from(key.matchAll(/\}\//g), ({ index }) => key.slice(0, index + 1));
}

/** A removed member must not read what is written in the space afterwards. */
function linkRemovals(delta: StateChanges, groups: readonly Group[]): void {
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
 * A step-down builds on the promotion of the successor, and the creator's own role on the
 * step-down. The emptying of a space builds on its lock, and a join on leaving.
 */
function linkSpaceStates({ owner }: Meta, groups: readonly Group[]): void {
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

function listIn<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
