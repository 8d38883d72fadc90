/**
 * The file in which `vc site migrate` remembers what it has copied: the dots of the cluster's
 * versions, and the dots of their copies.
 *
 * The first line has what was known when the file was opened, and each further line one key that
 * was copied since. So a copy that is killed loses only the keys that it was writing.
 */
import { closeSync, createReadStream, existsSync, openSync, writeSync } from "node:fs";
import { createInterface } from "node:readline";

import {
  BitmappedVersionVector,
  type Dot,
  dot,
  formatDot,
  type NodeId,
  parseDot,
  VersionVector,
} from "@vclock/clock";

import { FileError, ignoringErrors, UsageError } from "../cli/errors.js";
import { saveBytes } from "../files/next-file.js";
import { entryOf } from "../status/workers.js";
import type { CounterRecord, CounterState } from "./counter-copy.js";

/** How many lines are read before their dots are merged. */
const PART_LINES = 100_000;

interface Header {
  readonly vclock: "migration";
  readonly version: 1;
  /** The id of the site. */
  readonly site: string;
  /** Everything up to this clock of the cluster was copied. */
  readonly until: Readonly<Record<string, number>>;
  readonly copied: string;
  readonly written: string;
  readonly counters: readonly (readonly [key: string, state: CounterState])[];
  /** Absent in files of earlier versions. */
  readonly prefixes?: readonly string[];
  /** The process that uses the file, or was interrupted. */
  readonly pid?: number | undefined;
}

/** The dots of a key that was copied, or the state of a counter. */
type Line =
  | readonly [copied: readonly string[], written: readonly string[]]
  | { readonly counter: string; readonly state: CounterState };

export class MigrationRecord implements CounterRecord {
  readonly path: string;
  /** Whether there was no file: no copy has ever begun. */
  readonly isNew: boolean;
  readonly #site: NodeId;
  #file: number | undefined;
  #until = VersionVector.empty;
  #copied = BitmappedVersionVector.empty;
  /**
   * The site's versions that copies have written, by log entry. Entries are mostly consecutive,
   * unlike dots, so they take less space.
   */
  #written = BitmappedVersionVector.empty;
  #counters = new Map<string, CounterState>();
  #prefixes: readonly string[] = [];
  #isInterrupted = true;

  private constructor(path: string, site: NodeId) {
    this.path = path;
    this.isNew = !existsSync(path);
    this.#site = site;
  }

  /**
   * Reads the file, if there is one, and keeps it for this process.
   *
   * @throws FileError, UsageError if the file is something else, or is of another site
   */
  static async open(path: string, site: NodeId): Promise<MigrationRecord> {
    const record = new MigrationRecord(path, site);
    if (!record.isNew) await record.#load();
    return record;
  }

  /** Whether copies may have written something that the file does not have. */
  get isInterrupted(): boolean {
    return this.#isInterrupted;
  }

  /** Everything up to here was copied. */
  get since(): VersionVector {
    return this.#until.merge(this.#copied.base());
  }

  /** Covers everything that was copied. */
  get seen(): VersionVector {
    return this.#copied.ceiling();
  }

  hasCopied(version: Dot): boolean {
    return this.#copied.covers(version);
  }

  hasWritten(version: Dot): boolean {
    return this.#written.covers(entryDot(version));
  }

  get prefixes(): readonly string[] {
    return this.#prefixes;
  }

  /**
   * Call it before the first `add`.
   *
   * @param prefixes what the keys of counters start with. The first copy decides
   * @throws FileError
   */
  async begin(prefixes: readonly string[] = []): Promise<void> {
    if (this.isNew) this.#prefixes = prefixes;
    await this.#save(process.pid);
  }

