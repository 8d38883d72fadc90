/** `VC_DOWNLOAD_SEEDS=1000-1999` runs other seeds. @see SPEC.md D-20 */
import { expect, it } from "vitest";
import { Pull } from "../../src/device/cut/pull.js";
import { Downloads } from "../../src/device/machine/downloads.js";
import { type Canary, patch } from "./canaries.js";
import { checkBeside, checkJoin } from "./downloads.js";
import { simulateDevices } from "./run.js";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";

const JOIN: Canary = { steps: 0, scene: checkJoin };
const BESIDE: Canary = { steps: 0, scene: checkBeside };
const variable = "VC_DOWNLOAD_SEEDS";

testSeeds("a download joins the cut", { variable, long: "1-12", full: "1-300" }, (seed) =>
  simulateDevices(seed, JOIN),
);
testSeeds("the cut stays current", { variable, long: "1-3", full: "1-30" }, (seed) =>
  simulateDevices(seed, BESIDE),
);

it("a rollback is noticed if the last push was for a prefix that is still loading", async () => {
  expect((await runSeeds(251, 1, (seed) => simulateDevices(seed, JOIN))).failures).toEqual([]);
});

const joinsAsItIs = patch(
  Pull,
  "join",
  (join) =>
    function (download: Pull) {
      download.since = download.since.merge(this.since);
      join.call(this, download);
    },
);
const neverRuns = patch(
  Downloads,
  "ready",
  () =>
    function () {
      return this.current;
    },
);

it.each([
  ["a download joins a newer cut", "divergence|order|lost edit", 8, JOIN, joinsAsItIs],
  ["a new prefix is listed within a pull of the cut", "stuck", 3, BESIDE, neverRuns],
])("finds the canary: %s", { timeout: 1_200_000 }, (_fault, check, first, scene, canary) =>
  expectCanary({
    first,
    check,
    withCanary: (seed) => simulateDevices(seed, { ...scene, ...canary }),
    without: (seed) => simulateDevices(seed, scene),
  }),
);
