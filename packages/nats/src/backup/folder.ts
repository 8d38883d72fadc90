/**
 * The folder with the backup of a site: a file for each log and each snapshot, and `site.json`,
 * which describes them. That file is written last, so a backup without it is incomplete.
 *
 * A compressed backup has format 3. The names of its compressed files end in `.br`, and their sizes
 * and checksums are those of the bytes on the disk.
 */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, open, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { NodeId } from "@vclock/clock";
import { SiteOptionError } from "../errors.js";
import type { Log } from "../log-options.js";
import { parseDescription, type Range, versionOf } from "../names.js";
import type { Archived } from "./archive.js";
import { compress, decompress } from "./compression.js";

export interface SavedFile {
  readonly file: string;
  readonly bytes: number;
  readonly sha256: string;
  /** Only a compressed file has it. */
  readonly uncompressedBytes?: number;
}

/** See `entries.ts`. */
export interface SavedEntries extends SavedFile {
  readonly format: number;
}

export interface SavedLog extends SavedFile, Log, Archived {
  /** Missing in the backups of earlier releases. */
  readonly entries?: SavedEntries | undefined;
}

export interface SavedSnapshot extends SavedFile, Range {
  /** `clock`, `skippedFrom` and `skippedTo` of the snapshot. */
  readonly clocks: readonly (readonly (readonly [NodeId, number])[] | null)[];
}

export interface Contents {
  /** The site's own log first. */
  readonly logs: readonly [SavedLog, ...SavedLog[]];
  /** The oldest first. */
  readonly snapshots: readonly SavedSnapshot[];
}

/** What was saved or restored. */
export interface BackupSummary {
  /** The name of the site. */
  readonly site: string;
  readonly id: NodeId;
  readonly bytes: number;
}

const CONTENTS = "site.json";
const COMPRESSED_FORMAT = 3;
const COMPRESSED_SUFFIX = ".br";
const PRIVATE = { mode: 0o600, flush: true } as const;

export class Folder {
  /** @param isCompressed whether a new backup is compressed */
  constructor(
    readonly path: string,
    readonly isCompressed = false,
  ) {}

  /** @throws {SiteOptionError} unless it is new or empty */
  async create(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o700 });
    if ((await readdir(this.path)).length === 0) return;
    throw new SiteOptionError(`${this.path} is not empty`, { hint: "choose a new folder" });
  }

  /** Compresses the chunks if the backup is compressed. */
  async write(name: string, chunks: AsyncIterable<Uint8Array>): Promise<SavedFile> {
    if (!this.isCompressed) return this.writeAsIs(name, chunks);
    const saved = await this.writeAsIs(name + COMPRESSED_SUFFIX, compress(chunks));
    const { bytes } = await measure(this.read(saved.file));
    return { ...saved, uncompressedBytes: bytes };
  }

  async writeAsIs(file: string, chunks: AsyncIterable<Uint8Array>): Promise<SavedFile> {
    const path = join(this.path, file);
    await writeFile(path, chunks, PRIVATE);
    return this.#describe(file);
  }

  /** Adds a file that the caller has written into the folder. It may get another name. */
  async adopt(file: string): Promise<SavedFile> {
    if (!this.isCompressed) return this.#describe(file);
    const saved = await this.write(file, this.read(file));
    await rm(join(this.path, file));
    return saved;
  }

  read(file: string): AsyncIterable<Uint8Array> {
    const stored = this.#readAsIs(file);
    return file.endsWith(COMPRESSED_SUFFIX) ? decompress(stored) : stored;
  }

  /** Reads a file back. */
  async #describe(file: string): Promise<SavedFile> {
    return { file, ...(await measure(this.#readAsIs(file))) };
  }

  async *#readAsIs(file: string): AsyncGenerator<Uint8Array, void> {
    yield* createReadStream(join(this.path, file));
  }

  async complete(contents: Contents): Promise<void> {
    const own = parseDescription(contents.logs[0].config.description);
    const plainFormat = own === undefined ? 1 : versionOf(own);
    const format = this.isCompressed ? COMPRESSED_FORMAT : plainFormat;
    const text = JSON.stringify({ format, ...contents }, undefined, 2);
    await writeFile(join(this.path, CONTENTS), text, PRIVATE);
    // Windows cannot sync a folder.
    if (process.platform === "win32") return;
    const handle = await open(this.path, "r");
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  }

  /** @throws {SiteOptionError} if the backup is incomplete or damaged */
  async verify(): Promise<Contents> {
    const contents = await this.#contents();
    for (const { file, sha256 } of filesOf(contents)) {
      if ((await this.#describe(file)).sha256 === sha256) continue;
      const hint = "use another backup";
      throw new SiteOptionError(`${join(this.path, file)} is damaged`, { hint });
    }
    return contents;
  }

  async #contents(): Promise<Contents> {
    let contents: Contents & { readonly format: number };
    try {
      contents = JSON.parse(await readFile(join(this.path, CONTENTS), "utf8")) as typeof contents;
    } catch (cause) {
      const reason = (cause as Error).message;
      const hint = "name a folder that vc site backup has completed";
      throw new SiteOptionError(`${this.path} has no backup of a site: ${reason}`, { cause, hint });
    }
    if ([1, 2, COMPRESSED_FORMAT].includes(contents?.format)) return contents;
    const hint = "restore it with the release that made it";
    throw new SiteOptionError(`the backup in ${this.path} has an unknown format`, { hint });
  }
}

function filesOf({ logs, snapshots }: Contents): SavedFile[] {
  return [...logs, ...logs.flatMap(({ entries }) => entries ?? []), ...snapshots];
}

export function summaryOf(contents: Contents): BackupSummary {
  const [{ name, site }] = contents.logs;
  const bytes = filesOf(contents).reduce((sum, each) => sum + each.bytes, 0);
  return { site: name, id: site, bytes };
}

/** `undefined` if no file is compressed. */
export function uncompressedBytesOf(contents: Contents): number | undefined {
  const files = filesOf(contents);
  if (files.every((each) => each.uncompressedBytes === undefined)) return undefined;
  return files.reduce((sum, each) => sum + (each.uncompressedBytes ?? each.bytes), 0);
}

async function measure(chunks: AsyncIterable<Uint8Array>): Promise<Omit<SavedFile, "file">> {
  const hash = createHash("sha256");
  let bytes = 0;
  for await (const chunk of chunks) {
    hash.update(chunk);
    bytes += chunk.length;
  }
  return { bytes, sha256: hash.digest("hex") };
}
