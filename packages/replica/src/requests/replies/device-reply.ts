/**
 * What a reply with changes has in addition for a device.
 *
 * @see SPEC.md
 */
import type { Dot } from "@vclock/clock";
import type { ChangedKey, ChangesReply, ChangesRequest, Device } from "@vclock/protocol";
import { abridged, isReceiptKey, receiptPrefix, receiptsOf } from "@vclock/protocol/internal";
import { type Core, slowestWallMs } from "../../state/core.js";
import { prefixRange, Table, textOfKey } from "../../state/layout/keyspace.js";
import { soundRange } from "../../state/salvage.js";
import { ruleFor } from "../../values/merge-rules.js";
import { shown, unhidden } from "./shown.js";

/**
 * @param reply its changes include the keys of the device's receipts
 * @param more the `digest` is that of the page's versions which are not among the changes
 */
export function deviceReply(
  core: Core,
  request: ChangesRequest,
  { writer }: Device,
  reply: ChangesReply,
  more: Pick<ChangesReply, "gaps" | "digest">,
): ChangesReply {
  const changes: ChangedKey[] = [];
  const changedReceipts: ChangedKey[] = [];
  for (const each of reply.changes) (isReceiptKey(each.key) ? changedReceipts : changes).push(each);
  const ofReceipts = request.wantsReceipts === true ? allReceipts(core, writer) : changedReceipts;
  // A digest has no parts of merged values.
  const merged = request.wantsDigest === true ? [] : mergedDots(core, changes);
  const { node, ids } = core.state.identity;
  const { type, id, next, clock, floor, server, unmerged } = reply;
  // The fields are listed, because adding some to a spread object is slow.
  return abridged(request, {
    type,
    id,
    changes,
    next,
    clock,
    floor,
    gaps: more.gaps,
    digest: request.wantsDigest === true ? more.digest : undefined,
    server,
    unmerged,
    receipts: ofReceipts.flatMap(({ versions }) => receiptsOf(versions)),
    timeMs: Math.max(0, Math.floor(slowestWallMs(core))),
    nodes: request.since === undefined ? [...new Set([node, ...ids.values()])] : undefined,
    merged: merged.length > 0 ? merged : undefined,
  });
}

/** For each key that shows fewer versions than it has, the dots of all. */
function mergedDots(core: Core, changes: readonly ChangedKey[]): [key: string, dots: Dot[]][] {
  const mergeRules = core.config.mergeRules ?? {};
  const merged: [string, Dot[]][] = [];
  for (const { key, versions } of changes) {
    const hasRule = ruleFor(mergeRules, key) !== undefined;
    if (!hasRule && !versions.some((version) => "nodes" in version)) continue;
    const container = core.state.durableContainer(key);
    const stored = container.length > versions.length ? unhidden(core, container) : [];
    if (stored.length > versions.length) merged.push([key, stored.map(({ dot }) => dot)]);
  }
  return merged;
}

/** A writer has one key in a cluster, and at most one for each part in a site. */
function allReceipts(core: Core, writer: string): ChangedKey[] {
  const range = prefixRange(Table.containers, receiptPrefix(writer), undefined);
  return Array.from(soundRange(core.store, range), ([storeKey]) => {
    const key = textOfKey(storeKey);
    return { key, versions: shown(core, key, core.state.durableContainer(key), true) };
  });
}
