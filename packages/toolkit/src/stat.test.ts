import { execFileSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { expect, it, onTestFinished } from "vitest";

import { statAny } from "./stat.js";

it.skipIf(process.platform === "win32")("lets Node resolve a linked module after a pipe", () => {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), "vc-stat-")));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [real, link, pipe] = [join(dir, "real.js"), join(dir, "link.js"), join(dir, "pipe")];
  writeFileSync(real, "");
  symlinkSync(real, link);
  execFileSync("mkfifo", [pipe]);
  const require = createRequire(import.meta.url);
  // The fault needs folders that Node has seen before.
  require.resolve(real);

  expect(statAny(pipe).isFIFO()).toBe(true);
  expect(require.resolve(link)).toBe(real);
});
