import { expect, it } from "vitest";
import { UsageError } from "../errors.js";
import { durationFlag } from "./duration.js";

it.each([
  ["--agree", "30", 30_000],
  ["--agree", "500ms", 500],
  ["--agree", "1h", 3_600_000],
  ["--duration", "1.5m", 90_000],
  ["--minutes", "10", 600_000],
  ["--minutes", ".5", 30_000],
  ["--minutes", "90s", 90_000],
])("reads %s %s", (flag, text, ms) => {
  expect(durationFlag(flag, text, 1)).toBe(ms);
});

it.each(["", "0", "0s", "-5", "soon", "5x", "3601", "2h", "Infinity"])("rejects %j", (text) => {
  expect(() => durationFlag("--agree", text, 1)).toThrow(
    new UsageError(`--agree needs a time up to 1h, such as 90s or 10m, not "${text}".`),
  );
});
