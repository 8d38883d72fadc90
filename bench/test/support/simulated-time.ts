import { afterEach, beforeEach, vi } from "vitest";

/**
 * Time passes only within `finish`, so that a busy machine changes nothing. For all tests of a
 * file.
 */
export function simulateTime(): void {
  beforeEach(
    () => void vi.useFakeTimers({ toFake: ["performance", "setTimeout", "clearTimeout"] }),
  );
  afterEach(() => void vi.useRealTimers());
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, ms));
}

/** Lets time pass until the work is done. */
export async function finish<T>(work: Promise<T>): Promise<T> {
  const state = { isDone: false };
  const end = (): void => void (state.isDone = true);
  work.then(end, end);
  while (!state.isDone) await vi.advanceTimersByTimeAsync(1);
  return work;
}
