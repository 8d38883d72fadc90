/**
 * Makes a state safe to use after parts of its storage were dropped as damaged.
 * @see SPEC.md D-17
 */
import { CausalContext } from "@vclock/clock";
import { isWithin } from "@vclock/protocol/internal";
import type { Pair } from "./key-order.js";
import type { Meta } from "./meta.js";
import { restored } from "./outbox/restore.js";
import { rejectWithDependents } from "./outbox/outcome.js";
import type { Rules } from "./rules.js";
import { type StateChanges, type Failure, groupsOf, isEdited, type Row } from "./state.js";
import { dotsOf } from "./view.js";

/** What may be missing. Each level includes the lower ones. Entries store these numbers. */
export const Loss = {
  nothing: 0,
  /** Versions, which the servers have too. */
  versions: 1,
  /** Steps of the sync, so that changes that had left the outbox can be back. */
  steps: 2,
  /** Changes, lost versions or jobs for files, which only this device had. */
  changes: 3,
  /** Changes of roles, on which later changes may rely. */
  members: 4,
} as const;
export type Loss = (typeof Loss)[keyof typeof Loss];

export interface Damage {
  readonly loss: Loss;
  /** The rows show the outcome of all pushes up to this number. */
  readonly push: number;
}

const INCOMPLETE: Failure = {
  code: "VC_STORE_FAILED",
  detail: "damaged",
  message: "The storage was damaged, and this change may depend on one that was lost",
};

export function worst(a: Loss, b: Loss): Loss {
  return a > b ? a : b;
}

/** What the device loses with these rows of a patch. */
export function classifyLoss(rows: readonly Pair<Row>[], rules: Rules): Loss {
  const edited = rows.filter(([, row]) => isEdited(row));
  if (edited.some(([key]) => rules.classifyKey(key).roleHolder !== undefined)) return Loss.members;
  return edited.length > 0 ? Loss.changes : Loss.steps;
}

/** @param meta the last one that the remaining rows certainly agree with */
export function addLoss(damage: Damage | undefined, loss: Loss, meta: Meta): Damage {
  const ended = meta.flight === undefined ? meta.push : meta.push - 1;
  return {
    loss: worst(damage?.loss ?? Loss.nothing, loss),
    push: Math.min(damage?.push ?? Infinity, loss >= Loss.steps ? ended : Infinity),
  };
}

export function recover(delta: StateChanges, { loss, push }: Damage): void {
  narrowContexts(delta);
  // Without copied prefixes, contexts cover only what is shown, and the next pull compares all.
  delta.setMeta({ copied: [], cuts: delta.meta.cuts + 1, syncedAtMs: undefined });
  if (loss >= Loss.steps) {
    // The push in flight may lack changes, so it cannot be repeated. But it may still arrive.
    for (const change of delta.sent())
      if (change.amount !== undefined) delta.setChange(change, { isRetry: true });
    // The receipt of any later push now makes the device check its changes, as in D-11.
    const serial = lastSerial(delta);
    delta.setMeta({ push: Math.min(push, delta.meta.push), flight: undefined, serial });
  }
  restored(delta);
  const incomplete = [...groupsOf(delta.unsent())].filter((each) => each.length < each[0].group[1]);
  rejectWithDependents(delta, incomplete, INCOMPLETE);
  if (loss >= Loss.members) delta.rules.afterDamage(delta, INCOMPLETE);
}

/**
 * A damaged copy cannot tell whether the servers were rolled back, and have issued dots again
 * (D-10). So its waiting changes keep only the dots of the versions that they were made over.
 */
function narrowContexts(delta: StateChanges): void {
  const { copied, node } = delta.meta;
  for (const change of delta.list("changes")) {
    const { key, context } = change;
    if (!isWithin(copied, key)) continue;
    const shown = delta.row(key).versions.flatMap(dotsOf);
    const dots = [...context.dots, ...shown.filter((dot) => context.covers(dot))];
    const local = context.cut.filter((each) => each === node);
    delta.setChange(change, { context: CausalContext.of(local, dots) });
  }
}

/** The meta may be older than the rows. */
function lastSerial(delta: StateChanges): number {
  let last = delta.meta.serial;
  for (const key of delta.editedKeys()) {
    const { changes, rejected, lost } = delta.row(key);
    for (const { serial } of [...changes, ...rejected, ...lost]) last = Math.max(last, serial);
  }
  return last;
}
