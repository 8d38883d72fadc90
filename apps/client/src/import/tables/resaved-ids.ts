/**
 * Finds the records whose ids a spreadsheet has changed. Without that, the row of the record `007`
 * would become a second record, with the id `7`.
 */
import { mayBeHead, recordsPrefix } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { count, list } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import { withHeads } from "./heads.js";
import { isNumber, numberOf } from "./numbers.js";
import type { PlannedCollection, PlannedRecord } from "./plan.js";
import { AS_THEY_ARE, isResavedAs, isRounded } from "./resaved.js";
import { quoted, RowChecks } from "./table.js";

const FRAGILE_IDS_MAX = 1_500_000;
/** A spreadsheet saves such an id as it is. */
const SHORT_INTEGER = /^(?:0|[1-9]\d{0,10})$/;
/** On each side of a number. Two matches are enough to know that an id is ambiguous. */
const NEIGHBOURS_MAX = 4;

/** A stored id that a spreadsheet may change. */
interface FragileId {
  readonly id: string;
  readonly number: number;
}

/**
 * Call it before the first write.
 *
 * @param isMatching whether a row gets the stored id that it seems to mean
 * @returns the records of the table
 * @throws UsageError for a row that would become a second record
 */
export async function withStoredIds(
  client: Client,
  planned: PlannedCollection,
  isMatching: boolean,
  signal: AbortSignal,
): Promise<AsyncIterable<PlannedRecord>> {
  if (!planned.hasNumericIds) return planned.records();
  const checks = new RowChecks();
  const idsByLine = new Map<number, string>();
  const taken = new Set<string>();
  let fragile: readonly FragileId[] | undefined;
  for await (const { line, id, hasHead } of withHeads(client, planned.prefix, numbered(planned))) {
    if (hasHead) continue;
    fragile ??= await fragileIds(client, planned, signal);
    if (fragile.length === 0 && !isMatching) break;
    const candidates = nearest(fragile, numberOf(id)).filter((each) => isResavedAs(each, id));
    const stored = checks.attempt(line, () => chosenId(id, candidates, isMatching, taken));
    if (stored !== undefined) idsByLine.set(line, stored);
  }
  checks.end();
  return withIds(planned, idsByLine);
}

/** @returns `undefined` for a new record @throws UsageError */
function chosenId(
  id: string,
  candidates: readonly string[],
  isMatching: boolean,
  taken: Set<string>,
): string | undefined {
  const [stored, other] = candidates;
  if (stored === undefined && !isRounded(id)) return undefined;
  const hint = ["Open the original file again, and choose text for this column.", AS_THEY_ARE];
  if (stored === undefined) throw new UsageError(`no record fits the id ${quoted(id)}`, hint);
  if (other !== undefined) {
    const both = list([stored, other].map(quoted));
    throw new UsageError(`a spreadsheet saves both ${both} as the id ${quoted(id)}`, hint);
  }
  if (taken.has(stored)) throw new UsageError(`another row fits the id ${quoted(stored)}`, hint);
  taken.add(stored);
  if (isMatching) return stored;
  throw new UsageError(
    `a spreadsheet seems to have changed the id ${quoted(stored)} to ${quoted(id)}`,
    ["To update the existing record, add:  --resaved", AS_THEY_ARE],
  );
}

/** The fragile ids of the collection that no row has, in the order of their numbers. */
async function fragileIds(
  client: Client,
  planned: PlannedCollection,
  signal: AbortSignal,
): Promise<FragileId[]> {
  const start = recordsPrefix(planned.prefix);
  const ids = new Set<string>();
  for await (const { key } of client.keys(start, { signal })) {
    const id = key.slice(start.length, -1);
    if (mayBeHead(key) && !SHORT_INTEGER.test(id) && isNumber(id)) ids.add(id);
    if (ids.size <= FRAGILE_IDS_MAX) continue;
    const amount = count(FRAGILE_IDS_MAX, "id");
    const message = `The collection has more than ${amount} that a spreadsheet could have changed.`;
    throw new UsageError(message, AS_THEY_ARE);
  }
  if (ids.size > 0) for await (const { id } of planned.records()) ids.delete(id);
  return Array.from(ids, (id) => ({ id, number: numberOf(id) })).sort(
    (a, b) => a.number - b.number,
  );
}

function nearest(sorted: readonly FragileId[], number: number): string[] {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] as FragileId).number < number) low = middle + 1;
    else high = middle;
  }
  return sorted.slice(Math.max(0, low - NEIGHBOURS_MAX), low + NEIGHBOURS_MAX).map(({ id }) => id);
}

async function* numbered({ records }: PlannedCollection): AsyncGenerator<PlannedRecord, void> {
  for await (const record of records()) if (!record.isNewId && isNumber(record.id)) yield record;
}

async function* withIds(
  { records }: PlannedCollection,
  idsByLine: ReadonlyMap<number, string>,
): AsyncGenerator<PlannedRecord, void> {
  for await (const record of records())
    yield { ...record, id: idsByLine.get(record.line) ?? record.id };
}
