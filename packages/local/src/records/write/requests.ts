/** Turns the writes that the model has planned into those of a transaction. */
import type { RecordWrite, Requests } from "@vclock/protocol/internal";
import { remove } from "@vclock/sdk";
import type { Sequence, Write } from "../../foundation/index.js";

export function toSequence(requests: Requests): Sequence {
  return requests.map((writes) => writes.map(toWrite));
}

export function toWrite({ key, value, ...options }: RecordWrite): Write {
  if (value === undefined) return [key, remove, options];
  // A user who deletes a record to make room must not wait for room for its undo.
  return [key, value, options.ttlMs === undefined ? options : { ...options, isExpendable: true }];
}
