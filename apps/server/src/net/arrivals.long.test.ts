import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, expect, it, vi } from "vitest";
import { Arrivals } from "./arrivals.js";

afterEach(() => vi.restoreAllMocks());

/** One connection arrives in each turn. @returns how many have begun together */
async function groupsOf(count: number, turnMs: number): Promise<number[]> {
  const arrivals = new Arrivals();
  const groups = new Map<number, number>();
  let turn = 0;
  let begun = 0;
  vi.spyOn(performance, "now").mockImplementation(() => turn * turnMs);
  const begin = (): void => {
    begun++;
    groups.set(turn, (groups.get(turn) ?? 0) + 1);
  };
  const isOver = (): boolean => begun === count;
  for (; !isOver(); turn++) {
    if (turn < count) arrivals.add(begin);
    await nextTurn();
  }
  return [...groups.values()];
}

it.each([
  ["alone, if no other arrives", 1, 0, [1]],
  ["together, if they arrive in a row", 20, 0, [20]],
  ["in groups of a limited size", 300, 0, [128, 128, 44]],
  ["after a limited time", 8, 20, [4, 4]],
])("lets connections begin %s", async (_, count, turnMs, expected) => {
  expect(await groupsOf(count, turnMs)).toEqual(expected);
});
