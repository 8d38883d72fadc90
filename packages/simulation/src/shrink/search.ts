import type { Action, Schedule, Setup } from "../schedule/action.js";
import { formatSchedule } from "../schedule/text.js";

export interface ShrinkProgress {
  readonly attempts: number;
  readonly attemptsMax: number;
  /** The smallest failing schedule so far. */
  readonly best: Schedule;
}

/**
 * Passing schedules with at most so many actions are remembered, so that they are not tried twice.
 */
const REMEMBERED_ACTIONS_MAX = 100;

/** Keeps the smallest failing schedule and counts attempts. */
export class Search {
  readonly #isFailing: (schedule: Schedule) => boolean;
  readonly #attemptsMax: number;
  readonly #onProgress: ((progress: ShrinkProgress) => void) | undefined;
  readonly #passing = new Set<string>();
  #best: Schedule | undefined;
  #bestText = "";
  #attempts = 0;

  constructor(
    isFailing: (schedule: Schedule) => boolean,
    attemptsMax: number,
    onProgress: ((progress: ShrinkProgress) => void) | undefined,
  ) {
    this.#isFailing = isFailing;
    // The first attempt checks the given schedule.
    this.#attemptsMax = Math.max(1, attemptsMax);
    this.#onProgress = onProgress;
  }

  get attempts(): number {
    return this.#attempts;
  }

  get isOver(): boolean {
    return this.#attempts >= this.#attemptsMax;
  }

  get best(): Schedule {
    if (this.#best === undefined) throw new RangeError("best: no schedule has failed yet");
    return this.#best;
  }

  get actions(): readonly Action[] {
    return this.best.actions;
  }

  get setup(): Setup {
    return this.best.setup;
  }

  /** Keeps the schedule if it fails and there are attempts left. */
  accept(schedule: Schedule): boolean {
    if (this.isOver) return false;
    const text = formatSchedule(schedule);
    // An equal schedule is no progress, and would be accepted again and again.
    if (text === this.#bestText || this.#passing.has(text)) return false;
    this.#attempts++;
    const fails = this.#isFailing(schedule);
    if (fails) {
      this.#best = schedule;
      this.#bestText = text;
    } else if (schedule.actions.length <= REMEMBERED_ACTIONS_MAX) this.#passing.add(text);
    if (this.#best !== undefined && this.#onProgress !== undefined) {
      const attempts = this.#attempts;
      const attemptsMax = this.#attemptsMax;
      this.#onProgress({ attempts, attemptsMax, best: this.#best });
    }
    return fails;
  }

  acceptActions(actions: readonly Action[]): boolean {
    return this.accept({ ...this.best, actions });
  }

  acceptSetup(change: Partial<Setup>): boolean {
    return this.accept({ ...this.best, setup: { ...this.setup, ...change } });
  }
}
