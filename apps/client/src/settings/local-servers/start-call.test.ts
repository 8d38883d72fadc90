import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, it } from "vitest";

import { resolveSettings } from "../settings.js";
import { callOf, DEFAULT_CALL } from "../../cli/suggestions.js";
import { rememberStart } from "../../serve/choose-data.js";
import { planServers } from "../../serve/plan.js";
import { readRecords } from "./records.js";
import { formerFlags } from "./start-call.js";

let dir: string;
let env: Readonly<Record<string, string>>;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-flags-"));
  env = { XDG_STATE_HOME: join(dir, "state") };
  // As users have them since these files exist.
  mkdirSync(join(dir, "state", "vclock"), { recursive: true });
  const record = (file: string, text: string): void =>
    writeFileSync(
      join(dir, "state", "vclock", file),
      JSON.stringify({ [join(dir, ".vclock", "s2")]: text }),
    );
  record("protection.json", '[["access-file","/a.json"]]');
  record("merge-flags.json", '["--merge","tags:=union","n:=largest"]');
});
afterEach(() => rmSync(dir, { recursive: true }));

const ACCESS = ["access-file", "/a.json"];
const MERGE = ["merge", "tags:=union", "n:=largest"];

it("the recorded flags of a server are those that a start lacks", () => {
  const settings = resolveSettings({}, {}, dir);
  const former = (call = DEFAULT_CALL, given = settings) =>
    formerFlags(given, ["s1", "s2"], call, readRecords(env));
  expect(former()).toEqual({ flags: [ACCESS, MERGE], isProtected: true });
  expect(former(callOf(["--merge", "x=union"], {})).flags).toEqual([ACCESS]);
  const own = resolveSettings({ "access-file": "b.json" }, {}, dir);
  expect(former(DEFAULT_CALL, own)).toEqual({ flags: [MERGE], isProtected: false });
  const plans = planServers(settings, { memory: false, "log-level": "info", only: ["s2"] });
  rememberStart({ settings }, plans, { call: DEFAULT_CALL, argv: [] }, env);
  expect(former()).toEqual({ flags: [], isProtected: false });
});

it.each(["--http-ports", "--admin-ports"])("a suggested start keeps the ports of %s", (flag) => {
  const settings = resolveSettings({}, {}, dir);
  const ports = ["7001", "none", "7003"];
  const flags = { memory: false, "log-level": "info", "http-ports": ports };
  const start = { call: callOf([flag, ...ports], {}), argv: [] };
  rememberStart({ settings }, planServers(settings, flags), start, env);
  const former = (call = DEFAULT_CALL, servers = settings.servers): unknown =>
    formerFlags({ ...settings, servers }, ["s1"], call, readRecords(env)).flags;
  expect(former()).toEqual([["http-ports", ...ports]]);
  expect(former(DEFAULT_CALL, settings.servers.slice(0, 2))).toEqual([
    ["http-ports", "7001", "none"],
  ]);
  expect(former(callOf([flag, "none"], {}))).toEqual([]);
});
