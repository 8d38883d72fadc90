/**
 * Paces and sizes pushes by the user's rate limit. If Ann imports a table after a quiet minute,
 * her savings pay for most of its keys. Once they are spent, the device keeps to its share.
 *
 * @see SPEC.md D-3
 */
import {
  burstCostMax,
  costFromSavings,
  costOfWrite,
  SAVED_MS_MAX,
} from "@vclock/protocol/internal";
import type { Connection } from "../network/connection.js";
import type { Core } from "../network/core.js";
import { RateShare } from "./rate-share.js";

/** A device uses this share of its user's rate and savings. The other devices need the rest. */
const SHARE = 0.5;
/** The pulls that a push causes also count against the rate limit. */
const PULLS_PER_PUSH = 2;
/** A server handles a write in one go, and other users wait meanwhile. So a share is divided. */
const WRITES_PER_SECOND = 3;

export class PushRate {
  readonly #rate: RateShare;
  /** How many saved requests the device had left after its last push. */
  #savings: { readonly on: Connection; readonly left: number } | undefined;

  constructor(core: Core) {
    this.#rate = new RateShare(core, SHARE);
  }

  /** Whether the next push may be sent. If not, the machine is woken then. */
  get isDue(): boolean {
    return this.#rate.isDue;
  }

  /** How many keys the next push should have at most. */
  keysMax(connection: Connection): number {
    const { keysPerRequest, requestsPerSecond = Infinity } = connection.hello;
    const perSecond = this.#rate.perSecond(connection);
    if (keysPerRequest === undefined) return perSecond;
    const inBurst = Math.min(burstCostMax(requestsPerSecond), this.#saved(connection));
    return keysPerRequest * Math.floor(Math.max(1, perSecond / WRITES_PER_SECOND, inBurst));
  }

  spend(connection: Connection, keys: number): void {
    const { keysPerRequest, requestsPerSecond = Infinity } = connection.hello;
    const cost = costOfWrite(keys, keysPerRequest);
    const saved = this.#saved(connection);
    const covered = costFromSavings(cost, saved, requestsPerSecond);
    this.#savings = { on: connection, left: saved - covered };
    this.#rate.spend(connection, cost - covered + PULLS_PER_PUSH);
  }

  /** The hello says what is left, so that a reload does not spend the same savings again. */
  #saved(connection: Connection): number {
    const { savedRequests } = connection.hello;
    if (savedRequests === undefined) return 0;
    if (this.#savings?.on !== connection) return SHARE * savedRequests;
    const perMs = this.#rate.perSecond(connection) / 1_000;
    return Math.min(this.#savings.left + perMs * this.#rate.unusedMs, perMs * SAVED_MS_MAX);
  }
}
