/**
 * Makes the requests that do not go through the outbox. It has a connector of its own, so that any
 * tab can use it, and edits never wait behind a long request. It connects only while it is needed.
 *
 * Reads and writes have a queue each, so that a download continues during an upload. Each
 * request for changes has its own, because it may wait for a long time.
 *
 * @see SPEC.md D-15
 */
import { Connector } from "../network/connector.js";
import { Core } from "../network/core.js";
import type { MachineConfig, Now } from "../network/io.js";
import { RateShare } from "../machine/rate-share.js";
import type { Source } from "../state.js";
import type { ChannelEffects, ChannelInput, Settled, Submitted } from "./io.js";
import { RequestQueue } from "./request-queue.js";

/** The connection closes when no request has needed it for this long. */
const IDLE_MS = 2_000;
/** The shares of the user's rate limit. Edits use the other half. */
const RATE_SHARES = { reads: 0.2, writes: 0.2, watches: 0.1 };
/**
 * For how long a share can be saved up, so that neither a screen of pictures nor the heartbeats of
 * many spaces wait. Together, the bursts stay below the two seconds' worth of requests that a
 * server serves or delays.
 */
const BURSTS_MS = { reads: 6_000, writes: 6_000, both: 4_500 };

/**
 * Its states:
 *
 * - **Closed:** no queue has a request, and there is no connection.
 * - **Working:** a queue has a request, so the connector runs, and each queue sends what it can.
 * - **Lingering:** the queues are empty since `#idleSinceMs`. The connection stays for `IDLE_MS`,
 *   in case another request follows. The input `prepare` starts that time again, and connects.
 */
export class ChannelMachine {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #reads: RequestQueue;
  readonly #writes: RequestQueue;
  /** By the id of their one request. */
  readonly #watches = new Map<number, RequestQueue>();
  readonly #watchRate: RateShare;
  readonly #sent: number[] = [];
  readonly #settled: Settled[] = [];
  #idleSinceMs: number | undefined;

  constructor(config: MachineConfig, source: Source) {
    this.#core = new Core(config, source);
    this.#connector = new Connector(this.#core, {
      onFault: (failure) => {
        for (const queue of this.#queues) queue.faulted(failure);
      },
    });
    const { reads, writes, watches } = RATE_SHARES;
    const both = new RateShare(this.#core, reads + writes, BURSTS_MS.both);
    this.#reads = this.#newQueue(new RateShare(this.#core, reads, BURSTS_MS.reads, both));
    this.#writes = this.#newQueue(new RateShare(this.#core, writes, BURSTS_MS.writes, both));
    this.#watchRate = new RateShare(this.#core, watches);
  }

  step(now: Now, input: ChannelInput): ChannelEffects {
    const core = this.#core;
    core.beginStep(now);
    this.#take(input);
    if (!this.#isIdle) this.#connector.advance();
    for (const queue of this.#queues) queue.advance();
    // Runs again to schedule the timeouts of the requests that were just sent.
    if (!this.#isIdle) this.#connector.advance();
    this.#closeIfIdle();
    const { effects, wakeAtMs } = core;
    return { effects, wakeAtMs, sent: this.#sent.splice(0), settled: this.#settled.splice(0) };
  }

  get #queues(): readonly RequestQueue[] {
    return [this.#reads, this.#writes, ...this.#watches.values()];
  }

  get #isIdle(): boolean {
    return this.#queues.every(({ isIdle }) => isIdle);
  }

  #take(input: ChannelInput): void {
    switch (input.type) {
      case "request":
        return this.#add(input.submitted);
      case "cancel":
        for (const queue of this.#queues) queue.cancel(input.id);
        this.#watches.delete(input.id);
        return;
      case "prepare":
        this.#idleSinceMs = undefined;
        return this.#connector.advance();
      case "retry":
        for (const queue of this.#queues) queue.retry();
        return this.#connector.endBackoff();
      case "token":
        return this.#connector.tookToken(input);
      case "opened":
        return this.#connector.opened(input.hello);
      case "received":
        return this.#connector.received(input.bodies);
      case "closed":
        return this.#connector.closed(input.failure);
      case "stored":
      case "tick":
        return;
    }
  }

  #add(submitted: Submitted): void {
    const { id, request } = submitted;
    if (request.type === "changes") this.#watches.set(id, this.#newQueue(this.#watchRate));
    const queue = this.#watches.get(id) ?? (request.type === "read" ? this.#reads : this.#writes);
    queue.add(submitted);
  }

  #newQueue(rate: RateShare): RequestQueue {
    return new RequestQueue(this.#core, this.#connector, rate, {
      sent: (id) => this.#sent.push(id),
      settled: (settled) => {
        this.#watches.delete(settled.id);
        this.#settled.push(settled);
      },
    });
  }

  #closeIfIdle(): void {
    this.#idleSinceMs = this.#isIdle ? (this.#idleSinceMs ?? this.#core.nowMs) : undefined;
    if (this.#idleSinceMs !== undefined && this.#core.isDue(this.#idleSinceMs + IDLE_MS))
      this.#connector.disconnect();
  }
}
