/** The prefixes whose files the device keeps for use offline. @see SPEC.md D-16 */
import { isWithin } from "@vclock/protocol/internal";
import { InvalidKeyError, InvalidOptionError } from "@vclock/sdk";
import { listUnrevokedPrefixes, type Meta } from "../meta.js";
import type { StateChanges } from "../state.js";

const KEPT_MAX = 256;

/** Leaves out those whose data has left the device, as when Bob is removed from a space. */
export function listKept(meta: Meta): string[] {
  return (meta.filesKept ?? []).filter((prefix) => hasData(meta, prefix));
}

/** @throws {InvalidKeyError | InvalidOptionError} */
export function keep(delta: StateChanges, prefix: string): void {
  const kept = listKept(delta.meta);
  if (kept.includes(prefix)) return;
  if (!hasData(delta.meta, prefix)) {
    const hint = "Pass the prefix of the records that have the references, such as space.prefix.";
    throw new InvalidKeyError(`The copy does not sync ${JSON.stringify(prefix)}`, { hint });
  }
  if (kept.length >= KEPT_MAX) {
    const hint = "Call unkeep for those that the user no longer needs.";
    throw new InvalidOptionError(`A copy keeps the files of at most ${KEPT_MAX} prefixes`, {
      hint,
    });
  }
  delta.setMeta({ filesKept: [...kept, prefix] });
}

/** Also forgets those that `listKept` leaves out, so that they do not return with their data. */
export function unkeep(delta: StateChanges, prefix?: string): void {
  const kept = listKept(delta.meta).filter((each) => each !== prefix);
  if (kept.length < (delta.meta.filesKept?.length ?? 0)) delta.setMeta({ filesKept: kept });
}

function hasData(meta: Meta, prefix: string): boolean {
  return isWithin(listUnrevokedPrefixes(meta), prefix);
}
