import type { VersionVector } from "@vclock/clock";
import {
  type ChangedKey,
  needsFullRequest,
  type Participation,
  type ReadReply,
  type ReadRequest,
  ValueTag,
  type Version,
} from "@vclock/protocol";
import { replyTooLarge, sliced } from "@vclock/protocol/internal";
import { assert } from "../../assert.js";
import { bytesOfValues } from "../../state/container.js";
import type { Core } from "../../state/core.js";
import { readPage } from "./listing.js";
import { pageBytes, shown } from "./shown.js";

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
  const { key, id, others = [], unmerged, page, slice } = request;
  const versionsOf = (name: string): readonly Version[] =>
    shown(core, name, core.state.durableContainer(name), unmerged);
  const whole = page === undefined ? versionsOf(key) : [];
  const versions = slice === undefined ? whole : sliced(whole, slice);
  for (const { dot } of versions)
    assert(
      clock.covers(dot),
      () => "a read shows a version that its context does not cover (SPEC.md I-3)",
    );
  const base = { type, id, versions, clock, server, answered, unreachable } as const;
  if (!needsFullRequest(request)) return base;
  const show = (name: string): ChangedKey => ({ key: name, versions: versionsOf(name) });
  if (page !== undefined) {
    const { others: found, after } = readPage(core, key, page, show);
    return { ...base, others: request.keysOnly ? found?.map(withoutValues) : found, after };
  }
  const more = others.length === 0 ? [] : readOthers(core, others, bytesOfValues(versions), show);
  // The fields are listed, because an object spread takes several times as long.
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

function withoutValues({ key, versions }: ChangedKey): ChangedKey {
  const value = { tag: ValueTag.bytes, bytes: new Uint8Array(0) };
  return { key, versions: versions.map((version) => ({ ...version, value })) };
}

/**
 * Reads each key once, however often the request names it: merging its siblings can take long.
 * @throws ReplyTooLargeError
 */
function readOthers(
  core: Core,
  keys: readonly string[],
  firstBytes: number,
  show: (key: string) => ChangedKey,
): readonly ChangedKey[] {
  const { replyBytesMax } = core.tuning;
  const found = new Map<string, ChangedKey>();
  let bytes = firstBytes;
  return keys.map((key) => {
    const known = found.get(key);
    const entry = known ?? show(key);
    found.set(key, entry);
    bytes += known ? bytesOfValues(known.versions) : pageBytes(core, key, entry.versions);
    if (bytes > replyBytesMax) throw new ReplyTooLargeError(replyTooLarge(replyBytesMax));
    return entry;
  });
}
