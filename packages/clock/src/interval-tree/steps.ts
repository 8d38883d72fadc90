/**
 * The inside of ids and event trees: functions on the interval [0, 1) that are constant on halves,
 * quarters, eighths, …, as the leaves of the tree from left to right.
 *
 * An id has the values 0 and 1, an event tree has counts. The paper defines operations on trees by
 * recursion; here one loop walks both lists of leaves side by side, however deep the trees are.
 * Normal form needs one rule: two leaves that are the halves of one interval have different values.
 *
 * @see Almeida, Baquero, Fonte 2008, Interval Tree Clocks: A Logical Clock for Dynamic Systems, §4
 *   and §5
 */
import { orderOf, type CausalOrder } from "../core/order.js";
import { InvalidIntervalTreeError, TreeTooDeepError } from "../errors.js";

/** How often an interval can be halved. */
export const TREE_DEPTH_MAX = 100_000;

/** The leaves in order. Never changed once it is shared. */
export interface Steps {
  /** The leaf is `2 ** -depth` wide. */
  readonly depths: readonly number[];
  /**
   * The depth of the largest subtree that ends with the leaf: its own, or less when it is a right
   * half.
   */
  readonly ends: readonly number[];
  readonly values: readonly number[];
}

/** The same value everywhere: a tree that is one leaf. */
export function constant(value: number): Steps {
  return { depths: [0], ends: [0], values: [value] };
}

/** Collects leaves from left to right, in normal form. O(1) for each, amortised. */
export class StepsBuilder implements Steps {
  readonly depths: number[] = [];
  readonly ends: number[] = [];
  readonly values: number[] = [];
  /** The depths at which the next leaf is in a right half, ascending. */
  private readonly turns: number[] = [];

  /**
   * Adds the next leaf, and returns the depth of the largest subtree that it ends; 0 when the tree
   * is complete.
   *
   * @throws {TreeTooDeepError} beyond `TREE_DEPTH_MAX`.
   */
  push(leafDepth: number, value: number): number {
    let depth = checkDepth(leafDepth);
    while (
      this.isRightHalf(depth) &&
      this.depths.at(-1) === depth &&
      this.values.at(-1) === value
    ) {
      this.depths.pop();
      this.ends.pop();
      this.values.pop();
      this.turns.pop();
      depth--;
    }
    let end = depth;
    while (this.isRightHalf(end)) {
      this.turns.pop();
      end--;
    }
    if (end > 0) this.turns.push(end);
    this.depths.push(depth);
    this.ends.push(end);
    this.values.push(value);
    return end;
  }

  private isRightHalf(depth: number): boolean {
    return depth > 0 && this.turns.at(-1) === depth;
  }
}

/** A leaf with its value, or an inner node with its base, whose left and right half come next. */
export interface TreeItem {
  readonly isLeaf: boolean;
  readonly value: number;
}

/**
 * Reads a tree, in normal form or not. O(n).
 *
 * @param next returns the next item, each node before its halves. The base of an id's node is 0.
 * @param leafRead is called after each leaf, with the number of nodes that it completes and whether
 *   the tree is complete.
 * @throws {TreeTooDeepError}
 * @throws {InvalidIntervalTreeError} when the bases on the way to a leaf add up to more than 2^53 -
 *   1.
 */
export function readSteps(
  next: () => TreeItem,
  leafRead?: (completed: number, isLast: boolean) => void,
): Steps {
  const steps = new StepsBuilder();
  /** For each depth, the sum of the bases of the open node there and of those above it. */
  const bases: number[] = [];
  let depth = 0;
  do {
    const { isLeaf, value } = next();
    const sum = (bases[depth - 1] ?? 0) + value;
    if (sum > Number.MAX_SAFE_INTEGER) {
      throw new InvalidIntervalTreeError("the event tree counts more than 2^53 - 1 events");
    }
    if (isLeaf) {
      const end = steps.push(depth, sum);
      leafRead?.(depth - end, end === 0);
      depth = end;
    } else {
      bases[depth] = sum;
      depth = checkDepth(depth + 1);
    }
  } while (depth > 0);
  return steps;
}

/** @throws {TreeTooDeepError} beyond `TREE_DEPTH_MAX`. */
function checkDepth(depth: number): number {
  if (depth > TREE_DEPTH_MAX) throw new TreeTooDeepError(TREE_DEPTH_MAX);
  return depth;
}

/**
 * Walks both from left to right, through the pieces on which both are constant: leaf `i` of `a` and
 * leaf `j` of `b` meet in a piece of that depth. Ends when `visit` returns true. O(|a| + |b|).
 */
export function zip(
  a: Steps,
  b: Steps,
  visit: (i: number, j: number, depth: number) => boolean | void,
): void {
  let i = 0;
  let j = 0;
  while (i < a.depths.length) {
    const depthA = a.depths[i] as number;
    const depthB = b.depths[j] as number;
    if (visit(i, j, Math.max(depthA, depthB)) === true) return;
    // The wider leaf ends with the last narrow one inside it.
    const endsA = depthA >= depthB || (b.ends[j] as number) <= depthA;
    const endsB = depthB >= depthA || (a.ends[i] as number) <= depthB;
    if (endsA) i++;
    if (endsB) j++;
  }
}

/**
 * How both relate as functions, point by point. O(|a| + |b|), no allocation; stops at the first
 * proof of concurrency.
 */
export function compareSteps(a: Steps, b: Steps): CausalOrder {
  if (a === b) return "equal";
  let more = false;
  let less = false;
  zip(a, b, (i, j) => {
    more ||= (a.values[i] as number) > (b.values[j] as number);
    less ||= (a.values[i] as number) < (b.values[j] as number);
    return more && less;
  });
  return orderOf(more, less);
}

/** Whether both are the same function: in normal form, the same leaves. O(n), no allocation. */
export function equalSteps(a: Steps, b: Steps): boolean {
  return (
    a === b ||
    (a.depths.length === b.depths.length &&
      a.values.every((value, i) => value === b.values[i] && a.depths[i] === b.depths[i]))
  );
}

/** The maximum at every point; an operand itself when it is the result. O(|a| + |b|). */
export function joinSteps(a: Steps, b: Steps): Steps {
  const order = compareSteps(a, b);
  if (order === "equal" || order === "after") return a;
  if (order === "before") return b;
  const joined = new StepsBuilder();
  zip(a, b, (i, j, depth) => {
    joined.push(depth, Math.max(a.values[i] as number, b.values[j] as number));
  });
  return joined;
}
