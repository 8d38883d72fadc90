/** Encodes replies as servers do. These compress even the shortest changes, or none at all. */
import { type ClientReply, encodeClientReply } from "@vclock/protocol";
import { encodeCompressed, packSections, sectionsOf } from "@vclock/protocol/internal";
import { deflateSync } from "fflate/browser";
import type { World } from "./world.js";

/** Unlike zlib, it writes the same bytes in every release of Node. */
const deflate = (bytes: Uint8Array): Uint8Array | undefined =>
  bytes.length < 512 ? undefined : deflateSync(bytes, { level: 1, mem: 0 });

export function frameOf({ compresses, history }: World, reply: ClientReply): Uint8Array {
  if (!compresses || reply.type !== "changesReply" || reply.changes.length === 0)
    return encodeClientReply(reply);
  const sections = packSections(sectionsOf(reply, ["a/", "b/"]), deflate);
  if (sections === undefined) return encodeClientReply(reply);
  if (sections.some(([size, bytes]) => bytes.length < size)) history.count("deflated");
  return encodeCompressed(reply, sections);
}
