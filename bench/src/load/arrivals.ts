/**
 * When the operations of a load start.
 */
import { Random } from "@vclock/simulation";

export interface Work {
  readonly connections: number;
  /** Whether an operation that is due at this moment belongs to the load. The moment is one of `performance.now()`. */
  goesOn(dueAtMs: number): boolean;
  /** Resolves when the operation has ended, well or not. Its latency counts from when it was due. */
  perform(connection: number, dueAtMs: number): Promise<void>;
}

/** Resolves when the last operation has ended. */
export type Arrivals = (work: Work) => Promise<void>;

/**
 * Each connection keeps `depth` operations in flight and starts the next when one ends. This finds out what a store can do,
 * but when the store stalls, so does the load, and latencies look better than they are.
 */
export function closedLoop(depth: number): Arrivals {
  return async (work) => {
    const loop = async (connection: number): Promise<void> => {
      for (let now = performance.now(); work.goesOn(now); now = performance.now()) {
        await work.perform(connection, now);
      }
    };
    const loops = Array.from({ length: work.connections * depth }, (_, index) =>
      loop(index % work.connections),
    );
    await Promise.all(loops);
  };
}

/**
 * Operations are due at random moments, a Poisson process, whether or not earlier ones have ended. Connections take turns.
 *
 * @see Tene, How NOT to Measure Latency: coordinated omission
 */
export function openLoop(ratePerSecond: number): Arrivals {
  return (work) =>
    new Promise((resolve) => {
      const random = new Random(1n);
      const gapMs = (): number => (-Math.log(1 - random.fraction()) * 1_000) / ratePerSecond;
      let dueAtMs = performance.now() + gapMs();
      let turn = 0;
      let inFlight = 0;
      let timer: NodeJS.Timeout | undefined;
      /** Runs when the next operation is due, and whenever one ends, since timers have steps of a millisecond. */
      const startDue = (): void => {
        for (; work.goesOn(dueAtMs); dueAtMs += gapMs()) {
          const waitMs = dueAtMs - performance.now();
          if (waitMs > 0) {
            timer ??= setTimeout(onTime, waitMs);
            return;
          }
          inFlight += 1;
          void work.perform(turn, dueAtMs).then(ended);
          turn = (turn + 1) % work.connections;
        }
        if (inFlight === 0) resolve();
      };
      const onTime = (): void => {
        timer = undefined;
        startDue();
      };
      const ended = (): void => {
        inFlight -= 1;
        startDue();
      };
      startDue();
    });
}
