// Runs test.mjs in a workspace with one package, where each tool only notes that it was called.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { root } from "../lib.mjs";

const TOOL = `#!/bin/sh
call="$(basename "$0") $* LONG=$LONG FULL=$FULL"
echo "$call" >> calls
case "$call" in "turbo run test "*)
  cp results apps/server/test-results.json
  printf '9.0\\t1.0\\tquick.test.ts\\n10.0\\t2.0\\tslow.test.ts\\n' > "$TEST_TIMES_FILE"
esac
case "$call" in *"$FAILING"*) exit 1; esac
`;

/** @param failing a part of the command that fails */
function runTests(flags: string[], { failing = "nothing", tests = [] as object[] } = {}) {
  const dir = mkdtempSync(join(tmpdir(), "vclock-runner-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text, { mode: 0o755 });
  };
  cpSync(join(root, "scripts"), join(dir, "scripts"), { recursive: true });
  for (const folder of ["packages", "examples"]) mkdirSync(join(dir, folder));
  for (const tool of ["turbo", "oxfmt", "knip"]) write(`node_modules/.bin/${tool}`, TOOL);
  for (const script of [
    "check/check-tree",
    "check/check-docs",
    "check/check-manual",
    "check/check-promises",
    "release/check-changes",
  ]) {
    write(`scripts/${script}.mjs`, "");
  }
  write("apps/server/package.json", "{}");
  const testResults = [{ name: "a.test.ts", assertionResults: tests }];
  write("results", JSON.stringify({ numPassedTests: 2, testResults }));

  const { status, stdout } = spawnSync(process.execPath, ["scripts/check/test.mjs", ...flags], {
    cwd: dir,
    env: { PATH: process.env["PATH"], CI: "true", FAILING: failing },
    encoding: "utf8",
  });
  const last = stdout.trimEnd().split("\n").at(-1);
  return { status, stdout, last, calls: readFileSync(join(dir, "calls"), "utf8") };
}

it.each(["oxfmt", "check:lint"])("no test runs after %s has failed", (failing) => {
  const { status, last, calls } = runTests(["--long"], { failing });
  expect([status, last]).toEqual([1, "0 passed, 1 failed"]);
  expect(calls).not.toContain("run test");
});

it("a full run tests each package and the scripts, and lists the slowest files", () => {
  const { status, stdout, last, calls } = runTests(["--full"]);
  expect([status, last]).toEqual([0, "2 passed, 0 failed"]);
  expect(calls).toMatch(/run test --filter=.\/apps\/server .*LONG=1 FULL=1/);
  expect(calls).toContain("test:scripts");
  expect(stdout).toMatch(/slow\.test\.ts\n.*quick\.test\.ts/);
});

it.each(["clean-room", "run test"])("%s can fail the run although all tests pass", (failing) => {
  expect(runTests(["--long"], { failing })).toMatchObject({
    status: 1,
    last: "2 passed, 1 failed",
  });
});

it("a missing program fails the run although vitest succeeds", () => {
  const tests = [{ status: "skipped", fullName: "a site, SKIPPED: no NATS", failureMessages: [] }];
  expect(runTests([], { tests })).toMatchObject({ status: 1, last: "2 passed, 1 failed" });
});
