/**
 * What processes cost: CPU time and memory, from /proc where there is one.
 */
import { existsSync, readFileSync } from "node:fs";
import { cpus } from "node:os";

export interface Usage {
  /** User and system time of all threads since the process began, in steps of 10 ms. */
  readonly cpuMs: number;
  /** Resident memory without mapped files, which belong to the system's cache. */
  readonly memoryBytes: number;
}

/** /proc counts in ticks of 1/100 s on every Linux that Node runs on. */
const TICK_MS = 10;

/** The sum over some processes; `undefined` if one is gone, or where there is no /proc. */
export function usageOf(pids: readonly number[]): Usage | undefined {
  try {
    const usages = pids.map((pid) =>
      parseUsage(
        readFileSync(`/proc/${pid}/stat`, "utf8"),
        readFileSync(`/proc/${pid}/status`, "utf8"),
      ),
    );
    return {
      cpuMs: usages.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
      memoryBytes: usages.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0),
    };
  } catch {
    return undefined;
  }
}

/** @param stat the name of the process in it may have spaces and brackets */
export function parseUsage(stat: string, status: string): Usage {
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const memory = /^RssAnon:\s+(\d+) kB$/m.exec(status);
  return {
    cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS,
    memoryBytes: Number(memory?.[1] ?? 0) * 1_024,
  };
}

/** What a measurement cost. */
export interface Cost {
  /** `undefined` for servers whose processes are not known here. */
  readonly serversCpuMs: number | undefined;
  /** The same for each of them. */
  readonly eachCpuMs: readonly (number | undefined)[];
  readonly serversMemoryBytes: number | undefined;
  readonly clientCpuMs: number;
  /** The share of the machine's CPU time that other processes took, 0 to 1. */
  readonly othersShare: number;
  /** The same for the time in which the host of a virtual machine did not run it. */
  readonly stolenShare: number;
}

/** Begins to count; the function it returns ends it. */
export function countCost(servers: readonly number[]): () => Cost {
  const startMs = performance.now();
  const startCpuMs = machineCpuMs();
  const startStolenMs = stolenMs();
  const startClient = process.cpuUsage();
  const starts = servers.map((pid) => usageOf([pid]));
  return () => {
    const machineMs = (performance.now() - startMs) * cpus().length;
    const { user, system } = process.cpuUsage(startClient);
    const clientCpuMs = (user + system) / 1_000;
    const end = servers.length === 0 ? undefined : usageOf(servers);
    const eachCpuMs = servers.map((pid, at) => {
      const from = starts[at];
      const to = usageOf([pid]);
      return from && to && to.cpuMs - from.cpuMs;
    });
    const serversCpuMs = end && eachCpuMs.reduce<number>((sum, ms = 0) => sum + ms, 0);
    const othersMs = machineCpuMs() - startCpuMs - clientCpuMs - (serversCpuMs ?? 0);
    return {
      serversCpuMs,
      eachCpuMs,
      serversMemoryBytes: end?.memoryBytes,
      clientCpuMs,
      othersShare: Math.min(1, Math.max(0, othersMs) / machineMs),
      stolenShare: Math.min(1, (stolenMs() - startStolenMs) / machineMs),
    };
  };
}

/** The time since the machine's start in which its CPUs were busy. */
function machineCpuMs(): number {
  return cpus().reduce(
    (sum, { times }) => sum + times.user + times.nice + times.sys + times.irq,
    0,
  );
}

/** The time since the machine's start that its host gave to others; 0 where there is no /proc. */
function stolenMs(): number {
  return existsSync("/proc/stat") ? parseStolenMs(readFileSync("/proc/stat", "utf8")) : 0;
}

export function parseStolenMs(stat: string): number {
  return Number(stat.split(/\s+/, 9)[8] ?? 0) * TICK_MS;
}
