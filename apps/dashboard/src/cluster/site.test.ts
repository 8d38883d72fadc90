import type { WorkerLog } from "@vclock/toolkit/workers";
import { describe, expect, it } from "vitest";
import type { Cluster } from "../api/types.js";
import { addressFlags, conflictsOf, coverIn, logState, shareFlag } from "./site.js";

/**
 * Workers of a site with 8 parts, by the parts and conflicts of each. `undefined`: it does not
 * answer.
 */
function siteOf(
  ...workers: (readonly [first: number, last: number, conflicts: number] | undefined)[]
) {
  const members = workers.map((worker, i) => {
    const [first, last, conflicts] = worker ?? [];
    const status = worker && { conflicts, site: { parts: 8, first, last } };
    return { name: `s${i + 1}`, isSelf: i === 0, status };
  });
  return { site: { isNatsUp: true }, members } as unknown as Cluster;
}

describe("the workers of a site", () => {
  it.each([
    ["all parts", siteOf([4, 7, 1], [0, 3, 2]), [], 3],
    ["a copy of some parts", siteOf([0, 3, 2], [0, 3, 2], [4, 7, 1]), [], 3],
    ["new workers beside an old one", siteOf([0, 3, 1], [0, 7, 5], [4, 7, 4]), [], 5],
    [
      "no first and no last parts",
      siteOf([2, 5, 0]),
      [
        [0, 1],
        [6, 7],
      ],
      0,
    ],
    ["none in the middle", siteOf([0, 2, 1], undefined, [4, 7, 1]), [[3, 3]], 2],
  ])("with %s", (_, cluster, gaps, conflicts) => {
    expect(coverIn(cluster).gaps).toEqual(gaps.map(([first, last]) => ({ first, last })));
    expect(conflictsOf(cluster)).toBe(conflicts);
  });
});

it.each([
  [0, 20, "--worker 1/3"],
  [21, 41, "--worker 2/3"],
  [42, 63, "--worker 3/3"],
  [63, 63, "--worker 64/64"],
  [0, 41, "--serve-parts 0-41"],
  [1, 32, "--serve-parts 1-32"],
])("the parts %i to %i of 64 are served with %s", (first, last, flag) => {
  expect(shareFlag({ first, last }, 64)).toBe(flag);
});

it.each([
  ["http://localhost:8960/", "--worker 2/2", " --ports 9960"],
  ["https://w2.example:8990/", "--worker 2/2", " --hosts w2.example --ports 9990"],
  ["http://localhost:8960/", "--worker 1/2", ""],
  ["http://localhost:8960/", "--serve-parts 1-32", ""],
  [undefined, "--worker 2/2", ""],
])("the worker with the page %s, for %s, starts again with%s", (page, share, flags) => {
  const members = [
    { name: "s1", status: {} },
    { name: "s2", page },
  ];
  expect(addressFlags({ members } as unknown as Cluster, share)).toBe(flags);
});

it.each([
  [{ lag: 0, silentMs: 4_000 }, "up to date"],
  [{ lag: 1_200, silentMs: 4_000 }, "1,200 behind"],
  [{ lag: 0, silentMs: 20_400 }, "no response for 20 s"],
  [{ lag: 0 }, "no response yet"],
])("a log with %j is %s", (log, text) => {
  expect(logState(log as WorkerLog).text).toBe(text);
});
