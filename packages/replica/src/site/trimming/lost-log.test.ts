/** SPEC.md S-17: where the log of a lost site ends, and where each survivor gets its entries. */
import { expect, it } from "vitest";
import { planEnd, type SurvivingCopy } from "./lost-log.js";

function copy(first: number, last: number, saved = 0): SurvivingCopy {
  return { first, last, saved };
}

it("ends the log with the longest copy, from which the others take the rest", () => {
  const [short, long] = [copy(1, 5), copy(6, 9)];
  expect(planEnd([short, long])).toEqual({
    end: 9,
    repairs: [{ type: "append", target: short, source: long }],
  });
  expect(planEnd([long, copy(1, 9)])).toEqual({ end: 9, repairs: [] });
  expect(planEnd([copy(0, 0), copy(0, 0)])).toEqual({ end: 0, repairs: [] });
});

it("takes entries that the longest copy has trimmed from another one", () => {
  const [short, middle, long] = [copy(1, 2), copy(1, 7), copy(8, 9)];
  expect(planEnd([short, long, middle]).repairs).toEqual([
    { type: "append", target: short, source: middle },
    { type: "append", target: middle, source: long },
  ]);
});

it("skips only the entries that no copy has", () => {
  const short = copy(1, 2);
  const [skip] = planEnd([short, copy(8, 9), copy(5, 7)]).repairs;
  expect(skip).toEqual({ type: "skip", target: short, first: 5 });
});

it("counts the entries that only a snapshot has", () => {
  const only = copy(1, 5, 7);
  expect(planEnd([only])).toEqual({ end: 7, repairs: [{ type: "skip", target: only, first: 8 }] });
});
