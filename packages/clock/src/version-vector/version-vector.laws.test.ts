/**
 * What version vectors do to the set of their events. How they compare and merge:
 * `lattice.test.ts`.
 */
import fc from "fast-check";
import { describe, expect } from "vitest";

import { smallDot, smallNode, smallVector } from "../../test/support/arbitraries.js";
import { eventsOf, union } from "../../test/support/events.js";
import { law } from "../../test/support/laws.js";
import { VersionVector } from "./version-vector.js";

describe("a version vector is the set of its events", () => {
  law("covers is membership", [smallVector, smallDot], (a, dot) => {
    expect(a.covers(dot)).toBe(eventsOf(a).has(`${dot.node}:${dot.counter}`));
  });
  law("increment adds the node's next event", [smallVector, smallNode], (a, node) => {
    const next = `${node}:${a.get(node) + 1}`;
    expect(eventsOf(a.increment(node))).toEqual(union(eventsOf(a), new Set([next])));
  });
  law(
    "increments of different nodes are concurrent",
    [smallVector, smallNode, smallNode],
    (a, m, n) => {
      expect(a.increment(m).compare(a.increment(n))).toBe(m === n ? "equal" : "concurrent");
    },
  );
  law("next is the dot that increment adds", [smallVector, smallNode], (a, node) => {
    const next = a.next(node);
    expect(a.covers(next)).toBe(false);
    expect(a.with(next.node, next.counter).equals(a.increment(node))).toBe(true);
  });
  law("without drops the node's events", [smallVector, smallNode], (a, node) => {
    const rest = [...eventsOf(a)].filter((event) => !event.startsWith(`${node}:`));
    expect(eventsOf(a.without(node))).toEqual(new Set(rest));
  });
  law("with sets one entry and no other", [smallVector, smallDot], (a, { node, counter }) => {
    const changed = a.with(node, counter);
    expect(changed.get(node)).toBe(counter);
    expect(changed.without(node).equals(a.without(node))).toBe(true);
  });
});

describe("every result is well-formed", () => {
  const operation = fc.oneof(
    smallVector.map((other) => (a: VersionVector) => a.merge(other)),
    smallVector.map((other) => (a: VersionVector) => a.meet(other)),
    smallDot.map(
      ({ node, counter }) =>
        (a: VersionVector) =>
          a.with(node, counter),
    ),
    smallNode.map((node) => (a: VersionVector) => a.increment(node)),
    smallNode.map((node) => (a: VersionVector) => a.without(node)),
    smallNode.map((node) => (a: VersionVector) => a.filter((id) => id <= node)),
  );

  law(
    "after any operations: sorted, without zeros, and as `of` makes it",
    [smallVector, fc.array(operation)],
    (start, operations) => {
      const end = operations.reduce((vector, apply) => apply(vector), start);
      expect([...end.nodes()]).toEqual(
        [...new Set(end.nodes())].toSorted((x, y) => (x < y ? -1 : 1)),
      );
      expect([...end].every(([, counter]) => counter >= 1)).toBe(true);
      expect(VersionVector.of([...end]).equals(end)).toBe(true);
      expect(end.size === 0).toBe(end === VersionVector.empty);
    },
  );
});
