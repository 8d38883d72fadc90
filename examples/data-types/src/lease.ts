/**
 * A lease: a key with the name of its holder, which expires unless the holder renews it. It is not
 * a lock: see the README.
 */
import type { Client, ReadResult } from "@vclock/sdk";

export class Lease {
  readonly #client: Client;
  readonly #key: string;
  readonly #holder: string;
  readonly #ttlMs: number;
  #untilMs = 0;

  /** @param holder a name that no other client uses */
  constructor(client: Client, key: string, holder: string, ttlMs: number) {
    this.#client = client;
    this.#key = key;
    this.#holder = holder;
    this.#ttlMs = ttlMs;
  }

  /** Check this before each step of the work. */
  get isHeld(): boolean {
    return performance.now() < this.#untilMs;
  }

  /** Takes the lease if it is free, or renews it. @returns whether this client holds it */
  async take(): Promise<boolean> {
    const untilMs = performance.now() + this.#ttlMs;
    const isMine = await this.#try();
    this.#untilMs = isMine ? untilMs : 0;
    return isMine;
  }

  async #try(): Promise<boolean> {
    const before = await this.#client.read(this.#key);
    if (before.type !== "absent" && !this.#isMine(before)) return false;
    // With this context, the update does not replace the name of a client that tries at the same
    // time.
    const options = { context: before.context, ttlMs: this.#ttlMs };
    const { context } = await this.#client.update(this.#key, this.#holder, options);
    if (this.#isMine(await this.#client.read(this.#key))) return true;
    // Several have tried. Each that sees another one gives up. If all do, a random pause before
    // they try again helps.
    await this.#client.delete(this.#key, { context });
    return false;
  }

  #isMine(read: ReadResult): boolean {
    return read.type === "value" && read.value === this.#holder;
  }
}
