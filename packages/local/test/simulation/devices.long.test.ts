/** Many seeds, and the canaries. `VC_DEVICE_SEEDS=1000-1999` runs other seeds. */
import { expect, it } from "vitest";
import { CANARIES } from "./canaries.js";
import { simulateDevices } from "./run.js";
import { runSeeds } from "./seeds.js";

const [FIRST = 0, LAST = FIRST] = (process.env["VC_DEVICE_SEEDS"] ?? "1-100")
  .split("-")
  .map(Number);
/** A canary must be found within so many seeds. */
const SEEDS_MAX = 400;

it(`devices keep their promises in seeds ${FIRST} to ${LAST}`, { timeout: 3_600_000 }, async () => {
  const { failures, seeds } = await runSeeds(FIRST, LAST - FIRST + 1);
  console.log(`seeds ${FIRST} to ${LAST}:`, seeds);
  expect(failures).toEqual([]);
});

it.each(CANARIES)(
  "finds the canary of %s: %s",
  { timeout: 600_000 },
  async (_, __, check, canary) => {
    const expected = new RegExp(`^(?:${check}): `);
    let message = "";
    let seed = 0;
    while (!expected.test(message) && seed++ < SEEDS_MAX)
      message = await simulateDevices(seed, canary).then(
        () => "",
        (error: Error) => error.message,
      );
    expect(message).toMatch(expected);
  },
);
