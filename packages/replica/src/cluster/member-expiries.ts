/**
 * The server that coordinated an update deletes its value, by the clock that set the expiry time.
 * If that server is away, the first of the others by name deletes the value. It waits until the
 * coordinator has been away, and the value has been here, for the whole TTL. So the TTL is over
 * then, whatever the clocks show.
 *
 * @see SPEC.md R-13
 */
import type { Dot, NodeId } from "@vclock/clock";
import { nameOfNode } from "../config.js";
import type { Confirmation } from "./members/confirmation.js";
import type { Members } from "../members/members.js";
import type { Core } from "../state/core.js";
import type { Coordinator } from "./coordinator.js";
import type { ExpiryRules } from "../requests/expiries.js";
import { contextOf } from "../requests/stored.js";

/** An increment of zero. */
const NOTHING = { amount: 0, id: undefined, settled: undefined };

export class MemberExpiries implements ExpiryRules {
  /** No vote decides it: it is the time of the slowest member. */
  readonly isTimeConfirmed = true;
  readonly #core: Core;
  readonly #members: Members;
  readonly #confirmation: Confirmation;
  readonly #coordinator: Coordinator;

  constructor(core: Core, members: Members, confirmation: Confirmation, coordinator: Coordinator) {
    this.#core = core;
    this.#members = members;
    this.#confirmation = confirmation;
    this.#coordinator = coordinator;
  }

  get isReady(): boolean {
    return this.#confirmation.isDone;
  }

  get steadyMs(): number {
    return this.#core.nowMs - this.#core.epochSinceMs;
  }

  awayMs(node: NodeId, sinceMs: number): number | undefined {
    const { config, nowMs } = this.#core;
    const name = nameOfNode(node);
    if (name === config.name) return Number.POSITIVE_INFINITY;
    const serving = this.#members.serving().map((member) => member.name);
    if (serving.includes(name) || serving.some((other) => other < config.name)) return undefined;
    return nowMs - Math.max(sinceMs, this.#members.get(name)?.heardAtMs ?? sinceMs);
  }

  delete(key: string, dots: readonly Dot[]): boolean {
    this.#coordinator.coordinate(key, undefined, contextOf(dots.map((dot) => ({ dot }))));
    return true;
  }

  notice(key: string): void {
    this.#coordinator.notice(key);
  }

  afterDurable(call: () => void): void {
    this.#core.state.batch.onDurable(call);
  }

  keep(key: string): void {
    this.#coordinator.add(key, { add: NOTHING, ttlMs: undefined, isRetry: false });
  }
}
