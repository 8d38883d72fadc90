/**
 * Runs `work` for many items at a time.
 *
 * After an error, or once `signal` fires, it begins no more and waits for those that run.
 *
 * @throws the first error of `work` or `items`
 */
export async function forEachParallel<T>(
  items: AsyncIterable<T> | Iterable<T>,
  atOnce: number,
  signal: AbortSignal,
  work: (item: T) => Promise<void>,
): Promise<void> {
  const iterator =
    Symbol.asyncIterator in items ? items[Symbol.asyncIterator]() : items[Symbol.iterator]();
  const errors: unknown[] = [];
  const worker = async (): Promise<void> => {
    try {
      while (errors.length === 0 && !signal.aborted) {
        const next = await iterator.next();
        if (next.done === true) return;
        await work(next.value);
      }
    } catch (error) {
      errors.push(error);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  await iterator.return?.();
  if (errors.length > 0) throw errors[0];
}

/** How long work that has begun may take after an interrupt. */
const FINISH_MS = 1_000;

/**
 * Waits for `work`. Once `signal` fires, it waits only a moment longer, since servers may not
 * answer.
 */
export async function untilStopped(signal: AbortSignal, work: Promise<void>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  let onAbort = (): void => undefined;
  const late = new Promise<void>((resolve) => {
    onAbort = () => (timer = setTimeout(resolve, FINISH_MS));
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
  });
  try {
    await Promise.race([work, late]);
  } finally {
    signal.removeEventListener("abort", onAbort);
    clearTimeout(timer);
  }
}
