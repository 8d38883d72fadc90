/**
 * Remembers which versions the user's confirmed saves have replaced. Bob changes the title "bread"
 * to "rye". A day later, Ann's offline delete arrives, and has kept "bread". Only Bob's device can
 * know that his rescue must leave that value out.
 *
 * A row has only a hash and the times of each version. Forgetting one loses nothing: its value can
 * then return as a conflict.
 *
 * @see SPEC.md C-6
 */
import { hashOf, type Value } from "@vclock/protocol";
import { type DatedValue, fingerprintOfValue, mayBeHead } from "@vclock/protocol/internal";
import { groupBy } from "../../device/group-by.js";
import type { Change, Replaced, Row, StateChanges } from "../../device/state.js";
import { encodeValue, isSameValue, withRealDots } from "../../device/view.js";
import { hasHead, headFinder } from "./collections.js";

/** For a field, and for a head, which has the removals of all fields and members. */
const REPLACED_MAX = 12;
const REMOVED_MAX = 64;

/**
 * @param before by head and key: the rows that a pull has changed, as they were before it
 * @param sent the changes that it may have brought back
 */
export function noteReplacedAfterPull(
  delta: StateChanges,
  before: ReadonlyMap<string, ReadonlyMap<string, Row>>,
  sent: readonly Change[],
  nowMs: number,
): void {
  const headOf = headFinder(delta.meta);
  for (const [key, changes] of groupBy(sent, (change) => change.key)) {
    const head = headOf(key);
    if (head === undefined) continue;
    const earlier = before.get(head)?.get(key);
    // The removals of a delete are no save, so the head must be untouched.
    const { versions: heads, changes: ofHead } = delta.row(head);
    if (!earlier || before.get(head)?.has(head) || ofHead.length > 0 || !hasHead(heads)) continue;
    const { versions } = delta.row(key);
    const contexts = changes.map((change) => withRealDots(delta.meta, earlier, change));
    const replaced = earlier.versions
      .filter(({ dot }) => contexts.some((context) => context.covers(dot)))
      .filter(({ value }) => !versions.some((each) => isSameValue(each.value, value)))
      .map(({ value, writtenAtMs = 0 }): Replaced => [hashValue(key, value), writtenAtMs, nowMs]);
    if (replaced.length === 0) continue;
    // A key without versions has no row, so the head remembers the removals.
    if (versions.length > 0) remember(delta, key, replaced, nowMs);
    else remember(delta, head, [...(earlier.replaced ?? []), ...replaced], nowMs);
  }
}

/** Whether a row remembers this very version. Cat may have set the same value again since. */
export function wasReplaced({ replaced = [] }: Row, { key, value, atMs }: DatedValue): boolean {
  return replaced.some(
    ([hash, writtenAtMs]) => writtenAtMs === atMs && hash === hashValue(key, encodeValue(value)),
  );
}

/**
 * An autosave replaces a version with each keystroke, but Ann has most likely seen the title from
 * before them. So the versions that have lasted longest, relative to their age, stay.
 */
function remember(delta: StateChanges, key: string, more: Replaced[], nowMs: number): void {
  const share = ([, writtenAtMs, replacedAtMs]: Replaced): number =>
    (replacedAtMs - writtenAtMs) / Math.max(1, nowMs - writtenAtMs);
  const all = [...more, ...(delta.row(key).replaced ?? [])];
  const max = mayBeHead(key) ? REMOVED_MAX : REPLACED_MAX;
  delta.setRow(key, { replaced: all.sort((a, b) => share(b) - share(a)).slice(0, max) });
}

function hashValue(key: string, value: Value): number {
  return hashOf(`${key} ${fingerprintOfValue(value)}`);
}
