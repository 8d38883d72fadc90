/**
 * Finds the worker of a site that has a key.
 *
 * Any worker accepts any request. If another one has the key, it passes the request on, which can
 * cost more than the request itself. So the client connects to more workers once enough requests
 * were passed on, and sends further ones straight to the right worker.
 */
import type { ClientReply } from "@vclock/protocol";
import { hasPart, partOfKey } from "@vclock/protocol/internal";
import { Budget } from "../time/deadline.js";
import type { Endpoint } from "./endpoint.js";
import type { Plan } from "../connection/pending.js";
import type { Chosen } from "./pool.js";

/**
 * After this many forwarded requests, the client opens one more connection. Connecting costs about
 * as much as forwarding them did.
 */
const PASSED_ON_MAX = 10;
/** Replaces `PASSED_ON_MAX` after a failed attempt to connect. */
const PASSED_ON_MAX_AFTER_FAILURE = 1_000;
const CONNECT_MS = 5_000;
/**
 * How long the client sends no requests directly to a worker that failed one. The worker that
 * forwards them may know another worker with the same keys.
 */
const AVOIDED_MS = 10_000;

export class Workers {
  readonly #endpoints: readonly Endpoint[];
  /** The last write of each key that is being passed on. */
  readonly #passedOn = new Map<string, Promise<unknown>>();
  #leftToPassOn = PASSED_ON_MAX;

  constructor(endpoints: readonly Endpoint[]) {
    this.#endpoints = endpoints;
  }

  /**
   * Chooses a connected server that can answer a request itself.
   *
   * @param used the server in use
   * @returns `undefined` if there is none, so that the server in use has to pass the request on
   */
  choose({ key, writes }: Plan, used: Chosen): Chosen | undefined {
    const { parts, patterns, node } = used.connection.hello;
    if (key === undefined || parts === undefined || this.#endpoints.length === 1) return used;
    const part = partOfKey(key, { count: parts.count, patterns });
    if (hasPart(parts, part)) return used;
    // A write must not overtake an earlier one of the same key.
    if (writes && this.#passedOn.has(key)) return undefined;
    for (const endpoint of this.#endpoints) {
      const connection = endpoint.ready;
      // Workers of another site have another id.
      if (connection?.hello.node !== node) continue;
      if (!connection.hello.parts || !hasPart(connection.hello.parts, part)) continue;
      const isAvoided = performance.now() - endpoint.failedAtMs < AVOIDED_MS;
      if (!isAvoided && !connection.isStalled) return { endpoint, connection };
    }
    this.#connectToMore();
    return undefined;
  }

  /** Remembers a request that the server in use passes on. */
  passesOn({ key, writes }: Plan, reply: Promise<ClientReply>): void {
    if (key === undefined || !writes) return;
    const end = (): void => {
      if (this.#passedOn.get(key) === reply) this.#passedOn.delete(key);
    };
    this.#passedOn.set(key, reply);
    reply.then(end, end);
  }

  #connectToMore(): void {
    this.#leftToPassOn -= 1;
    if (this.#leftToPassOn > 0) return;
    this.#leftToPassOn = PASSED_ON_MAX;
    const others = this.#endpoints.filter(({ ready }) => ready === undefined);
    // Choose at random, so that clients spread over the workers that have the same parts.
    const next = others[Math.floor(Math.random() * others.length)];
    next?.connect(new Budget(CONNECT_MS, undefined)).catch(() => {
      this.#leftToPassOn = PASSED_ON_MAX_AFTER_FAILURE;
    });
  }
}
