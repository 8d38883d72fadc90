import { Worker } from "node:worker_threads";
import { SimulationThreadError, UsageError } from "../errors.js";
import type { Job, Report, ThreadSettings } from "./messages.js";

export interface PoolOptions {
  readonly settings: ThreadSettings;
  readonly threads: number;
  /** The next job; `undefined` when there is none. */
  readonly next: () => Job | undefined;
  /** Gets all reports of the threads. */
  readonly heard: (report: Report) => void;
  readonly signal: AbortSignal;
}

/**
 * Runs jobs on threads until there are none, or until the signal fires. Jobs that have begun are
 * then abandoned.
 *
 * @throws UsageError when the threads cannot load the system; SimulationThreadError when one ends
 *   for another reason
 */
export async function runPool(options: PoolOptions): Promise<void> {
  const { threads, signal } = options;
  const workers: Worker[] = [];
  const stop = (): void => {
    for (const worker of workers) void worker.terminate();
  };
  signal.addEventListener("abort", stop, { once: true });
  try {
    await Promise.all(Array.from({ length: threads }, () => oneThread(workers, options)));
  } finally {
    signal.removeEventListener("abort", stop);
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

function oneThread(
  workers: Worker[],
  { settings, next, heard, signal }: PoolOptions,
): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  const worker = new Worker(new URL("./worker.js", import.meta.url), { workerData: settings });
  workers.push(worker);
  return new Promise((resolve, reject) => {
    worker.on("message", (report: Report) => {
      if (signal.aborted) return;
      if (report.type === "broken") {
        reject(new UsageError(report.message));
        return;
      }
      try {
        heard(report);
        if (report.type === "shrinking") return;
        const job = next();
        if (job === undefined) resolve();
        // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
        else worker.postMessage(job);
      } catch (error) {
        reject(error);
      }
    });
    worker.once("error", (error) => {
      reject(new SimulationThreadError(`a thread failed: ${error.message}`, { cause: error }));
    });
    worker.once("exit", () => {
      if (signal.aborted) resolve();
      else reject(new SimulationThreadError("a thread ended before its work was done"));
    });
  });
}
