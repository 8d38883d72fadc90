/**
 * Simulated sites: the real worker keeps all rules, and workers with one broken rule each are
 * found. If a change moves a fault to another seed, the test prints the new one; put it into the
 * table.
 */
import { isClean } from "@vclock/checker";
import { describe, expect, it } from "vitest";
import { brokenSite, SITES } from "../../test/support/canaries/sites.js";
import { judgeClients } from "../judge.js";
import { replay, simulate } from "../run.js";
import { formatSchedule, parseSchedule } from "../schedule/text.js";
import { REPLICA } from "../system.js";
import type { SiteSystem } from "./system.js";

const RUNS = process.env["FULL"] === undefined ? 6 : 1_000;
/** A canary must be found within so many seeds. */
const SEEDS_MAX = 100;

function faultOf(seed: number, site?: SiteSystem): string | undefined {
  const system = site && { ...REPLICA, site };
  const result = simulate(BigInt(seed), { sites: true, ...(system && { system }) });
  if (result.violation !== undefined) return result.violation.message;
  const verdict = judgeClients(result);
  return isClean(verdict) ? undefined : (verdict.findings[0]?.message ?? "not clean");
}

it(`keeps all rules with ${RUNS} seeds`, { timeout: 900_000 }, () => {
  for (let seed = 1; seed <= RUNS; seed++) expect(faultOf(seed), `seed ${seed}`).toBeUndefined();
});

it("does the same again, also from its text, and in a wrapper that breaks nothing", () => {
  const { schedule, trace } = simulate(2n, { sites: true, trace: true });
  const read = parseSchedule(formatSchedule(schedule));
  expect(read).toEqual(schedule);
  const system = { ...REPLICA, site: brokenSite({}) };
  expect(replay(read, { system, trace: true }).trace).toEqual(trace);
});

describe("finds", () => {
  it.each(SITES)("$name ($breaks)", { timeout: 60_000 }, ({ name, system, seed: known }) => {
    let seed = known;
    while (seed < known + SEEDS_MAX && faultOf(seed, system) === undefined) seed++;
    if (seed !== known) console.log(`${name}: seed ${seed}, not ${known}`);
    expect(seed).toBeLessThan(known + SEEDS_MAX);
  });
});
