/** Compares a backup with the servers, key by key. It changes nothing. */
import { headOfKey } from "@vclock/protocol/internal";
import type { Access } from "@vclock/sdk";
import { shellWord } from "@vclock/toolkit/text";

import { interrupted, UsageError } from "../cli/errors.js";
import { repeated } from "../keys/bulk-writes.js";
import { type Choices, decide, savedOf, type Step } from "./decide.js";
import { liveKeys, readAll } from "./live.js";
import type { Plan } from "./plan.js";
import type { Source } from "./source.js";
import type { Summary } from "./summary.js";
import { merged, type Unit, unitsOf } from "./units.js";
import { Withholder, type WithholdOptions } from "./withhold.js";

const BATCH_KEYS = 500;
const BATCH_CHARACTERS = 8 * 2 ** 20;

export interface CompareOptions extends Choices, WithholdOptions {
  /** Receives the number of keys so far. */
  readonly progress: (keys: number) => void;
}

/** Fills the plan and the summary. @throws CliError, or an error of the SDK */
export async function compare(
  client: Access,
  source: Source,
  { plan, summary }: { readonly plan: Plan; readonly summary: Summary },
  options: CompareOptions,
): Promise<void> {
  const { signal, progress } = options;
  const withholder = new Withholder(client, source.scope, options);
  const units = unitsOf(merged(source.keys(), liveKeys(client, source.scope, signal)));
  let done = 0;
  for await (const batch of batchesOf(units, source)) {
    const keys = batch.flatMap((unit) => unit.keys.map(({ key }) => key));
    const reads = await repeated(() => readAll(client, keys, signal));
    const steps: Step[] = [];
    for (const listed of batch) {
      const compared = listed.keys.map((each) => {
        return { ...each, live: reads.get(each.key)?.versions ?? [] };
      });
      const unit = { ...listed, keys: compared };
      const decision = decide(unit, options);
      const hasWrites = decision.keys.some(({ wanted }) => wanted !== undefined);
      const withheld = hasWrites ? await withholder.check(decision) : undefined;
      if (withheld !== undefined) summary.withhold(withheld);
      else await summary.add(unit, decision);
      if (hasWrites && withheld === undefined) steps.push(decision);
    }
    await plan.add(steps);
    done += keys.length;
    progress(done);
  }
  if (signal.aborted) throw interrupted();
}

async function* batchesOf(
  units: AsyncIterable<Unit>,
  { type, cutRecord }: Source,
): AsyncGenerator<readonly Unit[], void> {
  let batch: Unit[] = [];
  let keys = 0;
  let characters = 0;
  for await (const unit of units) {
    // An undo file says nothing about the rest.
    if (type === "undo" && unit.keys.every(({ saved }) => saved === undefined)) continue;
    if (cutRecord !== undefined && unit.kind === "key") checkWhole(unit, cutRecord);
    batch.push(unit);
    keys += unit.keys.length;
    for (const { value } of unit.keys.flatMap(savedOf)) characters += JSON.stringify(value).length;
    if (keys < BATCH_KEYS && characters < BATCH_CHARACTERS) continue;
    yield batch;
    batch = [];
    keys = 0;
    characters = 0;
  }
  if (batch.length > 0) yield batch;
}

/** A field that came back alone could lack its head, or not fit the record's layout. */
function checkWhole({ name, isSaved }: Unit, head: string): void {
  if (!isSaved || headOfKey(name) !== head) return;
  throw new UsageError(
    "PREFIX names a part of a record. Nothing was changed.",
    `Name the whole record:  ${shellWord(head)}`,
  );
}
