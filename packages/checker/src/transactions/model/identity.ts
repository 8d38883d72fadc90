/** Values as map keys: equal values have equal keys. */
import type { HistoryValue } from "../../history/history.js";
import type { TransactionOperation } from "../history.js";

export type Identity = string | number | boolean;

/**
 * What identifies a write of a key: its version if it has one, otherwise its value.
 *
 * Objects and arrays are equal if their JSON text is. Strings, numbers and versions never equal
 * each other.
 */
export function identityOf({ value, version }: TransactionOperation): Identity {
  if (version !== undefined) return `v${JSON.stringify(version)}`;
  return valueIdentity(value ?? null);
}

export function valueIdentity(value: HistoryValue): Identity {
  if (typeof value === "number" || typeof value === "boolean") return value;
  return typeof value === "string" ? `s${value}` : `j${JSON.stringify(value)}`;
}

/** Whether the read saw no write at all. */
export function readsInitial(read: TransactionOperation, initial: Identity | undefined): boolean {
  if (read.version !== undefined) return false;
  return read.value === null || (initial !== undefined && identityOf(read) === initial);
}
