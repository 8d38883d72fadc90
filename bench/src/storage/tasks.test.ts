import { expect, it } from "vitest";
import { Tasks } from "./tasks.js";

const tasks = new Tasks(1_000, 100);

it("inserts each task once, and edits half of them", () => {
  expect(new Set([...tasks.inserts()].map(({ id }) => id)).size).toBe(1_000);
  expect(new Set([...tasks.edits()].map(({ id }) => id)).size).toBe(500);
});

it("makes tasks of about 136 bytes", () => {
  expect(Math.abs(tasks.jsonBytes() - 136)).toBeLessThan(2);
});
