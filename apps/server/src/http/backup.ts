/**
 * `GET /v1/backup`: this server's data, copied while it is in use. The stream has the format of
 * `LmdbStore.copy`, which shows whether all of it has arrived.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { LastBackup } from "../backup/last-backup.js";
import type { OpenedStore } from "../incarnation/data-dir.js";
import { messageOf } from "../errors/errors.js";
import type { Log } from "../log/log.js";
import { HttpError } from "./http-error.js";
import type { WorkerStatus } from "../telemetry/site-status.js";

export interface BackupParts {
  readonly name: string;
  readonly store: () => OpenedStore | undefined;
  readonly lastBackup: LastBackup | undefined;
  /** Whether the server has an access file. */
  readonly isProtected: boolean;
  readonly status: () => WorkerStatus;
  readonly log: Log;
}

/** A client that reads nothing for this long is disconnected. */
const STALLED_MS = 60_000;

export class Backup {
  readonly #parts: BackupParts;
  #isBusy = false;
  /** Whether a complete copy was sent since the start. */
  #hasSent = false;

  constructor(parts: BackupParts) {
    this.#parts = parts;
  }

  /** @throws HttpError if there is nothing to copy, or another copy is being made */
  async answer({ method }: IncomingMessage, response: ServerResponse): Promise<void> {
    const { name, store, isProtected, status, log } = this.#parts;
    const { site } = status();
    if (site !== undefined) {
      const message = `${name} is a worker of site ${site.name}, whose data is also in its other workers and its log`;
      throw new HttpError(409, "worker", message);
    }
    const opened = store();
    if (opened?.copyData === undefined) {
      throw new HttpError(409, "in-memory", `${name} keeps its data in memory only`);
    }
    if (!this.#isServing()) {
      const message = `${name} does not have all data yet. Back up another server, or wait`;
      throw new HttpError(503, "catching-up", message);
    }
    if (this.#isBusy) throw new HttpError(503, "busy", `${name} is being backed up already`);
    response.writeHead(200, {
      "content-type": "application/octet-stream",
      "vclock-server": name,
      "vclock-protected": String(isProtected),
    });
    if (method === "HEAD") {
      response.end();
      return;
    }
    const beganAt = performance.now();
    this.#isBusy = true;
    response.setTimeout(STALLED_MS, () => response.destroy());
    try {
      await pipeline(
        Readable.from(this.#complete(opened.copyData()), { objectMode: false }),
        response,
      );
      const ms = Math.round(performance.now() - beganAt);
      log.info({ event: "backup", ms }, `copied the data for a backup in ${ms} ms`);
    } catch (error) {
      const why = messageOf(error);
      log.warn({ event: "backup-failed", err: error }, `a backup was not completed: ${why}`);
    } finally {
      this.#isBusy = false;
    }
  }

  /**
   * Records that a client has saved its copy.
   * @throws HttpError if this server has sent none
   */
  confirm(): { readonly savedAt: string } {
    const { name, lastBackup } = this.#parts;
    if (lastBackup === undefined || !this.#hasSent)
      throw HttpError.badRequest(`${name} has sent no backup since it started`);
    const now = new Date();
    lastBackup.record(now);
    return { savedAt: now.toISOString() };
  }

  /**
   * Withholds the last piece if the server has stopped serving meanwhile, so that the copy is seen
   * to be incomplete.
   */
  async *#complete(copy: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    let last: Uint8Array | undefined;
    for await (const piece of copy) {
      if (last !== undefined) yield last;
      last = piece;
    }
    if (!this.#isServing()) throw new Error("this server does not have all data any more");
    this.#hasSent = true;
    if (last !== undefined) yield last;
  }

  #isServing(): boolean {
    return this.#parts.status().phase === "serving";
  }
}
