/** Reads a table as `vc import --records` does, without a server. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";

import { type TableOptions, tableOptionsOf } from "../../src/import/tables/options.js";
import { type Plan, planFile } from "../../src/import/tables/plan.js";
import { readTableFile } from "../../src/import/tables/table-file.js";

export type Flags = Parameters<typeof tableOptionsOf>[0];

export async function plan(file: string | Buffer, flags: Flags = {}): Promise<Plan> {
  const options = tableOptionsOf({ records: "t/", ...flags }) as TableOptions;
  const chunks = Readable.from([Buffer.from(file)]);
  return planFile(await readTableFile(chunks, new AbortController().signal), options);
}

export async function records(
  file: string | Buffer,
  flags?: Flags,
): Promise<Record<string, unknown>[]> {
  const all = [];
  for (const collection of (await plan(file, flags)).collections) {
    for await (const { id, fields } of collection.records())
      all.push(Object.fromEntries([["id", id], ...fields]));
  }
  return all;
}

export function sample(name: string): Buffer {
  return readFileSync(join(import.meta.dirname, "../../testdata/records", name));
}
