import { existsSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";

import { defineConfig, type ViteUserConfig } from "vitest/config";

import { FULL_ONLY } from "./full-only.js";
import { readmeBlocks, readmeExamples } from "./readme.js";

const ROOT = join(import.meta.dirname, "../..");
/**
 * Under `npm test`, tests import other packages from their builds, which run faster than source.
 * That does not suit these: they have `imports`, or their tests reload another package.
 */
const ON_SOURCE = new Set(["packages/keyv", "packages/protocol", "packages/sdk"]);

/** A relative path as in globs: with `/`, on Windows too. */
function between(from: string, to: string): string {
  return relative(from, to).replaceAll(sep, "/");
}

/**
 * The vitest configuration of all packages.
 *
 * By default, tests import other packages' source, not their builds (export condition
 * `@vclock/source`), the package's README examples run as tests, and results also go to
 * `test-results.json`, which `scripts/check/sum-tests.mjs` adds up.
 *
 * @param dir the package's folder: `import.meta.dirname` of its `vitest.config.ts`
 * @param test settings of `test` that this package wants different
 * @param documents globs, from the folder, of further Markdown files whose examples run as tests of
 *   this package
 */
export function packageTests(
  dir: string,
  test: ViteUserConfig["test"] = {},
  documents: readonly string[] = [],
): ViteUserConfig {
  const readme = join(dir, "README.md");
  const hasExamples =
    existsSync(readme) && readmeBlocks(readFileSync(readme, "utf8")).some((block) => block.runs);
  const usesProperties = readFileSync(join(dir, "package.json"), "utf8").includes('"fast-check"');
  const seed = usesProperties ? [join(import.meta.dirname, "seed.ts")] : [];
  const usesBuilds =
    process.env["VC_TEST_BUILDS"] !== undefined && !ON_SOURCE.has(between(ROOT, dir));
  const source = usesBuilds ? [] : ["@vclock/source"];
  const fullOnly = FULL_ONLY.map((file) => between(dir, join(ROOT, file))).filter(
    (file) => !file.startsWith(".."),
  );
  const isFull = process.env["FULL"] !== undefined;
  const conditions = [...source, "module", "node", "development|production"];
  const isLong = process.env["LONG"] !== undefined;
  // `npm test` leaves the many pages of the manual to the long run.
  const isQuickRun = process.env["VC_TEST_BUILDS"] !== undefined && !isLong;
  // In a long run, some sites have three NATS servers, which take seconds for each election.
  const timeoutMs = isLong ? 90_000 : 30_000;
  return defineConfig({
    root: dir,
    plugins: [readmeExamples(dir)],
    resolve: { conditions },
    ssr: { resolve: { conditions, externalConditions: [...source, "node"] } },
    test: {
      include: [
        "src/**/*.test.ts",
        "test/**/*.test.ts",
        ...(hasExamples ? ["README.md"] : []),
        ...(isQuickRun ? [] : documents),
      ],
      // Long simulation and fuzzing: `npm run test:long` and the continuous integration run them.
      exclude: [...(isLong ? [] : ["**/*.long.test.ts"]), ...(isFull ? [] : fullOnly)],
      ...(usesBuilds && { server: { deps: { external: [/\/(?:packages|apps)\/[^/]+\/dist\//] } } }),
      // For busy machines. Tests wait for conditions, so a passing test never waits this long.
      testTimeout: isFull ? 300_000 : timeoutMs,
      hookTimeout: timeoutMs,
      expect: { poll: { timeout: (2 * timeoutMs) / 3 } },
      reporters: ["default", ["json", { outputFile: join(dir, "test-results.json") }]],
      // The summary of a run has messages without diffs, and "expected [ Array(2) ]" explains no
      // rare failure.
      chaiConfig: { truncateThreshold: 2_000 },
      disableConsoleIntercept: true,
      ...test,
      // The published packages have msgpackr without its native part, which reads texts in its own
      // way.
      env: { MSGPACKR_NATIVE_ACCELERATION_DISABLED: "true", ...test.env },
      setupFiles: [
        join(import.meta.dirname, "time.ts"),
        join(import.meta.dirname, "bytes.ts"),
        ...seed,
        ...[test.setupFiles ?? []].flat(),
      ],
    },
  });
}
