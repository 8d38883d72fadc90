/** The ids of a table's rows. */
import { createHash, hash } from "node:crypto";

import { isRecordId } from "@vclock/protocol/internal";
import type { Storable } from "@vclock/sdk";

import { UsageError } from "../../cli/errors.js";
import { fileValueOf } from "../../values/json-value.js";
import { quoted, type Table } from "./table.js";

/** `id`, or else `ID` or `Id`, or else `_id` of MongoDB. */
export function idColumnOf({ columns }: Table, ignoresMongo = false): string | undefined {
  if (columns.has("id")) return "id";
  const ofMongo = columns.has("_id") && !ignoresMongo ? "_id" : undefined;
  return [...columns.keys()].find((name) => /^id$/i.test(name)) ?? ofMongo;
}

/** Finds the ids that a table has twice. */
export class SeenIds {
  readonly #lines = new Map<string, number>();

  /** @throws UsageError if an earlier line has the id */
  add(id: string, line: number): void {
    // V8 keeps a longer string as a view of the text that it was cut from. So these ids would keep
    // the whole file in the heap.
    const key = id.length < 13 ? id : hash("sha256", id, "base64");
    const earlier = this.#lines.get(key);
    if (earlier !== undefined)
      throw new UsageError(`line ${earlier} has the id ${quoted(id)}, too`);
    this.#lines.set(key, line);
  }
}

/** @returns `undefined` for an empty cell @throws UsageError */
export function idOf(cell: unknown): string | undefined {
  if (cell === undefined || cell === null || cell === "") return undefined;
  if (typeof cell !== "string" && typeof cell !== "number" && typeof cell !== "bigint")
    throw new UsageError("the id is neither a string nor a number");
  const id = String(cell);
  if (isRecordId(id)) return id;
  throw new UsageError(`the id ${quoted(id)} contains "}"`, "Change it, or choose another --id.");
}

/**
 * Makes the ids of rows that have none, from the table's content and their position. So another
 * run finds the same records, and another table gets its own. The ids sort in the order of the
 * rows, and before those that apps generate. Stored data has these ids, so they never change.
 *
 * @param copy gives the same table other ids
 */
export async function idMaker(table: Table, copy = ""): Promise<(position: number) => string> {
  const content = createHash("sha256").update(JSON.stringify(copy));
  for (const rows of [table.rows(), table.footer ?? []]) {
    for await (const { cells } of rows)
      content.update(JSON.stringify(fileValueOf([...cells] as Storable)));
  }
  const stem = (content.digest().readBigUInt64BE() >> 4n).toString(32).padStart(14, "0");
  return (position) => `${stem}${String(position).padStart(6, "0")}`;
}
