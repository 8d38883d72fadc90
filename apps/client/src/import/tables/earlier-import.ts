/**
 * Up to release 456d6ca8, `_id` was an ordinary field, and the rows of such a file got new ids.
 * With the ids of `_id`, a second import would add each row again. Those new ids come from the
 * content of the file, so the stored records show which way it was imported.
 */
import { fieldKey, recordsPrefix } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";

import { UsageError } from "../../cli/errors.js";
import { hasRecords } from "../../records/prefix.js";
import { withHeads } from "./heads.js";
import type { TableOptions } from "./options.js";
import { type Plan, planFile } from "./plan.js";
import type { TableFile } from "./table-file.js";

/** How far to look for a field `_id`. */
const KEYS_MAX = 10_000;

const IMPORTED = `This file was imported with new ids before, so "_id" stays a field.`;
const REPEATED = `Several rows have the same "_id", so it stays a field, and all rows have new ids.`;
const MIXED = `Records of an earlier import have "_id" as a field, and other ids than this file. They were not changed, so some rows may now be there twice. If this file replaces them, delete the records that have the field "_id".`;

/** Plans the import in the way that finds more of its records. @throws UsageError */
export async function planLikeEarlierImport(
  client: Client,
  file: TableFile,
  options: TableOptions,
  signal: AbortSignal,
): Promise<Plan> {
  if (options.id !== undefined || !file.bytes.includes("_id")) return planFile(file, options);
  const usual = await planFile(file, options).catch(refusalOf);
  if (usual instanceof UsageError) return planRefused(client, file, options, usual);
  if (!(await mayHaveEarlierImport(client, usual, signal))) return usual;

  const earlier = await planWithNewIds(file, options);
  if (earlier === undefined) return usual;
  const found = await countStored(client, earlier);
  if (found > 0 && found > (await countStored(client, usual))) return withNote(earlier, IMPORTED);
  // Rows are not matched by that field, because unrelated files may both count from 1.
  for (const { prefix, idColumn } of usual.collections) {
    if (idColumn === "_id" && (await hasIdField(client, prefix))) return withNote(usual, MIXED);
  }
  return usual;
}

/** A file may be valid only with new ids, as when two rows have the same `_id`. */
async function planRefused(
  client: Client,
  file: TableFile,
  options: TableOptions,
  refusal: UsageError,
): Promise<Plan> {
  const earlier = await planWithNewIds(file, options);
  if (earlier === undefined) throw refusal;
  if (options.copy !== undefined) return earlier;
  if ((await countStored(client, earlier)) > 0) return withNote(earlier, IMPORTED);
  // If the rows are stored under their `_id`, one repeated line must not add them all again.
  const repeating = await planFile(file, { ...options, allowsRepeatedIds: true });
  if ((await countStored(client, repeating)) > 0) throw refusal;
  return withNote(earlier, REPEATED);
}

async function planWithNewIds(file: TableFile, options: TableOptions): Promise<Plan | undefined> {
  const plan = await planFile(file, { ...options, ignoresMongo: true }).catch(refusalOf);
  return plan instanceof UsageError || plan.newIds === 0 ? undefined : plan;
}

function withNote(plan: Plan, note: string): Plan {
  return { ...plan, notes: [...plan.notes, note] };
}

/** Looks among the records with new ids, which all start with two zeros. */
async function hasIdField(client: Client, prefix: string): Promise<boolean> {
  let seen = 0;
  for await (const { key } of client.keys(`${recordsPrefix(prefix)}00`)) {
    if (key.endsWith(fieldKey("}", "_id"))) return true;
    seen += 1;
    if (seen === KEYS_MAX) break;
  }
  return false;
}

function refusalOf(error: unknown): UsageError {
  if (error instanceof UsageError) return error;
  throw error;
}

/** Saves most imports the time for a second plan. */
async function mayHaveEarlierImport(
  client: Client,
  { collections, newIds }: Plan,
  signal: AbortSignal,
): Promise<boolean> {
  for (const { prefix, idColumn, columns } of collections) {
    const hadOtherIds = idColumn === "_id" || (newIds > 0 && columns.has("_id"));
    if (hadOtherIds && (await hasRecords(client, prefix, signal))) return true;
  }
  return false;
}

async function countStored(client: Client, { collections }: Plan): Promise<number> {
  let stored = 0;
  for (const { prefix, records } of collections) {
    for await (const { hasHead } of withHeads(client, prefix, records())) if (hasHead) stored += 1;
  }
  return stored;
}
