/** Samples the CPU time and the memory of servers, whose processes may end and start meanwhile. */
import { usageOf } from "../load/usage.js";
import type { Cluster } from "../systems/vclock.js";

const SAMPLE_MS = 100;

export interface Metered {
  /** Of all servers. */
  readonly cpuMs: number;
  /** The most that one server had. */
  readonly memoryBytesMax: number;
}

/** @returns a function that ends the sampling. Its result is `undefined` without /proc */
export function startMeter(cluster: Cluster): () => Metered | undefined {
  const lastCpuMs = new Map(cluster.pids.map((pid) => [pid, usageOf([pid])?.cpuMs]));
  let cpuMs = 0;
  let memoryBytesMax = 0;
  const sample = (): void => {
    for (const pid of cluster.pids) {
      const usage = usageOf([pid]);
      if (usage === undefined) continue;
      cpuMs += usage.cpuMs - (lastCpuMs.get(pid) ?? 0);
      lastCpuMs.set(pid, usage.cpuMs);
      memoryBytesMax = Math.max(memoryBytesMax, usage.memoryBytes);
    }
  };
  const timer = setInterval(sample, SAMPLE_MS).unref();
  return () => {
    clearInterval(timer);
    sample();
    return memoryBytesMax > 0 ? { cpuMs, memoryBytesMax } : undefined;
  };
}
