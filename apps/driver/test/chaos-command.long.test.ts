import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { KIND_NAMES } from "../src/chaos/kinds.js";
import type { ChaosOutcome } from "../src/chaos/outcome.js";
import { runCommand } from "./support/command.js";
import { type Ended } from "./support/driver.js";
import { checkHistory, changedHistory } from "./support/history.js";

const dir = mkdtempSync(join(tmpdir(), "vc-driver-chaos-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

describe("without starting servers", () => {
  test.each([["--list-faults"], ["--faults", "list"]])("%s lists the faults", async (...args) => {
    const { code, stdout } = await runCommand("chaos", ...args);
    const listed = stdout.trim().split("\n");
    expect([code, listed.map((line) => line.split(" ")[0])]).toEqual([0, KIND_NAMES]);
    const json = await runCommand("chaos", ...args, "--json");
    const { faults } = JSON.parse(json.stdout) as { faults: { kind: string }[] };
    expect(faults.map(({ kind }) => kind)).toEqual(KIND_NAMES);
  });

  const schedule = join(dir, "schedule.json");
  writeFileSync(schedule, '{"format": 1, "servers": 99}');

  test.each<[string[], RegExp]>([
    [["--faults", "kil"], /--faults: unknown fault kil\. Use kill, /],
    [["--servers", "2", "--faults", "partial-partition"], /partial-partition needs 3 servers/],
    [["--seed", "x"], /--seed needs an integer from 0 to 2\^64 - 1, not "x"/],
    [["--duration", "soon"], /--duration needs a time up to 24h, such as 90s or 10m, not "soon"/],
    [["--replay", "nowhere"], /--replay: cannot read nowhere/],
    [["--replay", "nowhere", "--seed", "1"], /--replay and --seed cannot be used together/],
    [["--replay", schedule], /:1:\d+: expected an integer from 1 to 16, got 99/],
    [["--out", "."], /--out: \. is not empty/],
  ])("%j is wrong usage", async (args, message) => {
    const { code, stdout, stderr } = await runCommand("chaos", ...args);
    expect([code, stdout]).toEqual([2, ""]);
    expect(stderr).toMatch(message);
  });
});

describe("a short run", () => {
  const folder = join(dir, "first");
  let report: Ended;
  let outcome: ChaosOutcome;

  beforeAll(async () => {
    const faults = "kill,partition,drop,double";
    const flags = `--seed 7 --servers 3 --clients 3 --faults ${faults} --kills 1 --json`;
    report = await runCommand("chaos", ...flags.split(" "), "--out", folder);
    outcome = JSON.parse(report.stdout) as ChaosOutcome;
  }, 120_000);

  test("has faults, and no violation", () => {
    expect([report.code, outcome.problems]).toEqual([0, []]);
    expect(outcome).toMatchObject({ outcome: "passed", seed: "7", servers: 3, kills: 1 });
    const rules = new Map(outcome.verdict?.rules.map(({ rule, result }) => [rule, result]));
    for (const rule of ["no-lost-update", "no-resurrection", "survival", "convergence"]) {
      expect([rule, rules.get(rule)]).toEqual([rule, "holds"]);
    }
  });

  test("keeps its history, in which a lost value is a violation", async () => {
    const history = join(folder, "history.jsonl");
    const { ok, failed, unknown } = outcome.operations;
    expect(ok).toBeGreaterThan(0);
    const final = 3 * 6;
    expect(readFileSync(history, "utf8").trim().split("\n")).toHaveLength(
      1 + ok + failed + unknown + final,
    );
    expect(await checkHistory(history)).toEqual([]);
    const changed = changedHistory(history, join(dir, "changed.jsonl"), (operation) => {
      if (operation["session"] !== "final s2") return;
      operation["values"] = [];
      operation["dots"] = [];
    });
    expect(await checkHistory(changed)).toContain("convergence");
  });

  test("can be replayed", async () => {
    expect(outcome.again).toBe(`vc-driver chaos --replay ${folder}`);
    const flags = ["--replay", folder, "--json", "-q"];
    const { code, stdout, stderr } = await runCommand("chaos", ...flags);
    expect([code, stderr]).toEqual([0, ""]);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: "passed", seed: "7", kills: 1 });
  });

  test("leaves nothing behind without --keep", async () => {
    const flags = "--servers 1 --duration 1s --faults pause".split(" ");
    const { code, stdout, stderr } = await runCommand("chaos", ...flags);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/chaos with seed \d+: passed in /)]);
    const used = /all files are in (\S+)/.exec(stderr)?.[1] ?? "";
    expect(used).toContain("vc-driver-chaos-");
    expect(existsSync(used)).toBe(false);
  });
});
