/** Puts the user's edits into the outbox. @see SPEC.md D-1, D-2 */
import { CausalContext } from "@vclock/clock";
import { type Change, type Draft, type Edit, localDot, type State } from "./state.js";
import { contextOf } from "./view.js";

/**
 * Adds edits of different keys as one atomic group. An increment must be alone.
 *
 * @returns for each edit, what its author has seen after it
 */
export function edit(
  draft: Draft,
  edits: readonly (Edit & Pick<Change, "isCleanup">)[],
): CausalContext[] {
  const { meta } = draft;
  const group = [meta.serial + 1, edits.length] as const;
  const changes = edits.map((each, at): Change => {
    const context = each.context ?? contextOf(meta, each.key, draft.row(each.key));
    return { ...each, serial: group[0] + at, group, context };
  });
  const replaced = changes.flatMap(({ key, context }) => {
    // A cleanup stays, because the change that replaces it may be rejected.
    const unsent = draft.row(key).changes.filter((each) => !(each.push ?? each.isCleanup));
    return unsent.filter((each) => context.covers(localDot(meta, each)));
  });
  const counts = new Map<number, number>();
  for (const { group: of } of replaced) counts.set(of[0], (counts.get(of[0]) ?? 0) + 1);
  // A group is dropped only as a whole, or its other changes would arrive without this one.
  const isDropped = ({ group: [first, size] }: Change): boolean => counts.get(first) === size;
  const dropped = new Set(replaced.filter(isDropped));
  draft.setMeta({ serial: meta.serial + edits.length });
  return changes.map((change) =>
    change.amount === undefined ? replace(draft, change, dropped) : increment(draft, change),
  );
}

function replace(draft: Draft, change: Change, dropped: ReadonlySet<Change>): CausalContext {
  const { meta } = draft;
  const row = draft.row(change.key);
  const kept = row.changes.filter((each) => !dropped.has(each));
  let all = change.context;
  for (const each of row.changes) if (dropped.has(each)) all = all.merge(each.context);
  // Without this, a context that is passed from each update to the next would grow forever.
  const serials = new Set([...row.aliases, ...kept].map(({ serial }) => serial));
  const dots = all.dots.filter(({ node, counter }) => node !== meta.node || serials.has(counter));
  const context = CausalContext.of(all.cut, dots);
  draft.setRow(change.key, { changes: [...kept, { ...change, context }] });
  return context.add(localDot(meta, change));
}

/** Merges with the previous increment, if that has not been sent yet. */
function increment(draft: Draft, change: Change): CausalContext {
  const { changes } = draft.row(change.key);
  const last = changes.at(-1);
  const amount = (last?.amount ?? NaN) + (change.amount as number);
  const joins =
    last !== undefined &&
    last.push === undefined &&
    Number.isSafeInteger(amount) &&
    (last.expiresAtMs ?? Infinity) > change.atMs;
  const own = { ...change, context: CausalContext.empty };
  const joined = { ...own, amount, expiresAtMs: last?.expiresAtMs };
  draft.setRow(change.key, {
    changes: joins ? [...changes.slice(0, -1), joined] : [...changes, own],
  });
  return change.context.add(localDot(draft.meta, change));
}

/** Prepares a state that is stored again after an eviction, and may be older than the lost one. */
export function restored(_draft: Draft): void {}

/**
 * Takes over the unconfirmed changes of a state whose storage was evicted, and that another tab has
 * recreated.
 */
export function adopt(draft: Draft, former: State): void {
  draft.setMeta({ serial: Math.max(draft.meta.serial, former.meta.serial) });
  const groups = new Map<number, Edit[]>();
  for (const key of former.edited) {
    const [from, to] = [former.row(key), draft.row(key)];
    const known = [...to.changes, ...to.rejected];
    for (const change of [...from.changes, ...from.rejected]) {
      const { serial, atMs, value, amount, context, expiresAtMs, group } = change;
      const isKnown = known.some((each) => each.serial === serial && each.atMs === atMs);
      if (isKnown || change.receipt !== undefined || change.isCleanup === true) continue;
      const own = { key, value, amount, context, expiresAtMs, atMs };
      groups.set(group[0], [...(groups.get(group[0]) ?? []), own]);
    }
  }
  for (const [, edits] of [...groups].sort(([a], [b]) => a - b)) edit(draft, edits);
}
