import { expect, it } from "vitest";
import { Pool } from "./pool.js";

it("leaves room for users of the access file, however many end users come", () => {
  const pool = new Pool(16);
  while (pool.hasRoomFor("app:greedy")) pool.take("app:greedy", 1);
  expect(pool.used).toBe(16);
  for (let i = 0; i < 100; i++) if (pool.hasRoomFor(`app:${i}`)) pool.take(`app:${i}`, 1);
  expect(pool.used).toBe(24);
  expect(pool.hasRoomFor("admin")).toBe(true);
});
