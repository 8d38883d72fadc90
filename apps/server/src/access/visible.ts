/**
 * Keeps clients' requests, and the replies to them, within a user's permissions.
 *
 * The replica knows no users. It gets requests that are narrowed to what the user may see, and its
 * replies are filtered. So a request keeps its user's limits when another server answers it.
 */
import { createHash } from "node:crypto";
import {
  KEY_BYTES_MAX,
  type ChangesRequest,
  type ClientReply,
  type ClientRequest,
  type DeleteRequest,
  type KeysReply,
  type KeysRequest,
  type ReadRequest,
  type TracedEvent,
  type UpdateRequest,
} from "@vclock/protocol";
import {
  isReceiptKey,
  isReceiptsListing,
  isUnlisted,
  isWrite,
  prefixesOf,
  sharedLength,
  withinTest,
} from "@vclock/protocol/internal";
import { isAllowed, type Need, REQUEST_NEEDS } from "./rules.js";
import { compareKeys, may, type User, visibleParts } from "./user.js";

const ACTIONS: Readonly<Record<Need, string>> = {
  nothing: "connect",
  user: "connect",
  read: "read",
  write: "write",
  list: "list keys",
  watch: "watch keys",
  monitor: "see the status of servers",
  administer: "administer servers",
};

/** Says that a user lacks a permission. @param key a prefix for `list` and `watch` */
export function denial({ name }: User, need: Need, key?: string): string {
  const what = `${name} has no permission to ${ACTIONS[need]}`;
  if (key === undefined) return what;
  if (need !== "list" && need !== "watch") return `${what} ${JSON.stringify(key)}`;
  return key === "" ? what : `${what} that start with ${JSON.stringify(key)}`;
}

/**
 * Returns why a user may not make a request, or `undefined` if the user may. Looks only at the
 * request.
 */
export function whyDenied(user: User, request: ClientRequest): string | undefined {
  const need = REQUEST_NEEDS[request.type];
  if ("key" in request) {
    const denied = keysOf(request).find((key) => !isAllowed(user, need, key));
    if (denied !== undefined) return denial(user, need, denied);
    // A page of keys shows all that start with the request's key.
    const lists = request.type === "read" && request.page !== undefined;
    return lists && !isAllowed(user, "list", request.key)
      ? denial(user, "list", request.key)
      : undefined;
  }
  if (!("prefix" in request)) return isAllowed(user, need) ? undefined : denial(user, need);
  if (request.type === "changes" && request.device !== undefined) {
    // A device uses the reply's clock as its context, so it must see every key that it follows.
    const mayWatch = withinTest(user.watch);
    const partial = prefixesOf(request).find((each) => !mayWatch(each));
    return partial === undefined ? undefined : denial(user, need, partial);
  }
  const { type, prefix } = request;
  if (visibleParts(user, type === "keys" ? "list" : "watch", prefix).length > 0) return undefined;
  return denial(user, need, prefix);
}

/** Whether a request reads or changes the key of a receipt, which no user may. */
export function namesReceipt(request: ClientRequest): boolean {
  if (request.type === "keys") return isReceiptsListing(request.prefix);
  return "key" in request && keysOf(request).some(isReceiptKey);
}

export function keysOf({
  key,
  others = [],
}: ReadRequest | UpdateRequest | DeleteRequest): string[] {
  return [key, ...others.map((other) => (typeof other === "string" ? other : other.key))];
}

/** The part of an allowed request that its user may see. */
export function narrow(user: User, request: ClientRequest): ClientRequest {
  if (request.type === "keys") return { ...request, prefix: partsLeft(user, request)[0] };
  if (request.type !== "changes" || may(user, "watch", request.prefix)) return request;
  return { ...request, prefix: commonPrefix(user, request) };
}

/** An id that no other user can name. Stored receipts have these ids, so the hash never changes. */
export function privateId({ name }: User, id: string): string {
  const hash = createHash("sha256").update(JSON.stringify([name, id]));
  return hash.digest().toString("base64url", 0, 18);
}

