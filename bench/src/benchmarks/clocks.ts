import type { Benchmark } from "../benchmark.js";
import { measure } from "../clocks/measure.js";
import { SCALAR_TYPES, typeSubjects, VECTOR_TYPES } from "../clocks/types.js";
import { OTHERS, OURS, VECTOR_OPERATIONS } from "../clocks/vectors.js";
import { median, ratios } from "../statistics.js";
import { packageVersion } from "../systems/system.js";

export const clocks: Benchmark = {
  name: "clocks",
  title: "Version vectors and other packages",
  method: `Nanoseconds for one operation. Vectors are decoded from bytes, as servers get them. Decoded vectors usually share their list of node ids, which makes ours faster; with \`separate ids\` they do not, and with \`other members\` each has a node that the other lacks.`,
  run: async (run) => {
    const rows = [];
    for (const [operation, subjects] of Object.entries(VECTOR_OPERATIONS)) {
      for (const entries of [3, 16, 128]) {
        run.progress(`${operation}, ${entries} entries`);
        const [ours, ...others] = await measure(run, subjects(entries));
        const slower = others.map(({ rounds }) =>
          median(ratios(rounds, ours?.rounds ?? [], Number)),
        );
        const cells = OTHERS.map((name) => others.find((other) => other.name === name)?.ns);
        rows.push([operation, entries, ours?.ns, ...cells, Math.min(...slower)]);
      }
    }
    const versions = OTHERS.slice(0, 2).map((name) => `${name} ${packageVersion(name)}`);
    return {
      head: ["operation", "entries", OURS, ...OTHERS, "fastest other / ours"],
      rows,
      notes: [versions.join("; ")],
    };
  },
};

const OPERATIONS = ["event", "compare", "merge", "encode", "decode"];

export const clockTypes: Benchmark = {
  name: "clock-types",
  title: "All clocks",
  method: `Nanoseconds for one operation of each type in \`@vclock/clock\`. An event is a tick, an update, or a message sent and received.`,
  run: async (run) => {
    const rows = [];
    for (const [name, make] of Object.entries({ ...SCALAR_TYPES, ...VECTOR_TYPES })) {
      for (const entries of name in SCALAR_TYPES ? [1] : [3, 128]) {
        run.progress(`${name}, ${entries} entries`);
        const measured = await measure(run, typeSubjects(make, Math.max(3, entries)));
        const ns = (operation: string): number | undefined =>
          measured.find((each) => each.name === operation)?.ns;
        rows.push([name, entries, ...OPERATIONS.map(ns)]);
      }
    }
    return { head: ["type", "entries", ...OPERATIONS], rows };
  },
};
