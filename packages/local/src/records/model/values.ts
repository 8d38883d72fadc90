/** Compares what a schema returns with what is stored: it can add, strip and transform values. */
import { isPlainObject, isSameData, own } from "@vclock/protocol/internal";
import { isEqual } from "@vclock/sdk/internal";

/** Like `isSameData`, also for the instances of classes that a schema may return. */
export function isSame(a: unknown, b: unknown): boolean {
  return isSameData(a, b) || (typeof a === "object" && isEqual(a, b));
}

/**
 * What to store for the app's input: the properties of the schema's output, at any depth, so with
 * its defaults and without what it strips. Values stay as they were passed, because a read applies
 * the schema's transforms again.
 */
export function withPropertiesOf(output: unknown, input: unknown): unknown {
  if (input === undefined) return output;
  if (Array.isArray(output) && Array.isArray(input) && output.length === input.length)
    return input.map((item: unknown, at) => withPropertiesOf(output[at], item));
  if (!isPlainObject(output) || !isPlainObject(input)) return input;
  const entries = Object.entries(output);
  return Object.fromEntries(
    entries.map(([name, item]) => [name, withPropertiesOf(item, own(input, name))]),
  );
}

/**
 * Adds to an edited value the properties that the app could not see, because a newer app has
 * written them.
 *
 * @param stored the value before the edit
 * @param shown the same, as the schema has returned it
 */
export function withUnknown(edited: unknown, stored: unknown, shown: unknown): unknown {
  if (Array.isArray(edited) && Array.isArray(stored) && Array.isArray(shown)) {
    if (stored.length !== shown.length || isSame(stored, shown)) return edited;
    const origins = originsOf(edited, shown);
    // A schema may sort an array.
    const storedAt = (at: number): unknown =>
      [stored[at], ...stored].find((each) =>
        isSame(withPropertiesOf(shown[at], each), shown[at]),
      ) ?? stored[at];
    return edited.map((item: unknown, at) => {
      const origin = origins[at];
      return origin === undefined ? item : withUnknown(item, storedAt(origin), shown[origin]);
    });
  }
  if (!isPlainObject(edited) || !isPlainObject(stored) || !isPlainObject(shown)) return edited;
  const unknown = Object.entries(stored).filter(([name]) => !Object.hasOwn(shown, name));
  const known = Object.entries(edited).map(
    ([name, item]) => [name, withUnknown(item, own(stored, name), own(shown, name))] as const,
  );
  return Object.fromEntries([...unknown, ...known]);
}

/**
 * For each item of an edited array, its position before the edit. An item is recognised by its id,
 * or else by its value. The others are paired in order, if as many have gone as have come.
 */
function originsOf(edited: readonly unknown[], shown: readonly unknown[]): (number | undefined)[] {
  const left = new Set(shown.keys());
  const identityOf = (item: unknown): unknown => own(item, "id") ?? item;
  const origins = edited.map((item) => {
    for (const at of left)
      if (isSame(identityOf(item), identityOf(shown[at])) && left.delete(at)) return at;
    return undefined;
  });
  const gone = [...left].filter((at) => own(shown[at], "id") === undefined);
  const come = [...origins.keys()].filter((at) => origins[at] === undefined);
  if (gone.length === come.length) for (const at of come) origins[at] = gone.shift();
  else for (const at of come) origins[at] = takeSimilar(edited[at], gone, shown);
  return origins;
}

/** Takes the candidate that shares the most property values with an item, if any does. */
function takeSimilar(item: unknown, gone: number[], shown: readonly unknown[]): number | undefined {
  const properties = Object.entries(isPlainObject(item) ? item : {});
  const counts = gone.map(
    (at) => properties.filter(([name, value]) => isSame(value, own(shown[at], name))).length,
  );
  const most = Math.max(0, ...counts);
  return most > properties.length / 2 ? gone.splice(counts.indexOf(most), 1)[0] : undefined;
}
