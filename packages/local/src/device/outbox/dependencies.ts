/**
 * Finds which unsent groups build on which. A group never passes one that it builds on, and does
 * not outlive its discard.
 *
 * @see SPEC.md D-7, A-6
 */
import { listIn } from "../group-by.js";
import { localDot } from "../meta.js";
import type { Group } from "../rules.js";
import { type Change, type StateChanges, groupsOf } from "../state.js";

interface Entry {
  readonly change: Change;
  readonly group: Group;
  /** Whether it builds on all earlier changes of its key, so that a search can end here. */
  readonly followsAll: boolean;
}

/** The groups of these unsent changes, in the order in which they are due. */
export function unsentGroups(delta: StateChanges, unsent: readonly Change[]): Group[] {
  return link(delta, [...groupsOf(unsent)], "send");
}

/** The group of an unsent change, and then all groups that build on it. */
export function withDependents(delta: StateChanges, { key, serial }: Change): Group[] {
  // Linking is slow, and only keys with the same stem build on each other.
  const stems = new Set([keyStem(key)]);
  const near: Group["changes"][] = [];
  for (const changes of groupsOf(delta.unsent())) {
    if (!changes.some((each) => stems.has(keyStem(each.key)))) continue;
    if (delta.rules.classifyChange(delta, changes[0]).outlivesDiscards) continue;
    for (const each of changes) stems.add(keyStem(each.key));
    near.push(changes);
  }
  const found = new Set<Group>();
  for (const group of link(delta, near, "discard")) {
    const isOwn = group.changes.some((each) => each.serial === serial);
    if (isOwn || [...group.buildsOn].some((base) => found.has(base))) found.add(group);
  }
  return [...found];
}

/** A key up to its first closing brace. Keys with the same _stem_ may belong together. */
export function keyStem(key: string): string {
  const end = key.indexOf("}");
  return end < 0 ? key : key.slice(0, end);
}

function link(
  delta: StateChanges,
  unsent: readonly Group["changes"][],
  purpose: "send" | "discard",
): Group[] {
  const all = unsent
    .filter(([first]) => !first.isCleanup)
    .map((changes): Group => ({ changes, buildsOn: new Set() }));
  const isUrgent = ({ changes }: Group): boolean =>
    delta.rules.classifyChange(delta, changes[0]).goesFirst === true;
  const groups = [...all.filter(isUrgent), ...all.filter((group) => !isUrgent(group))];
  linkKeys(delta, groups);
  delta.rules.linkGroups(delta, groups, purpose);
  return groups;
}

/** Whether a change deletes, or lowers a permission. It needs no room, and reveals nothing. */
export function takesAway(delta: StateChanges, change: Change): boolean {
  if (change.value === undefined) return change.amount === undefined;
  return delta.rules.classifyChange(delta, change).lowersAccess === true;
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

function linkKeys(delta: StateChanges, groups: readonly Group[]): void {
  const byKey = new Map<string, Entry[]>();
  for (const group of groups) {
    for (const change of group.changes) {
      const entries = listIn(byKey, change.key);
      let followsAll = true;
      for (let at = entries.length - 1; at >= 0; at--) {
        const earlier = entries[at] as Entry;
        if (!follows(delta, change, earlier.change)) {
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

/**
 * Siblings have the same effect in any order, and so do increments. Two changes of a role do not:
 * a removal replaces every role that its server has, even one that it has not seen.
 */
function follows(delta: StateChanges, change: Change, earlier: Change): boolean {
  if (change.amount !== undefined) return earlier.amount === undefined;
  if (change.context.covers(localDot(delta.meta, earlier))) return true;
  return delta.rules.classifyKey(change.key).roleHolder !== undefined;
}
