/**
 * A very short run on real servers. It shows that benchmarks work, not how fast anything is.
 */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { run } from "../src/run.js";

let directory: string;
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), "vclock-bench-test-"))));
afterAll(() => rm(directory, { recursive: true }));

const { signal } = new AbortController();

it("measures what it is asked to, prints tables and writes them as JSON", async () => {
  let printed = "";
  const output = { print: (text: string) => void (printed += text), progress: () => undefined };
  const json = join(directory, "results.json");
  const flags = ["--quick", "--systems", "echo,vclock", "--dir", directory, "--json", json];
  await run(["systems", "disk", ...flags], output, signal);
  expect(printed).toContain("vclock update, quorum");
  expect(printed).toContain("Do not compare them.");
  const [systems, disk] = JSON.parse(await readFile(json, "utf8")) as {
    name: string;
    rows: (string | number)[][];
    notes?: string[];
  }[];
  expect([systems?.name, disk?.name]).toEqual(["systems", "disk"]);
  expect(systems?.rows.map(([operation]) => operation)).toEqual([
    "bare echo",
    "vclock update, one",
    "vclock update, quorum",
    "vclock read, one",
    "vclock read, quorum",
    "vclock update over HTTP, quorum",
    "vclock read over HTTP, one",
    "vclock read over HTTP, quorum",
  ]);
  for (const [, perSecond] of systems!.rows) expect(perSecond).toBeGreaterThan(0);
  expect(systems?.notes?.join()).not.toContain("failed");
  expect(await readdir(directory)).toEqual(["results.json"]);
}, 120_000);

it("measures the aims beside an earlier build and the bare servers", async () => {
  const output = { print: () => undefined, progress: () => undefined };
  const json = join(directory, "results.json");
  const before = join(import.meta.dirname, "../..");
  const systems = "echo,messages,store,no-store,replication,vclock";
  await run(
    ["aims", "--quick", "--systems", systems, "--before", before, "--json", json],
    output,
    signal,
  );
  const [aims] = JSON.parse(await readFile(json, "utf8")) as {
    rows: unknown[][];
    notes: string[];
  }[];
  const figures = (load: string) => aims!.rows.find(([each]) => each === load)!.slice(3);
  const number = expect.any(Number) as number;
  expect(figures("update, one connection")).toEqual(Array(6).fill(number));
  expect(figures("read at one")).toEqual([number, number, null, number, number, null]);
  expect(figures("new server")).toEqual([number, number, null, null, null, null]);
  // Without Redis.
  expect(figures("update")).toEqual(Array(6).fill(null));
  expect(aims?.notes.join()).not.toContain("failed");
}, 180_000);

it.each([
  [["disc"], 'Unknown benchmark "disc". Use some of aims, systems,'],
  [["aims", "--before", "nowhere"], "--before: nowhere has no built vclock."],
  [["systems", "--systems", "mysql"], '--systems: unknown system "mysql". Use some of echo,'],
])("rejects %j", async (args, message) => {
  const output = { print: () => undefined, progress: () => undefined };
  await expect(run(args, output, signal)).rejects.toThrow(message);
});
