import type { Client, ReadResult } from "@vclock/sdk";
import { beforeEach, describe, expect, it } from "vitest";

import { resolveSettings } from "../settings/settings.js";
import { DEFAULT_CALL } from "../cli/suggestions.js";
import { Ui, type Sink } from "../cli/ui.js";
import { readOf, S1, S2, version, writtenOf } from "../../test/support/fixtures.js";
import { SHELL_COMMANDS } from "./commands.js";
import { complete } from "./complete.js";
import { ShellSession, type Ask } from "./session.js";

let printed: { out: string; err: string };
let calls: unknown[][];
let conflict: ReadResult;

function sink(stream: "out" | "err", isTTY: boolean): Sink {
  const write = (text: string): boolean => {
    printed[stream] += text;
    return true;
  };
  return { isTTY, write, once: () => undefined, on: () => undefined, off: () => undefined };
}

/** A client that writes down what it is asked, and answers from fixtures. */
function fakeClient(): Client {
  const access = (server: string | undefined): object => ({
    read: async (key: string) => {
      calls.push(["read", server, key]);
      return key === "color" ? conflict : readOf(key);
    },
    update: async (key: string, value: string, options: { context?: unknown }) => {
      calls.push(["update", server, key, value, options.context]);
      return writtenOf(key, version(value, S1, 4));
    },
    async *keys(prefix: string) {
      for (const key of ["color", "count", "with space"]) {
        if (key.startsWith(prefix)) yield { key, siblings: 1 };
      }
    },
  });
  return { ...access(undefined), at: (server: string) => access(server) } as Client;
}

function sessionWith(ask?: Ask, isTTY = true): ShellSession {
  const ui = new Ui(sink("out", isTTY), sink("err", isTTY), { NO_COLOR: "1" }, false);
  const settings = resolveSettings({}, { VC_SERVERS: "h:1,h:2" }, "/");
  const outside = { ...DEFAULT_CALL, vc: "npx vc" };
  const client = fakeClient();
  return new ShellSession(SHELL_COMMANDS, client, settings, ui, outside, ask);
}

beforeEach(() => {
  printed = { out: "", err: "" };
  calls = [];
  conflict = readOf("color", version("blue", S1, 3), version("red", S2, 2));
});

describe("contexts", () => {
  it("of a read are used by the next write, which says so; then those of the write", async () => {
    const session = sessionWith();
    await session.execute("update color green");
    await session.execute("read color");
    await session.execute("update color green");
    expect(printed.err).toContain("This replaces what your last read of the key showed.");
    await session.execute("update color blue");
    expect(printed.err).toContain("This replaces your last write of the key");
    const { context } = conflict;
    expect(calls.map((call) => call[4])).toEqual([undefined, undefined, context, context]);
  });

  it("can be set to none, and forgotten", async () => {
    const session = sessionWith();
    await session.execute("context color none");
    await session.execute("update color green");
    await session.execute("context color forget");
    await session.execute("update color green");
    expect(calls.map((call) => call[4])).toEqual(["none", undefined]);
  });
});

it("accepts commands as vc suggests them", async () => {
  const session = sessionWith();
  for (const line of ["vc read a", "npx vc read b", "vc read -- -c"]) await session.execute(line);
  expect(calls.map((call) => call[2])).toEqual(["a", "b", "-c"]);
  await session.execute("vc");
  expect(printed.err).toContain("Unknown command: vc");
});

