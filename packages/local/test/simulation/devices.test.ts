/** Devices with the real state machine, against real replicas with faults (SPEC.md D-1 to D-15). */
import { expect, it } from "vitest";
import { runSeeds } from "./seeds.js";

it("devices keep their promises", { timeout: 300_000 }, async () => {
  const { failures, seeds } = await runSeeds(1, 5);
  expect(failures).toEqual([]);
  expect(Object.keys(seeds)).toEqual(expect.arrayContaining(["values at the end", "digest"]));
});
