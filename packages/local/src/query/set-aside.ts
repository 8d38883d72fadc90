/** Pending and rejected changes and lost versions, as the app gets them. */
import type { Dot } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { decodeVersion } from "@vclock/sdk";
import type { LostVersion, PendingChange, RejectedChange } from "../api.js";
import { localDot, type Meta } from "../device/meta.js";
import type { Change, StateChanges, Failure, Rejected } from "../device/state.js";
import { listLost } from "../rules/lost.js";

export function rejectedChange(meta: Meta, change: Rejected): RejectedChange {
  return { ...pendingChange(meta, change), error: change.error };
}

/** @param hold why its space is held */
export function pendingChange(meta: Meta, change: Change, hold?: Failure): PendingChange {
  const { serial: id, key, amount, value, atMs, receipt, quotaError } = change;
  const error = receipt === undefined ? (hold ?? quotaError) : undefined;
  const common = { id, key, writtenAt: new Date(atMs), error };
  if (amount !== undefined) return { type: "increment", value: amount, ...common };
  if (value === undefined) return { type: "delete", value, ...common };
  return { type: "update", value: decoded(localDot(meta, change), value), ...common };
}

export function lostVersions(delta: StateChanges): LostVersion[] {
  return listLost(delta).map(({ serial: id, key, version, isOwn }) => {
    const { dot, value, writtenAtMs, user } = version;
    const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
    return { id, key, value: decoded(dot, value), writtenAt, user, isOwn };
  });
}

function decoded(dot: Dot, { tag, bytes }: Value): unknown {
  // The app may change the bytes that it gets.
  const version = decodeVersion({ dot, value: { tag, bytes: new Uint8Array(bytes) } });
  return version.type === "value" ? version.value : version.raw;
}
