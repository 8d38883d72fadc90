/**
 * A protected cluster: TLS, a cluster secret and users.
 */
import { spawn } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { hashOf, newToken } from "@vclock/server/access";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

import { readCredentials } from "../src/settings/credentials.js";
import { httpGet } from "../src/settings/http.js";
import { resolveSettings } from "../src/settings/settings.js";
import { runCommand } from "./support/in-process.js";
import {
  BIN,
  finished,
  type Finished,
  freePorts,
  runVc,
  Serving,
  startVc,
  untilPrinted,
} from "./support/processes.js";
import { ProtectedFiles } from "./support/protected-files.js";

const ciToken = newToken();
const partToken = newToken();
let files: ProtectedFiles;
let serving: Serving;
let adminPorts: readonly string[];

beforeAll(async () => {
  files = await ProtectedFiles.make(3);
  files.users({
    ci: { tokens: [hashOf(ciToken)], write: ["flags/"] },
    part: { tokens: [hashOf(partToken)], write: [""], list: ["flags/"], watch: ["flags/"] },
  });
  adminPorts = await freePorts(3);
  serving = new Serving("--config", files.config, "--admin-ports", ...adminPorts);
  // Without a token: vc serve has none.
  await serving.event("ready");
});
afterAll(async () => {
  await serving.stop();
  files.remove();
});

/**
 * Runs `vc` with the config file, as the user with this token; with an input as a process of its
 * own.
 */
function vc(token: string | undefined, args: readonly string[], input?: string): Promise<Finished> {
  const env = { VC_CONFIG: files.config, ...(token === undefined ? {} : { VC_TOKEN: token }) };
  return input === undefined ? runCommand(args, env) : runVc(args, env, input);
}

describe("with a token, every command works", () => {
  it.each([
    ["update", ["update", "flags/dark", "on"], /^updated flags\/dark/],
    ["read", ["read", "flags/dark"], /^on\n$/],
    ["keys", ["keys"], /^flags\/dark\n$/],
    ["watch", ["watch", "--since", "beginning", "--once"], /^flags\/dark\ton\n/],
    ["status", ["status"], /\ns1 .* serving .*\ns2 .* serving /],
    ["trace", ["trace", "--format", "jsonl"], /flags\/dark/],
  ])("%s", async (_, args, output) => {
    const { code, stdout, stderr } = await vc(files.token, args);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(output);
  });

  it("shell", async () => {
    const { code, stdout } = await vc(files.token, ["shell"], "read flags/dark\nstatus\n");
    expect(code).toBe(0);
    expect(stdout).toMatch(/^on\n/);
  });
});

describe("a rejected command exits with 6, and says what to do", () => {
  it.each([
    ["without a token", undefined, ["read", "flags/dark"], "VC_TOKEN is not set."],
    ["with an unknown token", "vc_wrong", ["read", "flags/dark"], "The token is from VC_TOKEN."],
    ["without permission to write", ciToken, ["update", "a", "1"], "vc access list"],
    ["without permission to see the status", ciToken, ["status"], "vc access list"],
    ["without permission to see events", ciToken, ["trace"], "vc access list"],
  ])("%s", async (_, token, args, hint) => {
    const { code, stdout, stderr } = await vc(token, args);
    expect({ code, stdout }).toEqual({ code: 6, stdout: "" });
    expect(stderr).toContain(hint);
    expect(stderr).not.toContain("vc_");
  });
});

it("exports and imports keep to a user's permissions", async () => {
  const all = await vc(ciToken, ["export"]);
  expect(all).toMatchObject({ code: 6, stdout: "" });
  expect(all.stderr).toContain("You have no permission to read all of these keys.");
  const part = await vc(ciToken, ["export", "flags/"]);
  expect(part).toMatchObject({ code: 6, stdout: "" });
  expect(part.stderr).toContain("You have no permission to watch all of these keys.");
  expect(await vc(ciToken, ["import", "-"], "flags/a,1\n")).toMatchObject({ code: 0, stderr: "" });
  const other = await vc(ciToken, ["import", "-"], "other,1\n");
  expect(other).toMatchObject({ code: 6, stdout: "" });
  expect(other.stderr).toContain('no permission to read "other". Nothing was imported.\n');
});

it("a backup needs the permission administer", async () => {
  const dir = join(files.dir, "backup");
  const backup = (token: string) => vc(token, ["backup", dir, "--admin-ports", ...adminPorts]);
  for (const token of [ciToken, "vc_wrong"]) {
    const { code, stderr } = await backup(token);
    expect(code).toBe(6);
    expect(stderr).toContain("a user needs the permission administer");
    expect(stderr).not.toContain(token);
  }
  // An administrator is let in, but these servers have nothing on a disk.
  expect((await backup(files.token)).stderr).toContain("keeps its data in memory only");
});

