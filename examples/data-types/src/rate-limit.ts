/** A rate limit: a counter for each user, which expires. */
import type { Client, Counter } from "@vclock/sdk";

export class RateLimit {
  readonly #client: Client;
  readonly #requestsMax: number;
  readonly #windowMs: number;

  /** Allows `requestsMax` requests in a window, which starts with the first of them. */
  constructor(client: Client, requestsMax: number, windowMs: number) {
    this.#client = client;
    this.#requestsMax = requestsMax;
    this.#windowMs = windowMs;
  }

  /** Counts a request. @returns whether it is within the limit */
  async allows(user: string): Promise<boolean> {
    const { value } = await this.#counter(user).add(1, { ttlMs: this.#windowMs });
    return value <= this.#requestsMax;
  }

  /** How many requests the present window has. */
  count(user: string): Promise<number> {
    return this.#counter(user).value();
  }

  #counter(user: string): Counter {
    return this.#client.counter(`requests:${user}`);
  }
}
