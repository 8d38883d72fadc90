/**
 * Updates that go on until they are stopped, at a given rate. Clients that were held up make up for
 * it, so a store cannot get rid of this load by being slow.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { Connect, StoreClient } from "./client.js";
import { type Load, type Operation, Workload } from "./workload.js";

/** The pause after a failed update. */
const RETRY_MS = 10;

export class SteadyLoad {
  failed = 0;
  readonly #clients: readonly StoreClient[];
  readonly #loops: readonly Promise<void>[];
  readonly #intervalMs: number;
  #dueMs: number;
  #isStopped = false;
  #lap: { readonly sinceMs: number; updates: number };

  /** @param perSecondMax infinite for as many as the store takes */
  static async start(connect: Connect, load: Load, perSecondMax: number): Promise<SteadyLoad> {
    const indexes = Array.from({ length: load.connections }, (_, index) => index);
    return new SteadyLoad(await Promise.all(indexes.map(connect)), load, perSecondMax);
  }

  private constructor(clients: readonly StoreClient[], load: Load, perSecondMax: number) {
    const workload = new Workload(load);
    this.#clients = clients;
    this.#intervalMs = 1_000 / perSecondMax;
    this.#dueMs = performance.now();
    this.#lap = { sinceMs: this.#dueMs, updates: 0 };
    this.#loops = clients.flatMap((client, index) => {
      const next = workload.operations(index);
      return Array.from({ length: load.depth }, () => this.#loop(client, next));
    });
  }

  /** Updates per second since the last call. */
  lap(): number {
    const { sinceMs, updates } = this.#lap;
    this.#lap = { sinceMs: performance.now(), updates: 0 };
    return (1_000 * updates) / (this.#lap.sinceMs - sinceMs);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#loops);
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  async #loop(client: StoreClient, next: () => Operation): Promise<void> {
    while (!this.#isStopped) {
      this.#dueMs += this.#intervalMs;
      const earlyMs = this.#dueMs - performance.now();
      if (earlyMs > 0) await sleep(earlyMs);
      const { key, value } = next();
      try {
        await client.write(key, value);
        this.#lap.updates++;
      } catch {
        this.failed++;
        await sleep(RETRY_MS);
      }
    }
  }
}
