/** Runs the tasks of the queue of files while this tab has the turn. `device/files` decides. */
import { onAbort } from "@vclock/sdk/internal";
import { failureOf } from "../device/failure.js";
import { jobOf } from "../device/files/jobs.js";
import { tasksToStart } from "../device/files/overlap.js";
import { Schedule } from "../device/files/schedule.js";
import { sweepLeftMs, listSweeps } from "../device/files/sweeps.js";
import { finish, progressed, releasing, listTasks } from "../device/files/tasks.js";
import { endTurn, renewTurn, takeTurn, TURN_MS, turnLeftMs } from "../device/files/turn.js";
import { idFrom } from "../device/network/core.js";
import type { Now } from "../device/network/io.js";
import { StateChanges } from "../device/state.js";
import type { Engine } from "../sync/engine.js";
import type { Attempt, FileTask, FileWorker, PerformTask, TaskResult } from "./files.js";

export class DeviceFileWorker implements FileWorker {
  readonly #engine: Engine;
  readonly #perform: PerformTask;
  readonly #schedule: Schedule;
  readonly #tab: string;
  readonly #running = new Map<FileTask, Promise<void>>();
  #isBusy = false;
  /** During a turn: looks for more tasks. */
  #wake = (): void => {};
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
    this.#engine.channel?.retry();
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
    if (closed.aborted || options.servers === 0) return;
    if (this.#isBusy) {
      const tasks = this.#toStart(new StateChanges(this.#engine.state), [...this.#running.keys()]);
      if (tasks.length > 0) this.#wake();
      return;
    }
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

  #tasks(delta: StateChanges): FileTask[] {
    const { monitor } = this.#engine;
    const isOutboxAtQuota = monitor.status.error?.detail === "quota";
    const tasks = listTasks(delta, this.#now.wallMs, isOutboxAtQuota);
    return tasks.filter(({ job }) => !monitor.isUnreachable(job.file.key));
  }

  #waitMs(): number {
    const { state } = this.#engine;
    const { nowMs, wallMs } = this.#now;
    const tasks = this.#tasks(new StateChanges(state)).map(
      (task) => this.#schedule.dueAtMs(task) - nowMs,
    );
    const sweeps = listSweeps(state.meta).map((sweep) => sweepLeftMs(state.meta, sweep, wallMs));
    const nextMs = Math.min(...tasks, ...sweeps.filter((leftMs) => leftMs > 0));
    return Math.max(nextMs, turnLeftMs(state.meta, this.#tab, wallMs));
  }

  /** Runs tasks until none is due, or the tab has lost its turn. */
  async #work(): Promise<void> {
    this.#isBusy = true;
    this.#keepTurn();
    try {
      while (await this.#startTasks());
    } finally {
      this.#isBusy = false;
      this.advance();
    }
  }

  /** Then waits until a task ends, or another may start. @returns whether to go on */
  async #startTasks(): Promise<boolean> {
    const woken = new Promise<void>((resolve) => (this.#wake = resolve));
    const running = [...this.#running.keys()];
    const tasks = await this.#engine
      .run((delta) => this.#next(delta, running), "sync")
      .catch((error: unknown) => this.#failed(error));
    if (tasks === undefined || running.length + tasks.length === 0) {
      await Promise.all(this.#running.values());
      return false;
    }
    for (const task of tasks) this.#running.set(task, this.#run(task));
    await woken;
    return true;
  }

  /** @returns `undefined` without the turn */
  #next(delta: StateChanges, running: readonly FileTask[]): FileTask[] | undefined {
    const { wallMs } = this.#now;
    const tasks = this.#toStart(delta, running);
    if (tasks.length === 0) {
      if (running.length === 0) endTurn(delta, this.#tab);
      return tasks;
    }
    // A new turn would let the attempts of a lost one store their steps.
    const claim = running.length === 0 ? takeTurn : renewTurn;
    return claim(delta, this.#tab, wallMs) ? tasks : undefined;
  }

  #toStart(delta: StateChanges, running: readonly FileTask[]): FileTask[] {
    const { nowMs } = this.#now;
    const due = this.#tasks(delta).filter((task) => this.#schedule.dueAtMs(task) <= nowMs);
    return tasksToStart(due, running, !this.#schedule.isFailing);
  }

  async #run(task: FileTask): Promise<void> {
    try {
      await this.#attempt(task).catch((error: unknown) => this.#failed(error));
    } finally {
      this.#running.delete(task);
      this.#wake();
    }
  }

  /** A step could not be stored. */
  #failed(error: unknown): undefined {
    this.#schedule.pause(this.#now.nowMs);
    // Throws if it is a bug.
    failureOf(error);
  }

  #keepTurn(): void {
    this.#cancelTimer = this.#engine.platform.after(TURN_MS / 3, () => {
      this.#keepTurn();
      void this.#inTurn(() => {}).catch(failureOf);
    });
  }

  /** Runs a step, unless the tab has lost its turn. */
  #inTurn<R>(step: (delta: StateChanges) => R): Promise<R | false> {
    const guarded = (delta: StateChanges): R | false =>
      renewTurn(delta, this.#tab, this.#now.wallMs) && step(delta);
    return this.#engine.run(guarded, "sync");
  }

  async #attempt(task: FileTask): Promise<void> {
    const { resets } = this.#engine.state.meta;
    const startMs = this.#now.nowMs;
    let chunks = 0;
    const attempt: Attempt = {
      resets,
      progressed: (job, sentBytes) => {
        const newBytes = sentBytes - (jobOf(this.#engine.state.meta, job.file)?.sent ?? 0);
        if (newBytes > 0) {
          chunks++;
          this.#schedule.isFailing = false;
        }
        return this.#inTurn((delta) => progressed(delta, job, sentBytes, resets));
      },
      releasing: (job) => this.#inTurn((delta) => releasing(delta, job)),
    };
    const result = await this.#perform(task, attempt).catch((error: unknown): TaskResult => ({
      type: "error",
      failure: failureOf(error),
    }));
    const { nowMs } = this.#now;
    this.#schedule.ended(task, result, { chunks, tookMs: nowMs - startMs }, nowMs);
    await this.#inTurn((delta) => finish(delta, task, result, this.#now.wallMs));
  }
}
