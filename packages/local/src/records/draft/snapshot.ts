/**
 * `getValues` and `watch` of react-hook-form return the form's own objects. If an app sorted those
 * rows and set them, neither the library nor the draft could tell what has changed. So the app gets
 * a snapshot.
 */
import { childOf, isContainer, namesIn } from "./form-values.js";

const snapshots = new WeakMap<object, unknown>();

/** Returns the same object while neither has changed, because an effect may depend on it. */
export function snapshotOf<T>(value: T): T {
  if (!isContainer(value)) return value;
  const earlier = snapshots.get(value);
  const snapshot = Array.isArray(value)
    ? value.map(snapshotOf)
    : Object.fromEntries(Object.entries(value).map(([name, part]) => [name, snapshotOf(part)]));
  const isKept = (name: string): boolean =>
    Object.is(childOf(earlier, name), childOf(snapshot, name));
  if (earlier !== undefined && namesIn(earlier, snapshot).every(isKept)) return earlier as T;
  snapshots.set(value, snapshot);
  return snapshot as T;
}
