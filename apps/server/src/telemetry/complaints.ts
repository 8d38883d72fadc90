import { isIP } from "node:net";
import { networkOf } from "../config/network.js";
import { RateLimit, type Log } from "../log/log.js";
import type { Metrics, RefusalReason } from "./metrics/metrics.js";

const LOGGED_ORIGIN_LENGTH_MAX = 200;

/**
 * Logs and counts rejected and faulty connections, and denied operations: a few lines of each kind
 * and address at a time.
 */
export class Complaints {
  readonly #log: Log;
  readonly #metrics: Metrics;
  readonly #rate: RateLimit;

  constructor(log: Log, metrics: Metrics, now: () => number) {
    this.#log = log;
    this.#metrics = metrics;
    this.#rate = new RateLimit(now);
  }

  /**
   * @param remote an IP address, with or without a port
   * @param who the agent or member, if it is known
   */
  of(reason: RefusalReason, remote: string, message: string, who?: string): void {
    this.#metrics.refused(reason);
    const caller = who === undefined ? remote : `${who} at ${remote}`;
    const event = { event: "refused", reason, remote, ...(who === undefined ? {} : { who }) };
    this.#warn(reason, event, `rejected ${caller}: ${message}`);
  }

  /** @param operation a request or a route of the table of rules */
  denied(operation: string, remote: string, user: string): void {
    this.#metrics.denied(operation);
    const event = { event: "denied", operation, remote, user };
    this.#warn(`denied ${operation}`, event, `denied ${operation} to ${user} at ${remote}`);
  }

  /** @param header the request's `Origin` */
  rejectedOrigin(header: string, remote: string): void {
    const origin = header.slice(0, LOGGED_ORIGIN_LENGTH_MAX);
    const event = { event: "origin-rejected", origin, remote };
    const hint = "If it is your app, add it to --allow-origin or VC_ALLOWED_ORIGINS";
    this.#warn("origin", event, `rejected ${JSON.stringify(origin)} at ${remote}. ${hint}`);
  }

  #warn(kind: string, event: { readonly remote: string }, message: string): void {
    const leftOut = this.#rate.admit(`${kind} ${networkOf(withoutPort(event.remote))}`);
    if (leftOut === undefined) return;
    const more = leftOut === 0 ? "" : ` (${leftOut} similar messages omitted)`;
    this.#log.warn(event, `${message}${more}`);
  }
}

/**
 * An IPv6 address that ends in a number looks like one with a port. Its network is the same with
 * and without.
 */
function withoutPort(remote: string): string {
  return isIP(remote) === 0 ? remote.replace(/:\d*$/, "") : remote;
}
