// Adds up the results that vitest writes for each package.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";

import { root, workspaceDirs } from "../lib.mjs";

const dirs = [".", ...workspaceDirs()];
const fileOf = (dir) => join(root, dir, "test-results.json");
const told = new Set();

/** Removes earlier results: tests that never run must not count. */
export function forgetResults() {
  for (const dir of dirs) rmSync(fileOf(dir), { force: true });
}

/** @returns the counts of each package whose results are there since the last call */
export function newResults() {
  const found = dirs.flatMap((dir) => {
    const results = told.has(dir) ? undefined : readResults(dir);
    return results === undefined
      ? []
      : [{ dir, passed: results.numPassedTests, failed: results.numFailedTests }];
  });
  for (const { dir } of found) told.add(dir);
  return found;
}

const MESSAGE_LINES_MAX = 8;

/** Tests whose program is not installed say so in their name. */
const lacksProgram = ({ status, fullName }) => status !== "passed" && /\bSKIPPED: /.test(fullName);

/**
 * Counts passed and failed tests, and says where each failure is and how its message begins. A test
 * file that fails as a whole, because it does not compile or its process dies, counts as one failed
 * test.
 *
 * @param needsPrograms whether a test that is skipped for a missing program counts as failed
 * @returns {{ passed: number, failed: number, failures: string[] }}
 */
export function countResults(needsPrograms, allResults = dirs.map(readResults)) {
  let passed = 0;
  const failures = [];
  for (const results of allResults) {
    if (results === undefined) continue;
    passed += results.numPassedTests;
    for (const suite of results.testResults) {
      const path = relative(root, suite.name);
      const failed = suite.assertionResults.filter(
        (test) => test.status === "failed" || (needsPrograms && lacksProgram(test)),
      );
      for (const test of failed)
        failures.push(`${path} > ${test.fullName}\n${begin(test.failureMessages.join("\n"))}`);
      if (suite.status === "failed" && failed.length === 0)
        failures.push(`${path}\n${begin(suite.message)}`);
      const unfinished = suite.assertionResults.find(({ status }) => status === "pending");
      if (unfinished !== undefined)
        failures.push(`${path} > ${unfinished.fullName}\n    The process died in or after it.`);
    }
  }
  return { passed, failed: failures.length, failures };
}

/** How the first error outside of any test begins. Only vitest's output has it, not its results. */
export function unhandledError(output) {
  const heading = /⎯ (?:Unhandled Error|Unhandled Rejection|Uncaught Exception) ⎯+\n/;
  const [, error] = stripVTControlCharacters(output).split(heading);
  return error === undefined ? undefined : begin(error);
}

/** Undefined while there is no whole file. */
function readResults(dir) {
  const file = fileOf(dir);
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}

/** The first lines of a message, without colours, and without calls inside other packages. */
function begin(message) {
  const lines = stripVTControlCharacters(message)
    .split("\n")
    .filter((line) => line.trim() !== "" && !/^\s+at .*node_modules/.test(line));
  return lines
    .slice(0, MESSAGE_LINES_MAX)
    .map((line) => `    ${line}`)
    .join("\n");
}
