/**
 * Ids and event trees as nested arrays, as the paper writes them. No function here recurs: a tree
 * may be far deeper than a call stack.
 *
 * @see Almeida, Baquero, Fonte 2008, Interval Tree Clocks, §5 and §5.2 (normal form)
 */
import { show } from "../core/show.js";
import { InvalidIntervalTreeError } from "../errors.js";
import { readSteps, type Steps } from "./steps.js";

/** `0`: owns nothing; `1`: owns everything; `[left, right]`: what it owns of each half. */
export type IdTree = 0 | 1 | readonly [left: IdTree, right: IdTree];

/** `n`: so many events everywhere; `[n, left, right]`: `n` everywhere, and more in the halves. */
export type EventTree = number | readonly [base: number, left: EventTree, right: EventTree];

type MutableEventTree = number | [number, EventTree, EventTree];

/** The id as a tree in normal form. O(n). */
export function idTreeOf(id: Steps): IdTree {
  return fold(
    id,
    (value) => value as IdTree,
    (left, right): IdTree => [left, right],
  );
}

/** The event tree in normal form: the base of every node is the minimum of its subtree. O(n). */
export function eventTreeOf(event: Steps): EventTree {
  return fold(
    event,
    (value): MutableEventTree => value,
    (left, right) => {
      const base = Math.min(baseOf(left), baseOf(right));
      return [base, sink(left, base), sink(right, base)];
    },
  );
}

/** Combines from the leaves up to the root, each subtree after its last leaf. */
function fold<T>(
  { depths, ends, values }: Steps,
  leaf: (value: number) => T,
  node: (left: T, right: T) => T,
): T {
  const complete: T[] = [];
  for (let i = 0; i < depths.length; i++) {
    let subtree = leaf(values[i] as number);
    for (let depth = depths[i] as number; depth > (ends[i] as number); depth--) {
      subtree = node(complete.pop() as T, subtree);
    }
    complete.push(subtree);
  }
  return complete[0] as T;
}

function baseOf(tree: MutableEventTree): number {
  return typeof tree === "number" ? tree : tree[0];
}

/** The paper's `sink`: less by this number everywhere. */
function sink(tree: MutableEventTree, by: number): EventTree {
  if (typeof tree === "number") return tree - by;
  tree[0] -= by;
  return tree;
}

/**
 * Reads an id tree, in normal form or not. O(n).
 * @throws {InvalidIntervalTreeError}, {TreeTooDeepError}
 */
export function readIdTree(tree: unknown): Steps {
  return readTree(tree, 1, 2, "an id (0, 1 or [left, right])");
}

/**
 * Reads an event tree, in normal form or not. O(n).
 * @throws {InvalidIntervalTreeError}, {TreeTooDeepError}
 */
export function readEventTree(tree: unknown): Steps {
  const max = Number.MAX_SAFE_INTEGER;
  const expected = "an event tree (an integer from 0 to 2^53 - 1, or [base, left, right])";
  return readTree(tree, max, 3, expected);
}

function readTree(tree: unknown, valueMax: number, length: number, expected: string): Steps {
  const isValue = (value: unknown): value is number =>
    Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= valueMax;
  const ahead: unknown[] = [tree];
  return readSteps(() => {
    const next = ahead.pop();
    if (isValue(next)) return { isLeaf: true, value: next + 0 }; // -0 becomes 0
    const value: unknown = Array.isArray(next) && length === 3 ? next[0] : 0;
    if (Array.isArray(next) && next.length === length && isValue(value)) {
      ahead.push(next[length - 1], next[length - 2]);
      return { isLeaf: false, value };
    }
    throw new InvalidIntervalTreeError(`expected ${expected}, found ${show(next)}`);
  });
}