  /** Remembers what was done with a key. @throws FileError */
  add(copied: readonly Dot[], written: readonly Dot[]): void {
    // The first copy has a dot for almost every key, so its dots stay in the file, not in memory.
    if (this.#until.size > 0) this.#copied = this.#copied.addAll(copied);
    for (const each of written) this.#written = this.#written.add(entryDot(each));
    this.#append([copied.map(formatDot), written.map(formatDot)]);
  }

  counterOf(key: string): CounterState | undefined {
    return this.#counters.get(key);
  }

  /** @throws FileError */
  setCounter(key: string, state: CounterState): void {
    this.#counters.set(key, state);
    this.#append({ counter: key, state });
  }

  /**
   * Everything up to this clock was copied.
   *
   * @param except versions that could not be copied
   * @throws FileError
   */
  async reached(clock: VersionVector, except: readonly Dot[]): Promise<void> {
    // Add only the dots after the previous clock, so that earlier gaps remain.
    const added = BitmappedVersionVector.of(clock).subtract(BitmappedVersionVector.of(this.#until));
    const missing = BitmappedVersionVector.of({}, except);
    this.#copied = this.#copied.merge(added).subtract(missing);
    this.#until = this.#until.merge(clock);
    this.#isInterrupted = false;
    await this.#save(process.pid);
  }

  /** Nothing is left to do. @throws FileError */
  async finish(): Promise<void> {
    await this.#save(undefined);
    this.close();
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }

  #append(line: Line): void {
    try {
      writeSync(this.#file as number, `${JSON.stringify(line)}\n`);
    } catch (cause) {
      throw failed("write", this.path, cause);
    }
  }

  /** Puts everything into the first line. */
  async #save(pid: number | undefined): Promise<void> {
    this.close();
    const header: Header = {
      vclock: "migration",
      version: 1,
      site: this.#site,
      until: this.#until.toJSON(),
      copied: encodeDots(this.#copied),
      written: encodeDots(this.#written),
      counters: [...this.#counters],
      prefixes: this.#prefixes,
      pid,
    };
    await saveBytes(this.path, Buffer.from(`${JSON.stringify(header)}\n`));
    this.#file = openSync(this.path, "a");
  }

  async #load(): Promise<void> {
    const { path } = this;
    const lines = createInterface({ input: createReadStream(path) });
    let isFirst = true;
    let part: Line[] = [];
    const merge = (): void => {
      const dots = part.filter((line) => "length" in line);
      this.#copied = this.#copied.addAll(dots.flatMap(([copied]) => copied.map(parseDot)));
      const written = dots.flatMap(([, each]) => each.map(parseDot));
      this.#written = this.#written.addAll(written.map(entryDot));
      for (const line of part) if ("counter" in line) this.#counters.set(line.counter, line.state);
      part = [];
    };
    try {
      for await (const line of lines) {
        const content = ignoringErrors((): unknown => JSON.parse(line));
        // A process that was killed may have written a part of its last line.
        if (!isFirst && content === undefined) break;
        if (isFirst) this.#start(content as Partial<Header> | undefined);
        else part.push(content as Line);
        isFirst = false;
        if (part.length >= PART_LINES) merge();
      }
    } catch (error) {
      throw error instanceof UsageError ? error : failed("read", path, error);
    }
    if (isFirst) throw notRecord(path);
    merge();
  }

  #start(header: Partial<Header> | undefined): void {
    const { path } = this;
    if (header?.vclock !== "migration") throw notRecord(path);
    if (header.version !== 1)
      throw new UsageError(`${path} was written by a later version of vc.`, "Upgrade vc.");
    const { site, until, copied, written, counters, prefixes = [], pid } = header as Header;
    if (site !== this.#site) {
      const message = `${path} is the record of another site: ${site}, not ${this.#site}.`;
      throw new UsageError(message, "Name another file with --record.");
    }
    if (pid !== undefined && pid !== process.pid && isRunning(pid)) {
      const hint = `Wait until it ends. If process ${pid} is no vc, remove "pid":${pid} from the file.`;
      throw new UsageError(`${path} is in use by process ${pid}.`, hint);
    }
    this.#isInterrupted = pid !== undefined;
    this.#until = VersionVector.fromJSON(until);
    this.#counters = new Map(counters);
    this.#prefixes = prefixes;
    this.#copied = BitmappedVersionVector.fromBytes(Buffer.from(copied, "base64"));
    this.#written = BitmappedVersionVector.fromBytes(Buffer.from(written, "base64"));
  }
}

function entryDot({ node, counter }: Dot): Dot {
  return dot(node, entryOf(counter));
}

function encodeDots(dots: BitmappedVersionVector): string {
  return Buffer.from(dots.toBytes()).toString("base64");
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function notRecord(path: string): UsageError {
  const hint = "Name another file with --record, which need not exist yet.";
  return new UsageError(`${path} is not the record of a migration.`, hint);
}

function failed(what: string, path: string, cause: unknown): FileError {
  return new FileError(`Cannot ${what} ${path}: ${(cause as Error).message}`, undefined, { cause });
}
