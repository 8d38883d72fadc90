/** The setup of runs that end with a restart under sustained load. */
import { DEFAULT_TUNING } from "@vclock/replica";
import type { Setup } from "./action.js";

const KEYS = 12;

/** Limits so tight that two clients outrun a transfer, and that pacing slows even those two. */
export function sustainedLoadSetup(setup: Setup): Setup {
  const tuning = {
    ...setup.tuning,
    pullEntriesMax: 2,
    applyKeysMax: 2,
    waitingOperationsMax: 4,
    waitingRequestsMax: DEFAULT_TUNING.waitingRequestsMax,
    pacedWritesPerSecondMin: 1,
  };
  return { ...setup, keys: KEYS, tuning };
}

/** A schedule asks for sustained load by setting the limit of paced writes. */
export function hasSustainedLoad({ tuning }: Setup): boolean {
  return tuning.pacedWritesPerSecondMin !== undefined;
}
