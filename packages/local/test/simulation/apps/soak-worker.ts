/**
 * A process of `scripts/run/soak-apps.mjs`. It runs each seed that it gets, and sends the result.
 */
import { simulateApps } from "./run.js";
import { shortestStory } from "./shrink.js";

interface Job {
  readonly seed: number;
  readonly wantsStory: boolean;
}

/** A promise of the device that rejects unseen is a fault too. */
let unhandled: string | undefined;
process.on("unhandledRejection", (error) => (unhandled = `unhandled: ${String(error)}`));

async function run({ seed, wantsStory }: Job): Promise<object> {
  unhandled = undefined;
  const result = await simulateApps(seed).then(
    (counts) => ({ happened: [...counts.keys()], failure: unhandled }),
    (error: unknown) => ({ happened: [], failure: String(error) }),
  );
  return { seed, ...result, story: wantsStory ? await shortestStory(seed) : [] };
}

process.on("message", (job: Job) => void run(job).then((result) => process.send?.(result)));
process.send?.({});