it("a user who may find only some of the keys is not told that these are all", async () => {
  await vc(files.token, ["update", "other", "1"]);
  await vc(files.token, ["update", "flags/a", "1"]);
  for (const prefix of [[], ["f"]]) {
    const exported = await vc(partToken, ["export", ...prefix]);
    expect(exported).toMatchObject({ code: 6, stdout: "" });
    expect(exported.stderr).toContain("You have no permission to watch all of these keys.");
  }
  expect((await vc(partToken, ["export", "flags/"])).stdout).toContain('"flags/a"');
  const deleted = await vc(partToken, ["delete", "--prefix", "f", "--yes"]);
  expect(deleted).toMatchObject({ code: 6, stdout: "" });
  expect(deleted.stderr).toContain("You have no permission to list all of these keys.");
});

it("a client without TLS, or with another authority, learns which setting is missing", async () => {
  const own = {
    VC_SERVERS: `localhost:${files.ports[0]}`,
    VC_CONFIG: files.write("none.json", "{}"),
  };
  const plain = await runVc(["read", "a"], own);
  expect(plain).toMatchObject({ code: 5, stderr: expect.stringContaining("--tls-ca FILE") });
  const system = await runVc(["read", "a", "--tls-ca", "system"], own);
  expect(system).toMatchObject({ code: 5, stderr: expect.stringContaining("unknown authority") });
  expect(system.stderr).not.toMatch(/To start/);
});

it("the commands that vc serve suggests first work as printed, in another folder", async () => {
  const own = await ProtectedFiles.make(1);
  const words = [
    "--memory",
    "--admin-ports",
    "none",
    "--log-level",
    "warn",
    "--ports",
    ...own.ports,
  ];
  const flags = ["--tls-cert", "certs/{name}.crt", "--tls-key", "certs/{name}.key"];
  const args = ["serve", ...words, ...flags, "--access-file", "access.json"];
  const child = startVc(args, { VC_TLS_CA: "certs/ca.crt" }, "pipe", "pipe", own.dir);
  const ended = finished(child);
  try {
    const printed = await untilPrinted(child, "Ctrl-C stops");
    expect(printed).toMatch(/^Encryption: TLS\. Servers: cluster secret\. Users: 1 user in .*\.\n/);
    const lines = [...printed.matchAll(/^ {2}((?:export|vc) .*?)(?: {2}.*)?$/gm)].map(
      ([, line]) => line,
    );
    expect(lines).toHaveLength(5);
    // What vc read suggests then.
    const next = `vc resolve color --keep 2 --ports ${own.ports.join(" ")}`;
    const script = ['vc() { "$NODE" "$BIN" "$@"; }', ...lines, next].join("\n");
    const { stdout, stderr, code } = await runShell(script);
    expect(stderr).toContain("color has 2 conflicting values");
    expect({ stdout, code }).toEqual({
      stdout: expect.stringMatching(/^updated color .*\nupdated color .*\nresolved color /),
      code: 0,
    });
  } finally {
    child.kill("SIGTERM");
    await ended;
    own.remove();
  }
});

/** Runs a script in a shell, in another folder than `vc serve`. */
function runShell(script: string): Promise<Finished> {
  const env = { ...process.env, XDG_STATE_HOME: "/dev/null", NODE: process.execPath, BIN };
  return finished(spawn("sh", ["-c", script], { cwd: tmpdir(), env }));
}

describe("doctor", () => {
  it("says how the cluster is protected", async () => {
    const { code, stdout } = await vc(files.token, ["doctor", "--admin-ports", ...adminPorts]);
    expect(stdout).toContain(
      "Encryption: TLS. Servers: cluster secret. Users: from an access file.",
    );
    expect(stdout).toContain(
      `s1 has its dashboard and metrics at https://localhost:${adminPorts[0]}`,
    );
    expect(stdout).not.toMatch(/^ {2}problem/m);
    expect(code).toBe(0);
  });

  it.each([
    ["without a token", undefined, "problem", "VC_TOKEN is not set"],
    ["without permission", ciToken, "-", "ci has no permission"],
  ])("%s", async (_, token, verdict, message) => {
    const { stdout } = await vc(token, ["doctor"]);
    expect(stdout).toMatch(new RegExp(`^ {2}${verdict} +s3 .*(?:\n.*)?${message}`, "m"));
    expect(stdout).not.toMatch(/To start/);
  });

  it("does not call a cluster fine that it may not see", async () => {
    const { code, stdout } = await vc(ciToken, ["doctor", "--json"]);
    expect(code).toBe(6);
    expect(JSON.parse(stdout)).toMatchObject({ ok: false, totals: { problem: 0 } });
    const text = await vc(ciToken, ["doctor"]);
    expect(text.stdout).toMatch(/passed, \d skipped because you may not see the state/);
  });

  it("causes no refusals in the servers' metrics", async () => {
    const refused = async (): Promise<string[]> => {
      const port = Number(adminPorts[0]);
      const { security } = resolveSettings(
        { config: files.config },
        { VC_TOKEN: files.token },
        "/",
      );
      const credentials = readCredentials(security);
      const path = "/metrics";
      const answer = await httpGet(
        { host: "localhost", port, path },
        { credentials, silenceMs: 9_000 },
      );
      const metrics = (await answer.toArray()).join("");
      expect(metrics).toContain("vclock_");
      return metrics.match(/^vclock_connections_refused_total.*$/gm) ?? [];
    };
    const before = await refused();
    await vc(files.token, ["doctor", "--admin-ports", ...adminPorts]);
    expect(await refused()).toEqual(before);
  });
});
