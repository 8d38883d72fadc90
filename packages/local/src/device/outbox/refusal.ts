/** What becomes of a push that a server refuses. @see SPEC.md D-2, D-7 */
import { localDot } from "../meta.js";
import { type Change, type StateChanges, type Failure, groupsOf } from "../state.js";
import { discardUnwanted } from "./discard.js";
import { mayDrop, replace } from "./edit.js";
import { isInFlight, noteRepeat, type Sending, settle, unsend } from "./outcome.js";
import { inFlight } from "./push.js";

/**
 * The server does not accept the push as it is. The device sends half of it next, until one group
 * is left. That is rejected, unless it can wait for room in the user's quota.
 *
 * @param sentAtMs the time from which the request has counted its TTLs
 * @returns the serial of a change that waits for room
 */
export function refused(
  delta: StateChanges,
  sent: Sending,
  error: Failure,
  sentAtMs: number,
): number | undefined {
  if (!isInFlight(delta.meta, sent)) return undefined;
  const changes = inFlight(delta);
  const [first] = changes;
  const groups = [...groupsOf(changes)].length;
  delta.setMeta({ flight: undefined, groupsMax: Math.ceil(groups / 2) });
  // With a receipt, an earlier attempt was applied.
  if (first === undefined || first.receipt !== undefined) {
    settle(delta, changes);
    return undefined;
  }
  for (const change of changes) unsend(delta, change, { wasRefused: true });
  if (discardUnwanted(delta)) return undefined;
  const isAlone = groups === 1 && first.merged === undefined;
  const givesWay = isAlone && delta.rules.classifyChange(delta, first).failsAtQuota;
  if (error.detail !== "quota" || givesWay) {
    if (isAlone) delta.rules.rejectRefused(delta, changes, error);
    return undefined;
  }
  dropValues(delta, changes, sentAtMs);
  const group = changes.flatMap(({ key, serial }) =>
    delta.row(key).changes.filter((each) => each.serial === serial),
  );
  const hasShrunk = group.some(({ value }, at) => value !== changes[at]?.value);
  if (!isAlone || hasShrunk || dropIfReplaced(delta, group)) return undefined;
  for (const change of group) delta.setChange(change, { quotaError: error });
  return first.serial;
}

/**
 * An older server has refused a batch, so its changes are sent again in other pushes. A server that
 * was cut off may have applied it all the same. A receipt with a local dot stands for those pushes.
 */
export function splitBatch(
  delta: StateChanges,
  sent: Sending,
  error: Failure,
  sentAtMs: number,
): void {
  const [first] = isInFlight(delta.meta, sent) ? inFlight(delta) : [];
  if (first !== undefined && first.receipt === undefined)
    noteRepeat(delta, { number: sent.push, print: 0, dot: localDot(delta.meta, first) });
  refused(delta, sent, error, sentAtMs);
}

/** Turns updates into deletes: all expendable ones, and those that were sent after their TTL. */
function dropValues(delta: StateChanges, sent: readonly Change[], sentAtMs: number): void {
  const expired = sent.filter(({ expiresAtMs = Infinity }) => expiresAtMs <= sentAtMs);
  const expendable = [...delta.unsent()].filter(({ isExpendable }) => isExpendable);
  for (const change of [...expired, ...expendable])
    if (change.value) delta.setChange(change, { value: undefined, expiresAtMs: undefined });
}

/**
 * Drops a group that a later group with the same keys replaces, which happens while it is in
 * flight. Several groups may do so if they only delete, because they leave no part of it behind.
 */
function dropIfReplaced(delta: StateChanges, group: readonly Change[]): boolean {
  const { meta } = delta;
  const heirs = group.flatMap((change) => {
    const later = delta.row(change.key).changes.filter(({ serial }) => serial > change.serial);
    const heir = later.find(({ context }) => context.covers(localDot(meta, change)));
    return heir && heir.push === undefined && mayDrop(delta, change) ? [heir] : [];
  });
  const isReplaced = heirs.every(
    ({ group: [first, size] }) => first === heirs[0]?.group[0] && size === group.length,
  );
  if (heirs.length < group.length || !(isReplaced || onlyDelete(delta, heirs))) return false;
  const dropped = new Set(group);
  for (const heir of heirs) replace(delta, heir, dropped);
  return true;
}

/** Whether the groups of these unsent changes have nothing but deletes. */
function onlyDelete(delta: StateChanges, changes: readonly Change[]): boolean {
  const groups = new Set(changes.map(({ group: [first] }) => first));
  const all = [...delta.unsent()].filter(({ group: [first] }) => groups.has(first));
  return all.every(({ value }) => value === undefined);
}
