/** Appends how long a test file took, with its imports, to the file in `TEST_TIMES_FILE`. */
import { appendFileSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

import { afterAll, expect } from "vitest";

const TICKS_PER_SECOND = 100;

/** The CPU time of the child processes that have ended. Only Linux tells it. */
function childSeconds(): number {
  if (process.platform !== "linux") return 0;
  const stat = readFileSync("/proc/self/stat", "utf8");
  // The fields cutime and cstime of proc(5). The program's name before them can have spaces.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childSeconds();
}

const target = process.env["TEST_TIMES_FILE"];
if (target !== undefined) {
  const file = relative(join(import.meta.dirname, "../.."), expect.getState().testPath ?? "");
  // Fake timers do not replace this clock.
  const start = process.uptime();
  const cpuStart = cpuSeconds();
  afterAll(() => {
    const seconds = (process.uptime() - start).toFixed(1);
    const cpu = (cpuSeconds() - cpuStart).toFixed(1);
    appendFileSync(target, `${seconds}\t${cpu}\t${file}\n`);
  });
}
