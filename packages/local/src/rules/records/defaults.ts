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
import { withRealDots } from "../../device/view.js";

export function isDefault({ writeBack, atMs, value }: Change): boolean {
  return writeBack !== undefined && atMs === DEFAULT_WRITTEN_AT_MS && value !== undefined;
}

/** Looks at all defaults, because the value may have come earlier, as before a guest signed in. */
export function dropDefaultsAfterPull(delta: StateChanges): void {
  for (const change of [...delta.unsent()].filter(isDefault)) {
    const row = delta.row(change.key);
    // The upsert may also stand for an earlier delete, so it still removes what it has replaced.
    const replaced = withRealDots(delta.meta, row, change);
    if (row.versions.some(({ dot }) => !replaced.covers(dot)))
      delta.setChange(change, { value: undefined });
  }
}
