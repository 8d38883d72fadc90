/** Writes the chunks of an upload, several at a time. @see SPEC.md D-16 */
import { fingerprintOfValue } from "@vclock/protocol/internal";
import { CHUNK_BYTES } from "./layout.js";
import { chunkOf, type RemoteFile } from "./remote.js";

/** How many chunks may follow the first one that has no reply. */
const CHUNKS_AHEAD = 4;

/**
 * Each chunk waits until the one before is on its way, so that it is sent soon after `progressed`
 * has allowed it. When this ends, even with an error, all of its writes have ended.
 *
 * @param earlierBytes what earlier attempts have written
 * @param progressed stores how much the servers have, without a gap, and returns whether to go on
 * @returns the fingerprints of all chunks, or `undefined` if it must not go on
 */
export async function writeChunks(
  remote: RemoteFile,
  blob: Blob,
  earlierBytes: number,
  progressed: (sentBytes: number) => Promise<boolean>,
): Promise<number[] | undefined> {
  const fingerprints: number[] = [];
  /** Each resolves when its chunk and all before it are written, and that is stored. */
  const stored: Promise<unknown>[] = [];
  const writes: Promise<unknown>[] = [];
  let sentBytes = earlierBytes;
  let isStopped = false;
  const stop = (): void => void (isStopped = true);
  const store = async (): Promise<void> => void ((await progressed(sentBytes)) || stop());
  const written = (at: number): Promise<void> => {
    sentBytes = Math.min((at + 1) * CHUNK_BYTES, blob.size);
    return store();
  };
  try {
    for (let at = 0; at * CHUNK_BYTES < blob.size; at++) {
      const value = await chunkOf(blob, at);
      fingerprints.push(fingerprintOfValue(value));
      if (at * CHUNK_BYTES < earlierBytes) continue;
      await stored.at(-1 - CHUNKS_AHEAD);
      await store();
      if (isStopped) break;
      await new Promise<void>((onSent) => {
        const write = remote.writeChunk(value, at, onSent);
        const inOrder = Promise.all([write, stored.at(-1)]).then(() => written(at));
        inOrder.catch(stop).finally(onSent);
        writes.push(write);
        stored.push(inOrder);
      });
    }
    await (stored.at(-1) ?? store());
  } finally {
    await Promise.allSettled([...writes, ...stored]);
  }
  return isStopped ? undefined : fingerprints;
}
