/**
 * Executions of many events and of many hosts. A quadratic algorithm would take hours, and exceed
 * the time limit.
 */
import { describe, expect, it } from "vitest";

import { largeExecution } from "../test/support/drawings.js";
import { ExecutionBuilder, readLog, textLines, toShiViz, toSvg, windowOf } from "./index.js";

const HOSTS = process.env["FULL"] === undefined ? 3 : 30;

describe("large executions", { timeout: 300_000 }, () => {
  it("of 70,000 hosts", () => {
    const builder = new ExecutionBuilder();
    for (let host = 0; host < 70_000; host++) builder.add(`h${host}`, { [`h${host}`]: 1 }, "");
    const execution = builder.build();
    expect(execution.size).toBe(70_000);
    expect(execution.hosts.at(-1)).toBe("h69999");
  });

  it("of 200,000 events are written, read and checked", () => {
    const execution = largeExecution(HOSTS, 200_000);
    const { executions, violations, totals } = readLog(toShiViz(execution));
    expect([violations, totals.events]).toEqual([[], 200_000]);
    expect(executions[0]?.hosts.toSorted()).toEqual(execution.hosts.toSorted());
  });

  it("of 50,000 events are drawn", () => {
    const execution = largeExecution(HOSTS, 50_000);
    expect(toSvg(execution).match(/<circle/g)).toHaveLength(50_000);
    expect([...textLines(execution, { columns: 120, fold: false })].length).toBeGreaterThan(50_000);
  });

  it("of a chain of 100,000 messages have a window, the last event first", () => {
    const chain = Array.from({ length: 100_000 }, (_, i) => {
      const [host, other] = i % 2 === 0 ? ["a", "b"] : ["b", "a"];
      return { host, clock: new Map([[host, i + 1] as const, [other, i] as const]) };
    });
    const [last] = windowOf(chain.toReversed());
    expect(Object.fromEntries(last?.clock ?? [])).toEqual({ a: 50_000, b: 50_000 });
  });
});
