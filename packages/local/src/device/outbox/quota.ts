/**
 * Chooses what to send after the first group has exceeded the user's quota.
 *
 * The device does not know how much room is left, so it makes a round of attempts. Related groups
 * go first if together they need no room. Then all others need some. So if the whole outbox fits,
 * the first group fits too, together with those that are related to it.
 *
 * @see SPEC.md D-7
 */
import { isWithin } from "@vclock/protocol/internal";
import type { Group } from "../rules.js";
import type { Change, StateChanges } from "../state.js";
import { PUSH_CHANGES_MAX } from "./check.js";
import { relatedSets, takesAway, unsentGroups } from "./dependencies.js";
import { findHeldChanges } from "./holds.js";
import { merge, separateUnsent } from "./merged.js";
import { NetEffect, type RequestLimits, type Trial } from "./net-effect.js";

export interface Round {
  /** The serial of a change in the group that was refused. */
  readonly blocked: number;
  /** Later changes wait for the next round, so that this one ends. Those that go first do not. */
  readonly lastSerial: number;
  /** The names of the attempts so far. */
  readonly tried: ReadonlySet<string>;
}

export interface Attempt {
  readonly name: string;
  readonly changes: readonly Change[];
}

interface Search {
  readonly delta: StateChanges;
  readonly limits: RequestLimits;
  readonly blocked: Group;
  /** The room that the blocked group needs, which is more than the user has. */
  readonly blockedBytes: number;
}

/** Whether to add a group. Groups that build on one that is left out are left out too. */
type Filter = (trial: Trial, net: NetEffect) => boolean;

const ALL: Filter = () => true;
const FITTING: Filter = ({ fitsRequest }) => fitsRequest;
const FREEING: Filter = (trial, { totals }) =>
  trial.fitsRequest && trial.growthBytes <= totals.growthBytes;

/**
 * Merges the groups of the next attempt, which must become a push in the same step.
 * @returns `undefined` at the end of the round, or while a push is in flight
 */
export function nextAttempt(
  delta: StateChanges,
  round: Round,
  limits: RequestLimits,
): Attempt | undefined {
  if (delta.meta.flight !== undefined) return undefined;
  separateUnsent(delta);
  for (const groups of candidates(delta, round, limits)) {
    const [first] = groups;
    if (first === undefined) continue;
    const name = [first.changes[0].serial, groups.at(-1)?.changes[0].serial, groups.length].join();
    if (round.tried.has(name)) continue;
    if (groups.length === 1) return { name, changes: first.changes };
    const net = new NetEffect(delta, limits);
    for (const group of groups) net.with(group).keep();
    return { name, changes: merge(delta, net.mergers()) };
  }
  return undefined;
}

/** What is worth an attempt, starting with what disturbs the order least. */
function* candidates(
  delta: StateChanges,
  round: Round,
  limits: RequestLimits,
): Generator<readonly Group[]> {
  const held = findHeldChanges(delta);
  const unsent = [...delta.unsent()].filter(({ serial }) => !held.has(serial));
  const helpful = new Set(unsent.filter((change) => mayHelp(delta, change)));
  if (helpful.size === 0) return;
  const isHelpful = ({ changes }: Group): boolean => changes.some((each) => helpful.has(each));
  const isUrgent = ({ changes }: Group): boolean =>
    delta.rules.classifyChange(delta, changes[0]).goesFirst === true;
  const groups = unsentGroups(delta, unsent).filter(
    (group) => group.changes[0].serial <= round.lastSerial || isUrgent(group),
  );
  // A cleanup is never merged (D-4).
  const cleanups = unsent
    .filter(({ isCleanup }) => isCleanup)
    .map((change): Group => ({ changes: [change], buildsOn: new Set() }));
  const blocked = [...groups, ...cleanups].find(
    ({ changes }) => changes[0].serial === round.blocked,
  );
  if (blocked === undefined) return;
  const search = {
    delta,
    limits,
    blocked,
    blockedBytes: new NetEffect(delta, limits).with(blocked).growthBytes,
  };
  const others = groups.filter((group) => group !== blocked && isHelpful(group));
  const independent = others.filter(({ buildsOn }) => buildsOn.size === 0);

  for (const group of [...independent.filter(isUrgent), ...cleanups]) yield [group];
  // This one is the longest, and would differ after each success.
  if (round.tried.size === 0) yield best(search, groups, ALL);
  yield best(search, others, FREEING);
  // Alone, a group that is not allowed gets rejected.
  for (const group of independent) {
    const isFree = group.changes.every((change) => takesAway(delta, change));
    // The user waits for access, and asking for it needs little room.
    const { asksForAccess } = delta.rules.classifyChange(delta, group.changes[0]);
    yield isFree || asksForAccess ? [group] : best(search, [group], ALL);
  }
  // The set with the blocked group comes last, when the others have made room.
  for (const related of relatedSets(groups).reverse()) {
    if (related.length === 1 || !related.some(isHelpful)) continue;
    yield best(search, related, ALL);
    yield best(search, related, FITTING);
  }
}

/** `false` for a change that just adds a key. A long outbox usually has little else. */
function mayHelp(delta: StateChanges, change: Change): boolean {
  const { versions, changes } = delta.row(change.key);
  const isNew =
    versions.length === 0 && changes.length === 1 && isWithin(delta.meta.copied, change.key);
  if (!isNew || change.value === undefined) return true;
  const { goesFirst = false, goesAlone = false } = delta.rules.classifyChange(delta, change);
  return goesFirst || goesAlone;
}

/** The start of a list that fits a request and needs the least room, if it has a chance. */
function best(search: Search, groups: readonly Group[], filter: Filter): Group[] {
  const { delta, limits, blocked, blockedBytes } = search;
  const net = new NetEffect(delta, limits);
  let found = { count: 0, growthBytes: Infinity };
  for (const group of groups) {
    const trial = net.supports(group) ? net.with(group) : undefined;
    if (trial === undefined || !filter(trial, net)) continue;
    const { keys, fitsRequest, growthBytes, unsureBytes } = trial;
    if (keys > PUSH_CHANGES_MAX) break;
    trial.keep();
    const hasChance = net.groups.has(blocked)
      ? growthBytes < blockedBytes
      : growthBytes <= unsureBytes;
    if (fitsRequest && hasChance && growthBytes <= found.growthBytes)
      found = { count: net.groups.size, growthBytes };
  }
  return [...net.groups].slice(0, found.count);
}
