/**
 * Decides whether this server stamps values: only if all members understand stamps. That is
 * recorded, so that it also holds after a restart while a member is away. Older releases ignore the
 * record.
 *
 * @see SPEC.md R-18
 */
import { supports } from "@vclock/protocol/internal";
import type { Core } from "../../state/core.js";
import { Table, textKey } from "../../state/layout/keyspace.js";

const RECORD = "stamping";
const RECORD_KEY = textKey(Table.meta, RECORD);

/** Sets `core.isStamping`. @returns what to call when a member has connected */
export function followStampSupport(core: Core): (peer: string, listed: readonly string[]) => void {
  const { name, members, stamps = false } = core.config;
  const isRecorded = stamps && core.store.get(RECORD_KEY) !== undefined;
  const lacking = new Set(isRecorded ? [] : members.filter((each) => !stamps || each !== name));
  core.isStamping = lacking.size === 0;
  return (peer, listed) => {
    if (supports(listed, "stamps")) lacking.delete(peer);
    else if (members.includes(peer)) lacking.add(peer);
    if (core.isStamping === (lacking.size === 0)) return;
    core.isStamping = !core.isStamping;
    core.state.putRaw(RECORD, RECORD_KEY, core.isStamping ? Uint8Array.of(1) : undefined);
    if (!core.isStamping) core.outbox.note("warn", "peer is too old for stamped values", { peer });
  };
}
