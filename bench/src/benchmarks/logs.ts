import { setImmediate as nextTurn } from "node:timers/promises";
import { LogReader } from "@vclock/trace";
import type { Benchmark } from "../benchmark.js";
import { shivizLog } from "../inputs/logs.js";
import { cpuMsOf } from "../load/usage.js";

export const logs: Benchmark = {
  name: "logs",
  title: "Reading and checking logs of events",
  method: `ShiViz logs in which hosts send and receive messages at random, read in chunks as a file is. Memory is that of the whole process when the log has been read, with the garbage of earlier rows and benchmarks.`,
  run: async ({ settings: { quick }, progress }) => {
    const sizes = quick ? [1_000] : [10_000, 100_000, 1_000_000];
    const rows = [];
    for (const hosts of [5, 30]) {
      read(5_000, hosts); // A warm-up.
      for (const events of sizes) {
        progress(`${hosts} hosts, ${events} events`);
        await nextTurn();
        const { characters, cpuMs } = read(events, hosts);
        const memory = process.memoryUsage.rss() / 2 ** 20;
        rows.push([hosts, events, characters / 2 ** 20, (1_000 * cpuMs) / events, memory]);
      }
    }
    return { head: ["hosts", "events", "log MiB", "CPU µs an event", "memory MiB"], rows };
  },
};

/** The log is made while it is read. Only reading counts. */
function read(events: number, hosts: number): { characters: number; cpuMs: number } {
  const reader = new LogReader();
  let [characters, cpuMs] = [0, 0];
  for (const chunk of shivizLog(events, hosts)) {
    characters += chunk.length;
    cpuMs += cpuMsOf(() => reader.push(chunk));
  }
  cpuMs += cpuMsOf(() => {
    const { totals } = reader.end();
    const mistakes = totals.problems + totals.skipped + totals.violations;
    if (totals.events === events && mistakes === 0) return;
    throw new Error(`A correct log of ${events} events was read as ${JSON.stringify(totals)}`);
  });
  return { characters, cpuMs };
}
