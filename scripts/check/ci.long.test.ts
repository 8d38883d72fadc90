// CI installs what the tests need on each system, and never passes by skipping them.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { describe, expect, it, onTestFinished } from "vitest";

import { readJson, root, tool } from "../lib.mjs";
import { countResults, unhandledError } from "./sum-tests.mjs";

describe.skipIf(process.platform === "win32")(".ci/install, for a user who is not root", () => {
  /** Runs it with one program in its list, and with this script in the place of sudo. */
  function install(sudo: string) {
    const bin = mkdtempSync(join(tmpdir(), "vclock-ci-"));
    onTestFinished(() => rmSync(bin, { recursive: true }));
    const script = readFileSync(join(root, ".ci/install"), "utf8")
      .replace(/^programs="[^"]*"/m, 'programs="rare-program rare-package -"')
      .replaceAll(/^ +install_(?:nats|caddy|wine)\b.*/gm, ":");
    for (const [name, body] of Object.entries({ sudo, id: "echo 1001", uname: "echo Linux" })) {
      writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    }
    const env = { PATH: `${bin}:${process.env["PATH"]}` };
    return { bin, ...spawnSync("bash", ["-c", script], { cwd: bin, env, encoding: "utf8" }) };
  }

  it("installs with sudo", () => {
    const { bin, status } = install('case "$*" in *install*rare-package) cp id rare-program; esac');
    expect(status).toBe(0);
    expect(existsSync(join(bin, "rare-program"))).toBe(true);
  });

  it("fails if it may not", () => {
    const { status, stderr } = install("echo 'a password is required'; exit 1");
    expect(status).toBe(1);
    expect(stderr).toContain("a password is required");
    expect(stderr).toContain("could not be installed: rare-package");
  });
});

it("in CI, a test counts as failed if its program is missing", () => {
  const assertionResults = [
    { status: "passed", fullName: "a cluster" },
    { status: "skipped", fullName: "only on Windows" },
    { status: "skipped", fullName: "a site, SKIPPED: no nats-server" },
  ].map(({ status, fullName }) => ({ status, fullName, failureMessages: [] }));
  const results = [{ numPassedTests: 1, testResults: [{ name: "a.test.ts", assertionResults }] }];
  expect(countResults(false, results)).toMatchObject({ passed: 1, failed: 0 });
  expect(countResults(true, results)).toMatchObject({ passed: 1, failed: 1 });
});

it("the summary says where a process died, and what went unhandled", () => {
  const dir = mkdtempSync(join(tmpdir(), "vclock-ci-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "a.test.js"), 'it("dies", () => process.kill(process.pid, "SIGKILL"));');
  const reporters = ["--reporter=default", "--reporter=json", "--outputFile=results.json"];
  const { stderr } = tool("vitest", ["run", "--globals", ...reporters], { cwd: dir });
  const results = JSON.parse(readFileSync(join(dir, "results.json"), "utf8"));
  expect(countResults(true, [results]).failures).toEqual([
    expect.stringContaining("a.test.js > dies"),
  ]);
  expect(unhandledError(stderr)).toContain("Worker forks emitted error");
});

it.each(["darwin-arm64", "win32-x64"])("the lock file has each native package for %s", (system) => {
  const lock = readFileSync(join(root, "pnpm-lock.yaml"), "utf8");
  const missing = [...lock.matchAll(/^ {2}'?(\S*)linux-arm64(?:-gnu)?(@[\d.]+)'?:$/gm)]
    .map(([, name, version]) => `${name}${system}${version}`)
    // Some names differ on Windows.
    .filter(
      (name) =>
        !lock.replaceAll("-msvc@", "@").replaceAll("windows-64", "win32-x64").includes(name),
    );
  expect(missing).toEqual([]);
});

it("the command for a single test in CONTRIBUTING.md names a test that exists", () => {
  const guide = readFileSync(join(root, "CONTRIBUTING.md"), "utf8");
  const [, dir = "", file = "", name] =
    /^cd (\S+)\nnpx vitest run (\S+) -t "(.+)"$/m.exec(guide) ?? [];
  expect(readFileSync(join(root, dir, file), "utf8")).toContain(`it("${name}`);
});

it("the scripts in CONTRIBUTING.md install the dependencies first, as a new clone needs", () => {
  const guide = readFileSync(join(root, "CONTRIBUTING.md"), "utf8");
  const names = Array.from(guide.matchAll(/\bnpm (?:run )?([\w:-]+)/g), ([, name]) => name);
  const { scripts } = readJson("package.json");
  expect(names).toContain("build");
  expect(names.filter((name) => scripts[`pre${name}`] !== "node scripts/setup.mjs")).toEqual([]);
});
