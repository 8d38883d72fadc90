import type { VersionVector } from "@vclock/clock";
import {
  type ChangedKey,
  needsFullRequest,
  type Participation,
  type ReadReply,
  type ReadRequest,
  type Version,
} from "@vclock/protocol";
import { replyTooLarge } from "@vclock/protocol/internal";
import { assert } from "../../assert.js";
import { bytesOfValues } from "../../state/container.js";
import type { Core } from "../../state/core.js";
import { readPage } from "./listing.js";
import { shown } from "./shown.js";

/** The keys of one read have more bytes than `replyBytesMax`. */
export class ReplyTooLargeError extends Error {}

/**
 * The reply to a read, from what is on disk.
 *
 * @param clock the durable clock, as clients see it
 * @throws StoreReadError, StoreDamagedError, ReplyTooLargeError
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
  if (page !== undefined) return { ...base, ...readPage(core, key, page, show) };
  const { replyBytesMax } = core.tuning;
  let bytes = bytesOfValues(versions);
  const more = others.map((name) => {
    const other = show(name);
    bytes += bytesOfValues(other.versions);
    if (bytes > replyBytesMax) throw new ReplyTooLargeError(replyTooLarge(replyBytesMax));
    return other;
  });
  // Spelt out, because spreading takes several times as long.
  return {
    type,
    id,
    versions,
    clock,
    server,
    answered,
    unreachable,
    others: more,
    after: undefined,
  };
}
