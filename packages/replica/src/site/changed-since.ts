import type { VersionVector } from "@vclock/clock";
import type { ReadReply, ReadRequest } from "@vclock/protocol";
import { compareBytes } from "../bytes/compare-bytes.js";
import { utf8 } from "../bytes/utf8.js";
import type { Core } from "../state/core.js";
import { changedBetween } from "../state/layout/index-entries.js";

/**
 * Whether anything that a reply shows may have changed since a clock. Called while no batch is in
 * flight: the store shows the durable cut.
 *
 * @param reply of a page: its end, and so the keys that it stands for
 * @throws StoreReadError
 */
export function hasChanged(
  core: Core,
  request: ReadRequest,
  reply: Pick<ReadReply, "after">,
  since: VersionVector,
): boolean {
  const { key, others = [], page } = request;
  const { state } = core;
  if (!since.dominates(state.forgotten.horizon)) return true;
  const keys = new Set([key, ...others]);
  const isAsked = (name: string): boolean =>
    page === undefined
      ? keys.has(name)
      : name.startsWith(key) && isAfter(name, page.after) && !isAfter(name, reply.after ?? name);
  for (const [node, until] of state.durable.clock) {
    for (let after = since.get(node); after < until;) {
      const entries = changedBetween(core, node, after, until);
      if (entries.some((entry) => isAsked(entry.key))) return true;
      after = entries.at(-1)?.dot.counter ?? until;
    }
  }
  return false;
}

/** Whether a key comes after another in listings. */
function isAfter(key: string, other: string | undefined): boolean {
  return other === undefined || compareBytes(utf8(key), utf8(other)) > 0;
}
