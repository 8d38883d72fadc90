/**
 * The format number of each kind of stored data. A store has the highest number of anything that
 * was ever written to it, so a release that would misread its data refuses it, and any other
 * release still opens it.
 *
 * A new kind of data gets the next number in {@link FORMATS}, and so does a new encoding that a
 * release would misread.
 */
import {
  CEILING_SUFFIX,
  DELETED,
  needsSpaceFormat,
  RECEIPTS_PREFIX,
  STAMPED,
  STEPPED_DOWN,
} from "@vclock/protocol/internal";
import { compareBytes } from "../../bytes/compare-bytes.js";
import { interpret, type Interpreted } from "../../values/stored-value.js";
import { Table, textKey, textOfKey } from "./keyspace.js";
import { viewCarried } from "./records.js";
import { plainTag } from "./single-version.js";

/**
 * The kinds of data that servers write only once all of them accept the format, and the operator
 * does not hold them at an older one (`format-limit.ts`).
 */
export const FORMATS = {
  batches: 3,
  stamps: 4,
  receipts: 5,
  spaceStates: 6,
  /** The same pairs in less room. The store chooses it, within the `formatLimit` of a batch. */
  compact: 7,
} as const;

export const TABLE_FORMATS: Readonly<Record<keyof typeof Table, number>> = {
  containers: 1,
  deletes: 1,
  meta: 1,
  stage: 1,
  stageDeletes: 1,
  versions: 1,
  expiries: 2,
  // Earlier releases ignore these, and their first write invalidates them (`Cut.firstIndex`).
  prefixHeads: 1,
  prefixVersions: 1,
  prefixDeletes: 1,
};

export const VALUE_FORMATS: Readonly<Record<Interpreted["type"], number>> = {
  value: 2,
  part: 2,
};

/**
 * The record of a worker's store whose logs have batches. A release that continued from this store
 * would skip them.
 */
export const BATCHES_KEY: Uint8Array = textKey(Table.meta, "batches");

/** The start of their keys, in UTF-8. A release without receipts would show them as keys. */
export const RECEIPTS: Uint8Array = textKey(Table.containers, RECEIPTS_PREFIX).subarray(1);

/**
 * A release without these keys would give the owner and the members their rights back, and would
 * let a ceiling go stale.
 */
const SPACE_KEY_ENDS = [`}/${STEPPED_DOWN}`, `}/${DELETED}`, CEILING_SUFFIX].map((end) =>
  textKey(Table.containers, end).subarray(1),
);

/** The newest format that this version reads and writes. */
export const FORMAT_MAX: number = Math.max(
  ...Object.values(TABLE_FORMATS),
  ...Object.values(VALUE_FORMATS),
  ...Object.values(FORMATS),
);

const formatOfTable = new Map<number | undefined, number>(
  Object.entries(TABLE_FORMATS).map(([name, format]) => [
    Table[name as keyof typeof Table],
    format,
  ]),
);

/**
 * The lowest format of a store that may hold this pair: 2 for counters and values with a TTL, 3 for
 * the record that a worker's logs have batches, 4 for stamped values, 5 for receipts, 6 for the
 * step-down, the deletion and the ceilings of a space, otherwise 1. Accepts any bytes.
 *
 * A durable store records the number before it writes the pair, and refuses to open with a number
 * above {@link FORMAT_MAX}.
 */
export function formatOf(key: Uint8Array, record: Uint8Array): number {
  const table = key[0];
  if (table === Table.meta && compareBytes(key, BATCHES_KEY) === 0) return FORMATS.batches;
  let format = formatOfTable.get(table) ?? 1;
  if (table !== Table.containers && table !== Table.stage) return format;
  if (RECEIPTS.every((byte, at) => byte === key[at + 1])) return FORMATS.receipts;
  if (hasSpaceFormat(key)) return FORMATS.spaceStates;
  const tag = plainTag(record);
  if (tag !== undefined) return tag >= STAMPED ? FORMATS.stamps : format;
  try {
    for (const { value } of viewCarried(record)) {
      if (value !== undefined && value.tag >= STAMPED) return FORMATS.stamps;
      const type = value && interpret(value)?.type;
      if (type !== undefined) format = Math.max(format, VALUE_FORMATS[type]);
    }
  } catch {
    // Not a container, in any format.
  }
  return format;
}

/** Decodes only the few keys that end like one. */
function hasSpaceFormat(key: Uint8Array): boolean {
  try {
    return SPACE_KEY_ENDS.some((end) => endsWith(key, end)) && needsSpaceFormat(textOfKey(key));
  } catch {
    // Not UTF-8.
    return false;
  }
}

function endsWith(key: Uint8Array, end: Uint8Array): boolean {
  const start = key.length - end.length;
  return end.every((byte, at) => byte === key[start + at]);
}
