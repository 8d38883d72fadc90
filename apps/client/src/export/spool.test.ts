import { expect, it, onTestFinished } from "vitest";

import { Spool } from "./spool.js";

it("returns the latest line of each key in order, wherever it is in the file", () => {
  const spool = new Spool();
  onTestFinished(() => spool.close());
  const keys = Array.from({ length: 3_000 }, (_, i) => `${10_000 + i}`);
  const lines = new Map<string, string>();
  for (const [i, key] of [...keys, "10500", "10000", "0"].entries()) {
    const line = `${key} ${"é".repeat(i % 100)}\n`;
    spool.set(key, line);
    lines.set(key, line);
  }
  spool.delete("12000");
  const kept = ["0", ...keys].filter((key) => key !== "12000").map((key) => lines.get(key));
  expect([...spool.lines("header\n")].join("")).toBe(["header\n", ...kept].join(""));
});
