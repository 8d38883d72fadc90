/**
 * A merged push sends the net effect of several groups. While it is in flight, the outbox has that
 * effect as one ordinary group, which an earlier release can send too. Each of its changes keeps
 * the originals of its key, and these return if the push is not applied.
 *
 * @see SPEC.md D-7
 */
import { CausalContext } from "@vclock/clock";
import type { Meta } from "../meta.js";
import { bySerial, type Change, type StateChanges } from "../state.js";
import { within } from "../view.js";

/** The changes of one key in a merged push. */
export interface Merger {
  /** The change whose value is sent. */
  readonly kept: Change;
  readonly others: readonly Change[];
}

/** @returns the changes to send, oldest first */
export function merge(delta: StateChanges, mergers: readonly Merger[]): Change[] {
  const group = [Math.min(...mergers.map(({ kept }) => kept.serial)), mergers.length] as const;
  const changes = mergers.map(({ kept, others }): Change => {
    const merged = {
      group: kept.group,
      context: kept.context.toBytes(),
      others: others.map((each) => ({ ...each, context: each.context.toBytes() })),
    };
    const context = others.reduce((all, each) => all.merge(each.context), kept.context);
    const change = { ...kept, group, context, merged };
    exchange(delta, [kept, ...others], [change]);
    return change;
  });
  return changes.sort(bySerial);
}

/** The changes that were merged into this one, as they were made; or else just this one. */
export function originalsOf(meta: Meta, change: Change): Change[] {
  const { merged } = change;
  if (merged === undefined) return [change];
  const own = { ...change, group: merged.group, context: merged.context, merged: undefined };
  return [own, ...merged.others].map((each) => {
    // Forks and resets have changed only the contexts that were in the outbox (D-10).
    const forks = meta.forks.filter(({ serial }) => serial > each.serial);
    const stored = CausalContext.fromBytes(each.context);
    const context = forks.reduce((left, { safe }) => within(meta, left, safe), stored);
    return Object.assign({}, each, { context, push: change.push, receipt: change.receipt });
  });
}

/** Puts the originals of a change back into the outbox, with these fields. */
export function separate(
  delta: StateChanges,
  { key, serial }: Change,
  fields: Partial<Change>,
): void {
  const current = delta.row(key).changes.filter((each) => each.serial === serial);
  const originals = current.flatMap((each) => originalsOf(delta.meta, each));
  const changed = originals.map((each) => Object.assign({}, each, fields));
  exchange(delta, current, changed);
}

/** An earlier release leaves the changes of a refused push merged. */
export function separateUnsent(delta: StateChanges): void {
  for (const change of Array.from(delta.unsent())) if (change.merged) separate(delta, change, {});
}

/** Exchanges changes of one key. */
function exchange(delta: StateChanges, removed: readonly Change[], added: readonly Change[]): void {
  const { key } = added[0] as Change;
  const serials = new Set(removed.map(({ serial }) => serial));
  const kept = delta.row(key).changes.filter(({ serial }) => !serials.has(serial));
  delta.setRow(key, { changes: [...kept, ...added].sort(bySerial) });
}
