/**
 * Says whether a schema is certain to give a record the same result each time. That is so for
 * `z.string().min(1)`, but `z.date().refine((due) => due > new Date())` changes its mind.
 *
 * Standard Schema does not say what a schema is made of, so this reads the definitions of Zod 4.
 * Anything that it does not know counts as the app's own code, which only costs time.
 */
import { isPlainObject, own } from "@vclock/protocol/internal";
import type { Table } from "../model/table.js";

/** A schema with getters can have new parts without end. */
const PARTS_MAX = 10_000;

/** The types and checks that call no function of the app, except for a default or a message. */
const BUILT_IN: ReadonlySet<unknown> = new Set(
  [
    "string number boolean bigint date literal enum null undefined any unknown never",
    "object array tuple record union intersection optional nonoptional nullable readonly default",
    "less_than greater_than multiple_of number_format bigint_format",
    "min_length max_length length_equals string_format",
  ].flatMap((names) => names.split(" ")),
);
/** The properties of a definition that hold further parts, beside the `shape` of an object. */
const NESTED = "checks innerType element catchall items rest keyType valueType options left right";

type Definition = Readonly<Record<string, unknown>>;

export function mayRunAppCode({ schema, upgrade }: Table): boolean {
  if (upgrade !== undefined) return true;
  const parts = new Set<unknown>([schema]);
  try {
    for (const part of parts) {
      const definition = (part as Record<string, { def: Definition }>)["_zod"]?.def;
      if (!definition || !isBuiltIn(definition) || parts.size > PARTS_MAX) return true;
      const nested = NESTED.split(" ").flatMap((name) => definition[name] ?? []);
      for (const each of [...nested, ...Object.values(definition["shape"] ?? {})]) parts.add(each);
    }
    return false;
  } catch {
    // A getter has thrown. Running the schema reports that.
    return true;
  }
}

function isBuiltIn({ type, check, fn }: Definition): boolean {
  return BUILT_IN.has(type ?? check) && fn === undefined;
}

/** Whether a schema has filled in a value. Zod does not show whether a function has made it. */
export function hasDefault(output: unknown, input: unknown): boolean {
  if (input === undefined) return output !== undefined;
  if (Array.isArray(output))
    return output.some((item, at) => hasDefault(item, (input as unknown[] | null)?.[at]));
  if (!isPlainObject(output)) return false;
  return Object.keys(output).some((name) => hasDefault(output[name], own(input, name)));
}
