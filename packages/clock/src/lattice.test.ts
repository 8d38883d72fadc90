/**
 * Every clock is the set of what it knows: `compare` is how two sets relate, `merge` is their
 * union, `meet` their intersection. So `compare` is a partial order and `merge` a least upper
 * bound. Where sets are too large to be listed, the laws of a lattice are tested by themselves.
 */
import fc from "fast-check";
import { describe, expect } from "vitest";

import { smallContext, smallVector, wildContext, wildVector } from "../test/support/arbitraries.js";
import { eventsOfBitmapped, smallBitmapped, wildBitmapped } from "../test/support/bitmapped.js";
import { eventsOf, intersection, relation, union, type Events } from "../test/support/events.js";
import { heightsOf, smallTree, wildTree } from "../test/support/interval-tree.js";
import { law } from "../test/support/laws.js";
import { factsOf, smallMatrix, wildMatrix } from "../test/support/matrix.js";
import { knownTo, smallClock, wildClock } from "../test/support/vector.js";
import { reverseOrder, type CausalOrder } from "./core/order.js";

interface Clock<T> {
  compare(other: T): CausalOrder;
  equals(other: T): boolean;
  toString(): string;
  dominates?(other: T): boolean;
  merge?(other: T): T;
  /** What interval tree clocks call `merge`. */
  join?(other: T): unknown;
  meet?(other: T): T;
}

function lattice<T extends Clock<T>>(
  name: string,
  setOf: (clock: T) => Events,
  small: fc.Arbitrary<T>,
  wild: fc.Arbitrary<T>,
): void {
  const merge = (a: T, b: T): T => (a.merge?.(b) ?? a.join?.(b)) as T;
  const same = (a: T, b: T): void => {
    expect(a.equals(b)).toBe(true);
    expect(String(a)).toBe(String(b));
  };
  /** A result that equals an operand is that operand; `join` promises it of the first alone. */
  const isShared = (result: T, a: T, b: T): boolean =>
    result.equals(a) ? result === a : result === b || !result.equals(b) || a.merge === undefined;

  describe(name, () => {
    law("compares as sets do", [small, small], (a, b) => {
      const order = relation(setOf(a), setOf(b));
      expect(a.compare(b)).toBe(order);
      expect(b.compare(a)).toBe(reverseOrder(order));
      expect(a.equals(b)).toBe(order === "equal");
      if (a.dominates !== undefined) {
        expect(a.dominates(b)).toBe(order === "equal" || order === "after");
      }
    });

    law("merges by union, meets by intersection", [small, small], (a, b) => {
      const merged = merge(a, b);
      expect(setOf(merged)).toEqual(union(setOf(a), setOf(b)));
      expect(isShared(merged, a, b)).toBe(true);
      const met = a.meet?.(b);
      if (met === undefined) return;
      expect(setOf(met)).toEqual(intersection(setOf(a), setOf(b)));
      expect(isShared(met, a, b)).toBe(true);
    });

    law("merge is a least upper bound", [wild, wild, wild], (a, b, c) => {
      same(merge(a, b), merge(b, a));
      same(merge(merge(a, b), c), merge(a, merge(b, c)));
      expect(merge(a, merge(a, a))).toBe(a);
      expect(["equal", "before"]).toContain(a.compare(merge(a, b)));
      if (a.meet === undefined) return;
      same(merge(a, a.meet(b)), a);
      same(a.meet(merge(a, b)), a);
      same(a.meet(merge(b, c)), merge(a.meet(b), a.meet(c)));
    });

    law("compare is transitive", [wild, wild, wild], (a, b, c) => {
      const [ab, abc] = [merge(a, b), merge(merge(a, b), c)];
      fc.pre(a.compare(ab) === "before" && ab.compare(abc) === "before");
      expect(a.compare(abc)).toBe("before");
    });
  });
}

lattice("VersionVector", eventsOf, smallVector, wildVector);
lattice("VectorClock", knownTo, smallClock, wildClock);
lattice("CausalContext", eventsOf, smallContext, wildContext);
lattice("BitmappedVersionVector", eventsOfBitmapped, smallBitmapped, wildBitmapped);
lattice("MatrixClock", factsOf, smallMatrix, wildMatrix);
lattice("IntervalTreeClock", heightsOf, smallTree, wildTree);
