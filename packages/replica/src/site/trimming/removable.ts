/** Which entries may leave a log. @see SPEC.md S-12 */
import type { NodeId, VersionVector } from "@vclock/clock";
import { hasPart } from "@vclock/protocol/internal";
import type { PartRange } from "../io.js";
import { sequenceOf } from "../sequence.js";

/** What holds entries in a log. */
export interface Holders {
  /** How many parts the site has. */
  readonly parts: number;
  /** All snapshots of the site. One without a clock may need every entry. */
  readonly snapshots: readonly (Omit<PartRange, "count"> & {
    readonly clock?: VersionVector | undefined;
  })[];
  /** How many snapshots each part needs. */
  readonly snapshotsMin: number;
  /** For each site that copies the log, the last entry that it is known to have. */
  readonly copied: readonly number[];
}

/** The last entry that may leave a log; 0 for none. */
export function removable(
  log: NodeId,
  { parts, snapshots, snapshotsMin, copied }: Holders,
): number {
  for (let part = 0; part < parts; part++) {
    const having = snapshots.filter((range) => hasPart(range, part));
    if (having.length < snapshotsMin) return 0;
  }
  return Math.min(...snapshots.map(({ clock }) => sequenceOf(clock?.get(log) ?? 0)), ...copied);
}
