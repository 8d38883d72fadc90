import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { usedBytes } from "./disk.js";

it("counts pages of zeros within the data, but not those at its end", () => {
  const folder = mkdtempSync(join(tmpdir(), "vclock-bench-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "data.mdb");
  writeFileSync(path, Buffer.alloc(3 * 4_096).fill(1, 2 * 4_096, 2 * 4_096 + 1));
  truncateSync(path, 10 * 4_096);
  expect(usedBytes(folder)).toBe(3 * 4_096);
});
