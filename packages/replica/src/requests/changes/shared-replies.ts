/**
 * Makes one reply for all devices that follow the same changed keys. It holds the replies of one
 * step.
 *
 * @see SPEC.md R-24
 */
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { isComplete, stubOf } from "@vclock/protocol/internal";
import { bytesOfValues } from "../../state/container.js";
import type { Watch } from "./watches.js";

/** Longer replies are made for each device, so that they count towards the limits of a step. */
const BYTES_MAX = 16 * 1024;
/** At least what a version takes beside its key and value. */
const VERSION_BYTES = 64;

interface Shared {
  readonly reply: ChangesReply;
  readonly bytes: number;
}

export class SharedReplies {
  /** By the ids of their news. */
  readonly #replies = new Map<string, Shared>();

  clear(): void {
    if (this.#replies.size > 0) this.#replies.clear();
  }

  /**
   * The reply to a watch, if one with the same news was made in this step. Otherwise makes it.
   *
   * @param make returns `undefined` if the request goes on waiting
   */
  replyTo(
    { followed, news }: Watch,
    make: () => ChangesReply | undefined,
  ): ChangesReply | undefined {
    const { request } = followed;
    // A gap is each device's own.
    if (news === undefined || !isPlain(request) || followed.floor().floor.size > 0) return make();
    const name = news.map(({ id }) => id).join();
    const known = this.#replies.get(name);
    if (known !== undefined && fits(request, known)) return { ...known.reply, id: request.id };
    const reply = make();
    if (reply === undefined || !isComplete(reply) || hasStubs(reply)) return reply;
    const shared = { reply, bytes: bytesOf(reply) };
    if (fits(request, shared)) this.#replies.set(name, shared);
    return reply;
  }
}

/** Whether a request is a device's, and asks for nothing but the changes. */
function isPlain({ device, unmerged, known, wantsDigest, wantsReceipts }: ChangesRequest): boolean {
  const isSpecial = known !== undefined || wantsDigest === true || wantsReceipts === true;
  return device !== undefined && unmerged === false && !isSpecial;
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
