/**
 * The requests about one file. Each sees what the earlier ones have seen, and what the copy has.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  type KeyChange,
  packValue,
  type ReadRequest,
  type Value,
  ValueTag,
} from "@vclock/protocol";
import { fingerprintOfValue } from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import {
  type ChannelRequest,
  FailureError,
  failureOf,
  type Foundation,
  getChannel,
  type ReplyTo,
  type RequestOptions,
} from "../foundation/index.js";
import type { FileRef } from "./api.js";
import { againKey, CHUNK_BYTES, chunkKey, chunkKeys, indexKey, readChunk } from "./layout.js";

/** How long a deleted file is remembered. */
const DELETED_MS = 30 * 86_400_000;
const READ = { type: "read", consistency: "quorum", session: undefined } as const;
const WRITE = {
  consistency: "quorum",
  session: undefined,
  returnVersions: false,
  context: undefined,
} as const;

type Update = KeyChange & { readonly value: Value };

export const DAMAGED = {
  code: "VC_INVALID_VALUE",
  message: "The content of the file does not match its reference",
} as const;

export class RemoteFile {
  readonly #foundation: Foundation;
  readonly #file: FileRef;
  readonly #options: RequestOptions;
  /** Covers the replies so far. */
  #seen = VersionVector.empty;

  constructor(foundation: Foundation, file: FileRef, options: RequestOptions) {
    this.#foundation = foundation;
    this.#file = file;
    this.#options = options;
  }

