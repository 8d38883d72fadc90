/**
 * The entries of a log in a backup. Only NATS can read its own archive of a stream, so a backup
 * also has the entries after its snapshots in a file of its own: frames, each with the number of an
 * entry in six bytes, and then the entry.
 */
import { appendFileSync, closeSync, fsyncSync, openSync } from "node:fs";
import { join } from "node:path";
import { decodeLogEntry, FRAME_HEADER_BYTES, FrameDecoder } from "@vclock/protocol";
import type { SavedEntry } from "@vclock/replica/internal";
import type { Nats } from "../connection.js";
import { reaches, Reader } from "../reader.js";
import type { Folder, SavedEntries, SavedLog } from "./folder.js";

const STALL_MS = 30_000;
const SEQUENCE_BYTES = 6;
/** The largest message that NATS can be set to take. */
const ENTRY_BYTES_MAX = 64 * 2 ** 20;

/**
 * Reads the entries of a log as far as a backup has it, without its marks.
 *
 * @param after the entry after which to begin; by default, with the oldest
 * @returns false if NATS has stopped sending, or no longer has them
 * @throws the errors of `take`
 */
export async function readEntries(
  nats: Nats,
  { stream, state }: Pick<SavedLog, "stream" | "state">,
  take: (sequence: number, data: Uint8Array) => void,
  after?: number,
): Promise<boolean> {
  if (state.messages === 0 || (after ?? 0) >= state.last_seq) return true;
  const failures: unknown[] = [];
  let isTrimmed = false;
  const reader = await Reader.open({
    nats,
    stream,
    filters: [],
    ...(after !== undefined && { after }),
    take: ({ subject, sequence, data }) => {
      if (subject.endsWith(".m") || sequence > state.last_seq || failures.length > 0) return;
      try {
        take(sequence, data);
      } catch (error) {
        failures.push(error);
      }
    },
    failed: () => (isTrimmed = true),
  });
  const isComplete = await reaches(reader, state.last_seq, STALL_MS);
  reader.close();
  if (failures.length > 0) throw failures[0];
  return isComplete && !isTrimmed;
}

/** @returns `undefined` as {@link readEntries} returns false */
export async function saveEntries(
  nats: Nats,
  log: Pick<SavedLog, "stream" | "state">,
  after: number,
  folder: Folder,
): Promise<SavedEntries | undefined> {
  const name = `${log.stream}.entries`;
  const file = openSync(join(folder.path, name), "w", 0o600);
  // A synchronous write keeps the reader from running ahead of the disk.
  const take = (sequence: number, data: Uint8Array): void => {
    const head = Buffer.alloc(FRAME_HEADER_BYTES + SEQUENCE_BYTES);
    head.writeUInt32BE(SEQUENCE_BYTES + data.length);
    head.writeUIntBE(sequence, FRAME_HEADER_BYTES, SEQUENCE_BYTES);
    appendFileSync(file, Buffer.concat([head, data]));
  };
  try {
    if (!(await readEntries(nats, log, take, after))) return undefined;
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  return { format: 1, ...(await folder.adopt(name)) };
}

/** @throws ProtocolError */
export async function* savedEntries(
  folder: Folder,
  { file }: SavedEntries,
): AsyncGenerator<SavedEntry, void> {
  const frames = new FrameDecoder(SEQUENCE_BYTES + ENTRY_BYTES_MAX);
  for await (const chunk of folder.read(file)) {
    frames.push(chunk);
    for (let frame = frames.next(); frame !== undefined; frame = frames.next()) {
      const bytes = Buffer.from(frame);
      const entry = decodeLogEntry(bytes.subarray(SEQUENCE_BYTES));
      yield { sequence: bytes.readUIntBE(0, SEQUENCE_BYTES), entry };
    }
  }
}
