/** One attempt to download a file. It hashes each chunk while the next ones arrive. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { FileRef, FileState } from "./api.js";
import { CHUNK_BYTES } from "./layout.js";
import { DAMAGED, type RemoteFile } from "./remote.js";

/** How many chunks are requested at a time. The channel sends as many as the link takes. */
const CHUNKS_AHEAD = 4;

export type Outcome = Exclude<FileState, { type: "loading" }>;

/** A download, which keeps its bytes from one attempt to the next. */
export interface Download {
  readonly file: FileRef;
  /** The slices that have arrived of each chunk. A `Blob` for each would be slow in browsers. */
  readonly chunks: Uint8Array[][];
  readonly signal: AbortSignal;
  /** Whether it counts only if the device can store the file. */
  readonly isKept?: boolean;
  readonly onProgress?: (loadedBytes: number) => void;
}

/** It can leave requests in flight. The caller must abort them. */
export async function attempt(download: Download, remote: RemoteFile): Promise<Outcome> {
  const { file, chunks } = download;
  const index = await remote.index();
  if (typeof index === "string") return withoutContent(index);
  report(download);
  const loads: Promise<boolean>[] = [];
  const hash = sha256.create();
  for (const at of index.keys()) {
    while (loads.length < Math.min(at + CHUNKS_AHEAD, index.length)) {
      const load = loadChunk(download, remote, index, loads.length);
      // The loop may end before it awaits this chunk.
      load.catch(() => {});
      loads.push(load);
    }
    // The file may have been deleted during the download.
    if (!(await loads[at])) return withoutContent(await remote.index());
    for (const slice of chunks[at] ?? []) hash.update(slice);
  }
  const blob = new Blob(chunks.splice(0).flat() as BlobPart[], { type: file.type });
  const isIntact = bytesToHex(hash.digest()) === file.hash;
  return isIntact ? { type: "ready", blob } : { type: "failed", error: DAMAGED };
}

/** @returns `false` if the servers lack the chunk */
async function loadChunk(
  download: Download,
  remote: RemoteFile,
  index: readonly number[],
  at: number,
): Promise<boolean> {
  const { file, chunks } = download;
  const start = at * CHUNK_BYTES;
  const slices = (chunks[at] ??= []);
  while (sizeOf(slices) < Math.min(CHUNK_BYTES, file.size - start)) {
    const bytes = await remote.readSlice(index, start + sizeOf(slices));
    if (bytes === undefined) return false;
    // A view would keep the connection's buffer in memory.
    slices.push(new Uint8Array(bytes));
    report(download);
  }
  return true;
}

function report({ file, chunks, onProgress }: Download): void {
  const loadedBytes = sizeOf(chunks.flat());
  if (loadedBytes < file.size) onProgress?.(loadedBytes);
}

function sizeOf(slices: readonly Uint8Array[]): number {
  return slices.reduce((sum, { length }) => sum + length, 0);
}

function withoutContent(index: readonly number[] | "absent" | "deleted"): Outcome {
  if (index === "deleted") return { type: "deleted" };
  if (index === "absent") return { type: "missing", error: undefined };
  return { type: "failed", error: DAMAGED };
}
