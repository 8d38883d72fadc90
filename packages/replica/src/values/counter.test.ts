/** SPEC.md R-15: the parts of a counter, and what is in several of them. */
import { nodeId } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { afterAddition, type StoredPart, total } from "./counter.js";
import { isMark, withoutOld } from "./kept-names.js";
import { Names } from "./names.js";
import type { Part } from "./stored-value.js";

function stored(node: string, part: Part): StoredPart {
  const value = { tag: 0, bytes: new Uint8Array(0) };
  const version = { dot: { node: nodeId(node), counter: 1 }, value };
  return { name: node, version, part, expiry: undefined };
}

/** The part of a node after it has added to what its server had. */
function added(node: string, amount: number, ...mine: StoredPart[]): StoredPart {
  const addition = { amount, id: undefined, settled: undefined };
  const kept = { newest: 256, afterMark: 512, before: 1, seen: new Map() };
  return stored(node, afterAddition(mine, [], addition, nodeId(node), kept));
}

describe("what a server added under a former id counts once", () => {
  const former = stored("s1~a", { sum: 5, recent: new Map([["an addition", 2]]) });

  it("when two later ids have taken it over", () => {
    const [one, other] = [added("s1~b", 10, former), added("s1~c", 100, former)];
    expect(total([one])).toBe(15);
    expect(total([one, other])).toBe(115);
    expect(total([added("s1~d", 1_000, one, other)])).toBe(1_115);
  });

  it("when an old disk brings back more of it", () => {
    const later = added("s1~a", 20, former);
    const next = added("s1~b", 10, former);
    expect(total([later, next])).toBe(35);
    expect(total([added("s1~b", 100, later, next)])).toBe(135);
  });

  it("and the server still knows its newest additions, whichever part comes first", () => {
    const many = Array.from({ length: 256 }, (_, i): [string, number] => [`old ${i}`, 1]);
    const old = stored("s1~b", { sum: 256, recent: new Map(many) });
    const newer = stored("s1~a", { sum: 1, recent: new Map([["new", 1]]) });
    for (const mine of [
      [old, newer],
      [newer, old],
    ])
      expect(added("s1~a", 10, ...mine).part.recent.has("new")).toBe(true);
  });

  it("and the server forgets its additions under former ids first", () => {
    const names = (text: string, count: number): Map<string, number> =>
      new Map(Array.from({ length: count }, (_, i) => [`${text} ${i}`, 1]));
    const formers = ["a", "b", "c"].map((id) =>
      stored(`s1~${id}`, { sum: 100, recent: names(id, 100) }),
    );
    const present = stored("s1~d", { sum: 200, recent: names("new", 200) });
    const { recent } = added("s1~d", 10, ...formers, present).part;
    expect([...names("new", 200).keys()].filter((name) => !recent.has(name))).toEqual([]);
  });

  it("but not how much of it other servers had seen", () => {
    const recent = new Map([...former.part.recent, ["away~\ts2\t5000", 0]]);
    const next = added("s1~b", 10, stored("s1~a", { sum: 5, recent }));
    expect([...next.part.recent.keys()].filter(isMark)).toEqual([]);
  });
});

it("a server that is back ends what a part of an earlier release kept for it", () => {
  const old = Array.from({ length: 300 }, (_, i): [string, number] => [`old ${i}`, 1]);
  let names: ReadonlyMap<string, number> = new Map([["away~\ts2", 0], ...old]);
  const add = (before: number, last: number): number => {
    const kept = { newest: 256, afterMark: 512, before, seen: new Map([["s2", last]]) };
    names = withoutOld(Names.of([...names, [`new ${before}`, 1]]).copy(), () => false, kept);
    return [...names.keys()].filter((name) => !isMark(name)).length;
  };
  expect([add(400, -1), add(401, 401), add(402, 402)]).toEqual([301, 302, 256]);
});
