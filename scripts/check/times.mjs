// Says where the time of a run goes. scripts/vitest/time.ts measures the test files.
import { existsSync, readFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";

import { root } from "../lib.mjs";

/** A line for each test file: seconds, CPU seconds and path, separated by tabs. */
export const TIMES_FILE = join(root, "test-times.tsv");

function idleMsPerCore() {
  const cores = cpus();
  return cores.reduce((sum, { times }) => sum + times.idle, 0) / cores.length;
}

/** @returns a function that says how much time has passed, and how busy the machine was */
export function startWatch() {
  const startMs = performance.now();
  const idleMs = idleMsPerCore();
  return () => {
    const ms = performance.now() - startMs;
    const busy = Math.max(0, 1 - (idleMsPerCore() - idleMs) / ms);
    return `${Math.round(ms / 1000)} s, cores ${Math.round(100 * busy)}% busy`;
  };
}

/** Prints nothing if all results came from turbo's cache. */
export function printSlowest(count) {
  if (!existsSync(TIMES_FILE)) return;
  const lines = readFileSync(TIMES_FILE, "utf8").trimEnd().split("\n");
  const rows = lines.map((line) => line.split("\t")).sort((a, b) => Number(b[0]) - Number(a[0]));
  console.log("The slowest files (test-times.tsv has all):");
  for (const [seconds, cpuSeconds, file] of rows.slice(0, count)) {
    console.log(`${seconds.padStart(8)} s ${cpuSeconds.padStart(7)} s CPU  ${file}`);
  }
}
