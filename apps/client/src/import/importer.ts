/**
 * Writes records into the cluster, many at a time. To import a file again is safe: each key is read
 * first, and a value that it has already is not written again.
 */
import type { CausalContext } from "@vclock/clock";
import { checkKey } from "@vclock/protocol";
import type { Access, Client, Storable } from "@vclock/sdk";
import { forEachParallel } from "@vclock/toolkit/parallel";

import type { Applied } from "../cli/errors.js";
import { Duplicates } from "./duplicates.js";
import { fileValueOf } from "../values/json-value.js";
import {
  type FileVersion,
  isSameVersion,
  timeLeft,
  toFileVersion,
} from "../values/file-version.js";
import { Notes } from "./formats/notes.js";
import type { FileRecord } from "./formats/record.js";
import { KeyQueue, rejectionOf, repeated, Writes } from "../keys/bulk-writes.js";

const AT_ONCE = 128;
const REJECTED_SHOWN_MAX = 20;
/** Duplicates are removed after this many records, so that their dots can be forgotten. */
const PART_RECORDS = 100_000;
/** How many keys of the file are remembered, to find those that it has twice. */
const LINES_MAX = 1_000_000;

const FROM_NOW = "The file does not say when its TTLs started, so they count from this import.";

/** What happens to a key that has other values than the file. */
export type Existing = "keep" | "replace" | "add";

/** A value of the file. */
interface Given extends FileVersion {
  readonly stored: Storable;
}

export interface Rejected {
  readonly line: number;
  readonly key: string;
  readonly message: string;
}

export class Importer {
  /**
   * Keys by what happened to them. `unchanged`: had the same values already; `kept`: have others;
   * `expired`: the time of all their values is up; `expiring`: had a time to live that the file
   * does not tell well enough.
   */
  readonly counts = { written: 0, unchanged: 0, kept: 0, rejected: 0, expiring: 0, expired: 0 };
  /** The first rejected records, for the report. */
  readonly rejected: Rejected[] = [];
  readonly notes: Notes = new Notes();
  readonly #client: Client;
  readonly #existing: Existing;
  #reader: Promise<Access> | undefined;
  /**
   * Covers what the cluster had when the import began. Newer updates come from other clients, and
   * are kept.
   */
  #before: CausalContext | undefined;
  /** Keys whose values were replaced. A later record of the same key replaces them again. */
  readonly #replaced = new Set<string>();
  /** Keys that may have only some of their values: a write has begun, and not succeeded. */
  readonly #begun = new Set<string>();
  /** A key may be in the file twice. */
  readonly #queue = new KeyQueue();
  /** Where each key was first in the file. */
  readonly #lines = new Map<string, number>();
  #duplicates: Duplicates | undefined;
  readonly #writes = new Writes();

  constructor(client: Client, existing: Existing) {
    this.#client = client;
    this.#existing = existing;
  }

  get applied(): Applied {
    return this.#writes.applied;
  }

  /** How many of the written keys are in conflict, with values of the file or of others. */
  get conflicts(): number {
    return this.#duplicates?.conflicts.size ?? 0;
  }

  get done(): number {
    const { written, unchanged, kept, rejected, expired } = this.counts;
    return written + unchanged + kept + rejected + expired;
  }

