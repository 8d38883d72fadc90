/** Each breaks one rule of the outbox at the quota. The simulation must find them all. */
import { CausalContext } from "@vclock/clock";
import { NetEffect } from "../../../src/device/outbox/net-effect.js";
import { type Change, StateChanges } from "../../../src/device/state.js";
import { type Canary, patch } from "../canaries.js";

/** Gives each change that a step stores other fields. */
function storing(fields: (change: Change) => Partial<Change>): Canary {
  return patch(
    StateChanges,
    "setRow",
    (setRow) =>
      function (key, row) {
        const changes = row.changes?.map((change: Change) => ({ ...change, ...fields(change) }));
        setRow.call(this, key, { ...row, changes });
      },
  );
}

/** The fault, and the check that finds it. */
export const QUOTA_CANARIES: readonly (readonly [string, string, Canary])[] = [
  [
    "waiting changes do not merge",
    "stuck",
    patch(NetEffect, "supports", () => (group) => group.buildsOn.size === 0),
  ],
  [
    "a change passes one that it replaces",
    "net effect",
    patch(NetEffect, "supports", () => () => true),
  ],
  [
    "a merged push lacks a key",
    "atomic",
    patch(
      NetEffect,
      "mergers",
      (mergers) =>
        function () {
          return mergers.call(this).slice(-2);
        },
    ),
  ],
  [
    "a merged push has no contexts",
    "net effect|stuck",
    storing(({ merged }) => (merged ? { context: CausalContext.empty } : {})),
  ],
  ["a replaced change leaves no trace", "outcome", storing(() => ({ replaces: [] }))],
  [
    "a discarded change leaves no trace",
    "outcome",
    patch(
      StateChanges,
      "setMeta",
      (setMeta) =>
        function (fields) {
          setMeta.call(this, { ...fields, discarded: [] });
        },
    ),
  ],
];
