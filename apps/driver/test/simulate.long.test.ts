import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { runCommand } from "./support/command.js";
import { type Ended, FIXTURES, run, start } from "./support/driver.js";
import { eventually } from "./support/eventually.js";

const dir = mkdtempSync(join(tmpdir(), "vc-driver-simulate-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const BROKEN = join(FIXTURES, "hides-a-sibling.mjs");

describe("a seed", () => {
  test("always does exactly the same", async () => {
    const files = ["1", "2"].map((name) => [
      join(dir, `${name}.trace`),
      join(dir, `${name}.jsonl`),
    ]);
    const runs: Ended[] = [];
    for (const [trace = "", history = ""] of files) {
      const flags = ["--replay", "0x2a", "--trace", trace, "--history", history];
      runs.push(await runCommand("simulate", ...flags));
    }
    const [one, two] = runs;
    expect(one).toEqual(two);
    expect(one?.stdout).toMatch(/^seed 42: \d servers?, [^]*✓ seed 42: no violation\n$/);
    const contents = files.map((pair) => pair.map((file) => readFileSync(file, "utf8")));
    expect(contents[0]).toEqual(contents[1]);
    expect(contents[0]?.[0]).toMatch(/^0 0 ms s1 up: /);
    const checked = await runCommand("check", files[0]?.[1] ?? "", "--restored-disks");
    expect([checked.code, checked.stderr]).toEqual([0, ""]);
  });

  test("is one of many that run in parallel", async () => {
    const { code, stdout } = await run("simulate", "--seeds", "4", "--jobs", "2", "--json", "-q");
    expect(code, stdout).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ from: "1", clusters: 4, failed: 0, failures: [] });
  });

  test("simulates sites", async () => {
    const { code, stdout } = await run("simulate", "--sites", "--seeds=1", "--json", "-q");
    expect(code, stdout).toBe(0);
    // Only logs delay entries.
    const faults = { "entry delayed": expect.any(Number) };
    expect(JSON.parse(stdout)).toMatchObject({ clusters: 1, failed: 0, faults });
  });
});

describe("a system with a bug", () => {
  test("is found, reduced, kept, and found again", async () => {
    const junit = join(dir, "results.xml");
    const system = ["--system", BROKEN];
    const { code, stdout, stderr } = await run(
      "simulate",
      "--seeds=64",
      "--jobs=1",
      "--bail",
      ...system,
      `--folder=${dir}`,
      `--junit=${junit}`,
    );
    expect(code, stderr).toBe(1);
    const seed = /✗ seed (\d+)/.exec(stdout)?.[1] ?? "";
    expect(stdout).toMatch(
      /: 1 seed failed in [^]*Stopped early\. To run all seeds, use --keep-going\./,
    );
    expect(stderr).toContain(`seed ${seed} violates `);
    const folder = join(dir, `vc-simulation-${seed}`);
    expect(readdirSync(folder).toSorted()).toEqual([
      "diagram.txt",
      "history.jsonl",
      "original.schedule",
      "seed.txt",
      "shrunk.schedule",
      "trace.txt",
      "verdict.txt",
    ]);
    const small = readFileSync(join(folder, "shrunk.schedule"), "utf8");
    const actions = small.split("\n").filter((line) => !/^(?:#|setup|seed|$)/.test(line));
    expect(actions.length).toBeLessThan(12);
    expect(readFileSync(junit, "utf8")).toMatch(/tests="2" failures="2"[^]*<testcase name="seed /);

    const rule = /✗ seed \d+\n {2}(\S+):/.exec(stdout)?.[1] ?? "";
    const shrunk = join(folder, "shrunk.schedule");
    for (const what of [seed, join(folder, "original.schedule"), shrunk]) {
      const again = await runCommand("simulate", "--replay", what, ...system);
      expect(again.code).toBe(1);
      expect(again.stdout).toContain(`  ${rule}: `);
    }
    // The replica itself does not fail.
    expect((await runCommand("simulate", "--replay", shrunk, "-q")).stdout).toBe("");
    expect((await runCommand("check", join(folder, "history.jsonl"))).code).toBe(1);
  });
});

test("Ctrl-C ends the run, and reports what was done until then", async () => {
  const running = start(["simulate", "--minutes", "5", "--jobs", "1", "--json"]);
  await eventually(() => expect(running.stderr()).toContain("From seed 1."));
  running.child.kill("SIGINT");
  const { code, stdout } = await running.ended;
  expect(code).toBe(130);
  expect(JSON.parse(stdout)).toMatchObject({ endedBy: "interrupt" });
});

test.each<[string[], RegExp]>([
  [["--from", "18446744073709551616"], /--from: seed: "18446744073709551616" is not/],
  [["--from", "-1"], /--from/],
  [["--replay", "no-such-file"], /is neither a seed nor a readable file/],
  [["--replay", "never-done.yaml"], /^never-done\.yaml:1: expected a line such as setup/],
  [["--replay", "1", "--seeds", "2"], /--seeds/],
  [["--trace", "x"], /--replay/],
  [["--minutes", "soon"], /^--minutes needs a time up to 168h/],
  [["--system", "no-such-file"], /there is no such file/],
  [["--system", "passes.yaml", "--seeds", "1"], /cannot import/],
])("%j is wrong usage", async (args, message) => {
  const { code, stdout, stderr } = await runCommand("simulate", ...args);
  expect([code, stdout]).toEqual([2, ""]);
  expect(stderr).toMatch(message);
  expect(existsSync(join(FIXTURES, "x"))).toBe(false);
});