  /**
   * Once `signal` fires, it finishes the keys that it has begun.
   * @throws the first error that concerns more than one key
   */
  async run(records: AsyncIterable<FileRecord>, signal: AbortSignal): Promise<void> {
    const all = records[Symbol.asyncIterator]();
    let isEnd = false;
    async function* part(): AsyncGenerator<FileRecord, void> {
      for (let i = 0; i < PART_RECORDS; i += 1) {
        const next = await all.next();
        if (next.done === true) {
          isEnd = true;
          return;
        }
        yield next.value;
      }
    }
    try {
      while (!isEnd && !signal.aborted) {
        await forEachParallel(part(), AT_ONCE, signal, (record) =>
          this.#queue.run(record.key, () => this.#import(record)),
        );
        await repeated(async () => this.#duplicates?.remove());
      }
    } finally {
      await all.return?.();
    }
  }

  async #import(record: FileRecord): Promise<void> {
    const { line, key } = record;
    // Checked here, because all keys wait for the read of the first one.
    const fault = record.fault ?? faultOf(key);
    if (fault !== undefined) return this.#reject(record, fault);
    const first = this.#lines.get(key);
    if (first === undefined && this.#lines.size < LINES_MAX) this.#lines.set(flat(key), line);
    try {
      const outcome = await repeated((isRepeated) => this.#put(record, isRepeated));
      if (outcome === "kept" && first !== undefined) {
        this.#reject(record, `line ${first} has this key, too. Remove one of the two lines.`);
        return;
      }
      // A repeated key was already counted at its first record.
      if (outcome === "unchanged" && first !== undefined) return;
      this.counts[outcome] += 1;
      if (record.hadTtl === true) this.counts.expiring += 1;
      if (record.isFromNow === true && outcome === "written") this.notes.add(FROM_NOW);
    } catch (error) {
      const message = rejectionOf(error);
      if (message === undefined) throw error;
      this.#reject(record, message);
    }
  }

  #reject({ line, key }: FileRecord, message: string): void {
    this.counts.rejected += 1;
    if (this.rejected.length < REJECTED_SHOWN_MAX) this.rejected.push({ line, key, message });
  }

  /**
   * @param isRepeated whether this is a retry. The failed write may have reached other servers, so
   *   a retry starts a new read session
   */
  async #put(
    record: FileRecord,
    isRepeated: boolean,
  ): Promise<"written" | "unchanged" | "kept" | "expired"> {
    const { key } = record;
    const given = givenBy(record);
    if (given.length === 0) return "expired";
    if (isRepeated) this.#reader = undefined;
    const reader = await (this.#reader ??= this.#startReader(key));
    const options = { consistency: "one", unmerged: true } as const;
    const { versions, context } = await reader.read(key, options);
    const present = versions.map(toFileVersion);
    const differMsMax = record.isFromNow === true ? Number.POSITIVE_INFINITY : undefined;
    const isIn = (all: readonly FileVersion[], one: FileVersion): boolean =>
      all.some((other) => isSameVersion(one, other, differMsMax));
    const missing = given.filter((one) => !isIn(present, one));
    const isSame = present.every((one) => isIn(given, one));
    if (missing.length === 0 && (isSame || this.#existing === "add")) return "unchanged";
    if (versions.length === 0) await this.#write(key, given, context);
    else if (isSame && this.#begun.has(key)) await this.#write(key, missing, "none");
    else if (this.#existing === "replace") {
      const isOurs = this.#replaced.has(key);
      await this.#write(key, given, isOurs ? context : (this.#before ?? context));
      this.#replaced.add(key);
    } else if (this.#existing === "add") await this.#write(key, missing, "none");
    else return "kept";
    return "written";
  }

  /**
   * Starts a session in which a single server can answer reads, and still reflect all updates
   * acknowledged so far.
   */
  async #startReader(key: string): Promise<Access> {
    const { clock, context } = await this.#client.read(key);
    this.#before ??= context;
    this.#duplicates ??= new Duplicates(this.#client, clock);
    return this.#client.session(clock);
  }

  /**
   * Writes the values with a context that covers none of them, so that they become siblings. A
   * concurrent update is kept too.
   */
  async #write(
    key: string,
    given: readonly Given[],
    context: CausalContext | "none",
  ): Promise<void> {
    this.#begun.add(key);
    const updates = given.map(({ stored, expiresMs }) =>
      this.#writes.run(this.#client.update(key, stored, { context, ttlMs: timeLeft(expiresMs) })),
    );
    for (const written of await Promise.all(updates)) this.#duplicates?.add(written);
    this.#begun.delete(key);
  }
}

function faultOf(key: string): string | undefined {
  try {
    checkKey(key);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The values that have not expired. */
function givenBy({ values, expiresMs = [] }: FileRecord): readonly Given[] {
  const all = values.map((stored, i) => {
    return { stored, value: fileValueOf(stored), expiresMs: expiresMs[i] };
  });
  return all.filter((one) => one.expiresMs === undefined || one.expiresMs > Date.now());
}

/** Copies a string, because a substring would keep the whole original string in memory. */
function flat(text: string): string {
  return Buffer.from(text).toString();
}
