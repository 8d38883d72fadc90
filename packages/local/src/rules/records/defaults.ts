/**
 * An upsert stores the schema's defaults, although the servers may already have the record. Ann's
 * new phone must not put the default theme beside the one that she chose last year. Its old date is
 * not enough, because servers date a value back by 90 days at most. So a default waits for a pull,
 * and is dropped if that brings a value for its key.
 *
 * @see SPEC.md C-8
 */
import { DEFAULT_WRITTEN_AT_MS } from "@vclock/protocol/internal";
import type { Change, StateChanges } from "../../device/state.js";
import { NO_EFFECT } from "./write-back.js";

export function isDefault({ writeBack, atMs, value }: Change): boolean {
  return writeBack !== undefined && atMs === DEFAULT_WRITTEN_AT_MS && value !== undefined;
}

export function dropDefaultsAfterPull(delta: StateChanges): void {
  for (const { versions, changes } of delta.rows.values()) {
    for (const change of changes)
      if (versions.length > 0 && change.push === undefined && isDefault(change))
        delta.setChange(change, NO_EFFECT);
  }
}
