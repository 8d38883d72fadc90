import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { RunOutcome } from "../src/index.js";
import { runCommand } from "./support/command.js";

const dir = mkdtempSync(join(tmpdir(), "vc-driver-test-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Replaces what differs from run to run. */
function steady(text: string): string {
  return text
    .replaceAll(/\d+(?:\.\d)? m?s\b/g, "# ms")
    .replaceAll(/\/\S*\/vc-driver-\w{6}/g, "DIR")
    .replaceAll(/(The end of s\d's log:)\n(?: {4}.*\n)+/g, "$1\n    …\n");
}

describe("without playing anything", () => {
  test("--list lists scenarios", async () => {
    const { code, stdout } = await runCommand("run", "--list");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^seed-no-conflict +A server that was paused has missed updates\.\n/);
    const json = await runCommand("run", "--list", "--json", "--filter", "/^seed/");
    const { scenarios } = JSON.parse(json.stdout) as { scenarios: { name: string }[] };
    expect(scenarios.map(({ name }) => name)).toEqual(["seed-no-conflict", "seed-conflict"]);
  });

  test("show prints scenarios in words", async () => {
    const { code, stdout } = await runCommand("show", "must-fail.yaml", "every-step.yaml");
    expect(code).toBe(0);
    await expect(stdout).toMatchFileSnapshot("__snapshots__/show.txt");
  });

  test("mistakes in files are reported with their place", async () => {
    const { code, stdout, stderr } = await runCommand("run", "passes.yaml", "mistakes.yaml");
    expect([code, stdout]).toEqual([2, ""]);
    await expect(stderr).toMatchFileSnapshot("__snapshots__/mistakes.txt");
    const json = await runCommand("run", "mistakes.yaml", "--json");
    expect([json.code, json.stderr]).toEqual([2, ""]);
    const { error } = JSON.parse(json.stdout) as { error: { code: string; problems: unknown[] } };
    expect(error).toMatchObject({
      code: "VC_DRIVER_SCENARIO",
      problems: [
        { file: "mistakes.yaml", line: 5, column: 5 },
        { file: "mistakes.yaml", line: 8, column: 13 },
      ],
    });
  });

  test.each<[string[], RegExp]>([
    [["missing.yaml"], /^cannot read missing\.yaml: ENOENT/],
    [["lost-disk"], /To play the built-in scenario: .*vc-driver run --filter lost-disk$/m],
    [["."], /^mistakes\.yaml:5:5: /],
    [["--filter", "no-such-name"], /matches no scenario\. There are seed-no-conflict, /],
    [["--filter", "/(/"], /not a valid pattern/],
    [["passes.yaml", "must-fail.yaml", "--ports", "4001"], /--ports needs 2 ports, but has 1\./],
    [["passes.yaml", "passes.yaml"], /both have the name passes/],
  ])("run %j is wrong usage", async (args, message) => {
    const { code, stdout, stderr } = await runCommand("run", ...args);
    expect([code, stdout]).toEqual([2, ""]);
    expect(stderr).toMatch(message);
  });
});

describe("a scenario that must fail", () => {
  test("is reported with everything that explains it", async () => {
    const junit = join(dir, "results.xml");
    const files = ["must-fail.yaml", "passes.yaml"];
    const flags = ["--keep", "--junit", junit, "--jobs", "2"];
    const { code, stdout, stderr } = await runCommand("run", ...files, ...flags);
    expect(code).toBe(1);
    await expect(steady(stdout)).toMatchFileSnapshot("__snapshots__/must-fail.txt");
    expect(stderr).toContain("must-fail: FAILED s2: read color (");
    expect(stderr).toMatch(/^passes: passed \(/m);
    expect(readFileSync(junit, "utf8")).toContain(
      '<failure message="expected the value &quot;blue&quot;',
    );
    const kept = /Data and logs are in (\S+)\./.exec(stdout)?.[1] ?? "";
    expect(existsSync(join(kept, "s1.log"))).toBe(true);
    expect(existsSync(join(kept, "data", "s2"))).toBe(true);
    rmSync(kept, { recursive: true });
  });

  test("ends the run with --bail, and is in the JSON document", async () => {
    const flags = ["--bail", "--json", "--quiet"];
    const { code, stdout, stderr } = await runCommand(
      "run",
      "must-fail.yaml",
      "passes.yaml",
      ...flags,
    );
    expect([code, stderr]).toEqual([1, ""]);
    const document = JSON.parse(stdout) as RunOutcome;
    expect(document).toMatchObject({ passed: 0, failed: 1, skipped: 1 });
    expect(document.scenarios.map(({ outcome }) => outcome)).toEqual(["failed", "skipped"]);
    expect(document.scenarios[0]?.failure).toMatchObject({
      line: 8,
      code: "VC_DRIVER_EXPECTATION",
      expected: 'the value "blue" and the clock 7,0',
      got: 's2 answers: "red"; clock 1,0',
    });
    expect(document.scenarios[0]?.failure?.kept).toBeUndefined();
  });
});
