/** Turns the writes that the model has planned into those of a transaction. */
import { fieldKey, isFields, type RecordWrite, type Requests } from "@vclock/protocol/internal";
import { remove } from "@vclock/sdk";
import type { Sequence, Write } from "../../foundation/index.js";
import { originalNames } from "../model/fields.js";
import type { Table } from "../model/table.js";

export function toSequence(requests: Requests): Sequence {
  return requests.map((writes) => writes.map(toWrite));
}

export function toWrite({ key, value, ...options }: RecordWrite): Write {
  if (value === undefined) return [key, remove, options];
  // A user who deletes a record to make room must not wait for room for its undo.
  return [key, value, options.ttlMs === undefined ? options : { ...options, isExpendable: true }];
}

/**
 * The tab that sends a write may not know the collection's option `merge`, so the write says it.
 */
export function markLatest(table: Table, head: string, requests: Requests): Requests {
  const names = [...table.merge].flatMap(([field, kind]) =>
    kind === "latest" ? originalNames(table, field) : [],
  );
  if (names.length === 0) return requests;
  const mark = (write: RecordWrite): RecordWrite => {
    const hasAll = write.key === head && isFields(write.value);
    const latestFields = names.filter((name) => hasAll || write.key === fieldKey(head, name));
    return latestFields.length > 0 ? { ...write, latestFields } : write;
  };
  return requests.map((writes) => writes.map(mark));
}
