/** Reads a table as `vc import --records` does, without a server. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";

import { type TableOptions, tableOptionsOf } from "../../src/import/tables/options.js";
import { type Plan, planImport } from "../../src/import/tables/plan.js";

export type Flags = Parameters<typeof tableOptionsOf>[0];

export function plan(file: string | Buffer, flags: Flags = {}): Promise<Plan> {
  const options = tableOptionsOf({ records: "t/", ...flags }) as TableOptions;
  return planImport(Readable.from([Buffer.from(file)]), options);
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
