/**
 * The records of the benchmark `records`. Pages import this file too.
 */
import type { RecordSchema } from "@vclock/local/records";

export interface Todo {
  readonly title: string;
  readonly owner: string;
  readonly done: boolean;
  readonly order: number;
}

/** One for the id, and one for each other field. */
export const KEYS_PER_RECORD = 5;

/** Accepts everything, because Dexie checks nothing either. */
export function anySchema<T extends object>(): RecordSchema<T> {
  return { "~standard": { version: 1, vendor: "bench", validate: (value) => ({ value }) } };
}

export const SCHEMA: RecordSchema<Todo> = anySchema();

export function idOf(at: number): string {
  return `todo-${String(at).padStart(11, "0")}`;
}

export function todoOf(at: number): Todo & { readonly id: string } {
  const title = `Call supplier ${at} about the delivery of order ${at * 7_919}`;
  return { id: idOf(at), title, owner: `user-${at % 100}`, done: at % 3 === 0, order: at };
}
