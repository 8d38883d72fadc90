import { parseDot } from "@vclock/clock";
import type { Access } from "@vclock/sdk";
import { expect, it, onTestFinished, vi } from "vitest";

import { readAll } from "./live.js";

it("dates each TTL when its reply comes, however long the other replies take", async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const readMany = async (keys: readonly string[]) => {
    vi.advanceTimersByTime(100_000);
    const ttlMs = 900_000 - Date.now();
    const versions = [{ type: "value", value: 1, dot: parseDot("s1:1"), ttlMs }];
    return keys.map((key) => ({ key, versions }));
  };
  const keys = Array.from({ length: 2_000 }, (_, i) => `k${i}`);
  const reads = await readAll(
    { readMany } as unknown as Access,
    keys,
    new AbortController().signal,
  );
  const times = [...reads.values()].map(({ versions }) => versions[0]?.expiresMs);
  expect(new Set(times)).toEqual(new Set([900_000]));
});
