/**
 * A very short run on real servers. It shows that benchmarks work, not how fast anything is.
 */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { BENCHMARKS } from "../src/benchmarks.js";
import { run } from "../src/run.js";
import { wrongRatios } from "./support/printed-ratios.js";

let directory: string;
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), "vclock-bench-test-"))));
afterAll(() => rm(directory, { recursive: true }));

const { signal } = new AbortController();

/** The cells of the first table that the command has printed. */
function linesOf(printed: string): string[][] {
  const [, table = ""] = printed.split("\n\n");
  return table
    .split("\n")
    .toSpliced(1, 1)
    .map((line) => line.trim().split(/ {2,}/));
}

it("measures what it is asked to, prints tables and writes them as JSON", async () => {
  let printed = "";
  const output = { print: (text: string) => void (printed += text), progress: () => undefined };
  const json = join(directory, "results.json");
  const flags = ["--quick", "--systems", "vclock", "--dir", directory, "--json", json];
  await run(["systems", "catch-up", "restart", ...flags], output, signal);
  expect(printed).toContain("vclock update, quorum");
  expect(printed).toContain("Do not compare them.");
  const [systems, catchUp, restart] = JSON.parse(await readFile(json, "utf8")) as {
    name: string;
    rows: (string | number)[][];
    notes?: string[];
  }[];
  expect([systems?.name, catchUp?.name]).toEqual(["systems", "catch-up"]);
  expect(restart?.rows.map(([, , seconds]) => typeof seconds)).toEqual(["number", "number"]);
  expect(systems?.rows.map(([operation]) => operation)).toEqual([
    "vclock update, one",
    "vclock update, quorum",
    "vclock update, quorum, same order",
    "vclock read, one",
    "vclock read, quorum",
    "vclock update over HTTP, quorum",
    "vclock read over HTTP, one",
    "vclock read over HTTP, quorum",
  ]);
  for (const [, , perSecond] of systems!.rows) expect(perSecond).toBeGreaterThan(0);
  expect(systems?.notes?.join()).not.toContain("failed");
  expect(await readdir(directory)).toEqual(["results.json"]);
}, 120_000);

it.each(BENCHMARKS.filter(({ unpublished }) => unpublished))(
  "$name prints the figures that RESULTS.md leaves out, and its ratios are their quotients",
  async ({ name, unpublished = [] }) => {
    let printed = "";
    const output = { print: (text: string) => void (printed += text), progress: () => undefined };
    await run([name, "--quick", "--dir", directory], output, signal);
    if (printed.includes("Left out")) return;
    const lines = linesOf(printed);
    expect(lines[0]).toEqual(expect.arrayContaining([...unpublished]));
    expect(wrongRatios(lines)).toEqual([]);
  },
  120_000,
);

it("year has a figure in each row, and its ratios are their quotients", async () => {
  let printed = "";
  const output = { print: (text: string) => void (printed += text), progress: () => undefined };
  await run(["year", "--quick", "--dir", directory], output, signal);
  if (printed.includes("Left out")) return;
  const lines = linesOf(printed);
  expect(lines.length).toBeGreaterThan(1);
  expect(lines.filter(([, , , ours = "–"]) => ours === "–")).toEqual([]);
  expect(wrongRatios(lines)).toEqual([]);
}, 240_000);

it.each([
  [["disc"], 'Unknown benchmark "disc". Use some of systems, increments,'],
  [["systems", "--systems", "mysql"], '--systems: unknown system "mysql". Use some of vclock,'],
  [["--quick", "--write"], "--write does not work with --quick."],
])("rejects %j", async (args, message) => {
  const output = { print: () => undefined, progress: () => undefined };
  await expect(run(args, output, signal)).rejects.toThrow(message);
});
