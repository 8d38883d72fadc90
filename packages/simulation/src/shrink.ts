/**
 * Makes a failing schedule small enough to understand: fewer servers, keys, faults and actions,
 * simpler actions, and only the tuning that matters. It uses delta debugging with steps for each
 * part of a schedule.
 *
 * @see Zeller and Hildebrandt 2002, Simplifying and Isolating Failure-Inducing Input, §3
 * @example
 * const isFailing = (schedule: Schedule) => replay(schedule).violation?.rule === "P-2";
 * console.log(formatSchedule(shrink(schedule, isFailing).schedule));
 */
import { SimulationError } from "./errors.js";
import type { Schedule } from "./schedule/action.js";
import {
  dropTail,
  dropKinds,
  mergePasses,
  minimizeActions,
  removePairs,
  simplifyActions,
} from "./shrink/actions.js";
import { Search, type ShrinkProgress } from "./shrink/search.js";
import {
  connectFirst,
  fewerClients,
  fewerKeys,
  fewerServers,
  fewerSites,
  lessTuning,
} from "./shrink/setup.js";

export type { ShrinkProgress };

export interface ShrinkOptions {
  /**
   * Calls of `isFailing`; 3,000 by default. After that, the smallest schedule so far is returned.
   */
  readonly attemptsMax?: number;
  /** Called after each attempt. */
  readonly onProgress?: (progress: ShrinkProgress) => void;
}

export interface ShrinkResult {
  /** Without a seed, because it was not drawn. */
  readonly schedule: Schedule;
  /** Calls of `isFailing`. */
  readonly attempts: number;
}

/** The schedule to shrink does not fail, or not every time. */
export class NotFailingError extends SimulationError {
  readonly code = "VC_SIMULATION_NOT_FAILING";
  constructor(options?: ErrorOptions) {
    super("the schedule to shrink does not fail", options);
  }
}

const ATTEMPTS_MAX = 3_000;

/** The first steps remove most, so that the others have less to try. */
const STEPS: readonly ((search: Search) => void)[] = [
  dropTail,
  dropKinds,
  connectFirst,
  fewerServers,
  fewerSites,
  fewerKeys,
  minimizeActions,
  lessTuning,
  simplifyActions,
  fewerClients,
  mergePasses,
];

/**
 * Shrinks a failing schedule until no step makes it smaller, or there are no attempts left.
 * Deterministic if `isFailing` is. If attempts are left, every action of the result is necessary.
 *
 * @param isFailing must distinguish this failure from others: compare the violated rule
 * @throws NotFailingError if the schedule does not fail
 */
export function shrink(
  schedule: Schedule,
  isFailing: (schedule: Schedule) => boolean,
  { attemptsMax = ATTEMPTS_MAX, onProgress }: ShrinkOptions = {},
): ShrinkResult {
  const search = new Search(isFailing, attemptsMax, onProgress);
  if (!search.accept({ ...schedule, seed: undefined })) throw new NotFailingError();
  let before: Schedule | undefined;
  do {
    before = search.best;
    for (const step of STEPS) step(search);
    // The most expensive step, so only if the others find nothing.
    if (search.best === before) removePairs(search);
  } while (search.best !== before && !search.isOver);
  return { schedule: search.best, attempts: search.attempts };
}
