/**
 * What vector clocks do to the set of known events. How they compare and merge: `lattice.test.ts`,
 * `executions.test.ts`.
 */
import { describe, expect } from "vitest";

import { smallDot, smallNode } from "../../test/support/arbitraries.js";
import { relation, union } from "../../test/support/events.js";
import { law } from "../../test/support/laws.js";
import { knownTo, smallClock } from "../../test/support/vector.js";

describe("a vector clock is the set of the events that it knows of", () => {
  law(
    "happensBefore and isConcurrentWith are how sets relate",
    [smallClock, smallClock],
    (x, y) => {
      const order = relation(knownTo(x), knownTo(y));
      expect(x.happensBefore(y)).toBe(order === "before");
      expect(x.isConcurrentWith(y)).toBe(order === "concurrent");
    },
  );
  law(
    "tick adds the next event, receive merges first",
    [smallClock, smallClock, smallNode],
    (x, y, node) => {
      const event = `${node}:${x.get(node) + 1}`;
      expect(knownTo(x.tick(node))).toEqual(union(knownTo(x), new Set([event])));
      expect(x.send(node).equals(x.tick(node))).toBe(true);
      const received = `${node}:${Math.max(x.get(node), y.get(node)) + 1}`;
      const both = union(knownTo(x), knownTo(y));
      expect(knownTo(x.receive(node, y))).toEqual(union(both, new Set([received])));
    },
  );
  law("covers is membership", [smallClock, smallDot], (x, dot) => {
    expect(x.covers(dot)).toBe(knownTo(x).has(`${dot.node}:${dot.counter}`));
  });
});
