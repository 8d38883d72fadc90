/**
 * Makes one reply for all devices that follow the same changed keys. It holds the replies of one
 * step.
 *
 * @see SPEC.md R-24
 */
import type { VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { isComplete, isReceiptKey, isWithin, stubOf } from "@vclock/protocol/internal";
import { bytesOfValues } from "../../state/container.js";
import type { RecentChanges } from "./recent-changes.js";

/** Longer replies are made for each device, so that they count towards the limits of a step. */
const BYTES_MAX = 16 * 1024;
/** At least what a version takes beside its key and value. */
const VERSION_BYTES = 64;

interface Shared {
  readonly reply: ChangesReply;
  readonly bytes: number;
}

interface Changed {
  readonly key: string;
  readonly isReceipt: boolean;
  /** Its place among the changed keys, as a part of a reply's name. */
  readonly place: string;
}

/** The keys that have changed beyond one clock, and the replies with some of them. */
interface Beyond {
  readonly keys: readonly Changed[];
  /** By the places of their keys in `keys`. */
  readonly replies: Map<string, Shared>;
}

export class SharedReplies {
  readonly #recent: RecentChanges;
  /** `undefined` if not all keys are in memory. */
  readonly #beyond = new Map<VersionVector, Beyond | undefined>();
  #compared = 0;

  constructor(recent: RecentChanges) {
    this.#recent = recent;
  }

  /** How many keys it has compared with the prefixes of requests in this step. */
  get compared(): number {
    return this.#compared;
  }

  clear(): void {
    this.#compared = 0;
    if (this.#beyond.size > 0) this.#beyond.clear();
  }

  /**
   * The reply to a request, if one with the same keys was made in this step. Otherwise makes it.
   *
   * @param prefixes those of the request, and then that of its device's receipts
   * @param make returns `undefined` if the request goes on waiting
   */
  replyTo(
    request: ChangesRequest,
    prefixes: readonly string[],
    { since, clock }: { readonly since: VersionVector; readonly clock: VersionVector },
    make: () => ChangesReply | undefined,
  ): ChangesReply | undefined {
    const beyond = isPlain(request) ? this.#keysBeyond(since, clock) : undefined;
    this.#compared += beyond?.keys.length ?? 0;
    const places = beyond && placesIn(beyond, prefixes);
    if (beyond === undefined || !places) return make();
    const known = beyond.replies.get(places);
    if (known !== undefined && fits(request, known)) return { ...known.reply, id: request.id };
    const reply = make();
    if (reply === undefined || !isComplete(reply) || hasStubs(reply)) return reply;
    const shared = { reply, bytes: bytesOf(reply) };
    if (fits(request, shared)) beyond.replies.set(places, shared);
    return reply;
  }

  #keysBeyond(since: VersionVector, clock: VersionVector): Beyond | undefined {
    if (!this.#beyond.has(since)) this.#beyond.set(since, this.#find(since, clock));
    return this.#beyond.get(since);
  }

  #find(since: VersionVector, clock: VersionVector): Beyond | undefined {
    const keys = new Set<string>();
    for (const [node, until] of clock) {
      const after = since.get(node);
      const entries = after < until ? this.#recent.between(node, after, until) : [];
      if (entries === undefined) return undefined;
      for (const { key } of entries) keys.add(key);
    }
    const marked = Array.from(keys, (key, at) => ({
      key,
      isReceipt: isReceiptKey(key),
      place: `${at} `,
    }));
    return { keys: marked, replies: new Map() };
  }
}

/** Whether a request is a device's, and asks for nothing but the changes. */
function isPlain({ device, unmerged, known, wantsDigest, wantsReceipts }: ChangesRequest): boolean {
  const isSpecial = known !== undefined || wantsDigest === true || wantsReceipts === true;
  return device !== undefined && unmerged === false && !isSpecial;
}

/** Which of the keys a device follows. `undefined` if it has a receipt among them. */
function placesIn({ keys }: Beyond, prefixes: readonly string[]): string | undefined {
  const ofReceipts = prefixes.at(-1) as string;
  let places = "";
  for (const { key, isReceipt, place } of keys) {
    if (isReceipt && key.startsWith(ofReceipts)) return undefined;
    if (!isReceipt && isWithin(prefixes, key)) places += place;
  }
  return places;
}

function fits({ limit, bytesMax = Infinity }: ChangesRequest, { reply, bytes }: Shared): boolean {
  return reply.changes.length <= limit && bytes <= Math.min(bytesMax, BYTES_MAX);
}

/** Another device may have room for the values. */
function hasStubs({ changes }: ChangesReply): boolean {
  return changes.some(({ versions }) => versions.some(({ value }) => stubOf(value) !== undefined));
}

function bytesOf({ changes }: ChangesReply): number {
  let bytes = 0;
  for (const { key, versions } of changes)
    bytes += key.length + versions.length * VERSION_BYTES + bytesOfValues(versions);
  return bytes;
}
