import { describe, expect, it } from "vitest";
import { STANDARD_LOAD, Workload, type Load } from "./workload.js";

function take(count: number, changes: Partial<Load> = {}, connection = 0) {
  const next = new Workload({ ...STANDARD_LOAD, ...changes }).operations(connection);
  return Array.from({ length: count }, next);
}

describe("Workload", () => {
  it("has the same operations in each run, and others on each connection", () => {
    expect(take(50)).toEqual(take(50));
    expect(take(50, {}, 1)).not.toEqual(take(50));
  });

  it.each([0, 0.95, 1])("with a read share of %d has that share of reads", (readShare) => {
    const reads = take(10_000, { readShare }).filter(({ type }) => type === "read");
    expect(Math.abs(reads.length / 10_000 - readShare)).toBeLessThan(0.01);
  });

  it("writes several values of the given size", () => {
    const updates = take(100, { readShare: 0, valueBytes: 33 });
    expect(new Set(updates.map(({ type }) => type))).toEqual(new Set(["update"]));
    expect(updates.every(({ value }) => value.length === 33)).toBe(true);
    expect(new Set(updates.map(({ value }) => value.join())).size).toBeGreaterThan(50);
  });

  it("uses every key that it has a record of, and no other", () => {
    const keys = new Workload({ ...STANDARD_LOAD, keys: 12 }).records().map(([key]) => key);
    expect(new Set(take(1_000, { keys: 12 }).map(({ key }) => key))).toEqual(new Set(keys));
    expect(keys.slice(9, 12)).toEqual(["key-90000000", "key-01000000", "key-11000000"]);
  });
});
