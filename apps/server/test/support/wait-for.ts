/**
 * Waits until `probe` gives something other than `undefined` and `false`; what it throws counts as
 * not yet.
 */
export async function waitFor<T>(
  what: string,
  probe: () => T | undefined | false | Promise<T | undefined | false>,
  timeoutMs = process.env["LONG"] ? 60_000 : 10_000,
): Promise<T> {
  const start = performance.now();
  let last: unknown;
  while (performance.now() < start + timeoutMs) {
    try {
      const found = await probe();
      if (found !== undefined && found !== false) return found;
    } catch (error) {
      last = error;
    }
    await pause(start);
  }
  throw new Error(`waited ${timeoutMs} ms in vain for ${what}`, { cause: last });
}

/** The pause between two probes. It grows with the time since `start`, to save CPU. */
export async function pause(start: number): Promise<void> {
  const pauseMs = Math.min(5 + Math.floor((performance.now() - start) / 10), 100);
  await new Promise((resolve) => setTimeout(resolve, pauseMs));
}
