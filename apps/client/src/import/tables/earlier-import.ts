/**
 * Up to release 456d6ca8, `_id` was an ordinary field, and the rows of such a file got new ids.
 * With the ids of `_id`, a second import would add each row again. Those new ids come from the
 * content of the file, so the stored records show which way it was imported.
 */
import type { Client } from "@vclock/sdk";

import { UsageError } from "../../cli/errors.js";
import { hasRecords } from "../../records/prefix.js";
import { withHeads } from "./heads.js";
import type { TableOptions } from "./options.js";
import { type Plan, planFile } from "./plan.js";
import type { TableFile } from "./table-file.js";

const NOTE = `An earlier release has imported this file with new ids, so "_id" stays a field.`;

/** Plans the import in the way that finds more of its records. @throws UsageError */
export async function planLikeEarlierImport(
  client: Client,
  file: TableFile,
  options: TableOptions,
  signal: AbortSignal,
): Promise<Plan> {
  if (options.id !== undefined || !file.bytes.includes("_id")) return planFile(file, options);
  // A file may be valid only in the earlier way, as when two rows have the same `_id`.
  const usual = await planFile(file, options).catch(refusalOf);
  const isRefused = usual instanceof UsageError;
  if (!isRefused && !(await mayHaveEarlierImport(client, usual, signal))) return usual;

  const earlier = await planFile(file, { ...options, ignoresMongo: true }).catch(refusalOf);
  if (!(earlier instanceof UsageError) && earlier.newIds > 0) {
    // A copy needs new ids.
    if (isRefused && options.copy !== undefined) return earlier;
    const found = await countStored(client, earlier);
    if (found > 0 && (isRefused || found > (await countStored(client, usual))))
      return { ...earlier, notes: [...earlier.notes, NOTE] };
  }
  if (isRefused) throw usual;
  return usual;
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
