/** Puts the user's edits into the outbox. @see SPEC.md D-1, D-2 */
import { CausalContext } from "@vclock/clock";
import { localDot } from "../meta.js";
import { bySerial, type Change, type StateChanges, type Edit } from "../state.js";
import { isTimedAlike } from "../time.js";
import { afterForks, contextOf } from "../view.js";
import { originalsOf } from "./merged.js";
import { joinSpans, spansOf } from "./traces.js";

/** Otherwise a record that is inserted and deleted again and again would fill the outbox. */
const UNDOABLE_CHANGES_MAX = 8;

/**
 * Adds edits of different keys as one atomic group. An increment must be alone.
 *
 * @returns for each edit, what its author has seen after it
 */
export function edit(delta: StateChanges, edits: readonly Edit[]): CausalContext[] {
  const { meta } = delta;
  const group = [meta.serial + 1, edits.length] as const;
  const changes = edits.map((each, at): Change => {
    const context = afterForks(
      meta,
      each.context ?? contextOf(meta, each.key, delta.row(each.key), each.atMs),
    );
    return { ...each, serial: group[0] + at, group, context, replaces: each.replaces ?? [] };
  });
  // A delete that can be undone drops nothing, so that an undo can simply cancel it (C-5).
  const isUndoable = ({ key, isExpendable = false }: Edit): boolean =>
    isExpendable && delta.row(key).changes.length < UNDOABLE_CHANGES_MAX;
  const dropping = edits.some(isUndoable) ? [] : changes;
  const replaced = dropping.flatMap(({ key, context }) => {
    const unsent = delta.row(key).changes.filter((each) => mayDrop(delta, each));
    return unsent.filter((each) => context.covers(localDot(meta, each)));
  });
  const counts = new Map<number, number>();
  for (const { group: of } of replaced) counts.set(of[0], (counts.get(of[0]) ?? 0) + 1);
  // A group is dropped only for one with the same keys. With fewer, its other changes would arrive
  // without this one. With more, the new group could be rejected for a key that it never touched.
  const isDropped = ({ group: [first, size] }: Change): boolean =>
    counts.get(first) === size && size === edits.length;
  const dropped = new Set(replaced.filter(isDropped));
  // Offline, Ann inserts a card, edits it, and deletes it for good. Without the insert, the servers
  // would get her edit alone, and keep it if they refuse the delete.
  const staysBetween = (change: Change): boolean =>
    delta.row(change.key).changes.some((each) => each.serial > change.serial && !dropped.has(each));
  if (edits.every(({ value }) => value === undefined) && [...dropped].some(staysBetween))
    dropped.clear();
  delta.setMeta({ serial: meta.serial + edits.length });
  return changes.map((change) =>
    change.amount === undefined ? replace(delta, change, dropped) : increment(delta, change),
  );
}

/**
 * A cleanup is never dropped, because the change that replaces it may be rejected. Nor is a
 * barrier, because later changes rely on it.
 */
export function mayDrop(delta: StateChanges, change: Change): boolean {
  return !(change.push ?? change.isCleanup ?? delta.rules.classifyChange(delta, change).isBarrier);
}

/** Drops changes of one key. The change that replaces them takes over their contexts. */
export function replace(
  delta: StateChanges,
  change: Change,
  dropped: ReadonlySet<Change>,
): CausalContext {
  const { meta } = delta;
  const row = delta.row(change.key);
  const kept = row.changes.filter((each) => !dropped.has(each) && each !== change);
  const taken = row.changes.filter((each) => dropped.has(each));
  const all = taken.reduce((sum, each) => sum.merge(each.context), change.context);
  // Drop the local dots that no longer name a change. Otherwise a context that is passed from each
  // update to the next would grow forever.
  const originals = kept.flatMap((each) => originalsOf(meta, each));
  const serials = new Set([...row.aliases, ...originals].map(({ serial }) => serial));
  const dots = all.dots.filter(({ node, counter }) => node !== meta.node || serials.has(counter));
  const context = CausalContext.of(all.cut, dots);
  const replaces =
    change.replaces && joinSpans([...change.replaces, ...taken.flatMap(spansOf)], kept);
  delta.setRow(change.key, { changes: [...kept, { ...change, context, replaces }].sort(bySerial) });
  return context.add(localDot(meta, change));
}

/**
 * Merges with the previous increment, if that was never sent and was made since the copy was last
 * opened. Otherwise a backup of the storage could hold an increment whose id the servers never
 * learn.
 */
function increment(delta: StateChanges, change: Change): CausalContext {
  const { changes } = delta.row(change.key);
  const last = changes.at(-1);
  const amount = (last?.amount ?? NaN) + (change.amount as number);
  const joins =
    last !== undefined &&
    !(last.push ?? last.wasSent ?? last.isRetry ?? change.isRetry) &&
    last.id?.split(".")[0] === change.id?.split(".")[0] &&
    Number.isSafeInteger(amount) &&
    (last.expiresAtMs === undefined ||
      (last.expiresAtMs > change.atMs && isTimedAlike(delta.meta, last, change)));
  const own = { ...change, context: CausalContext.empty };
  const replaces = last && joinSpans([...spansOf(last), ...(change.replaces ?? [])], []);
  const joined = { ...own, amount, replaces, id: last?.id, expiresAtMs: last?.expiresAtMs };
  delta.setRow(change.key, {
    changes: joins ? [...changes.slice(0, -1), joined] : [...changes, own],
  });
  return change.context.add(localDot(delta.meta, change));
}
