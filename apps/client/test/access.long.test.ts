/**
 * `vc access` as a program: what goes to which output, and two commands at the same time.
 */
import {
  closeSync,
  openSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { hashOf, parseAccess } from "@vclock/server/access";
import { afterEach, beforeEach, describe, expect, it } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { finished, runVc, startVc } from "./support/processes.js";

let dir: string;
let file: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-access-"));
  file = join(dir, "access.json");
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const users = () => parseAccess(readFileSync(file)).users;

it("creates the file, and prints the token alone", async () => {
  const add = ["access", "add", "ci", "--write", "flags/", "--access-file", file];
  const { code, stdout, stderr } = await runVc(add);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout).toMatch(/^vc_[\w-]{43}\n$/);
  expect(users()).toEqual({ ci: { tokens: [hashOf(stdout.trim())], write: ["flags/"] } });
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

describe("for a user that exists", () => {
  const add = (...flags: string[]) => ["access", "add", "ci", ...flags, "--access-file", file];
  beforeEach(async () => void (await runVc(add("--write", "a/"))));

  async function intoFile(args: readonly string[], isLog = false) {
    const output = openSync(join(dir, "ci.token"), "w");
    const result = await finished(startVc(args, {}, output, isLog ? output : "pipe"));
    closeSync(output);
    return result;
  }

  it("the same command into a file fails, and says how to get a token", async () => {
    const { code, stderr } = await intoFile(add("--write", "a/"));
    expect(code).toBe(2);
    expect(stderr).toContain("vc access add ci --new-token");
    expect((await intoFile(add("--new-token"))).code).toBe(0);
    const token = readFileSync(join(dir, "ci.token"), "utf8").trim();
    expect(users()["ci"]?.tokens).toContain(hashOf(token));
  });

  it("a change into a file is made, with a warning", async () => {
    const { code, stderr } = await intoFile(add("--write", "b/"));
    expect([code, users()["ci"]?.write]).toEqual([0, ["b/"]]);
    expect(stderr).toContain("no token is printed");
  });

  it("a script may repeat the command into a pipe or a log", async () => {
    const piped = await runVc(add("--write", "a/"));
    expect(piped).toMatchObject({
      code: 0,
      stderr: expect.stringContaining("no token is printed"),
    });
    expect((await intoFile(add("--write", "a/"), true)).code).toBe(0);
  });
});

it("loses no user when several are added at the same time", async () => {
  const names = ["a", "b", "c", "d", "e"];
  const added = await Promise.all(
    names.map((name) => runVc(["access", "add", name, "--all", "--access-file", file])),
  );
  expect(added.map(({ code }) => code)).toEqual(names.map(() => 0));
  expect(Object.keys(users()).sort()).toEqual(names);
});

it("answers whether a user may do something", async () => {
  const env = { VC_ACCESS_FILE: file };
  await runCommand(["access add", "ci", "--write", "flags/", "--monitor"], env);
  const test = async (...words: string[]) => {
    const { code, stdout } = await runCommand(["access test", ...words], env);
    return [code, stdout];
  };
  expect(await test("ci", "read", "flags/x")).toEqual([0, "yes, ci may read flags/x\n"]);
  expect(await test("ci", "list", "flags/x")).toEqual([6, "no, ci may not list flags/x\n"]);
  expect(await test("ci", "monitor")).toEqual([0, "yes, ci may monitor\n"]);
  expect(await test("anonymous", "monitor")).toEqual([6, "no, anonymous may not monitor\n"]);
  expect(await test("cy", "monitor")).toEqual([2, ""]);
  await runCommand(["access add", "anonymous", "--read", "public/"], env);
  expect(await test("ci", "read", "public/x")).toEqual([0, "yes, ci may read public/x\n"]);
  expect(await test("ci", "read")).toEqual([2, ""]);
  expect(await test("ci", "monitor", "x")).toEqual([2, ""]);
});

it("lists users without their hashes", async () => {
  const env = { VC_ACCESS_FILE: file };
  await runCommand(
    ["access add", "ci", "--write", "a b/", "--connections", "2", "--storage-bytes", "5000"],
    env,
  );
  await runCommand(["access add", "anonymous", "--read", ""], env);
  const { stdout } = await runCommand(["access list"], env);
  expect(stdout).toMatchInlineSnapshot(`
    "user       tokens  limits                      may
    ci              1  2 connections, 5,000 bytes  read and write 'a b/'
    anonymous                                      read all keys
    "
  `);
  const { document } = await runJson(["access list"], env);
  expect(document.users[0]).toEqual({
    name: "ci",
    tokens: 1,
    read: [],
    write: ["a b/"],
    list: [],
    watch: [],
    administer: false,
    monitor: false,
    requestsPerSecond: null,
    connections: 2,
    storageBytes: 5_000,
  });
});

it("uses the file that vclock.json names", async () => {
  const config = join(dir, "vclock.json");
  writeFileSync(config, '{"accessFile": "access.json"}');
  await runCommand(["access add", "ci", "--all", "--config", config]);
  expect(Object.keys(users())).toEqual(["ci"]);
  const without = await runCommand(["access list"]);
  expect(without).toMatchObject({ code: 2, stderr: expect.stringContaining("--access-file") });
});

it("does not touch an invalid file, and names the field", async () => {
  const text = '{"users": {"ci": {"write": "flags/"}}}';
  writeFileSync(file, text);
  const env = { VC_ACCESS_FILE: file };
  const { code, document } = await runJson(["access add", "ann", "--all"], env);
  expect(code).toBe(2);
  expect(document.error.code).toBe("VC_CONFIG");
  expect(document.error.message).toContain(`${file}: users.ci.write must be a list`);
  expect(readFileSync(file, "utf8")).toBe(text);
});

it("does not take an empty file for a new one", async () => {
  const env = { VC_ACCESS_FILE: file };
  for (const content of ["", "\n"]) {
    writeFileSync(file, content);
    for (const args of [["access list"], ["access add", "bob", "--all"]]) {
      const { code, stderr } = await runCommand(args, env);
      expect({ code, stderr }).toEqual({
        code: 2,
        stderr: expect.stringContaining(`${file}: the access file is empty`),
      });
    }
    expect(readFileSync(file, "utf8")).toBe(content);
  }
});

it("rejects --all with a permission that it includes", async () => {
  const add = ["access add", "ci", "--all", "--write", "flags/", "--access-file", file];
  expect(await runCommand(add)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--all and --write cannot be used together."),
  });
});

it("says that an asterisk is no wildcard", async () => {
  const add = ["access add", "ci", "--read", "flags/*", "--access-file", file];
  expect((await runCommand(add)).stderr).toContain("use --read flags/.");
});

it.skipIf(process.platform !== "linux").each([
  ["access add", ["add", "ci", "--read", "b", "--json"]],
  ["access remove", ["remove", "ci"]],
])("with a full output, %s says that the file was changed", async (_command, args) => {
  await runCommand(["access add", "ci", "--read", "a", "--access-file", file]);
  const before = readFileSync(file, "utf8");
  const full = openSync("/dev/full", "w");
  const ended = await finished(startVc(["access", ...args, "--access-file", file], {}, full));
  closeSync(full);
  expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining(" anyway.") });
  expect(readFileSync(file, "utf8")).not.toBe(before);
});

