/**
 * Keys, values and names cannot command the terminal, and what `vc` prints about them still works.
 */
import { execFileSync } from "node:child_process";

import { afterAll, beforeAll, expect, it } from "vitest";

import { runCommand } from "./support/in-process.js";
import { MemoryCluster } from "./support/memory-cluster.js";

const PREFIX = "control:";
const NASTY = "\u001b]0;x\u0007\u001b[31m\r\n\u007f\u009b2J\u202e\u200f\u061c\u2028'\\";
const [KEY, CONFLICT, MISSING] = [`${PREFIX}k${NASTY}`, `${PREFIX}c${NASTY}`, `${PREFIX}m${NASTY}`];
const UNSAFE = /(?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;
const ENV = { NO_COLOR: "1" };

let cluster: MemoryCluster;
const before = [process.stdout.isTTY, process.stderr.isTTY] as const;
beforeAll(async () => {
  // Not the shared cluster: each `vc trace` would read all events of other tests.
  cluster = await MemoryCluster.start();
  await cluster.vc("update", KEY, NASTY);
  for (const value of ["a", "b"]) {
    await cluster.vc("update", CONFLICT, value + NASTY, "--context", "none");
  }
});
afterAll(async () => {
  [process.stdout.isTTY, process.stderr.isTTY] = before;
  await cluster.stop();
});

async function run(args: readonly string[], isTerminal: boolean) {
  [process.stdout.isTTY, process.stderr.isTTY] = [isTerminal, true];
  const result = await runCommand([...args, "--ports", ...cluster.ports], ENV);
  // On a slow machine, a progress line appears, and clears itself.
  return { ...result, stderr: result.stderr.replaceAll("\r\u001b[2K", "") };
}

it.each([
  ["read", KEY],
  ["read", CONFLICT],
  ["read", MISSING],
  ["read", "--prefix", PREFIX],
  ["read", KEY, "--context", NASTY],
  ["read", KEY, `--${NASTY}`],
  ["read", KEY, "--server", NASTY],
  ["read", KEY, "--token-file", NASTY],
  ["update", KEY, NASTY],
  ["update", KEY, NASTY, "--parse"],
  ["add", KEY],
  ["add", CONFLICT],
  ["delete", MISSING],
  ["delete", CONFLICT, "--context", "none"],
  ["delete", "--prefix", KEY],
  ["resolve", KEY],
  ["resolve", CONFLICT],
  ["resolve", CONFLICT, "--keep", NASTY],
  ["keys", PREFIX],
  ["keys", MISSING],
  ["watch", KEY, "--since", "beginning", "--once"],
  ["export", KEY],
  ["import", NASTY],
  ["trace", "--key", CONFLICT],
  ["trace", "--host", NASTY],
])("case %#: vc %s shows control characters as text", async (...args) => {
  for (const isTerminal of [true, false]) {
    const { stdout, stderr } = await run(args, isTerminal);
    expect(stdout + stderr).not.toBe("");
    expect((isTerminal ? stdout + stderr : stderr).match(UNSAFE)).toBeNull();
  }
  const { stdout, stderr } = await run([...args, "--json"], false);
  expect((stdout + stderr).match(UNSAFE)).toBeNull();
});

it.each([
  ["keys", KEY, "--json"],
  ["read", "--prefix", KEY, "--json"],
  ["watch", KEY, "--since", "beginning", "--once", "--json"],
  ["export", KEY],
])("the JSON of vc %s has the exact key", async (...args) => {
  const lines = (await run(args, true)).stdout.trimEnd().split("\n");
  expect(lines.map((line) => JSON.parse(line).key)).toContain(KEY);
});

it("a suggested command names the exact key", async () => {
  const { stderr } = await run(["read", MISSING], true);
  const [, words] = /vc update (.*) VALUE/.exec(stderr) ?? [];
  expect(execFileSync("bash", ["-c", `printf %s ${words}`], { encoding: "utf8" })).toBe(MISSING);
});
