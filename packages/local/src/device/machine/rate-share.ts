/** Keeps requests within a share of the user's rate limit. @see SPEC.md D-15 */
import { costOfWrite } from "@vclock/protocol/internal";
import type { Connection } from "../network/connection.js";
import type { Core } from "../network/core.js";

export class RateShare {
  readonly #core: Core;
  readonly #share: number;
  readonly #burstMs: number;
  readonly #whole: RateShare | undefined;
  #paidAtMs = -Infinity;

  /**
   * @param share from 0 to 1
   * @param burstMs for how long an unused share can be saved up
   * @param whole a larger share, for which the requests count too
   */
  constructor(core: Core, share: number, burstMs: number = 1_000, whole?: RateShare) {
    this.#core = core;
    this.#share = share;
    this.#burstMs = burstMs;
    this.#whole = whole;
  }

  /** Whether the next request may be sent. If not, the machine is woken then. */
  get isDue(): boolean {
    return this.#core.isDue(this.#paidAtMs) && (this.#whole?.isDue ?? true);
  }

  /** For how long the share has gone unused, beyond what it keeps for a burst. */
  get unusedMs(): number {
    return Math.max(0, this.#core.nowMs - this.#burstMs - this.#paidAtMs);
  }

  spendOnWrite(connection: Connection, keys: number): void {
    this.spend(connection, costOfWrite(keys, connection.hello.keysPerRequest));
  }

  spend(connection: Connection, requests: number): void {
    const costMs = (1_000 * requests) / this.perSecond(connection);
    this.#paidAtMs = Math.max(this.#paidAtMs, this.#core.nowMs - this.#burstMs) + costMs;
    this.#whole?.spend(connection, requests);
  }

  perSecond({ hello }: Connection): number {
    return this.#share * (hello.requestsPerSecond ?? Infinity);
  }
}
