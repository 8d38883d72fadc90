import type { Benchmark } from "../benchmark.js";
import { disturbances, measureInTurns, over, perSecond } from "../load/in-turns.js";
import type { Load } from "../load/workload.js";
import type { Cell } from "../results/table.js";
import { startSystems } from "../systems/start.js";

/** The workloads that use single records which exist. D inserts records, and E scans ranges. */
const WORKLOADS: Readonly<Record<string, Pick<Load, "readShare" | "writes">>> = {
  "A: 50 % updates": { readShare: 0.5, writes: "update" },
  "B: 5 % updates": { readShare: 0.95, writes: "update" },
  "C: only reads": { readShare: 1, writes: "update" },
  "F: 50 % read-modify-writes": { readShare: 0.5, writes: "modify" },
};

export const ycsb: Benchmark = {
  name: "ycsb",
  title: "YCSB core workloads",
  method: `Operations a second, with 50 connections. Keys are drawn by zipf with 0.99, as published. A record is one value of 1,000 bytes, read and written whole, and there are 10,000 instead of 1,000. See [the workloads](https://github.com/brianfrankcooper/YCSB/wiki/Core-Workloads).`,
  run: async (run) => {
    const { load, ways, notes } = await startSystems(run, { zipf: 0.99, valueBytes: 1_000 });
    const mixes = ways.filter(({ kind }) => kind === "mix");
    const cases = mixes.flatMap(({ title: system, connect, servers }) =>
      Object.entries(WORKLOADS).map(([workload, mix]) => ({
        system,
        connect,
        servers,
        title: `${system}, ${workload}`,
        load: { ...load, ...mix },
      })),
    );
    const measured = await measureInTurns(run, cases, 2);
    return {
      head: ["system", ...Object.keys(WORKLOADS)],
      rows: mixes.map(({ title }) => {
        const own = measured.filter(({ of }) => of.system === title);
        return [title as Cell].concat(own.map((row) => over(row, perSecond)));
      }),
      notes: [...notes, ...disturbances(measured)],
    };
  },
};
