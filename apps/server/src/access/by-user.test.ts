import { expect, it } from "vitest";
import { ByUser } from "./by-user.js";

it("keeps the active users, and does not grow with the idle ones", () => {
  const map = new ByUser<number>((amount) => amount === 0);
  for (let i = 0; i < 100_000; i++) map.set(`user${i}`, i % 100 === 0 ? 1 : 0);
  expect([...map.values()].filter((amount) => amount === 1)).toHaveLength(1_000);
  expect(map.size).toBeLessThanOrEqual(2_000);
});
