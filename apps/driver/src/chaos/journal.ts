import { closeSync, openSync, writeSync } from "node:fs";
import type { Fault, FaultKind } from "./schedule.js";

/** What happened to the faults of one kind. */
export interface KindTally {
  planned: number;
  happened: number;
  /** How many were skipped, by the reason. */
  readonly skipped: Record<string, number>;
}

/** Writes down when each fault really happened, and counts them. */
export class Journal {
  /** The number of faults that happened so far. */
  happened = 0;
  readonly #file: number;
  readonly tallies: Partial<Record<FaultKind, KindTally>> = {};
  #startMs = performance.now();
  #isOpen = true;

  constructor(path: string) {
    this.#file = openSync(path, "w");
  }

  /** Sets the start of all times: the beginning of the load. */
  start(): void {
    this.#startMs = performance.now();
  }

  begins(fault: Fault): void {
    this.#tally(fault.kind).planned += 1;
    this.note(`${fault.kind} begins`, { fault });
  }

  /** @param skipped why the fault did not happen; `undefined` when it did */
  ended(fault: Fault, skipped: string | undefined): void {
    const tally = this.#tally(fault.kind);
    if (skipped === undefined) {
      tally.happened += 1;
      this.happened += 1;
    } else {
      tally.skipped[skipped] = (tally.skipped[skipped] ?? 0) + 1;
    }
    this.note(`${fault.kind} ended`, { plannedAtMs: fault.atMs, ...(skipped && { skipped }) });
  }

  note(event: string, fields: Readonly<Record<string, unknown>> = {}): void {
    if (!this.#isOpen) return;
    const atMs = Math.round(performance.now() - this.#startMs);
    const time = new Date().toISOString();
    writeSync(this.#file, `${JSON.stringify({ atMs, time, event, ...fields })}\n`);
  }

  close(): void {
    if (this.#isOpen) closeSync(this.#file);
    this.#isOpen = false;
  }

  #tally(kind: FaultKind): KindTally {
    return (this.tallies[kind] ??= { planned: 0, happened: 0, skipped: {} });
  }
}
