// Runs many seeds of the simulation of apps, on all cores:
//
//   node scripts/run/soak-apps.mjs 1000-20999 [--jobs 2]
//   node scripts/run/soak-apps.mjs 1234          # also prints the shortest story
//
// It prints each failing seed at once, and at the end in how many seeds each thing happened. It
// bundles the source first, because Vitest makes each use of an import a call. So it needs no
// build, and you can edit the source while it runs.
import { fork } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";

import { build } from "rolldown";

import { root } from "../lib.mjs";

const PROGRESS_EVERY = 1_000;
/** A run makes much garbage that dies young, and many errors whose stacks are never printed. */
const WORKER_FLAGS = ["--max-semi-space-size=64", "--stack-trace-limit=0"];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { jobs: { type: "string", default: String(availableParallelism()) } },
});
const range = /^(\d+)(?:-(\d+))?$/.exec(positionals.join(" "));
const first = Number(range?.[1]);
const last = Number(range?.[2] ?? first);
const jobs = Math.min(Number(values.jobs), last - first + 1);
if (!(jobs >= 1)) {
  console.error("Usage: node scripts/run/soak-apps.mjs FIRST[-LAST] [--jobs COUNT]");
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), "vc-soak-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
process.on("SIGINT", () => process.exit(130));

const worker = join(folder, "worker.mjs");
await build({
  input: join(root, "packages/local/test/simulation/apps/soak-worker.ts"),
  platform: "node",
  resolve: { conditionNames: ["@vclock/source", "node", "import", "default"] },
  plugins: [
    {
      // The simulation finds the bundle of a release by a relative path.
      name: "own-urls",
      transform: (code, id) =>
        code.replaceAll("import.meta.url", JSON.stringify(pathToFileURL(id).href)),
    },
  ],
  logLevel: "silent",
  output: { file: worker, codeSplitting: false },
});

const startMs = performance.now();
/** @type {Map<string, number>} In how many seeds each thing happened. */
const counts = new Map();
let next = first;
let done = 0;
let failed = 0;

await Promise.all(Array.from({ length: jobs }, work));
if (first < last) console.log(Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1))));
printProgress();
process.exitCode = failed > 0 ? 1 : 0;

/** Keeps one process busy until no seed is left. If a seed ends the process, another takes over. */
async function work() {
  while (hasSeeds()) {
    // As in the tests, and in the published packages.
    const env = { ...process.env, MSGPACKR_NATIVE_ACCELERATION_DISABLED: "true" };
    const child = fork(worker, { env, execArgv: [...process.execArgv, ...WORKER_FLAGS] });
    /** @type {number | undefined} */
    let seed;
    child.on("message", (/** @type {Result} */ result) => {
      if (seed !== undefined) report(result);
      seed = hasSeeds() ? next++ : undefined;
      if (seed === undefined) child.disconnect();
      else child.send({ seed, wantsStory: first === last });
    });
    const status = await new Promise((resolve) => child.on("exit", resolve));
    if (seed !== undefined) report({ seed, failure: "its process ended", happened: [], story: [] });
    else if (status !== 0) throw new Error("The simulation did not start.");
  }
}

/** @typedef {{ seed: number, failure?: string, happened: string[], story: string[] }} Result */

/** @param {Result} result */
function report({ seed, failure, happened, story }) {
  for (const line of story) console.log(line);
  for (const what of happened) counts.set(what, (counts.get(what) ?? 0) + 1);
  if (failure !== undefined) {
    failed++;
    console.log(`seed ${seed}: ${failure}`);
  }
  if (++done % PROGRESS_EVERY === 0 && hasSeeds()) printProgress();
}

function hasSeeds() {
  return next <= last;
}

function printProgress() {
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  console.log(`${done} of ${last - first + 1} seeds in ${seconds} s: ${failed} failed`);
}
