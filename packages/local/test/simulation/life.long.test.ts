/** Many seeds of a space that changes hands, and the canaries. `VC_LIFE_SEEDS` runs other seeds. */
import { CausalContext } from "@vclock/clock";
import { ceilingValue, isCeiling, isWrite, STEPPED_DOWN } from "@vclock/protocol/internal";
import { it } from "vitest";
import { expectCanary, testSeeds } from "./seeds.js";
import { BOB, type SpaceHooks } from "./spaces/edge.js";
import { simulateLife } from "./spaces/life.js";

const SEEDS = { variable: "VC_LIFE_SEEDS", long: "1-30", full: "1-1000" };

testSeeds("a former owner gets no more than the admins allow", SEEDS, simulateLife);

/** The rule that is broken, the first seed that finds it, and the check that fails. */
const CANARIES: readonly (readonly [string, number, string, SpaceHooks])[] = [
  [
    "leaving replaces what its check has not seen",
    130,
    "raised|removed",
    {
      step: (request, { asked }) =>
        isWrite(asked) && asked.writer && isWrite(request) && request.key.endsWith(BOB)
          ? { ...request, context: undefined }
          : request,
    },
  ],
  [
    "leaving forgets the role that an admin set",
    136,
    "raised",
    {
      step: (request) =>
        request.type === "update" && isCeiling(request.key)
          ? { ...request, value: ceilingValue("admin") }
          : request,
    },
  ],
  [
    "leaving loses its note",
    7,
    "lowered",
    {
      step: (request, { asked }) =>
        isWrite(asked) && asked.writer && request.type === "update" && isCeiling(request.key)
          ? { ...request, type: "delete" }
          : request,
    },
  ],
  [
    "the creator's reads do not depend on the step-down",
    5,
    "removed",
    {
      step: (request, { asked }) =>
        request.type === "read" && !isWrite(asked)
          ? { ...request, others: request.others?.filter((key) => !key.endsWith(STEPPED_DOWN)) }
          : request,
    },
  ],
  [
    "emptying deletes only what the client has seen",
    29,
    "left over",
    {
      step: (request) =>
        request.type === "delete" ? { ...request, context: CausalContext.empty } : request,
    },
  ],
];

it.each(CANARIES)("finds the canary: %s", { timeout: 600_000 }, (_, first, check, canary) =>
  expectCanary({
    first,
    check,
    withCanary: (seed) => simulateLife(seed, canary),
    without: simulateLife,
  }),
);
