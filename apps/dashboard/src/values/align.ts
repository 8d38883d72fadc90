/** Finds what two lists have in common, in their order. */
import { diffArrays } from "diff";

/**
 * Neighbouring items of two lists: equal ones, or those that each list has in place of the other's,
 * if any.
 */
export interface Stretch<T> {
  readonly isSame: boolean;
  readonly first: readonly T[];
  readonly second: readonly T[];
}

/** Beyond this, finding the fewest differences takes too long: then all items in between differ. */
const EDITS_MAX = 1_000;

/** Takes time in proportion to the items, and to the square of the differences. */
export function align<T>(
  first: readonly T[],
  second: readonly T[],
  keyOf: (item: T) => string = String,
): readonly Stretch<T>[] {
  const stretches: Stretch<T>[] = [];
  let a = 0;
  let b = 0;
  for (const { removed, added, count } of changesOf(first.map(keyOf), second.map(keyOf))) {
    if (count === 0) continue;
    const replaced = added && stretches.at(-1)?.isSame === false ? stretches.pop() : undefined;
    stretches.push({
      isSame: !removed && !added,
      first: added ? (replaced?.first ?? []) : first.slice(a, a + count),
      second: removed ? [] : second.slice(b, b + count),
    });
    if (!added) a += count;
    if (!removed) b += count;
  }
  return stretches;
}

/** Where items are both removed and added, the removed ones come first. */
function changesOf(
  first: readonly string[],
  second: readonly string[],
): readonly { count: number; removed?: boolean; added?: boolean }[] {
  const [start, end] = commonEnds(first, second);
  const a = first.slice(start, first.length - end);
  const b = second.slice(start, second.length - end);
  const changes = diffArrays(a, b, { maxEditLength: EDITS_MAX }) ?? [
    { removed: true, count: a.length },
    { added: true, count: b.length },
  ];
  return [{ count: start }, ...changes, { count: end }];
}

/**
 * How many items or characters two lists or texts have in common at the start, and at the end of
 * the rest.
 */
export function commonEnds(
  first: ArrayLike<unknown>,
  second: ArrayLike<unknown>,
): readonly [start: number, end: number] {
  const shorter = Math.min(first.length, second.length);
  let start = 0;
  while (start < shorter && first[start] === second[start]) start += 1;
  let end = 0;
  while (
    end < shorter - start &&
    first[first.length - 1 - end] === second[second.length - 1 - end]
  ) {
    end += 1;
  }
  return [start, end];
}

/** The words, spaces and signs of a line. */
export function wordsOf(line: string): readonly string[] {
  return line.match(/[\p{L}\p{N}]+|\s+|[^\p{L}\p{N}\s]/gu) ?? [];
}

/**
 * Whether two lines share half of their letters and digits, in whole words: then one is probably a
 * change of the other.
 */
export function areSimilar(first: string, second: string): boolean {
  if (Math.max(first.length, second.length) > SIMILAR_MAX) return false;
  const same = align(wordsOf(first), wordsOf(second)).filter(({ isSame }) => isSame);
  const common = lettersIn(same.flatMap((stretch) => stretch.first).join(""));
  return common > 0 && common * 2 >= Math.max(lettersIn(first), lettersIn(second));
}

/** Longer lines are compared as a whole. */
const SIMILAR_MAX = 1_000;

function lettersIn(text: string): number {
  return text.match(/[\p{L}\p{N}]/gu)?.length ?? 0;
}
