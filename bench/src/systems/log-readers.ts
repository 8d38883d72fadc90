/**
 * Readers of a site's log that do nothing else: what a log costs in NATS, without workers.
 */
import { VersionVector } from "@vclock/clock";
import { connectSite, type Site, type SiteLog } from "@vclock/nats";
import { partOf, type LogInput } from "@vclock/replica/site";
import type { Connect } from "../load/client.js";
import { TIMEOUT_MS } from "./system.js";

interface Reader {
  readonly site: Site;
  readonly log: SiteLog;
}

export class LogReaders {
  readonly #readers: Reader[] = [];
  /** Writes that wait for their entry, by its id. */
  readonly #waiting = new Map<string, () => void>();
  readonly #parts: number;
  #last = 0;

  private constructor(parts: number) {
    this.#parts = parts;
  }

  /** Readers with equal shares of the parts, each with a connection of its own, as workers have. */
  static async open(
    servers: readonly string[],
    site: string,
    parts: number,
    count: number,
  ): Promise<LogReaders> {
    const readers = new LogReaders(parts);
    const startOf = (at: number): number => Math.floor((at * parts) / count);
    for (let at = 0; at < count; at++) {
      await readers.#open(servers, site, { first: startOf(at), last: startOf(at + 1) - 1 });
    }
    return readers;
  }

  /** A write is done when the reader of its part has the entry. Nothing can be read by key. */
  readonly connect: Connect = async () => ({
    read: async () => undefined,
    write: (key, value) => this.#write(key, value),
    replace: async (key, value) => this.#write(key, value).then(() => true),
    close: async () => undefined,
  });

  async close(): Promise<void> {
    await Promise.all(this.#readers.map(({ site }) => site.close()));
  }

  async #open(
    servers: readonly string[],
    name: string,
    range: { readonly first: number; readonly last: number },
  ): Promise<void> {
    const site = await connectSite({ servers, site: name });
    const put = (input: LogInput | { readonly type: "epoch" }): void => {
      if (input.type !== "entry") return;
      const id = input.id ?? "";
      this.#waiting.get(id)?.();
      this.#waiting.delete(id);
    };
    const log = await site.open({
      range,
      clock: VersionVector.empty,
      now: () => performance.now(),
      put,
      failed: (error) => {
        throw error;
      },
    });
    this.#readers.push({ site, log });
  }

  #write(key: string, bytes: Uint8Array): Promise<void> {
    const part = partOf(key, this.#parts);
    const id = `${++this.#last}`;
    const reader = this.#readers[Math.floor((part * this.#readers.length) / this.#parts)] as Reader;
    const change = { key, value: { tag: 0, bytes }, context: undefined };
    const entry = { deps: VersionVector.empty, changes: [change] };
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      const untilMs = performance.now() + TIMEOUT_MS;
      reader.log.send([{ type: "publish", id, part, entry, untilMs }]);
    });
  }
}
