import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { readTextMap, writeJson } from "./state.js";

it("writes through a symbolic link", () => {
  const dir = mkdtempSync(join(tmpdir(), "vc-test-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [target, link] = [join(dir, "target.json"), join(dir, "link.json")];
  writeJson(target, { a: "1" });
  symlinkSync(target, link);
  writeJson(link, { ...Object.fromEntries(readTextMap(link)), b: "2" });
  expect(Object.fromEntries(readTextMap(target))).toEqual({ a: "1", b: "2" });
});
