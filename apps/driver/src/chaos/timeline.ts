import { reason } from "../errors.js";
import type { ChaosContext } from "./context.js";
import { inject } from "./faults.js";
import type { Journal } from "./journal.js";
import type { ChaosSchedule, Fault, FaultKind } from "./schedule.js";

export interface TimelineSetup {
  readonly schedule: ChaosSchedule;
  readonly context: ChaosContext;
  readonly journal: Journal;
  /** The kinds that this machine cannot do, and why. */
  readonly unavailable: Readonly<Partial<Record<FaultKind, string>>>;
  /** Called when a fault fails, so that the run cannot continue. */
  readonly failed: (error: unknown) => void;
}

/**
 * Begins each fault of a schedule at its time. Resolves when the time is over and every fault has
 * ended.
 */
export async function follow(setup: TimelineSetup): Promise<void> {
  const { schedule, context } = setup;
  const pending: Promise<void>[] = [];
  for (const fault of schedule.faults) {
    await context.until(fault.atMs);
    if (context.ending.aborted) break;
    pending.push(one(fault, setup));
  }
  await context.until(schedule.durationMs);
  context.end();
  await Promise.all(pending);
}

async function one(fault: Fault, setup: TimelineSetup): Promise<void> {
  const { context, journal, unavailable, failed } = setup;
  journal.begins(fault);
  try {
    journal.ended(fault, unavailable[fault.kind] ?? (await inject(fault, context)));
  } catch (error) {
    journal.note(`${fault.kind} failed`, { why: reason(error) });
    if (!context.signal.aborted) failed(error);
  }
}