it.skipIf(process.platform !== "linux")("keeps no token that could not be printed", async () => {
  await runCommand(["access add", "ci", "--all", "--access-file", file]);
  const before = readFileSync(file, "utf8");
  const full = openSync("/dev/full", "w");
  const args = ["access", "add", "ci", "--new-token", "--access-file", file];
  const { code, stderr } = await finished(startVc(args, {}, full));
  closeSync(full);
  expect({ code, stderr }).toEqual({
    code: 1,
    stderr: expect.stringContaining("nothing was changed"),
  });
  expect(readFileSync(file, "utf8")).toBe(before);
});

it("lists issuers with the permissions of their end users", async () => {
  const trust = { issuer: "https://id.example/", audience: "todo", keyFile: "app.pem" };
  const issuers = { app: { ...trust, write: ["users/{sub}/"], requestsPerSecond: 50 } };
  writeFileSync(file, JSON.stringify({ users: {}, issuers }));
  const list = ["access list", "--access-file", file];
  const { stdout, stderr } = await runCommand(list);
  expect(stdout).toMatch(/^app:\* +JWT +50\/s +read and write '?users\/\{sub\}\/'?$/m);
  expect(stderr).toBe("");
  expect(JSON.parse((await runCommand([...list, "--json"])).stdout)).toEqual({
    users: [],
    issuers,
  });
});

it("bans an end user, lists the ban, and lifts it", async () => {
  const app = { issuer: "id", audience: "todo", jwks: "https://id.example/jwks", read: [""] };
  const document = { users: { ci: {} }, issuers: { app } };
  writeFileSync(file, JSON.stringify(document));
  const access = (verb: string, ...words: string[]) =>
    runCommand([`access ${verb}`, ...words, "--access-file", file]);
  for (const name of ["ann", "ci", "ap:ann", "app:", "app:a/b"])
    expect((await access("ban", name)).code, name).toBe(2);
  for (const name of ["app:ann", "app:ann"]) expect((await access("ban", name)).code).toBe(0);
  expect(parseAccess(readFileSync(file)).banned).toEqual(["app:ann"]);
  expect((await access("list")).stdout).toContain("app:ann is banned");
  expect((await access("test", "app:ann", "read", "k")).code).toBe(6);
  expect((await access("unban", "app:bob")).code).toBe(2);
  expect((await access("unban", "app:ann")).code).toBe(0);
  expect(parseAccess(readFileSync(file))).toEqual(document);
});
