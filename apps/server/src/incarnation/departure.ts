/**
 * A server whose cluster has moved to a site takes no more requests, even after a restart. It goes
 * on replicating, so that one member gets all updates, and can still be copied.
 *
 * @see SPEC.md S-16
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { NodeId } from "@vclock/clock";
import { nameOfNode } from "@vclock/replica";
import { replaceFile } from "@vclock/store-lmdb/internal";
import { codeOf } from "../errors/errors.js";
import type { Log } from "../log/log.js";

/** The file of a data directory with the id of the site that has its data now. */
const MOVED = "moved";

export interface DepartureParts {
  readonly dataDir: string;
  readonly log: Log;
  /** Fails the requests of all clients, now and later. */
  readonly refuseClients: (message: string) => void;
}

export class Departure {
  /** The site that the cluster has moved to. */
  site: NodeId | undefined;
  readonly #parts: DepartureParts;

  constructor(parts: DepartureParts) {
    this.#parts = parts;
  }

  /** Call it before the first client can connect. */
  start(): void {
    try {
      this.#close(readFileSync(join(this.#parts.dataDir, MOVED), "utf8").trim() as NodeId);
    } catch (error) {
      if (codeOf(error) !== "ENOENT") throw error;
    }
  }

  /** If the marker cannot be written, it rejects, and the server goes on serving. */
  async moveTo(site: NodeId): Promise<void> {
    await replaceFile(this.#parts.dataDir, MOVED, `${site}\n`);
    if (this.site === undefined) this.#close(site);
  }

  #close(site: NodeId): void {
    const { log, refuseClients } = this.#parts;
    const message = `this cluster has moved to the site ${nameOfNode(site)}`;
    this.site = site;
    refuseClients(`${message}: use its workers`);
    log.warn({ event: "moved", site }, `${message}, so this server takes no requests`);
  }
}
