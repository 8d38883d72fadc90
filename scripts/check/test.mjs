// `npm test`: builds, checks and tests everything. No test runs after a failed static check. The
// last line is `N passed, N failed`. It counts tests, or the failed checks if no test has failed.
// `npm test -- --force` ignores turbo's cache. `npm run test:long` adds the files `*.long.test.ts`,
// and an installation of the packages as users do it. `npm run test:full` also sets `FULL`, with
// which tests run many more seeds.
import { rmSync } from "node:fs";

import { processes, root, toolEnv, workspaceDirs } from "../lib.mjs";
import { LONG_ONLY, overlap } from "./schedule.mjs";
import { countResults, forgetResults, newResults, unhandledError } from "./sum-tests.mjs";
import { printSlowest, startWatch, TIMES_FILE } from "./times.mjs";

const flags = process.argv.slice(2);
const turboFlags = flags.filter((flag) => flag !== "--long" && flag !== "--full");
if (flags.includes("--full")) process.env.FULL = "1";
if (flags.includes("--long") || process.env.FULL !== undefined) process.env.LONG = "1";
process.env.VC_TEST_BUILDS = "1";
process.env.TEST_TIMES_FILE = TIMES_FILE;
const isLong = process.env.LONG !== undefined;

const problems = [];
const node = process.execPath;

/** Runs a command of the workspace, and prints what it says when it fails. */
async function check(title, name, ...args) {
  const child = processes().spawn(name, args, {
    cwd: root,
    env: toolEnv(),
    stdio: ["ignore", "pipe", "pipe"],
  });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text) => (said += text));
  }
  const failure = await new Promise((resolve) => {
    child.on("error", ({ message }) => resolve(message));
    child.on("close", (code, signal) => resolve(code === 0 ? undefined : (signal ?? code)));
  });
  if (failure === undefined) return;
  console.log(`${said.trimEnd()}\n${name} ended with ${failure}`);
  const error = unhandledError(said);
  problems.push(error === undefined ? title : `${title}\n${error}`);
}

const turbo = (title, ...args) =>
  check(title, "turbo", "run", ...args, "--continue", "--output-logs=errors-only", ...turboFlags);

/** Says what begins, and then how long it took. */
async function stage(title, ...work) {
  const elapsed = startWatch();
  console.log(`${title} …`);
  await Promise.all(work.map((begin) => begin()));
  console.log(`  ${elapsed()}`);
}

function tellResults() {
  for (const { dir, passed, failed } of newResults()) {
    console.log(`  ${dir}: ${passed} passed${failed > 0 ? `, ${failed} FAILED` : ""}`);
  }
}

async function checkStatically() {
  await stage("Build, types, lint and public API", () =>
    turbo(
      "build, types, lint or public API",
      "build",
      "check:types",
      "//#check:types",
      "//#check:lint",
      "//#check:api",
    ),
  );
  await stage(
    "Format, structure, documents and unused code",
    () => check("format: run npm run format", "oxfmt", "--check"),
    () => check("structure", node, "scripts/check/check-tree.mjs"),
    () => check("documents", node, "scripts/check/check-docs.mjs"),
    () => check("manual", node, "scripts/check/check-manual.mjs"),
    () => check("promises", node, "scripts/check/check-promises.mjs"),
    () => check("unused code and dependencies", "knip", "--no-progress"),
    () => check("changesets", node, "scripts/release/check-changes.mjs"),
  );
}

/**
 * Runs the long tests of a package, or of the scripts. They depend on installed programs, so their
 * results are not cached. With `--only`, turbo leaves the build alone, which other tests are using.
 */
async function testPackage(dir, workers) {
  const elapsed = startWatch();
  const task = dir === "." ? ["//#test:scripts"] : ["test", `--filter=./${dir}`];
  const args = [...task, "--only", "--cache=local:,remote:", "--", `--maxWorkers=${workers}`];
  await check(`tests of ${dir}`, "turbo", "run", ...args);
  tellResults();
  console.log(`  ${dir}: ${elapsed()}`);
}

async function runLongTests() {
  // By itself: it starts so many compilers at once that tests of real servers would time out.
  await stage("The site, and packages as users install them", () =>
    turbo("site or packaging", "site", "check:package", "//#clean-room"),
  );
  await stage("Tests, the long ones too", () => overlap([".", ...workspaceDirs()], testPackage));
}

async function runQuickTests() {
  const telling = setInterval(tellResults, 500);
  const filters = LONG_ONLY.map((dir) => `--filter=!./${dir}`);
  await stage("Tests", () =>
    turbo("tests", "test", "//#test:scripts", ...filters, "--concurrency=150%"),
  );
  clearInterval(telling);
  tellResults();
}

const total = startWatch();
forgetResults();
rmSync(TIMES_FILE, { force: true });
await checkStatically();
if (problems.length === 0) await (isLong ? runLongTests() : runQuickTests());
printSlowest(isLong ? 25 : 5);
console.log(`In all: ${total()}`);

const { passed, failed, failures } = countResults(process.env.CI === "true");
if (passed + failed + problems.length === 0) problems.push("no test ran");
for (const failure of [...failures, ...problems]) console.log(`FAILED: ${failure}`);
process.exitCode = failed + problems.length === 0 ? 0 : 1;
console.log(`${passed} passed, ${failed > 0 ? failed : problems.length} failed`);
