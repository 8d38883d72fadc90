import type { VersionVector } from "@vclock/clock";
import {
  type ChangedKey,
  needsFullRequest,
  type Participation,
  type ReadReply,
  type ReadRequest,
  type Version,
} from "@vclock/protocol";
import { assert } from "../../assert.js";
import type { Core } from "../../state/core.js";
import { pageOf } from "./page.js";
import { shown } from "./shown.js";

/**
 * The reply to a read, from what is on disk.
 *
 * @param clock the durable clock, as clients see it
 * @throws StoreReadError, StoreDamagedError
 */
export function readReply(
  core: Core,
  request: ReadRequest,
  clock: VersionVector,
  { server, answered, unreachable }: Participation,
): ReadReply {
  const type = "readReply";
  const { key, id, others = [], unmerged, page } = request;
  const versionsOf = (name: string): readonly Version[] =>
    shown(core, name, core.state.durableContainer(name), unmerged);
  const versions = page === undefined ? versionsOf(key) : [];
  for (const { dot } of versions)
    assert(
      clock.covers(dot),
      () => "a read shows a version that its context does not cover (SPEC.md I-3)",
    );
  const base = { type, id, versions, clock, server, answered, unreachable } as const;
  if (!needsFullRequest(request)) return base;
  // A request can name a key many times, and merging its siblings can take long.
  const found = new Map<string, ChangedKey>();
  const show = (name: string): ChangedKey => {
    const entry = found.get(name) ?? { key: name, versions: versionsOf(name) };
    found.set(name, entry);
    return entry;
  };
  if (page !== undefined) return { ...base, ...pageOf(core, key, page, show) };
  // Spelt out, because spreading takes several times as long.
  const [after, more] = [undefined, others.map(show)];
  return { type, id, versions, clock, server, answered, unreachable, others: more, after };
}
