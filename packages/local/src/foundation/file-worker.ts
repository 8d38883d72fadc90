/** Runs the tasks of the queue of files while this tab has the turn. `device/files` decides. */
import { onAbort } from "@vclock/sdk/internal";
import { failureOf } from "../device/failure.js";
import { jobOf } from "../device/files/jobs.js";
import { Schedule } from "../device/files/schedule.js";
import { sweepLeftMs, sweepsOf } from "../device/files/sweeps.js";
import { finish, progressed, releasing, tasksOf } from "../device/files/tasks.js";
import { endTurn, renewTurn, takeTurn, TURN_MS, turnLeftMs } from "../device/files/turn.js";
import { idFrom } from "../device/machine/core.js";
import type { Now } from "../device/machine/io.js";
import { Draft } from "../device/state.js";
import type { Engine } from "../sync/engine.js";
import type { Attempt, FileTask, FileWorker, PerformTask, TaskResult } from "./files.js";

export class DeviceFileWorker implements FileWorker {
  readonly #engine: Engine;
  readonly #perform: PerformTask;
  readonly #schedule: Schedule;
  readonly #tab: string;
  #isBusy = false;
  /** The timer waits for the next task or, during a turn, for its renewal. */
  #cancelTimer: (() => void) | undefined;

  constructor(engine: Engine, perform: PerformTask) {
    this.#engine = engine;
    this.#perform = perform;
    this.#schedule = new Schedule(engine.options.random);
    this.#tab = idFrom(engine.options.random);
    engine.monitor.listen(() => this.advance());
    onAbort(engine.closed, () => this.#cancelTimer?.());
  }

  retry(): void {
    this.#engine.channel.retry();
    this.#schedule.retry();
    this.advance();
  }

  retryAll(): void {
    this.#schedule.retryQuota();
    this.retry();
  }

  /** Starts whatever is due. */
  advance(): void {
    const { platform, closed, options, database } = this.#engine;
    if (this.#isBusy || closed.aborted || options.servers === 0) return;
    this.#cancelTimer?.();
    if (database.outdated !== undefined) return;
    const waitMs = this.#waitMs();
    if (waitMs <= 0) return void this.#work();
    // Processes that share a folder do not notify each other.
    const wake = async (): Promise<void> => {
      await database.refresh().catch(failureOf);
      this.advance();
    };
    if (waitMs < Infinity) this.#cancelTimer = platform.after(waitMs, () => void wake());
  }

  get #now(): Now {
    return this.#engine.platform.now();
  }

  #tasks(draft: Draft): FileTask[] {
    const isOutboxAtQuota = this.#engine.monitor.status.error?.detail === "quota";
    return tasksOf(draft, this.#now.wallMs, isOutboxAtQuota);
  }

  #waitMs(): number {
    const { state } = this.#engine;
    const { nowMs, wallMs } = this.#now;
    const tasks = this.#tasks(new Draft(state)).map((task) => this.#schedule.dueAtMs(task) - nowMs);
    const sweeps = sweepsOf(state.meta).map((sweep) => sweepLeftMs(state.meta, sweep, wallMs));
    const nextMs = Math.min(...tasks, ...sweeps.filter((leftMs) => leftMs > 0));
    return Math.max(nextMs, turnLeftMs(state.meta, this.#tab, wallMs));
  }

  /** Runs tasks until none is due, or the tab has lost its turn. */
  async #work(): Promise<void> {
    const next = (draft: Draft): FileTask | undefined => {
      const { nowMs, wallMs } = this.#now;
      const task = this.#tasks(draft).find((each) => this.#schedule.dueAtMs(each) <= nowMs);
      if (task === undefined) endTurn(draft, this.#tab);
      return task !== undefined && takeTurn(draft, this.#tab, wallMs) ? task : undefined;
    };
    this.#isBusy = true;
    this.#keepTurn();
    try {
      for (;;) {
        const task = await this.#engine.run(next, "sync");
        if (task === undefined) break;
        await this.#attempt(task);
      }
    } catch (error) {
      this.#schedule.pause(this.#now.nowMs);
      // Throws if it is a bug.
      failureOf(error);
    } finally {
      this.#isBusy = false;
      this.advance();
    }
  }

  #keepTurn(): void {
    this.#cancelTimer = this.#engine.platform.after(TURN_MS / 3, () => {
      this.#keepTurn();
      void this.#inTurn(() => {}).catch(failureOf);
    });
  }

  /** Runs a step, unless the tab has lost its turn. */
  #inTurn<R>(step: (draft: Draft) => R): Promise<R | false> {
    const guarded = (draft: Draft): R | false =>
      renewTurn(draft, this.#tab, this.#now.wallMs) && step(draft);
    return this.#engine.run(guarded, "sync");
  }

  async #attempt(task: FileTask): Promise<void> {
    const { resets } = this.#engine.state.meta;
    const startMs = this.#now.nowMs;
    let chunks = 0;
    const attempt: Attempt = {
      resets,
      progressed: (job, sentBytes) => {
        if (sentBytes > (jobOf(this.#engine.state.meta, job.file)?.sent ?? 0)) chunks++;
        return this.#inTurn((draft) => progressed(draft, job, sentBytes, resets));
      },
      releasing: (job) => this.#inTurn((draft) => releasing(draft, job)),
    };
    const result = await this.#perform(task, attempt).catch((error: unknown): TaskResult => ({
      type: "error",
      failure: failureOf(error),
    }));
    const { nowMs } = this.#now;
    this.#schedule.ended(task, result, { chunks, tookMs: nowMs - startMs }, nowMs);
    await this.#inTurn((draft) => finish(draft, task, result, this.#now.wallMs));
  }
}
