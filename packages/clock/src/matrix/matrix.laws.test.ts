/**
 * What matrix clocks do to the set of facts "this node knows this event". How they compare and
 * merge: `lattice.test.ts`.
 */
import fc from "fast-check";
import { describe, expect } from "vitest";

import { smallNode } from "../../test/support/arbitraries.js";
import { eventsOf, union } from "../../test/support/events.js";
import { law } from "../../test/support/laws.js";
import { factsOf, knownToAll, smallMatrix } from "../../test/support/matrix.js";

const message = [smallMatrix, smallMatrix, smallNode, smallNode] as const;

describe("a matrix clock is the set of its facts", () => {
  law(
    "learns what the sender knows as well; receive ticks, too",
    [...message],
    (x, y, node, from) => {
      const learnt = new Set(
        Array.from(eventsOf(y.row(from)), (event) => `${node} knows ${event}`),
      );
      const after = x.learn(node, y, from);
      expect(factsOf(after)).toEqual(union(union(factsOf(x), factsOf(y)), learnt));
      const event = `${node} knows ${node}:${after.get(node, node) + 1}`;
      expect(factsOf(x.receive(node, y, from))).toEqual(union(factsOf(after), new Set([event])));
    },
  );
  law(
    "is stable where every node knows",
    [smallMatrix, fc.array(smallNode, { minLength: 1, maxLength: 3 })],
    (x, nodes) => {
      expect(eventsOf(x.stableCut(nodes))).toEqual(knownToAll(factsOf(x), nodes));
      expect(eventsOf(x.stableCut())).toEqual(knownToAll(factsOf(x), [...x.nodes()]));
    },
  );
  law("an event makes nothing less stable", [...message], (x, y, node, from) => {
    const nodes = [node, from];
    const received = x.receive(node, y, from);
    expect(received.stableCut(nodes).dominates(x.stableCut(nodes))).toBe(true);
  });
});
