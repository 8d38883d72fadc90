/**
 * What bitmapped version vectors do to the set of their events. How they compare and merge:
 * `lattice.test.ts`.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";

import { forAll } from "../../test/support/laws.js";
import { formatDot } from "../core/dot.js";
import { smallDot, smallNode, smallVector } from "../../test/support/arbitraries.js";
import {
  eventsOfBitmapped as eventsOf,
  eventsOfRanges,
  smallBitmapped,
  wildBitmapped,
} from "../../test/support/bitmapped.js";
import { closure, eventsOf as eventsOfVector, isSubset, union } from "../../test/support/events.js";
import { BitmappedVersionVector } from "./bitmapped-version-vector.js";

const pair = fc.tuple(smallBitmapped, smallBitmapped);

describe("a bitmapped version vector is the set of its events", () => {
  it("of is the union of the base's events and the dots", () => {
    forAll(fc.tuple(smallVector, fc.array(smallDot)), ([base, dots]) => {
      const expected = union(eventsOfVector(base), new Set(dots.map(formatDot)));
      expect(eventsOf(BitmappedVersionVector.of(base, dots))).toEqual(expected);
    });
  });
  it("covers is membership, add adds one event", () => {
    forAll(fc.tuple(smallBitmapped, smallDot), ([a, dot]) => {
      expect(a.covers(dot)).toBe(eventsOf(a).has(formatDot(dot)));
      expect(eventsOf(a.add(dot))).toEqual(union(eventsOf(a), new Set([formatDot(dot)])));
    });
  });
  it("subtract is the difference, and missing tells it", () => {
    forAll(pair, ([a, b]) => {
      const [mine, yours] = [eventsOf(a), eventsOf(b)];
      const yoursOnly = new Set([...yours].filter((event) => !mine.has(event)));
      expect(eventsOf(b.subtract(a))).toEqual(yoursOnly);
      expect(eventsOfRanges(a.missing(b))).toEqual(yoursOnly);
      expect(a.merge(BitmappedVersionVector.ofRanges(a.missing(b))).equals(a.merge(b))).toBe(true);
    });
  });
  it("join is the union of the nodes that the first has", () => {
    forAll(pair, ([a, b]) => {
      const known = new Set(a.nodes());
      const expected = b.filter((node) => known.has(node));
      expect(eventsOf(a.join(b))).toEqual(union(eventsOf(a), eventsOf(expected)));
    });
  });
  it("base is the greatest cut within, ceiling the smallest around, missing what is between", () => {
    forAll(smallBitmapped, (a) => {
      const events = eventsOf(a);
      expect(isSubset(eventsOfVector(a.base()), events)).toBe(true);
      for (const [node, clock] of a) expect(events.has(`${node}:${clock.base + 1}`)).toBe(false);
      const dots = [...a.ceiling()].map(([node, counter]) => ({ node, counter }));
      expect(union(events, eventsOfRanges(a.missing()))).toEqual(closure(dots));
      expect(
        a.missing().every(({ node, from, to }) => a.get(node).meet(a.get(node)) && from <= to),
      ).toBe(true);
      const ranges = union(eventsOfVector(a.base()), eventsOfRanges(a.ranges()));
      expect(ranges).toEqual(events);
    });
  });
  it("an event is new, comes after all of its node, and goes strictly up", () => {
    forAll(fc.tuple(smallBitmapped, smallNode), ([a, node]) => {
      const [dot, after] = a.event(node);
      expect(a.covers(dot)).toBe(false);
      expect(dot.counter).toBe(a.get(node).last + 1);
      expect(eventsOf(after)).toEqual(union(eventsOf(a), new Set([formatDot(dot)])));
      expect(a.compare(after)).toBe("before");
    });
  });
});

describe("where events are too many to be listed", () => {
  it("subtract is the rest of merge and meet", () => {
    forAll(fc.tuple(wildBitmapped, wildBitmapped), ([a, b]) => {
      const both = a.merge(b);
      expect(both.subtract(b).equals(a.subtract(b))).toBe(true);
      expect(a.subtract(b).merge(a.meet(b)).equals(a)).toBe(true);
      expect(a.subtract(b).meet(b)).toBe(BitmappedVersionVector.empty);
      expect(both.dominates(a) && both.dominates(b)).toBe(true);
    });
  });
});

describe("there is one form of each set", () => {
  it("equal ones have equal bytes and JSON; others differ", () => {
    forAll(pair, ([a, b]) => {
      const same = a.equals(b);
      expect(String(a.toBytes()) === String(b.toBytes())).toBe(same);
      expect(JSON.stringify(a) === JSON.stringify(b)).toBe(same);
    });
  });
  it("the order in which events were added does not matter", () => {
    forAll(fc.array(smallDot), (dots) => {
      const empty = BitmappedVersionVector.empty;
      const forth = dots.reduce((a, dot) => a.add(dot), empty);
      const back = dots.reduceRight((a, dot) => a.add(dot), empty);
      expect(String(back)).toBe(String(forth));
      expect(String(empty.addAll(dots))).toBe(String(forth));
    });
  });
});
