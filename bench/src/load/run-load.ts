/**
 * Puts a load on a store and measures it.
 *
 * Each connection keeps `depth` operations in flight, and starts the next when one ends. An
 * operation is measured if it starts within the measured time. The load continues until the last of
 * these has ended, because a store may be slower without it: an idle Redis confirms a replica's
 * sync only once per second.
 */
import { createHistogram } from "node:perf_hooks";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Connect, StoreClient } from "./client.js";
import { countCost, type Cost } from "./usage.js";
import { Workload, type Load, type Operation } from "./workload.js";

export interface LoadResult {
  /** Operations that succeeded. */
  readonly operations: number;
  readonly perSecond: number;
  readonly latencyMs: { readonly p50: number; readonly p99: number; readonly max: number };
  /** Reads that found no value. */
  readonly absent: number;
  /** How often which error occurred, by its code or name. */
  readonly errors: Readonly<Record<string, number>>;
  readonly cost: Cost;
}

/**
 * @param servers process ids, to count their CPU time and memory
 * @throws the first error if no operation succeeded
 */
export async function runLoad(
  connect: Connect,
  load: Load,
  servers: readonly number[] = [],
): Promise<LoadResult> {
  const indexes = Array.from({ length: load.connections }, (_, index) => index);
  const clients = await Promise.all(indexes.map(connect));
  try {
    return await measure(clients, load, servers);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

async function measure(
  clients: readonly StoreClient[],
  load: Load,
  servers: readonly number[],
): Promise<LoadResult> {
  const workload = new Workload(load);
  const latencyUs = createHistogram({ highest: 3_600_000_000 });
  const startMs = performance.now() + load.warmUpMs;
  const endMs = startMs + load.measureMs;
  const errors: Record<string, number> = {};
  let firstError: Error | undefined;
  let absent = 0;
  let measuredInFlight = 0;
  let cost: Cost | undefined;
  let endCost: (() => Cost) | undefined;
  const loop = async (client: StoreClient, next: () => Operation): Promise<void> => {
    for (
      let atMs = performance.now();
      atMs < endMs || measuredInFlight > 0;
      atMs = performance.now()
    ) {
      const isMeasured = atMs >= startMs && atMs < endMs;
      if (atMs >= startMs) endCost ??= countCost(servers);
      if (atMs >= endMs) cost ??= endCost?.();
      if (isMeasured) measuredInFlight += 1;
      const { type, key, value } = next();
      try {
        const reply = await (type === "read" ? client.read(key) : client.write(key, value));
        if (!isMeasured) continue;
        latencyUs.record(Math.max(1, Math.round((performance.now() - atMs) * 1_000)));
        if (type === "read" && reply === undefined) absent += 1;
      } catch (error) {
        firstError ??= error as Error;
        const { name, code = name } = error as NodeJS.ErrnoException;
        if (isMeasured) errors[code] = (errors[code] ?? 0) + 1;
        // A store that fails at once would otherwise keep this process from reading its sockets.
        await nextTurn();
      } finally {
        if (isMeasured) measuredInFlight -= 1;
      }
    }
  };
  const loops = clients.flatMap((client, index) => {
    const next = workload.operations(index);
    return Array.from({ length: load.depth }, () => loop(client, next));
  });
  await Promise.all(loops);
  const { count, max } = latencyUs;
  if (count === 0 && firstError !== undefined) throw firstError;
  const percentileMs = (percent: number): number => latencyUs.percentile(percent) / 1_000;
  return {
    operations: count,
    perSecond: (1_000 * count) / load.measureMs,
    latencyMs: { p50: percentileMs(50), p99: percentileMs(99), max: max / 1_000 },
    absent,
    errors,
    cost: cost ?? (endCost ?? countCost(servers))(),
  };
}
