/**
 * Replicas and disks with one broken rule each: the simulator must find every one. Each test starts
 * with a seed that is known to find its canary. If a change of the replica moves the fault to
 * another seed, the test prints the new one; put it into the table.
 */
import { describe, expect, it } from "vitest";
import { broken } from "../test/support/canaries/broken.js";
import { asOutsider, asSimulator, firstCaught } from "../test/support/canaries/catching.js";
import { CLIENTS } from "../test/support/canaries/table-of-clients.js";
import { DISKS } from "../test/support/canaries/table-of-disks.js";
import { TRANSFERS } from "../test/support/canaries/table-of-transfers.js";
import { replay, simulate } from "./run.js";

const CANARIES = [...CLIENTS, ...TRANSFERS, ...DISKS];
const IS_LONG = process.env["LONG"] !== undefined;

describe.each([
  { by: "the simulator", look: asSimulator, seedOf: "simulator" },
  { by: "what clients see", look: asOutsider, seedOf: "outside" },
] as const)("$by finds", ({ look, seedOf }) => {
  const known = CANARIES.flatMap(({ [seedOf]: seed = 20, ...canary }) =>
    typeof seed === "object" && ("unseen" in seed || !IS_LONG) ? [] : [{ ...canary, seed }],
  );
  it.each(known)("$name ($breaks)", ({ name, what, system, seed }) => {
    const caught = firstCaught(system, look, seed);
    const expected = typeof seed === "number" ? seed : seed.rare;
    if (caught !== expected) console.log(`${name}: ${seedOf}: ${caught}, not ${expected}`);
    expect(caught, what).toBeDefined();
  });
});

describe("a replica in the same wrapper with nothing broken", () => {
  const intact = broken(() => ({}));

  it("has no fault", () => {
    for (let seed = 1; seed <= 4; seed++) {
      expect(asSimulator(intact, seed, 300), `seed ${seed}`).toBeUndefined();
      expect(asOutsider(intact, seed, 300), `seed ${seed}`).toBeUndefined();
    }
  });

  it("does exactly what the bare replica does", () => {
    const { schedule, trace } = simulate(1n, { trace: true });
    expect(replay(schedule, { system: intact, trace: true }).trace).toEqual(trace);
  });
});

it("has a canary for every promise, rule, invariant and known design mistake", () => {
  const names = CANARIES.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect(CANARIES.map(({ breaks }) => breaks)).toEqual(expect.arrayContaining(BROKEN));
});

const BROKEN = [
  ..."P-1 P-2 P-3 P-4 P-5 P-6 P-7 P-8 P-9 R-1 R-2 R-3 R-4 R-5 R-6 R-7 R-8 R-9".split(" "),
  ..."I-1 I-2 I-3 I-4 I-5 I-6 I-7 I-9 I-10".split(" "),
  "trap: operations applied as they arrive",
  "trap: remembered deletes left out of the pull",
  "trap: deletes forgotten before every member has them",
  "trap: the node id kept after losing the disk",
  "trap: a read that shows what is not yet durable",
  "trap: a clock sent before the disk has it",
  "trap: chunks applied in place",
  "trap: a clock ahead of its containers",
  "trap: an acknowledgement whose context covers unseen siblings",
  "trap: a counter written later than the data",
  "trap: a local read error taken for not found",
  "trap: clocks pruned by age or size",
  "trap: limits enforced on replication",
  "trap: a restored backup that keeps its id",
  "trap: deletes that depend on wall-clock grace periods",
];
