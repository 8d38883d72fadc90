import type { KeyEntry } from "@vclock/sdk";

/** The keys that at least one of two listings has, each once, in the same order. */
export async function* keysOfBoth(
  a: AsyncIterator<KeyEntry>,
  b: AsyncIterator<KeyEntry>,
): AsyncGenerator<string, void> {
  let [one, other] = await Promise.all([a.next(), b.next()]);
  for (;;) {
    const first = keyOf(one);
    const second = keyOf(other);
    if (first === undefined && second === undefined) return;
    const order = compare(first, second);
    yield (order <= 0 ? first : second) as string;
    [one, other] = await Promise.all([order <= 0 ? a.next() : one, order >= 0 ? b.next() : other]);
  }
}

function keyOf({ done, value }: IteratorResult<KeyEntry, unknown>): string | undefined {
  return done === true ? undefined : value.key;
}

/** In the order of their UTF-8 bytes. `undefined` comes last. */
function compare(a: string | undefined, b: string | undefined): number {
  if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
