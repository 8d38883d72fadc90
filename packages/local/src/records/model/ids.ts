/** The ids of the records that an app inserts without one. */
import { isRecordId, own } from "@vclock/protocol/internal";
import type { RecordSchema } from "../api.js";
import { declaredFields, type Table } from "./table.js";

let lastIdMs = 0;

/** A random id of 20 characters. Later ids sort after earlier ones, as far as clocks agree. */
export function newId(): string {
  lastIdMs = Math.max(Date.now(), lastIdMs + 1);
  const random = [...crypto.getRandomValues(new Uint8Array(11))];
  return lastIdMs.toString(36).padStart(9, "0") + random.map((n) => (n % 32).toString(32)).join("");
}

/**
 * The id from a schema such as `z.object({ id: z.string().default(uuid) })`. The caller needs it at
 * once, so only the schema of that field runs, and only if it is synchronous.
 *
 * @returns `undefined` if there is no such default, or if it cannot tell records apart
 */
export function defaultIdOf(table: Table): string | undefined {
  const schema = own(declaredFields(table), "id") as RecordSchema<unknown> | undefined;
  const id = schema && defaultOf(schema);
  // With a constant such as "new", all users' records would become one.
  return schema && isRecordId(id) && id !== defaultOf(schema) ? (id as string) : undefined;
}

/** Ignores a failure, because the check of the whole record reports it. */
function defaultOf(schema: RecordSchema<unknown>): unknown {
  try {
    const result = schema["~standard"].validate(undefined);
    if (!("then" in result)) return result.issues ? undefined : result.value;
    void Promise.resolve(result).catch(() => {});
    return undefined;
  } catch {
    return undefined;
  }
}
