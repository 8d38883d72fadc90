/**
 * Commands in pipes and files: standard output has what a program needs, byte for byte, and nothing
 * else.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync } from "node:fs";

import { beforeAll, describe, expect, it } from "vitest";

import { COMMANDS } from "../src/index.js";
import { type Commands, sharedCluster } from "./support/cluster.js";
import { BIN, cleanEnv, finished, startVc } from "./support/processes.js";

let cluster: Commands;
beforeAll(async () => {
  cluster = await sharedCluster();
});

it("a text of a mebibyte comes back as it was", async () => {
  const text = "0123456789abcde\n".repeat(65_536);
  expect((await cluster.spawn(["update", "large", "-"], text)).code).toBe(0);
  const { code, stdout, stderr } = await cluster.spawn(["read", "large"]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout === text).toBe(true);

  const child = startVc(["read", "large"], cluster.env);
  child.stdout?.once("data", () => child.stdout?.destroy());
  expect(await new Promise((resolve) => child.once("exit", resolve))).toBe(0);
});

it("binary values come back byte for byte, and --raw adds no line break to text", async () => {
  const bytes = Uint8Array.of(0, 90, 255, 10);
  expect((await cluster.spawn(["update", "bytes", "-"], bytes)).code).toBe(0);
  // Decoded as text here, where 255 is not valid.
  expect((await cluster.spawn(["read", "bytes"])).stdout).toBe("\0Z\uFFFD\n");
  await cluster.vc("update", "text", "no line break");
  expect((await cluster.spawn(["read", "text", "--raw"])).stdout).toBe("no line break");
});

it.skipIf(process.platform === "win32")(
  "a folder as standard input is refused, and the value stays",
  async () => {
    await cluster.vc("update", "precious", "text");
    for (const args of [
      ["update", "precious", "-"],
      ["resolve", "precious", "--value", "-"],
      ["import", "-"],
      ["shell"],
    ]) {
      const command = ["-c", 'exec "$0" "$@" < /', process.execPath, BIN, ...args];
      const child = spawn("sh", command, { env: cleanEnv(cluster.env) });
      expect(await finished(child), args[0]).toEqual({
        code: 1,
        stdout: "",
        stderr: expect.stringContaining("standard input: it is a folder"),
      });
    }
    expect((await cluster.vc("read", "precious")).stdout).toBe("text\n");
  },
);

it("an import from a pipe that stays open ends when it is told to", async () => {
  const child = startVc(["import", "-"], cluster.env);
  child.stdin?.write('{"key":"first","value":"1"}\n');
  const isThere = async (): Promise<boolean> => (await cluster.vc("read", "first")).code === 0;
  while (!(await isThere()));
  child.kill("SIGTERM");
  expect(await finished(child)).toMatchObject({ code: 143 });
});

it
  .skipIf(process.platform === "win32")
  .each([["export"], ["watch", "--since", "beginning", "--json"]])(
  "%s ends when it is told to, although its reader takes nothing",
  async (...args) => {
    for (const key of ["unread:1", "unread:2"])
      await cluster.spawn(["update", key, "-"], "x".repeat(1_000_000));
    const child = startVc([...args, "unread:"], cluster.env);
    await once(child.stdout!, "readable");
    child.kill("SIGTERM");
    expect(await once(child, "exit")).toEqual([143, null]);
    child.stdout?.destroy();
  },
);

it("a conflict is an error, and standard output stays empty", async () => {
  await cluster.vc("update", "conf", "a=1");
  await cluster.vc("update", "conf", "a=2", "--context", "none");
  for (const more of [[], ["--raw"], ["--fail-on-conflict"]]) {
    expect(await cluster.vc("read", "conf", ...more)).toEqual({
      code: 3,
      stdout: "",
      stderr: expect.stringMatching(
        /^error: conf has 2 conflicting values:\n {2}1 {2}a=1\n.*vc resolve conf\n.*vc read conf --json\n$/s,
      ),
    });
  }
  expect((await cluster.json("read", "conf")).code).toBe(0);
  const shell = await cluster.spawn(["shell"], "read conf\n");
  expect(shell).toMatchObject({ code: 3, stdout: "" });
  expect((await cluster.vc("keys", "conf")).stdout).toBe("conf\n");
});

it.skipIf(!existsSync("/dev/full"))(
  "the exit code is the same if standard error is full",
  async () => {
    const full = openSync("/dev/full", "w");
    try {
      const child = startVc(["read", "nope"], cluster.env, "pipe", full);
      expect((await finished(child)).code).toBe(4);
    } finally {
      closeSync(full);
    }
  },
);

it.skipIf(!existsSync("/dev/full")).each([
  [["update", "full:a", "1"], 1, /carried out anyway\. Its result: {2}updated full:a /],
  [["update", "full:a", "2", "--json"], 1, /Its result: {2}updated full:a /],
  [["add", "full:n", "7"], 1, /Its result: {2}7\n$/],
  [["delete", "full:a"], 1, /Its result: {2}deleted full:a/],
  [["delete", "full:a", "--json"], 4, /Its result: {2}There is no key full:a\.\n$/],
  [["import", "-"], 1, /Its result: {2}imported 1 key\n$/],
  [["shell"], 1, /The commands are carried out anyway\.\n$/],
  [["update", "full:a", "{", "--parse", "--json"], 2, /VALUE is not JSON/],
  [["read", "full:n"], 1, /^error: Standard output cannot be written: .*\n$/],
])("with a full output, %s says what was done", async (args, code, stderr) => {
  const full = openSync("/dev/full", "w");
  try {
    const child = startVc(args, cluster.env, full);
    child.stdin?.end(args[0] === "shell" ? "add full:n" : '{"key": "full:i", "value": 1}');
    expect(await finished(child)).toMatchObject({ code, stderr: expect.stringMatching(stderr) });
  } finally {
    closeSync(full);
  }
});

it.skipIf(process.platform !== "linux")(
  "arguments that are not valid UTF-8 are rejected, since Node would change them",
  async () => {
    const run = (key: string) => {
      const script = `exec "$NODE" "$BIN" update "$(printf '${key}')" one`;
      const env = { ...process.env, ...cluster.env, NODE: process.execPath, BIN };
      return finished(spawn("sh", ["-c", script], { env, stdio: ["ignore", "pipe", "pipe"] }));
    };
    expect(await run(String.raw`utf8\377`)).toMatchObject({
      code: 2,
      stdout: "",
      stderr: expect.stringMatching(
        /^error: The arguments are not valid UTF-8\.\n.*standard input/,
      ),
    });
    expect((await run("utf8\uFFFD")).code).toBe(0);
    expect((await cluster.vc("keys", "utf8")).stdout).toBe("utf8\uFFFD\n");
  },
);

it("keys prints a line break like a backslash and an n; with --json they differ, as its help says", async () => {
  const keys = ["line\nbreak", String.raw`line\nbreak`];
  for (const key of keys) await cluster.vc("update", key, "1");
  expect((await cluster.vc("keys", "line")).stdout).toBe(
    String.raw`line\nbreak`.concat("\n").repeat(2),
  );
  const { stdout } = await cluster.vc("keys", "line", "--json");
  const listed = stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line).key);
  expect(listed).toEqual(keys);
  expect(COMMANDS["keys"]?.description).toContain("use --json for keys that contain newlines");
});

it("changes are printed whole", async () => {
  const text = "0123456789".repeat(50);
  await cluster.vc("update", "long", text);
  await cluster.vc("update", "long/bytes", "--parse", '{"$binary":"/wA="}');
  const watched = await cluster.vc("watch", "long", "--since", "beginning", "--once");
  const lines = `long\t${text}\nlong/bytes\t{"$binary":"/wA="}\n`;
  expect(watched).toEqual({ code: 0, stdout: lines, stderr: "" });
});

describe("a command that waits for changes ends as soon as its reader is gone", () => {
  const WAITING = [
    ["watch", "gone", "--since", "beginning"],
    ["trace", "--follow", "--key", "gone", "--json"],
  ];

  it.skipIf(process.platform === "win32").each(WAITING)("%s %s in a pipe", async (...args) => {
    await cluster.vc("update", "gone", "1");
    const env = { ...process.env, ...cluster.env, NODE: process.execPath, BIN };
    const script = '{ "$NODE" "$BIN" "$@"; echo "code $?" >&2; } | head -n 1';
    const shell = spawn("sh", ["-c", script, "sh", ...args], { env });
    expect(await finished(shell)).toEqual({
      code: 0,
      stdout: expect.stringContaining("gone"),
      stderr: "code 0\n",
    });
  });

  it.each(WAITING)("%s %s, started by a program", async (...args) => {
    await cluster.vc("update", "gone", "1");
    const child = startVc(args, cluster.env);
    child.stdout?.once("data", () => child.stdout?.destroy());
    expect(await new Promise((resolve) => child.once("exit", resolve))).toBe(0);
  });
});

it("standard error is empty when all is well", async () => {
  for (const args of [["status"], ["update", "quiet", "1"], ["keys", "quiet"], ["delete", "quiet"]])
    expect(await cluster.vc(...args)).toMatchObject({ code: 0, stderr: "" });
});
