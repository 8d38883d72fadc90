/**
 * The keys of a file. `KEY/0`, `KEY/1`, … have its chunks. `KEY/index` is written last, and lists a
 * fingerprint of each chunk, by which a device asks for slices of it. A delete leaves `null` there
 * for a while, so that a device that is still uploading the file stops. `KEY/again` has the time
 * at which a device began to upload the file again after a restore.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { KEY_BYTES_MAX, utf8Length } from "@vclock/protocol";
import { authoredFilesPrefix } from "@vclock/protocol/internal";
import { idFrom, storageError } from "../foundation/index.js";
import type { FileRef } from "./api.js";

export const FILE_BYTES_MAX: number = 25 * 1024 * 1024;
export const CHUNK_BYTES: number = 256 * 1024;
const TYPE_LENGTH_MAX = 255;
const ROOM_BYTES_MIN = 16 * 1024;

/** The braces keep the chunks in one part of a site, if the prefix has none. */
export function newKey(prefix: string, author: string | undefined, random: () => number): string {
  return `${authoredFilesPrefix(prefix, author)}{${idFrom(random)}}`;
}

export function idOfFile({ key }: FileRef): string {
  return key.slice(key.lastIndexOf("{") + 1, -1);
}

/** What a file counts for the limits of a device. The minimum bounds the number of files too. */
export function roomOf({ size }: Pick<FileRef, "size">): number {
  return Math.max(size, ROOM_BYTES_MIN);
}

export function withoutAuthor(key: string, prefix: string): string {
  return prefix + key.slice(key.lastIndexOf("{"));
}

export function indexKey({ key }: Pick<FileRef, "key">): string {
  return `${key}/index`;
}

export function againKey({ key }: FileRef): string {
  return `${key}/again`;
}

export function chunkKey({ key }: FileRef, at: number): string {
  return `${key}/${at}`;
}

export function chunkKeys(file: FileRef): string[] {
  return Array.from({ length: Math.ceil(file.size / CHUNK_BYTES) }, (_, at) => chunkKey(file, at));
}

/** Another user may have written the reference. @returns a copy without other fields */
export function checkedRef(given: unknown): FileRef | undefined {
  const { key, size, type, hash } = Object(given) as FileRef;
  const isValid =
    [key, type, hash].every((field) => typeof field === "string") &&
    /\{[0-9a-v]{20}\}$/.test(key) &&
    utf8Length(indexKey({ key })) <= KEY_BYTES_MAX &&
    /^[0-9a-f]{64}$/.test(hash) &&
    type.length <= TYPE_LENGTH_MAX &&
    Number.isInteger(size) &&
    size >= 0 &&
    size <= FILE_BYTES_MAX;
  return isValid ? { key, size, type, hash } : undefined;
}

export async function readChunk(blob: Blob, at: number): Promise<Uint8Array> {
  try {
    const isWhole = blob.size <= CHUNK_BYTES;
    const chunk = isWhole ? blob : blob.slice(at * CHUNK_BYTES, (at + 1) * CHUNK_BYTES);
    return new Uint8Array(await chunk.arrayBuffer());
  } catch (error) {
    throw storageError(error);
  }
}

/** Avoids `crypto.subtle`, which pages on plain HTTP lack. The page can render between chunks. */
export async function hashOf(blob: Blob): Promise<string> {
  const hash = sha256.create();
  for (let at = 0; at * CHUNK_BYTES < blob.size; at++) hash.update(await readChunk(blob, at));
  return bytesToHex(hash.digest());
}
