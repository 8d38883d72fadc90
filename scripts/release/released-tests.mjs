// `npm run test:released -- [--release COMMIT] [--quick] [PART_OF_A_PATH…]` runs the tests of a
// release, unchanged, against the present code. Today's tests cannot show that released programs
// still work, because a change of behaviour also changes its tests.
//
// It builds a temporary copy of the working tree, and puts the release's tests into that.
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";

import { overlap } from "../check/schedule.mjs";
import { countResults, unhandledError } from "../check/sum-tests.mjs";
import { copyRepository, processes, publicPackages, root, runTool, toolEnv } from "../lib.mjs";
import { exportedNames, reasonToLeaveOut } from "./public-tests.mjs";

const LAST_RELEASE = "df40c6a6";
/** Tests, and their helpers, data and snapshots. */
const OF_TESTS = /\/(?:test|testdata|__snapshots__)\/|\.test\.ts$/;

const { values, positionals: filters } = parseArgs({
  options: { release: { type: "string", default: LAST_RELEASE }, quick: { type: "boolean" } },
  allowPositionals: true,
});
const { release, quick } = values;
const released = runTool("git", ["ls-tree", "-rz", "--name-only", release]).split("\0");
const readReleased = (path) => runTool("git", ["show", `${release}:${path}`]);
const published = publicPackages().map(({ dir }) => dir);
const packageOf = (path) => published.find((dir) => path.startsWith(`${dir}/`));

function chooseTests() {
  const snapshots = released.filter((path) => path.endsWith(".api.md")).map(readReleased);
  const exported = exportedNames(snapshots.join("\n"));
  const exists = (path) => existsSync(join(root, path));
  const reasonFor = (path) => {
    if (filters.length > 0 && !filters.some((part) => path.includes(part))) return "not asked for";
    if (packageOf(path) === undefined) return "not in a published package";
    if (quick && path.endsWith(".long.test.ts")) return "long tests";
    return reasonToLeaveOut(path, readReleased(path), exported, exists);
  };
  const tests = released.filter((path) => path.endsWith(".test.ts"));
  const reasons = tests.map(reasonFor);
  const chosen = tests.filter((_, at) => reasons[at] === undefined);
  console.log(`${chosen.length} of the ${tests.length} test files of ${release} are chosen.`);
  for (const reason of new Set(reasons.filter(Boolean)))
    console.log(`  ${reasons.filter((each) => each === reason).length} left out: ${reason}`);
  return chosen;
}

function prepare(copy) {
  console.log(`Building the present code in ${copy} …`);
  copyRepository(copy);
  runTool("npm", ["run", "build", "--", "--output-logs=errors-only"], { cwd: copy });
  // With an index of its own, git changes nothing in the repository.
  const env = { ...toolEnv(), GIT_INDEX_FILE: join(copy, ".git/released-index") };
  const input = released.filter((path) => packageOf(path) && OF_TESTS.test(path)).join("\0");
  runTool("git", ["read-tree", release], { env });
  runTool("git", ["checkout-index", "-fz", "--stdin", `--prefix=${copy}/`], { env, input });
}

/** @returns {Promise<{ passed: number, failures: string[] }>} */
async function testPackage(copy, dir, tests, workers) {
  const vitest = join(copy, "node_modules/vitest/vitest.mjs");
  const args = [vitest, "run", "--passWithNoTests", `--maxWorkers=${workers}`];
  const child = processes().spawn(process.execPath, [...args, ...tests], {
    cwd: join(copy, dir),
    env: { ...toolEnv(), VC_TEST_BUILDS: "1", ...(!quick && { LONG: "1" }) },
    stdio: ["ignore", "ignore", "pipe"],
  });
  let said = "";
  child.stderr.setEncoding("utf8").on("data", (text) => (said += text));
  const code = await new Promise((resolve) => child.on("close", resolve));

  const file = join(copy, dir, "test-results.json");
  if (!existsSync(file)) return { passed: 0, failures: [`${dir}\n${said}`] };
  const results = JSON.parse(readFileSync(file, "utf8"));
  for (const suite of results.testResults) suite.name = join(root, relative(copy, suite.name));
  const { passed, failures } = countResults(false, [results]);
  const error = unhandledError(said);
  if (error !== undefined || (code !== 0 && failures.length === 0))
    failures.push(`${dir}\n${error ?? said}`);
  const slow = tests.length - results.testResults.length;
  const leftOut = slow > 0 ? `, ${slow} left out: these files need FULL=1` : "";
  console.log(`  ${dir}: ${passed} passed, ${failures.length} failed${leftOut}`);
  return { passed, failures };
}

async function runAll(tests) {
  if (tests.length === 0) return [];
  const copy = realpathSync(mkdtempSync(join(tmpdir(), "vclock-released-")));
  process.on("exit", () => rmSync(copy, { recursive: true, force: true, maxRetries: 3 }));
  process.on("SIGINT", () => process.exit(130));
  prepare(copy);
  console.log("Tests …");
  const results = [];
  await overlap([...new Set(tests.map(packageOf))], async (dir, workers) => {
    const own = tests.filter((path) => packageOf(path) === dir).map((path) => relative(dir, path));
    results.push(await testPackage(copy, dir, own, workers));
  });
  return results;
}

const results = await runAll(chooseTests());
const passed = results.reduce((sum, each) => sum + each.passed, 0);
const failures = results.flatMap((each) => each.failures);
if (passed + failures.length === 0) failures.push("no test ran");
for (const failure of failures) console.log(`FAILED: ${failure}`);
console.log(`${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;