describe("flags of the command line", () => {
  it.each([
    ["update sa two --context none", "To replace nothing, first run:  context sa none"],
    ["vc update sa two --context=none", "To use it as text:  update -- sa two --context=none"],
    ["update sa -- --json", "To use it as text:  update -- sa --json"],
    ["update --context none sa two", "first run:  context KEY none"],
    ["update sa --help", "To list the commands:  help"],
    ["delete sa --context none", "context sa none"],
    ["read sa --json", "Give --json to vc shell when you start it."],
    ["read --json", "To use it as text:  read -- --json"],
    ["keys --conflicts --server 2", "To choose a server, first run:  use N"],
  ])("are rejected: %s", async (line, hint) => {
    const session = sessionWith();
    await session.execute(line);
    expect(printed.err).toMatch(/^error: --[a-z]+ does not work in the shell\.\n/);
    expect(printed.err).toContain(hint);
    expect({ calls, code: session.exitCode }).toEqual({ calls: [], code: 2 });
  });

  it.each([
    ["update -- sa two --context none", "two --context none"],
    ["update sa 'two --context none'", "two --context none"],
    ["update sa use --force -- or not", "use --force -- or not"],
    ["vc update sa -- --json", "--json"],
    ["update --parse -- sa 5", 5],
    ["update sa 5 --parse", 5],
  ])("can be text: %s", async (line, value) => {
    await sessionWith().execute(line);
    expect(calls).toEqual([["update", undefined, "sa", value, undefined]]);
  });
});

it("rejects arguments that a command does not take, but for a comment", async () => {
  const session = sessionWith();
  for (const line of ["delete my key", "read a b", "status now"]) {
    await session.execute(line);
    expect(printed.err).toMatch(/Unexpected argument: (?:key|b|now)\n {2}Usage: .*\n$/);
  }
  expect(calls).toEqual([]);
  await session.execute("read a # as before");
  expect(calls).toEqual([["read", undefined, "a"]]);
});

it("suggests its own commands to a user, and those of vc to a script", async () => {
  await sessionWith(async () => undefined).execute("read color");
  expect(printed.err).toContain("To resolve the conflict:  resolve color\n");
  await sessionWith().execute("read color");
  expect(printed.err).toContain("To resolve the conflict:  vc resolve color\n");
});

it("sends requests to the server that the user chose", async () => {
  const session = sessionWith();
  for (const line of ["use 2", "read a", "use any", "read a"]) await session.execute(line);
  expect(calls).toEqual([
    ["read", "h:2", "a"],
    ["read", undefined, "a"],
  ]);
  await session.execute("use 3");
  expect(printed.err).toContain(
    'use: unknown server "3"\n  Use a number from 1 to 2, or a name: s1 or s2.',
  );
});

it("asks for missing arguments, and which value to keep", async () => {
  const answers = ["color", "2"];
  const session = sessionWith(async () => answers.shift());
  await session.execute("resolve");
  expect(calls.at(-1)).toEqual(["update", undefined, "color", "red", conflict.context]);
  answers.push("color", "=purple");
  await session.execute("resolve");
  expect(calls.at(-1)).toEqual(["update", undefined, "color", "purple", conflict.context]);
  await session.execute("resolve color");
  expect(printed.out).toContain("color still has 2 conflicting values.");
});

it("resolve takes a number for the value that was shown with it, and replaces only what was shown", async () => {
  const session = sessionWith();
  const { context } = conflict;
  await session.execute("read color");
  // Another client replaces blue.
  conflict = readOf("color", version("red", S2, 2), version("green", S2, 3));
  await session.execute("resolve color 1");
  expect(printed.err).toContain(`There is no conflicting value "${S1}:3".`);
  await session.execute("resolve color 2");
  expect(calls.at(-1)).toEqual(["update", undefined, "color", "red", context]);
});

it("continues after an error, and keeps the exit code", async () => {
  const session = sessionWith();
  expect(await session.execute("raed color")).toBe(true);
  expect(printed.err).toContain("Did you mean read?");
  expect(await session.execute("read")).toBe(true);
  expect(printed.err).toContain("Missing key.\n  Usage: read [--versions] KEY");
  expect(session.exitCode).toBe(2);
  await session.execute("read nothing");
  expect(session.exitCode).toBe(4);
  expect(await session.execute("exit")).toBe(false);
});

describe("completion", () => {
  it.each([
    ["re", ["read ", "resolve "], "re"],
    ["use ", ["s1 ", "s2 ", "any "], ""],
    ["read co", ["color ", "count "], "co"],
    ["read ", ["color ", "count ", "'with space' "], ""],
    ["status x", [], "x"],
    ["nonsense x", [], "x"],
  ])("%j", async (line, candidates, replaced) => {
    expect(await complete(sessionWith(), line)).toEqual([candidates, replaced]);
  });
});
