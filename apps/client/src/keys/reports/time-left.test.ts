import { expect, it } from "vitest";

import { timeLeft } from "./time-left.js";

it.each([
  [0, "less than a second"],
  [29_999, "29 s"],
  [1_800_000, "30 min"],
  [1_799_500, "29 min 59 s"],
  [7_500_000, "2 h 5 min"],
  [7_230_000, "2 h"],
  [273_600_000, "3 d 4 h"],
])("%i ms: %s", (ms, text) => {
  expect(timeLeft(ms)).toBe(text);
});
