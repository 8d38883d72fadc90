/**
 * What older clients and servers understand, and how a message is translated for them just before
 * it is sent.
 */
import { supports, type Capability } from "../messages/capabilities.js";
import type { ClientReply, ClientRequest } from "../messages/client-messages.js";
import { FULL_CREDENTIALS_VERSION } from "../messages/credentials.js";
import type { Hello, Refusal } from "../messages/hello.js";
import type { Version } from "../messages/value.js";

/**
 * The capabilities of the other side of a client's connection. If its hello lists none, they follow
 * from the credentials.
 *
 * @param version of the credentials that the client sent and the server accepted; `undefined` for
 *   none
 */
export function capabilitiesOf(hello: Hello, version: number | undefined): readonly string[] {
  if (hello.capabilities !== undefined) return hello.capabilities;
  if (version === undefined) return [];
  const implied: Capability[] =
    version < FULL_CREDENTIALS_VERSION ? ["denials"] : ["denials", "full", "parts"];
  return implied;
}

/** Removes from a reply what its reader does not understand. */
export function replyFor(reply: ClientReply, listed: readonly string[] | undefined): ClientReply {
  if (reply.type !== "errorReply") return supports(listed, "stamps") ? reply : withoutStamps(reply);
  const { reason, detail, ...plain } = reply;
  return {
    ...plain,
    ...(reason !== undefined && supports(listed, "denials") && { reason }),
    ...(detail !== undefined && supports(listed, "details") && { detail }),
  };
}

function withoutStamps(reply: ClientReply): ClientReply {
  if (reply.type === "changesReply") return { ...reply, changes: reply.changes.map(unstamp) };
  if (reply.type !== "readReply" && reply.type !== "writeReply") return reply;
  const others = reply.others?.map(unstamp);
  return (others === undefined ? unstamp(reply) : { ...unstamp(reply), others }) as ClientReply;
}

function unstamp<T extends { readonly versions: readonly Version[] | undefined }>(entry: T): T {
  if (entry.versions?.some(({ writtenAtMs }) => writtenAtMs !== undefined) !== true) return entry;
  const versions = entry.versions.map(({ dot, value, ttlMs }) => ({ dot, value, ttlMs }));
  return { ...entry, versions };
}

/** Removes from a refusal what its reader does not understand. */
export function refusalFor(refusal: Refusal, listed: readonly string[] | undefined): Refusal {
  const { type, code, message } = refusal;
  return supports(listed, "details") ? refusal : { type, code, message };
}

/**
 * Changes, and a read of one key, also work without `full`: the reply then only lacks the TTLs.
 * Other requests stay as they are.
 */
export function withoutTtls(request: ClientRequest): ClientRequest {
  if (request.type === "changes" && request.unmerged === false) {
    return { ...request, unmerged: undefined };
  }
  if (request.type !== "read" || request.others?.length !== 0 || request.page !== undefined)
    return request;
  const { others: _, unmerged, ...rest } = request;
  return unmerged === true ? request : rest;
}
