/** Pure functions of the plain data in fields. */
import { type Fields, isPlainObject, VALUE_DEPTH_MAX } from "@vclock/protocol/internal";
import { isEqual } from "@vclock/sdk/internal";

const LIKE_ASSIGNED = { enumerable: true, writable: true, configurable: true } as const;

/**
 * A deep copy, as a read would return it: without `undefined` properties, and with plain bytes. The
 * app may change any object in place, even a date. What cannot be stored is left as it is, for the
 * write to refuse.
 */
export function copyOf<Value>(value: Value, depth?: number): Value;
export function copyOf(value: unknown, depth = 0): unknown {
  if (typeof value !== "object" || value === null || depth > VALUE_DEPTH_MAX) return value;
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Array.isArray(value)) return Array.from(value, (item: unknown) => copyOf(item, depth + 1));
  if (!isObject(value)) return value;
  // Spreading keeps enumerable symbols, and a property named `__proto__`.
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy)) {
    const item = copy[name];
    if (item === undefined) delete copy[name];
    else if (typeof item === "object") copy[name] = copyOf(item, depth + 1);
  }
  return copy;
}

/** Whether two values would be equal once they are stored. */
export function isSame(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object") return a === b || Object.is(a, b);
  // An empty date input gives an invalid date, which `isEqual` finds unequal to itself.
  if (a instanceof Date && b instanceof Date) return Object.is(a.getTime(), b.getTime());
  return isEqual(a, b) || isEqual(copyOf(a), copyOf(b));
}

export function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && isPlainObject(value);
}

/** A property, but not an inherited one such as `constructor`. */
export function own(object: unknown, name: string): unknown {
  return isObject(object) && Object.hasOwn(object, name) ? object[name] : undefined;
}

/** Builds objects several times as fast as `Object.fromEntries`, and also with `__proto__`. */
export function setOwn(object: Record<string, unknown>, name: string, value: unknown): void {
  if (name in object) Object.defineProperty(object, name, { value, ...LIKE_ASSIGNED });
  else object[name] = value;
}

/** `undefined` removes a field. */
export function patched(content: Fields, patch: Fields): Fields {
  const entries = Object.entries({ ...content, ...patch });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

export function unique<Item>(items: readonly Item[]): Item[] {
  return items.filter((item, at) => items.findIndex((each) => isSame(each, item)) === at);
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
  if (!isObject(output) || !isObject(input)) return input;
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
  if (!isObject(edited) || !isObject(stored) || !isObject(shown)) return edited;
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
  const properties = Object.entries(isObject(item) ? item : {});
  const counts = gone.map(
    (at) => properties.filter(([name, value]) => isSame(value, own(shown[at], name))).length,
  );
  const most = Math.max(0, ...counts);
  return most > properties.length / 2 ? gone.splice(counts.indexOf(most), 1)[0] : undefined;
}
