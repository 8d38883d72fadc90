/** Finds out with one request for each batch which rows are new records. */
import { headKey } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";

import { repeated } from "../../keys/bulk-writes.js";
import type { PlannedRecord } from "./plan.js";

const BATCH_RECORDS = 100;

export interface Row extends PlannedRecord {
  readonly hasHead: boolean;
}

export async function* withHeads(
  client: Client,
  prefix: string,
  records: AsyncIterable<PlannedRecord>,
): AsyncGenerator<Row, void> {
  for await (const batch of inBatches(records)) {
    const heads = batch.map(({ id }) => headKey(prefix, id));
    const reads = await repeated(() => client.readMany(heads));
    for (const [at, row] of batch.entries())
      yield { ...row, hasHead: reads[at]?.type !== "absent" };
  }
}

async function* inBatches<T>(items: AsyncIterable<T>): AsyncGenerator<T[], void> {
  const batch: T[] = [];
  for await (const item of items) if (batch.push(item) === BATCH_RECORDS) yield batch.splice(0);
  if (batch.length > 0) yield batch;
}
