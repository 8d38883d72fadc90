/** Every regular expression in the source of the product takes linear time. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { check } from "recheck";
import { parseSync, Visitor } from "rolldown/utils";
import { expect, it } from "vitest";

const ROOT = join(import.meta.dirname, "../../..");
/** Limited by steps and never by time, so that load does not change the result. */
const LIMITS = {
  timeout: null,
  attackTimeout: null,
  incubationTimeout: null,
  seedingTimeout: null,
};

/**
 * Patterns that have passed, and take long to check. The verdict depends only on the pattern, so
 * only a full run repeats it. Add a pattern only after this test has passed with it in the source.
 */
const KNOWN = readFileSync(join(import.meta.dirname, "linear-patterns.txt"), "utf8").split(/\r?\n/);

function sourceFiles(): string[] {
  const packages = ["apps", "packages"].flatMap((group) =>
    readdirSync(join(ROOT, group)).map((name) => `${group}/${name}`),
  );
  return packages
    .filter((dir) => dir !== "apps/site") // It reads only our own documents, in a build.
    .flatMap((dir) =>
      readdirSync(join(ROOT, dir, "src"), { recursive: true, encoding: "utf8" })
        .filter((file) => /(?<!\.test|\.bench)\.tsx?$/.test(file))
        .map((file) => `${dir}/src/${file}`),
    );
}

/** @returns what is wrong with a pattern, and an input that shows it */
async function faultOf(pattern: string, flags: string): Promise<string | undefined> {
  const result = await check(pattern, flags, LIMITS);
  if (result.status === "safe") return undefined;
  return result.status === "unknown"
    ? `cannot be checked: ${result.error.kind}`
    : `${result.complexity.summary} for ${result.attack.pattern}`;
}

it("finds a quadratic pattern", async () => {
  expect(await faultOf(String.raw`"(?:[^"\\]|\\.)*"`, "g")).toContain("2nd degree polynomial");
}, 300_000);

it("finds none in the source", async () => {
  const literals: { file: string; pattern: string; flags: string }[] = [];
  for (const file of sourceFiles()) {
    const visitor = new Visitor({
      Literal: (node) => void ("regex" in node && literals.push({ file, ...node.regex })),
    });
    visitor.visit(parseSync(file, readFileSync(join(ROOT, file), "utf8")).program);
  }
  expect(literals.length).toBeGreaterThan(200);
  const faults: string[] = [];
  const linear = new Set(process.env["FULL"] ? [] : KNOWN);
  for (const { file, pattern, flags } of literals) {
    const literal = `/${pattern}/${flags}`;
    if (linear.has(literal)) continue;
    const fault = await faultOf(pattern, flags);
    if (fault === undefined) linear.add(literal);
    else faults.push(`${file}: ${literal} ${fault}`);
  }
  expect(faults).toEqual([]);
}, 900_000);
