import { count, duration } from "@vclock/toolkit/text";
import type { StatusLine } from "../report/status-line.js";
import type { Failure, Totals } from "./outcome.js";

export interface Goal {
  readonly seeds: number;
  /** The time to fill, if that is the goal. */
  readonly forMs: number | undefined;
}

/** Shows how many seeds have run, and how long the others will take. */
export class SeedProgress {
  readonly #status: StatusLine;
  readonly #goal: Goal;
  readonly #now: () => number;
  readonly #startMs: number;

  constructor(status: StatusLine, goal: Goal, now: () => number = () => performance.now()) {
    this.#status = status;
    this.#goal = goal;
    this.#now = now;
    this.#startMs = now();
  }

  ran({ clusters, operations, faults }: Totals, failures: number): void {
    const elapsedMs = Math.max(1, this.#now() - this.#startMs);
    const { seeds, forMs } = this.#goal;
    const goal = forMs === undefined ? ` of ${seeds.toLocaleString("en-US")}` : "";
    const leftMs =
      forMs === undefined ? (elapsedMs / clusters) * (seeds - clusters) : forMs - elapsedMs;
    const failed = failures === 0 ? "" : `, ${failures} FAILED`;
    const rate = Math.round((clusters * 1_000) / elapsedMs);
    const injected = Object.values(faults).reduce((sum, times) => sum + times, 0);
    this.#status.update(
      `${clusters.toLocaleString("en-US")}${goal} clusters${failed}, ${rate} per second, ` +
        `${count(operations, "operation")}, ${count(injected, "fault")}; ${duration(Math.max(0, leftMs))} left`,
    );
  }

  failed(seed: bigint, { rule }: Failure): void {
    this.#status.line(`seed ${seed} violates ${rule}; reducing it`);
  }

  shrinking(seed: bigint, attempts: number, actions: number): void {
    this.#status.update(
      `seed ${seed}: ${count(actions, "action")} left after ${count(attempts, "attempt")}`,
    );
  }
}
