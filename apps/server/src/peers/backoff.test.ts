import { describe, expect, it } from "vitest";
import { backoffMs } from "./backoff.js";

const LIMITS = { backoffMinMs: 100, backoffMaxMs: 1_000 };

describe("backoffMs", () => {
  it("doubles up to its bound, and starts anew after a success", () => {
    expect([0, 1, 2, 3, 4, 5, 0].map((pauses) => backoffMs(LIMITS, pauses, 0))).toEqual([
      100, 200, 400, 800, 1_000, 1_000, 100,
    ]);
  });

  it("takes off a random part of up to half", () => {
    expect(backoffMs(LIMITS, 0, 0.999_999)).toBe(50);
    expect(backoffMs(LIMITS, 0, 0.5)).toBe(75);
  });

  it("stays finite after very many attempts", () => {
    expect(backoffMs({ ...LIMITS, backoffMaxMs: 2_000 }, 5_000, 0)).toBe(2_000);
  });
});
