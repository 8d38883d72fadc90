import { vi } from "vitest";

/** Waits until a check passes. The limit is long, because the machine may be busy. */
export function eventually<T>(check: () => T | Promise<T>, timeout: number = 60_000): Promise<T> {
  return vi.waitFor(check, { timeout, interval: 10 });
}
