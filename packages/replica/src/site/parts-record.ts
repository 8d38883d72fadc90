/** The record that says what a worker's store holds. */
import type { VersionVector } from "@vclock/clock";
import { pack } from "@vclock/protocol";
import { hasPart, hasSamePatterns } from "@vclock/protocol/internal";
import { InvalidConfigError } from "../errors.js";
import { BATCHES_KEY } from "../state/layout/format.js";
import { BOOTSTRAP_MARK, Table, textKey } from "../state/layout/keyspace.js";
import { clockFromPlain, count, flat, FORMAT, list, read } from "../state/layout/records.js";
import type { State } from "../state/state.js";
import type { Store } from "../store.js";
import type { PartRange } from "./io.js";

export const PARTS_RECORD = "parts";
export const PARTS_KEY: Uint8Array = textKey(Table.meta, PARTS_RECORD);

/** Is on disk until a store is filled completely. */
export const FILLING_KEY: Uint8Array = textKey(Table.meta, BOOTSTRAP_MARK);

/** Records that a log has batches, which raises the format of the store (SPEC.md S-10). */
export function recordBatches(state: State): void {
  state.putRaw("batches", BATCHES_KEY, pack([FORMAT]));
}

/** Parts whose content comes from a copy, and its clock. */
export interface CopiedParts {
  readonly first: number;
  readonly last: number;
  readonly clock: VersionVector;
}

export interface StoredParts {
  readonly range: PartRange;
  /** Parts that are ahead of the store's clock. */
  readonly ahead: readonly CopiedParts[];
}

export function encodeParts({ range, ahead }: StoredParts): Uint8Array {
  const copied = ahead.map(({ first, last, clock }) => [first, last, flat(clock)]);
  const { first, last, patterns = [] } = range;
  if (patterns.length === 0) return pack([FORMAT, range.count, first, last, copied]);
  // Earlier releases would look for the keys in other parts. They refuse a store with 0 parts.
  return pack([FORMAT, 0, first, last, copied, range.count, [...patterns]]);
}

/** @throws InvalidConfigError if a store has divided its keys by other patterns than the site */
export function checkPatterns(stored: PartRange, site: PartRange): void {
  if (hasSamePatterns(stored, site)) return;
  const describe = ({ patterns }: PartRange): string => patterns?.join(" ") || "none";
  throw new InvalidConfigError(
    `parts: the data is of a site with other patterns (${describe(stored)}) than this one (${describe(site)}): start with an empty store`,
  );
}

/**
 * @returns `undefined` for a store that is empty, or was not filled completely.
 * @throws StoreReadError, StoreDamagedError
 */
export function readParts(store: Pick<Store, "get">): StoredParts | undefined {
  const bytes = store.get(PARTS_KEY);
  if (bytes === undefined || store.get(FILLING_KEY) !== undefined) return undefined;
  const [, parts, first, last, ahead, partsWithPatterns, patterns] = list(read(bytes));
  return {
    range: {
      count: count(partsWithPatterns ?? parts),
      first: count(first),
      last: count(last),
      ...(patterns !== undefined && { patterns: list(patterns).map(String) }),
    },
    ahead: list(ahead).map((copied) => {
      const [from, to, clock] = list(copied);
      return { first: count(from), last: count(to), clock: clockFromPlain(clock) };
    }),
  };
}

/** The clock of a part that is ahead of the store's. */
export function clockOf(
  { ahead }: Pick<StoredParts, "ahead">,
  part: number,
): VersionVector | undefined {
  return ahead.find((range) => hasPart(range, part))?.clock;
}
