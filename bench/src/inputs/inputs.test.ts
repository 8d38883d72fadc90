import { checkHistory, checkTransactions, isClean } from "@vclock/checker";
import { readLog } from "@vclock/trace";
import { describe, expect, it } from "vitest";
import { multiValueHistory, transactionHistory } from "./histories.js";
import { shivizLog } from "./logs.js";

describe("histories", () => {
  it("of multi-value registers have conflicts, and no mistake until one is made", () => {
    const history = multiValueHistory(400, 10);
    expect(isClean(checkHistory(history))).toBe(true);
    const reads = history.operations.filter((each) => each.operation === "read");
    expect(reads.some(({ values = [] }) => values.length > 1)).toBe(true);
    const operations = history.operations.map((each) =>
      each === reads.at(-1) ? { ...each, values: ["never written"], dots: undefined } : each,
    );
    expect(isClean(checkHistory({ ...history, operations }))).toBe(false);
  });

  it.each(["causal", "cm"] as const)("of transactions hold %s", (level) => {
    const history = transactionHistory(400, 10);
    expect(checkTransactions(history).levels[level]?.result).toBe("holds");
  });
});

it("logs have messages and no mistake", () => {
  const { executions, violations, totals } = readLog([...shivizLog(3_000, 5)].join(""));
  expect(violations).toEqual([]);
  expect(totals.events).toBe(3_000);
  expect([...(executions[0]?.messages() ?? [])].length).toBeGreaterThan(500);
});