/** A request with another id for its writer. @param own returns the {@link privateId} */
export function withPrivateWriter(
  request: ClientRequest,
  own: (id: string) => string,
): ClientRequest {
  if (request.type === "changes" && request.device !== undefined)
    return { ...request, device: { ...request.device, writer: own(request.device.writer) } };
  if (!isWrite(request) || request.writer === undefined) return request;
  return { ...request, writer: { ...request.writer, id: own(request.writer.id) } };
}

/**
 * The reply to a narrowed request, without what its user may not see.
 *
 * @param request as the user sent it
 * @returns `undefined` if the user's permissions have changed so much meanwhile that nothing is
 *   left of the reply
 */
export function visible(
  user: User,
  request: ClientRequest,
  reply: ClientReply,
): ClientReply | undefined {
  if (reply.type === "keysReply") return visiblePage(user, request as KeysRequest, reply);
  if (reply.type === "changesReply") {
    // A device compares digests with the server, so it needs every key.
    const { prefix, device } = request as ChangesRequest;
    const mayWatch = withinTest(user.watch);
    const changes = reply.changes.filter(
      ({ key }) => mayWatch(key) && (device !== undefined || !isUnlisted(key, prefix)),
    );
    return changes.length === reply.changes.length ? reply : { ...reply, changes };
  }
  if (reply.type === "traceReply") {
    return { ...reply, events: reply.events.map((event) => visibleEvent(user, event)) };
  }
  if (reply.type === "errorReply" && reply.code === "store-failed" && "prefix" in request) {
    // The original message may name a damaged key that the user may not see.
    return { ...reply, message: `${reply.server} could not read its disk` };
  }
  return reply;
}

/**
 * A listing goes through the visible prefixes in order. After the last page of one, it continues
 * with the next.
 */
function visiblePage(user: User, request: KeysRequest, reply: KeysReply): KeysReply | undefined {
  const { keys, after } = reply;
  const isVisible = (key: string) => may(user, "list", key);
  if (!keys.every(({ key }) => isVisible(key)) || (after !== undefined && !isVisible(after))) {
    return undefined;
  }
  const [part, next] = partsLeft(user, request);
  const page = { ...reply, keys: keys.filter(({ key }) => !isUnlisted(key, request.prefix)) };
  return after === undefined && next !== undefined ? { ...page, after: lastKey(part) } : page;
}

/** The parts that a listing has not finished: at least the last one. */
function partsLeft(user: User, { prefix, after }: KeysRequest): readonly [string, ...string[]] {
  const parts = visibleParts(user, "list", prefix);
  const isLeft = (part: string) => after === undefined || compareKeys(after, lastKey(part)) < 0;
  const [first = parts.at(-1) ?? prefix, ...others] = parts.filter(isLeft);
  return [first, ...others];
}

/**
 * The last of all possible keys with a prefix, in the order of listings. It tells nothing about the
 * keys that exist.
 */
export function lastKey(prefix: string): string {
  const room = KEY_BYTES_MAX - Buffer.byteLength(prefix);
  // The highest character that fits into the one to three bytes left after the four-byte
  // characters.
  const rest = ["", "\u007F", "\u07FF", "\uFFFF"][room % 4] ?? "";
  return prefix + "\u{10FFFF}".repeat(Math.floor(room / 4)) + rest;
}

/** What all keys that the user may watch start with. */
function commonPrefix(user: User, { prefix }: ChangesRequest): string {
  const parts = visibleParts(user, "watch", prefix);
  const [first = prefix] = parts;
  const last = parts.at(-1) ?? prefix;
  return first.slice(0, sharedLength(first, last));
}

/** Fields of an event that tell nothing about its operation. */
const HARMLESS_FIELDS: ReadonlySet<string> = new Set(["peer", "peers"]);

/**
 * Hides the details of an event whose key the user may not read. Its kind and clock stay, so every
 * user's diagram shows all events.
 */
export function visibleEvent(user: User, event: TracedEvent): TracedEvent {
  const key = event.fields.find(([name]) => name === "key")?.[1];
  if (key === undefined || may(user, "read", key)) return event;
  const fields = event.fields.filter(([name]) => HARMLESS_FIELDS.has(name));
  return { ...event, text: `${event.kind} (no permission to read the key)`, fields };
}
