/** Runs several calls at once, but not all. */

/** How many requests `updateMany` has in flight. */
const AT_ONCE = 100;

/**
 * Calls `start` for each item and yields the results in the order of the items. Starts the next call when a result is taken.
 * When one fails, or the consumer leaves, the calls in flight continue, and their results are dropped.
 */
export async function* inOrder<T, R>(
  items: AsyncIterable<T> | Iterable<T>,
  start: (item: T) => Promise<R>,
  atOnce: number = AT_ONCE,
): AsyncGenerator<R, void, undefined> {
  const running: Promise<R>[] = [];
  for await (const item of items) {
    const result = start(item);
    // It is awaited only after those before it.
    result.catch(() => {});
    running.push(result);
    if (running.length === atOnce) yield running.shift() as Promise<R>;
  }
  for (const result of running) yield result;
}
