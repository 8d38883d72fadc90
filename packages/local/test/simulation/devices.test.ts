/**
 * Devices with the real state machine, against real replicas with faults (SPEC.md R-17, D-1 to
 * D-8).
 */
import { expect, it } from "vitest";
import { runSeeds } from "./seeds.js";

it("devices keep their promises", { timeout: 300_000 }, async () => {
  const { failures, seeds } = await runSeeds(1, 6);
  expect(failures).toEqual([]);
  expect(Object.keys(seeds)).toEqual(
    expect.arrayContaining(["values at the end", "gap", "refusal"]),
  );
});

it.each([
  [1_001_796, "a rejected change has replaced the delete of a duplicate"],
  [2_014_356, "a frozen tab installs the changes since the empty clock"],
])("seed %i, where %s", async (seed) => expect((await runSeeds(seed, 1)).failures).toEqual([]));
