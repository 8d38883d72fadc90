/**
 * Compares what a schema returns with what it has got. For `{ name: " Ann " }`, it may return
 * `{ name: "Ann", role: "user" }`: the default must be stored, but the name stays as it was typed.
 */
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
