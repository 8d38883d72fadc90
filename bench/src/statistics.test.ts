import { expect, it } from "vitest";
import { median, medianRatio } from "./statistics.js";

it("the median is the middle value, or lies between the middle two", () => {
  expect(median([])).toBeNaN();
  expect(median([10, 9, 2])).toBe(9);
  expect(median([4, 1, 2, 3])).toBe(2.5);
});

it("a median ratio compares figures of the same round", () => {
  const figure = (value: number): number => value;
  // The machine was slow in the second round, for both.
  expect(medianRatio([500, 60, 700], [1_000, 100, 1_000], figure)).toBe(0.6);
  expect(medianRatio([1], [], figure)).toBeUndefined();
  expect(medianRatio([1], [0], figure)).toBeUndefined();
});
