/**
 * When a backup of this server was last saved. `vc backup` reports that, because a copy that was
 * sent completely can still fail to reach its disk.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { renameWhenFreeSync } from "@vclock/store-lmdb/internal/rename";
import type { Settings } from "../config/options.js";
import { messageOf } from "../errors/errors.js";
import { LAST_BACKUP } from "../incarnation/data-dir.js";
import type { Log } from "../log/log.js";

export class LastBackup {
  readonly #path: string;
  readonly #log: Log;
  #atMs: number;

  constructor(dataDir: string, log: Log) {
    this.#path = join(dataDir, LAST_BACKUP);
    this.#log = log;
    this.#atMs = readTime(this.#path);
  }

  /** By the wall clock. 0 if no backup is known. */
  get atMs(): number {
    return this.#atMs;
  }

  record(now: Date): void {
    this.#atMs = now.getTime();
    try {
      writeFileSync(`${this.#path}.next`, `${now.toISOString()}\n`, { mode: 0o600 });
      renameWhenFreeSync(`${this.#path}.next`, this.#path);
    } catch (error) {
      const message = `a restart will forget the time of this backup: ${messageOf(error)}`;
      this.#log.warn({ event: "backup-time-not-stored", err: error }, message);
    }
  }
}

/** `undefined` for workers and for servers in memory, which `vc backup` cannot copy. */
export function lastBackupOf({ dataDir, site }: Settings, log: Log): LastBackup | undefined {
  return dataDir === undefined || site !== undefined ? undefined : new LastBackup(dataDir, log);
}

/** A missing or damaged file counts as no backup, which raises the alert. */
function readTime(path: string): number {
  try {
    return Date.parse(readFileSync(path, "utf8").trim()) || 0;
  } catch {
    return 0;
  }
}