  /** The fingerprints of the chunks, if the file is complete. */
  async index(): Promise<readonly number[] | "absent" | "deleted"> {
    const values = await this.#indexValues();
    if (values.includes(null)) return "deleted";
    if (values.length === 0) return "absent";
    const index = values.find((value) => Array.isArray(value) && value.every(isFingerprint));
    if (!Array.isArray(index) || index.length !== chunkKeys(this.#file).length)
      throw new FailureError(DAMAGED);
    return index as number[];
  }

  /** The write has no context, so it replaces a chunk that an earlier attempt has left. */
  async writeChunk(value: Value, at: number, onSent: () => void): Promise<void> {
    const key = chunkKey(this.#file, at);
    await this.#request({ type: "update", ...WRITE, key, value }, { resumeAs: key, onSent });
  }

  async writeIndex(fingerprints: readonly number[], resentAtMs: number | undefined): Promise<void> {
    const [index, ...rest] = this.#indexChanges(fingerprints, resentAtMs);
    const others = rest.length === 0 ? undefined : rest;
    await this.#request({ type: "update", ...WRITE, ...index, others });
  }

  /** Writes the only chunk of a file, and its index, in one atomic request. */
  async writeWhole(value: Value, resentAtMs: number | undefined): Promise<void> {
    const key = chunkKey(this.#file, 0);
    const others = this.#indexChanges([fingerprintOfValue(value)], resentAtMs);
    await this.#request(
      { type: "update", ...WRITE, key, value, others },
      { resumeAs: this.#file.key },
    );
  }

  /** They have an empty context, so they cannot replace the mark of a delete. */
  #indexChanges(
    fingerprints: readonly number[],
    resentAtMs: number | undefined,
  ): [Update, ...Update[]] {
    const context = CausalContext.empty;
    const index = { key: indexKey(this.#file), context, ttlMs: undefined };
    const again = { key: againKey(this.#file), context, ttlMs: DELETED_MS };
    const others = resentAtMs === undefined ? [] : [{ ...again, value: packed(resentAtMs) }];
    return [{ ...index, value: packed(fingerprints) }, ...others];
  }

  /** Whether the file is complete, and was not uploaded again after this time. */
  async isRestored(deletedAtMs: number): Promise<boolean> {
    if (!Array.isArray(await this.index())) return false;
    const times = await this.#values(againKey(this.#file));
    return !times.some((atMs) => Number(atMs) > deletedAtMs);
  }

  /** The bytes from an offset on, as many as suit the link; `undefined` if their chunk is gone. */
  readSlice(fingerprints: readonly number[], from: number): Promise<Uint8Array | undefined> {
    const at = Math.floor(from / CHUNK_BYTES);
    const offset = from % CHUNK_BYTES;
    const length = Math.min(CHUNK_BYTES - offset, this.#file.size - from);
    return this.#slice(at, { print: fingerprints[at] as number, offset, length });
  }

  /** The number of the first of these chunks that the servers lack. */
  async firstMissing(fingerprints: readonly number[]): Promise<number | undefined> {
    const firstBytes = await Promise.all(
      fingerprints.map((print, at) => this.#slice(at, { print, offset: 0, length: 1 })),
    );
    return firstBytes.includes(undefined) ? firstBytes.indexOf(undefined) : undefined;
  }

  async delete(): Promise<void> {
    const chunks = chunkKeys(this.#file);
    if (!(await this.#mark())) {
      // A user who has no room must still be able to delete. The mark may fit afterwards.
      await this.#deleteKeys([...chunks, indexKey(this.#file)], undefined);
      if (!(await this.#mark())) return;
    }
    await this.#deleteKeys(chunks, undefined);
  }

  /** Deletes only the chunks that the servers had at the last reply. */
  deleteSeenChunks(): Promise<void> {
    return this.#deleteKeys(chunkKeys(this.#file), CausalContext.of(this.#seen));
  }

  /** Marks the file as deleted. @returns `false` if there is no room for that */
  async #mark(): Promise<boolean> {
    const values = await this.#indexValues();
    if (values.length > 0 && values.every((value) => value === null)) return true;
    const mark = { key: indexKey(this.#file), value: packed(null), ttlMs: DELETED_MS };
    try {
      await this.#request({ type: "update", ...WRITE, ...mark });
    } catch (error) {
      if (failureOf(error).code === "VC_STORE_FULL") return false;
      throw error;
    }
    // An upload that ends after this read finds the mark. This read finds the chunks of any other.
    await this.#indexValues();
    return true;
  }

  /**
   * After this read at `quorum`, the server has all that a write without a context must replace.
   */
  #indexValues(): Promise<unknown[]> {
    return this.#values(indexKey(this.#file));
  }

  async #values(key: string): Promise<unknown[]> {
    const { versions } = await this.#request({ ...READ, key });
    const decoded = versions.map((version) => decodeVersion(version));
    return decoded.map((version) => (version.type === "value" ? version.value : false));
  }

  async #slice(at: number, slice: ReadRequest["slice"] & {}): Promise<Uint8Array | undefined> {
    const key = chunkKey(this.#file, at);
    const { versions } = await this.#request({ ...READ, consistency: "one", key, slice });
    const bytes = versions[0]?.value.bytes;
    return bytes && bytes.length > 0 && bytes.length <= slice.length ? bytes : undefined;
  }

  async #deleteKeys(keys: readonly string[], context: CausalContext | undefined): Promise<void> {
    const [key, ...rest] = keys;
    if (key === undefined) return;
    const others = rest.map((each) => ({ key: each, value: undefined, context, ttlMs: undefined }));
    await this.#request({ type: "delete", ...WRITE, key, context, others });
  }

  async #request<R extends ChannelRequest>(
    request: R,
    more?: Partial<RequestOptions>,
  ): Promise<ReplyTo<R>> {
    const channel = getChannel(this.#foundation);
    const session = this.#seen.merge(this.#foundation.session);
    const reply = await channel.request<R>({ ...request, session }, { ...this.#options, ...more });
    this.#seen = this.#seen.merge(reply.clock);
    return reply;
  }
}

function isFingerprint(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

export async function chunkOf(blob: Blob, at: number): Promise<Value> {
  return { tag: ValueTag.bytes, bytes: await readChunk(blob, at) };
}

function packed(value: unknown): Value {
  return { tag: ValueTag.msgpack, bytes: packValue(value) };
}
