import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, expect, it } from "vitest";

import { resolveSettings, type Settings } from "../settings.js";
import { dataElsewhere, formerData, rememberData } from "./former-data.js";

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
const lose = (data: string, name: string): void =>
  rmSync(join(dir, data, name), { recursive: true });

it("finds the data of servers that would start empty in another folder", () => {
  rememberData(started("a"), NAMES, env);
  expect(formerData(inFolder("b"), NAMES, env)).toEqual({ dir: join(dir, "a"), names: NAMES });
  expect(formerData(inFolder("a"), NAMES, env)).toBeUndefined();
});

it("a server that lost its folder starts empty in the same place, also after an accidental start there", () => {
  rememberData(started("a"), NAMES, env);
  rememberData(started("b"), NAMES, env, true);
  lose("b", "s2");
  expect(formerData(inFolder("b"), ["s2"], env)).toBeUndefined();
  // The old data stays known, as the start may have been a mistake.
  expect(dataElsewhere(inFolder("b"), NAMES, env)).toEqual({ dir: join(dir, "a"), names: NAMES });
  expect(formerData(inFolder("c"), NAMES, env)).toEqual({ dir: join(dir, "a"), names: NAMES });
});

it("data that has moved away and was used there is missed in the old place", () => {
  rememberData(started("a"), NAMES, env);
  rememberData(started("b"), NAMES, env, true);
  rememberData(started("c"), NAMES, env);
  for (const name of NAMES) lose("b", name);
  expect(formerData(inFolder("b"), NAMES, env)).toEqual({ dir: join(dir, "c"), names: NAMES });
});
