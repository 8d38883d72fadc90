/**
 * Puts a load on a store and measures it.
 *
 * The measured operations are those that start between the beginning and the end, and each of them counts until it has
 * ended: nothing that is slow at the end is left out.
 */
import { createHistogram } from "node:perf_hooks";
import { setImmediate as nextTurn } from "node:timers/promises";
import { closedLoop, openLoop, type Arrivals } from "./arrivals.js";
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

export interface LoadOptions {
  /** Process ids of the servers, to count their CPU time and memory. */
  readonly servers?: readonly number[];
  /** Starts operations at this rate, whether or not earlier ones have ended; default: a closed loop. */
  readonly ratePerSecond?: number;
}

/** @throws the first error if no operation succeeded */
export async function runLoad(
  connect: Connect,
  load: Load,
  { servers = [], ratePerSecond }: LoadOptions = {},
): Promise<LoadResult> {
  const indexes = Array.from({ length: load.connections }, (_, index) => index);
  const clients = await Promise.all(indexes.map(connect));
  try {
    const arrivals = ratePerSecond === undefined ? closedLoop(load.depth) : openLoop(ratePerSecond);
    return await measure(clients, load, servers, arrivals);
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

async function measure(
  clients: readonly StoreClient[],
  load: Load,
  servers: readonly number[],
  arrivals: Arrivals,
): Promise<LoadResult> {
  const workload = new Workload(load);
  const next = clients.map((_, index) => workload.operations(index));
  const latencyUs = createHistogram({ highest: 3_600_000_000 });
  const startMs = performance.now() + load.warmUpMs;
  const errors: Record<string, number> = {};
  let firstError: Error | undefined;
  let absent = 0;
  let lastEndMs = 0;
  let endCost: (() => Cost) | undefined;
  await arrivals({
    connections: clients.length,
    goesOn: (dueAtMs) => {
      if (dueAtMs >= startMs) endCost ??= countCost(servers);
      return dueAtMs < startMs + load.measureMs;
    },
    perform: async (connection, dueAtMs) => {
      const operation = (next[connection] as () => Operation)();
      try {
        const hasValue = await carryOut(clients[connection] as StoreClient, operation);
        if (dueAtMs < startMs) return;
        lastEndMs = performance.now();
        latencyUs.record(Math.max(1, Math.round((lastEndMs - dueAtMs) * 1_000)));
        if (!hasValue) absent += 1;
      } catch (error) {
        firstError ??= error as Error;
        const { name, code = name } = error as NodeJS.ErrnoException;
        if (dueAtMs >= startMs) errors[code] = (errors[code] ?? 0) + 1;
        // A store that fails at once would otherwise keep this process from reading its sockets.
        await nextTurn();
      }
    },
  });
  const { count, max } = latencyUs;
  if (count === 0 && firstError !== undefined) throw firstError;
  const percentileMs = (percent: number): number => latencyUs.percentile(percent) / 1_000;
  return {
    operations: count,
    perSecond: count === 0 ? 0 : (1_000 * count) / (lastEndMs - startMs),
    latencyMs: { p50: percentileMs(50), p99: percentileMs(99), max: max / 1_000 },
    absent,
    errors,
    cost: (endCost ?? countCost(servers))(),
  };
}

/** @returns false for a read that found nothing */
async function carryOut(client: StoreClient, { type, key, value }: Operation): Promise<boolean> {
  if (type === "read") return (await client.read(key)) !== undefined;
  if (type === "update") await client.write(key, value);
  else while (!(await client.replace(key, value, await client.read(key))));
  return true;
}
