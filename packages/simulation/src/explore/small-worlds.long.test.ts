/**
 * Small worlds, and replicas with one broken rule that a small world must show. `FULL=1` explores
 * all worlds of the list, `DEEP=1` also the larger ones, which take minutes. `WORLD=name` explores
 * the worlds whose names begin so, and prints figures.
 */
import { describe, expect, it } from "vitest";
import { DELETES_UNTOLD } from "../../test/support/canaries/deletes.js";
import { LYING_DISK } from "../../test/support/canaries/disks.js";
import { SAME_ID } from "../../test/support/canaries/members.js";
import { OUT_OF_ORDER, SUPERSEDES_NOTHING } from "../../test/support/canaries/operations.js";
import { CHUNKS_IN_PLACE, NEVER_PULLS } from "../../test/support/canaries/pulls.js";
import { CONTEXT_OF_ALL, READS_AHEAD } from "../../test/support/canaries/replies.js";
import { REPLICA, type System } from "../system.js";
import { explore, type Exploration } from "./explore.js";
import type { SmallWorld } from "./small-world.js";
import { DEEP_WORLDS, SMALL_WORLDS } from "./worlds.js";

const { DEEP, FULL, STATES, WORLD } = process.env;
const LIMITS = { statesMax: 200_000, depthMax: 100 };
const DEEP_LIMITS = { statesMax: Number(STATES ?? 5_000_000), depthMax: 200 };
const EVERYDAY = new Set(["two-keys", "two-full", "two-crash", "three-forget"]);

function show({ violation, ...figures }: Exploration): string {
  const lines = [violation?.message ?? "", ...(violation?.schedule ?? [])];
  return [JSON.stringify(figures), ...lines].join("\n");
}

const isNamed = ({ name }: SmallWorld): boolean => name.startsWith(WORLD ?? "");

describe("a small world, explored to the end", () => {
  const isAll = FULL !== undefined || WORLD !== undefined;
  const worlds = SMALL_WORLDS.filter(({ name }) => isAll || EVERYDAY.has(name));
  it.each(worlds.filter(isNamed))("$name: $explores", (world) => {
    const found = explore(world, LIMITS);
    if (WORLD !== undefined) console.log(show(found));
    expect(found.violation, show(found)).toBeUndefined();
    expect(found.complete).toBe(true);
    expect(found.states).toBeGreaterThan(world.statesMin);
    expect(found.leaves).toBeGreaterThan(10);
  });
});

describe.runIf(DEEP !== undefined)("a larger world, explored up to a limit", () => {
  it.each(DEEP_WORLDS.filter(isNamed))("$name: $explores", { timeout: 600_000 }, (world) => {
    const found = explore(world, DEEP_LIMITS);
    console.log(show(found));
    expect(found.violation, show(found)).toBeUndefined();
    expect(found.states).toBeGreaterThan(world.statesMin);
  });
});

it.runIf(FULL !== undefined)("reads never see half of a transfer in the first 14 events", () => {
  const world = DEEP_WORLDS.find(({ name }) => name === "deep-three-apply") as SmallWorld;
  const found = explore(world, { ...LIMITS, depthMax: 14 });
  expect(found.violation, show(found)).toBeUndefined();
  expect(found.depth).toBe(14);
  expect(found.states).toBeGreaterThan(8_000);
});

const base: SmallWorld = {
  name: "test",
  explores: "what the test is about",
  servers: 2,
  start: "serving",
  requests: [[{ operation: "update", key: "a" }]],
  delivery: "any-order",
  symmetry: false,
  faults: {},
};

