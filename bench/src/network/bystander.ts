/** Shows what a user in another space notices of some work. */
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@vclock/sdk";
import { TIMEOUT_MS } from "../systems/system.js";
import type { Seat } from "./board-server.js";

/** Well within a user's rate limit. */
const PAUSE_MS = 40;

/**
 * Updates a key again and again, with the SDK and without a slow link, until the work ends.
 *
 * @returns the work's result, and the 99th percentile of the updates' times
 */
export async function beside<Result>(
  host: string,
  { space, token }: Seat,
  work: () => Promise<Result>,
): Promise<{ result: Result; p99Ms: number }> {
  const client = await connect({ servers: `ws://${host}`, token, timeoutMs: TIMEOUT_MS });
  const ended = new AbortController();
  const keepUpdating = async (): Promise<number[]> => {
    const times: number[] = [];
    do {
      const beganMs = performance.now();
      await client.update(`${space}status`, times.length);
      times.push(performance.now() - beganMs);
      await delay(PAUSE_MS);
    } while (!ended.signal.aborted);
    return times.sort((a, b) => a - b);
  };
  try {
    const working = work().finally(() => ended.abort());
    const [result, times] = await Promise.all([working, keepUpdating()]);
    return { result, p99Ms: times[Math.floor(0.99 * times.length)] as number };
  } finally {
    await client.close();
  }
}
