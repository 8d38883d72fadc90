/** What a store should hold, kept beside it in a map. */
import type { Batch, Store } from "@vclock/replica";

const everything = { from: new Uint8Array(0), to: new Uint8Array(2000).fill(0xff) };

export type Model = Map<string, string>;

export const bytes = (text: string): Uint8Array => Buffer.from(text, "latin1");
export const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString("latin1");

/** Carries a batch out. */
export function follow(model: Model, { puts, deletes }: Batch): void {
  for (const key of deletes) model.delete(text(key));
  for (const [key, value] of puts) model.set(text(key), text(value));
}

/** What is there after the first so many of the batches. */
export function twinOf(batches: readonly Batch[], count: number = batches.length): Model {
  const model: Model = new Map();
  for (const batch of batches.slice(0, count)) follow(model, batch);
  return model;
}

/** All pairs of a model in the order of their keys. */
export function pairsOf(model: Model): [string, string][] {
  return [...model].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** All pairs of a store in the order that it has them in. */
export function pairsIn(
  store: Pick<Store, "range">,
  range: { from: Uint8Array; to: Uint8Array } = everything,
): [string, string][] {
  return Array.from(store.range(range), ([key, value]) => [text(key), text(value)]);
}
