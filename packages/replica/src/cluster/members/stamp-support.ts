/**
 * Decides whether this server stamps values: only if all members understand stamps. That is recorded, so that it also holds after a restart
 * while a member is away. Older releases ignore the record.
 *
 * @see SPEC.md R-18
 */
import { supports } from "@vclock/protocol/internal";
import type { Core } from "../../state/core.js";
import { Table, textKey } from "../../state/layout/keyspace.js";

const RECORD = "stamping";
const RECORD_KEY = textKey(Table.meta, RECORD);

export class StampSupport {
  readonly #core: Core;
  /** The members that are not known to understand stamps. */
  readonly #lacking: Set<string>;

  constructor(core: Core) {
    const { name, members, stamps = false } = core.config;
    const isRecorded = stamps && core.store.get(RECORD_KEY) !== undefined;
    this.#core = core;
    this.#lacking = new Set(isRecorded ? [] : members);
    if (stamps) this.#lacking.delete(name);
    core.isStamping = this.#lacking.size === 0;
  }

  /** A member has connected. */
  met(peer: string, capabilities: readonly string[]): void {
    const core = this.#core;
    if (supports(capabilities, "stamps")) this.#lacking.delete(peer);
    else this.#lacking.add(peer);
    if (core.isStamping === (this.#lacking.size === 0)) return;
    core.isStamping = !core.isStamping;
    core.state.putRaw(RECORD, RECORD_KEY, core.isStamping ? Uint8Array.of(1) : undefined);
    if (!core.isStamping)
      core.outbox.note("warn", "peer is too old for stamped values: upgrade it", { peer });
  }
}
