import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, it } from "vitest";

import { resolveSettings, type Settings } from "../settings.js";
import { DEFAULT_CALL } from "../../cli/suggestions.js";
import { rememberStart } from "../../serve/choose-data.js";
import { planServers } from "../../serve/plan.js";
import { dataElsewhere, formerData } from "./former-data.js";
import { readRecords } from "./records.js";

const NAMES = ["s1", "s2", "s3"];
let dir: string;
let env: Readonly<Record<string, string>>;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-former-"));
  env = { XDG_STATE_HOME: join(dir, "state") };
});
afterEach(() => rmSync(dir, { recursive: true }));

const inFolder = (data: string): Settings => resolveSettings({ data }, {}, dir);
/** What a start leaves behind. */
function started(data: string, names: readonly string[] = NAMES): Settings {
  for (const name of names) {
    mkdirSync(join(dir, data, name), { recursive: true });
    writeFileSync(join(dir, data, name, "data.mdb"), "");
  }
  return inFolder(data);
}
function remember(settings: Settings, doubtful: readonly string[] = []): void {
  const plans = planServers(settings, { memory: false, "log-level": "info" });
  rememberStart({ settings, doubtful }, plans, { call: DEFAULT_CALL, argv: [] }, env);
}
const lose = (data: string, name: string): void =>
  rmSync(join(dir, data, name), { recursive: true });

it("finds the data of servers that would start empty in another folder", () => {
  remember(started("a"));
  expect(formerData(inFolder("b"), NAMES, readRecords(env))).toEqual({
    dir: join(dir, "a"),
    names: NAMES,
  });
  expect(formerData(inFolder("a"), NAMES, readRecords(env))).toBeUndefined();
});

it("a server that lost its folder starts empty in the same place, also after an accidental start there", () => {
  remember(started("a"));
  remember(started("b"), NAMES);
  lose("b", "s2");
  expect(formerData(inFolder("b"), ["s2"], readRecords(env))).toBeUndefined();
  // The old data stays known, as the start may have been a mistake.
  expect(dataElsewhere(inFolder("b"), NAMES, readRecords(env))).toEqual({
    dir: join(dir, "a"),
    names: NAMES,
  });
  expect(formerData(inFolder("c"), NAMES, readRecords(env))).toEqual({
    dir: join(dir, "a"),
    names: NAMES,
  });
});

it("data that has moved away and was used there is missed in the old place", () => {
  remember(started("a"));
  remember(started("b"), NAMES);
  remember(started("c"));
  for (const name of NAMES) lose("b", name);
  expect(formerData(inFolder("b"), NAMES, readRecords(env))).toEqual({
    dir: join(dir, "c"),
    names: NAMES,
  });
});
