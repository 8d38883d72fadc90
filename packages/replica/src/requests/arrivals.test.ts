import { expect, it } from "vitest";
import { Arrivals } from "./arrivals.js";

it("never overstates an age, and understates it only a little", () => {
  const arrivals = new Arrivals();
  const last = 2_000;
  for (let counter = 1; counter <= last; counter++) arrivals.note(counter, counter * 1_000);
  for (let counter = 1; counter <= last; counter += 7) {
    const trueMs = (last - counter) * 1_000;
    expect(arrivals.ageMs(counter, last * 1_000)).toBeLessThanOrEqual(trueMs);
    expect(arrivals.ageMs(counter, last * 1_000)).toBeGreaterThanOrEqual(trueMs * 0.93);
  }
  expect(arrivals.ageMs(last + 1, last * 2_000)).toBe(0);
});

it("says since when nothing newer has arrived", () => {
  const arrivals = new Arrivals();
  expect([arrivals.note(5, 10), arrivals.note(5, 20), arrivals.note(6, 30)]).toEqual([10, 10, 30]);
});
