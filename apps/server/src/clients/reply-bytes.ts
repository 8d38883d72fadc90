/** Estimates the size of replies before they are encoded. */
import type { ChangedKey, ClientReply, ClientRequest, Version } from "@vclock/protocol";
import type { Front } from "../incarnation/loop.js";

/** The bytes of the keys and values in a reply. */
export function bytesOfReply(reply: ClientReply): number {
  switch (reply.type) {
    case "readReply":
    case "writeReply":
      return bytesOfVersions(reply.versions) + bytesOfKeys(reply.others);
    case "changesReply":
      return bytesOfKeys(reply.changes);
    case "keysReply":
      return bytesOfKeys(reply.keys);
    default:
      return 0;
  }
}

/**
 * The bytes of the values that a read would show now, up to a limit. 0 for other requests, and for
 * keys of other workers.
 */
export function expectedBytes(front: Front, request: ClientRequest, bytesMax: number): number {
  if (request.type !== "read" || request.page !== undefined) return 0;
  let bytes = front.valueBytes(request.key);
  for (const key of request.others ?? []) {
    bytes += front.valueBytes(key);
    if (bytes > bytesMax) return bytesMax;
  }
  return bytes;
}

function bytesOfKeys(
  keys: readonly { key?: string; versions?: ChangedKey["versions"] | undefined }[] | undefined,
): number {
  if (keys === undefined) return 0;
  let bytes = 0;
  for (const { key, versions } of keys) bytes += (key?.length ?? 0) + bytesOfVersions(versions);
  return bytes;
}

function bytesOfVersions(versions: readonly Version[] | undefined): number {
  if (versions === undefined) return 0;
  let bytes = 0;
  for (const { value } of versions) bytes += value.bytes.length;
  return bytes;
}
