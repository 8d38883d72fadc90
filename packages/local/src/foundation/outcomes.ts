/** Reports the outcomes of writes. It reads them from the state, so any tab may sync. */
import { onAbort } from "@vclock/sdk/internal";
import type { Pair } from "../device/key-order.js";
import type { Outcome, Tracker } from "../device/outbox/tracking.js";
import type { Source } from "../device/state.js";

export class Outcomes {
  readonly #source: Source;
  /** For each key, the checks of the writes that await their final outcome. */
  readonly #checks = new Map<string, Set<() => void>>();

  constructor(source: Source) {
    this.#source = source;
  }

  /** Reports `stored` at once, and then one more outcome, unless the signal fires first. */
  follow(
    tracker: Tracker,
    keys: readonly string[],
    report: (outcome: Outcome) => void,
    signal: AbortSignal | undefined,
  ): void {
    if (signal?.aborted) return;
    const stop = (): void => {
      forgetSignal?.();
      for (const key of keys) {
        const checks = this.#checks.get(key);
        checks?.delete(check);
        if (checks?.size === 0) this.#checks.delete(key);
      }
    };
    const check = (): void => {
      const outcome = tracker.outcome(this.#source.state);
      if (outcome.type === "stored") return;
      stop();
      report(outcome);
    };
    const forgetSignal = signal && onAbort(signal, stop);
    for (const key of keys) this.#checks.set(key, (this.#checks.get(key) ?? new Set()).add(check));
    report({ type: "stored" });
    check();
  }

  /** Called after each step. */
  changed(rows: readonly Pair<unknown>[]): void {
    if (this.#checks.size === 0) return;
    const due = new Set(rows.flatMap(([key]) => [...(this.#checks.get(key) ?? [])]));
    for (const check of due) check();
  }
}
