import { describe, expect, it } from "vitest";
import { UNRESTRICTED } from "./user.js";
import { UserLimits } from "./user-limits.js";

const ci = { ...UNRESTRICTED, name: "ci", requestsPerSecond: 3, connections: 2 };

describe("UserLimits", () => {
  it("lets the requests of one second come at once, and then one after the other", () => {
    let now = 5_000;
    const limits = new UserLimits(() => now);
    const waits = Array.from({ length: 5 }, () => {
      const waitMs = limits.waitMs(ci);
      limits.requested(ci);
      return waitMs;
    });
    expect(waits).toEqual([0, 0, 0, 333, 666]);
    now += 1_000;
    expect(limits.waitMs(ci)).toBe(0);
    limits.requested(ci);
    expect(limits.waitMs(ci)).toBe(333);
  });

  it("pays for pushes from savings, which only unused rate refills", () => {
    const ann = { ...ci, requestsPerSecond: 50 };
    let now = 0;
    const limits = new UserLimits(() => now);
    for (let i = 0; i < 200; i++, now += 20) limits.pushed(ann, 16);
    for (let i = 0; i < 1_000; i++) limits.waitMs({ ...ci, name: `app:${i}` });
    expect([limits.waitMs(ann), limits.savedBy(ann)]).toEqual([0, 0]);
    for (let i = 0; i < 5; i++) limits.pushed(ann, 16);
    expect(limits.waitMs(ann)).toBe(620);
    now += 1_600 + 2_000;
    expect(limits.savedBy(ann)).toBe(100);
    now += 3_600_000;
    expect(limits.savedBy(ann)).toBe(3_000);
  });

  it("pays neither for the number of pushes, nor for most of a long one", () => {
    const ann = { ...ci, requestsPerSecond: 50 };
    const limits = new UserLimits(() => 0);
    for (let i = 0; i < 50; i++) limits.pushed(ann, 2);
    expect(limits.waitMs(ann)).toBe(20);
    limits.pushed(ann, 63);
    expect(limits.waitMs(ann)).toBe(20 + 48 * 20);
  });

  it("counts the connections of a user, and keeps its usage while many others come and go", () => {
    const limits = new UserLimits(() => 0);
    let others = 0;
    const crowd = () => {
      for (let i = 0; i < 1_000; i++) limits.waitMs({ ...ci, name: `app:${others++}` });
    };
    limits.connected(ci);
    expect(limits.isFull(ci)).toBe(false);
    limits.connected(ci);
    crowd();
    expect(limits.isFull(ci)).toBe(true);
    limits.disconnected(ci);
    expect(limits.isFull(ci)).toBe(false);
    for (let i = 0; i < 3; i++) limits.requested(ci);
    limits.disconnected(ci);
    crowd();
    expect(limits.waitMs(ci)).toBe(333);
  });

  it("limits nothing for users without limits", () => {
    const limits = new UserLimits(() => 0);
    for (let i = 0; i < 1_000; i++) limits.connected(UNRESTRICTED);
    expect(limits.isFull(UNRESTRICTED)).toBe(false);
    expect(limits.waitMs(UNRESTRICTED)).toBe(0);
  });
});
