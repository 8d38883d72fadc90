/** The fields of an entry beside its rows. */
import { VersionVector } from "@vclock/clock";
import { packValue } from "@vclock/protocol";
import { omitUndefined } from "@vclock/sdk/internal";
import { firstMeta, type Meta } from "../device/meta.js";
import { RULES } from "../rules/index.js";
import { outdatedError } from "./storage.js";

/**
 * Formats 1 and 2 have lists of rows where format 4 has lists of pages, and no field `pages`.
 * Format 3 packs parts of those lists. SPEC.md D-18 says what a later format must keep.
 */
export const FORMAT = 4;

export interface Head {
  /**
   * The position of the storage's first entry. It is random, so a storage that was evicted and
   * recreated has a different one.
   */
  readonly origin: number;
  readonly position: number;
  readonly meta: Meta;
}

export interface StoredHead extends Head {
  readonly format: number;
}

/** @param before the meta that is stored before the entry. Arrays that it has are left out. */
export function encodeHead({ origin, position, meta }: Head, before: Meta | undefined): Uint8Array {
  const isNew = ([name]: [string, unknown]): boolean => {
    const field = meta[name as keyof Meta];
    return !Array.isArray(field) || field !== before?.[name as keyof Meta];
  };
  const fields = Object.entries(withClocks(meta, (clock) => clock.toBytes()));
  const own = Object.fromEntries(fields.filter(isNew));
  return packValue(omitUndefined({ format: FORMAT, origin, position, meta: own }));
}

/** @throws {StoreFailedError} with the detail `outdated` */
export function checkFormat({ format }: Partial<StoredHead>): void {
  if (typeof format === "number" && format > FORMAT) throw outdatedError(`format ${format}`);
}

export function decodeHead({ format, origin, position, meta }: StoredHead, before: Meta): Head {
  const own = withClocks(meta, (clock) => VersionVector.fromBytes(clock as never));
  const arrays = Object.entries(before).filter(([, field]) => Array.isArray(field));
  const kept = Object.fromEntries(arrays) as Partial<Meta>;
  return { origin, position, meta: format === 1 ? fromFormat1(own) : { ...kept, ...own } };
}

/** Stands in for a head that is lost. */
export function headAfter({ origin, position, meta }: Head): Head {
  return { origin, position: position + 1, meta };
}

/** `open` of `device/lifecycle.ts` completes what depends on the rows. */
function fromFormat1({
  prefixes = [],
  ...meta
}: Meta & { readonly prefixes?: readonly string[] }): Meta {
  const opened = prefixes.map((prefix) => ({ prefix, atMs: 0 }));
  const first = firstMeta("", RULES.firstMeta);
  return { ...first, ...meta, serial: Math.max(meta.serial, 1), seen: meta.clock, opened };
}

/** Converts the clocks that a meta has. */
function withClocks(meta: Meta, convert: (clock: VersionVector) => unknown): Meta {
  const converted: Record<string, unknown> = { ...meta };
  for (const name of ["clock", "seen", "confirmed", "adopted"] as const)
    if (name in meta) converted[name] = convert(meta[name]);
  if ("forks" in meta)
    converted["forks"] = meta.forks.map((each) => ({ ...each, safe: convert(each.safe) }));
  return converted as never;
}
