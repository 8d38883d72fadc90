/** Runs housekeeping jobs on the request channel. @see SPEC.md F-4 */
import type { KeyChange } from "@vclock/protocol";
import { onAbort } from "@vclock/sdk/internal";
import { failureOf } from "../device/failure.js";
import { HousekeepingJob } from "../device/housekeeping.js";
import type { Owner } from "../device/meta.js";
import type { Engine } from "../sync/engine.js";
import type { Housekeeping } from "./api.js";
import type { RequestChannel } from "./channel.js";
import { changeOf } from "./encode.js";

export class Housekeeper {
  /** How many writes the servers have confirmed. */
  confirmedCount = 0;
  readonly #engine: Engine;
  readonly #channel: RequestChannel;
  readonly #running = new Set<Promise<void>>();
  /** Wakes the jobs that wait for a change of the state. */
  readonly #wakes: (() => void)[] = [];

  constructor(engine: Engine, channel: RequestChannel) {
    this.#engine = engine;
    this.#channel = channel;
    onAbort(engine.closed, () => this.changed());
  }

  run(body: (housekeeping: Housekeeping) => Promise<void>): Promise<void> {
    const { state } = this.#engine;
    const { owner } = state.meta;
    const job = new HousekeepingJob(state);
    const running = body({ write: (writes) => this.#write(job, owner, writes.map(changeOf)) });
    this.#running.add(running);
    return running.finally(() => this.#running.delete(running));
  }

  /** Resolves when the jobs so far have ended, or the signal fires. */
  async idle(signal: AbortSignal | undefined): Promise<void> {
    if (signal?.aborted) return;
    let forget: (() => void) | undefined;
    const aborted = new Promise<void>((resolve) => (forget = signal && onAbort(signal, resolve)));
    await Promise.race([Promise.allSettled(this.#running), aborted]);
    forget?.();
  }

  /** Called after each step. */
  changed(): void {
    for (const wake of this.#wakes.splice(0)) wake();
  }

  async #write(job: HousekeepingJob, owner: Owner, changes: KeyChange[]): Promise<boolean> {
    const engine = this.#engine;
    let next = job.next(engine.state, changes);
    while (next.type === "wait" && !engine.closed.aborted) {
      await new Promise<void>((wake) => this.#wakes.push(wake));
      next = job.next(engine.state, changes);
    }
    if (next.type !== "send") return false;
    const reply = await this.#channel.request(next.request, { owner }).catch(failureOf);
    if ("code" in reply) return false;
    job.confirmed(reply.clock);
    this.confirmedCount++;
    engine.madeRoom();
    return true;
  }
}