describe("an exploration", () => {
  it("is the same every time", () => {
    expect(explore(base, LIMITS)).toEqual(explore(base, LIMITS));
  });

  it("counts the interleavings of independent steps once", () => {
    // Requested, on disk, delivered, applied on disk, acknowledged; at one of two servers.
    const expected = { states: 11, transitions: 10, leaves: 2, depth: 5 };
    expect(explore(base, LIMITS)).toMatchObject(expected);
  });

  it("does not distinguish servers before their first event", () => {
    expect(explore({ ...base, symmetry: true }, LIMITS).states).toBe(6);
  });

  it("is not complete when it meets a limit", () => {
    const world = { ...base, faults: { losses: 1, ticks: 2 } };
    expect(explore(world, LIMITS).complete).toBe(true);
    expect(explore(world, { ...LIMITS, depthMax: 3 })).toMatchObject({ complete: false, depth: 3 });
    expect(explore(world, { ...LIMITS, statesMax: 5 }).complete).toBe(false);
  });

  it("reaches more states with more faults", () => {
    const states = [
      {},
      { losses: 1 },
      { losses: 1, doublings: 1 },
      { losses: 1, doublings: 1, crashes: 1 },
    ].map((faults) => explore({ ...base, delivery: "in-order", faults }, LIMITS).states);
    expect(states.toSorted((a, b) => a - b)).toEqual(states);
    expect(new Set(states).size).toBe(states.length);
  });
});

const update = { operation: "update", key: "a" } as const;
const remove = { operation: "delete", key: "a" } as const;
const read = { operation: "read", key: "a" } as const;
const prepared = [
  { ...update, server: 0 },
  { ...update, key: "b", server: 1 },
];

/** Broken systems, each with a world that shows it, the rule, and the least number of events. */
const BROKEN: readonly (readonly [string, System, Partial<SmallWorld>, string, number])[] = [
  [
    "operations applied as they arrive",
    OUT_OF_ORDER,
    { servers: 3, requests: [[update], [update]] },
    "I-3",
    8,
  ],
  [
    "remembered deletes left out of pulls",
    DELETES_UNTOLD,
    { prepared, requests: [[remove]], faults: { losses: 1, ticks: 1 }, tuning: { graceMs: 0 } },
    "R-5",
    4,
  ],
  [
    "a part of a transfer treated as the whole",
    CHUNKS_IN_PLACE,
    {
      prepared,
      requests: [[{ ...update, server: 0 }]],
      faults: { diskLosses: 1 },
      tuning: { pullEntriesMax: 1 },
    },
    "P-2",
    9,
  ],
  ["nothing pulled", NEVER_PULLS, { requests: [[update]], faults: { losses: 1 } }, "I-8", 4],
  ["superseded versions kept", SUPERSEDES_NOTHING, { prepared, requests: [[update]] }, "P-3", 4],
  [
    "the whole clock as the context of an answer",
    CONTEXT_OF_ALL,
    { requests: [[update], [{ ...update, context: "none" }]] },
    "R-1",
    4,
  ],
  [
    "reads of updates that are not durable",
    READS_AHEAD,
    { requests: [[update], [read]] },
    "I-9",
    2,
  ],
  [
    "the old id after the disk is lost",
    SAME_ID,
    { requests: [[update], [update]], faults: { diskLosses: 1 } },
    "P-1",
    7,
  ],
  [
    "a disk that reports batches as durable too early",
    LYING_DISK,
    { requests: [[{ ...update, consistency: "quorum" }]] },
    "I-1",
    1,
  ],
];

describe("a small world shows", () => {
  it.each(BROKEN)("%s", (_, system, world, rule, events) => {
    const small: SmallWorld = { ...base, delivery: "in-order", symmetry: true, ...world };
    const found = explore(small, { statesMax: 60_000, depthMax: 60 }, system);
    expect(found.violation?.rule, show(found)).toBe(rule);
    expect(found.violation?.schedule, show(found)).toHaveLength(events);
    expect(explore(small, { statesMax: 3_000, depthMax: 60 }, REPLICA).violation).toBeUndefined();
  });

  it("a violation with the fewest events, one on each line", () => {
    const world = { servers: 3, requests: [[update], [update]], symmetry: true } as const;
    const { violation } = explore(
      { ...base, delivery: "in-order", ...world },
      { statesMax: 60_000, depthMax: 60 },
      OUT_OF_ORDER,
    );
    expect(violation?.schedule.map((lines) => lines.split("\n")[0])).toEqual([
      "request 0 to s1: update a at one",
      "s1 has its batch on disk",
      "delivered: s1 → s2: operations s1~00000001:1 a=v0",
      "s2 has its batch on disk",
      "request 1 to s2: update a at one",
      "s2 has its batch on disk",
      "delivered: s2 → s3: operations s2~00000001:1 a=v1 over s1~00000001:1",
      "s3 has its batch on disk",
    ]);
  });
});
