/**
 * The course of every run: first with faults, when only safety is checked; then everything heals,
 * and all must come to rest.
 */
import type { Clients } from "./cluster/clients.js";
import type { Journal } from "./cluster/journal.js";
import type { SimulationResult, Statistics } from "./result.js";
import type { Action, Schedule } from "./schedule/action.js";
import { asViolation, type Violation } from "./violation.js";

/** A simulated cluster, or simulated sites. */
export interface Simulated {
  readonly journal: Journal;
  readonly clients: Clients;
  readonly statistics: Omit<Statistics, "actions" | "healingRounds">;
}

/** Returns the action at an index; `undefined` after the last one. */
export type ActionSource = (index: number) => Action | undefined;

/** What a run does with what it simulates. Each may throw a `Violation`. */
export interface Course {
  begin(): ActionSource;
  perform(action: Action): void;
  /** @returns how many rounds it took */
  heal(): number;
  /** Checks what is left. */
  finish(): void;
}

export function play(
  { seed, setup }: Pick<Schedule, "seed" | "setup">,
  simulated: Simulated,
  course: Course,
): SimulationResult {
  const { journal, clients } = simulated;
  const actions: Action[] = [];
  let violation: Violation | undefined;
  let healingRounds: number | undefined;
  try {
    const next = course.begin();
    for (let action = next(0); action !== undefined; action = next(actions.length)) {
      actions.push(action);
      journal.step = actions.length;
      course.perform(action);
    }
    journal.step = actions.length + 1;
    journal.note("note", undefined, () => "everything heals");
    healingRounds = course.heal();
    course.finish();
  } catch (error) {
    violation = asViolation(error);
    const { message } = violation;
    journal.note("violation", undefined, () => message);
  }
  return {
    schedule: { seed, setup, actions },
    violation,
    violatedAt: violation === undefined ? undefined : journal.step,
    trace: journal.trace,
    history: {
      servers: undefined,
      before: undefined,
      ...(clients.hasOtherWrites ? { others: true } : {}),
      operations: clients.history,
    },
    statistics: { ...simulated.statistics, actions: actions.length, healingRounds },
  };
}
