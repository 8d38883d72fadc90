import { setImmediate as nextTurn } from "node:timers/promises";
import { checkHistory, checkTransactions, isClean, type IsolationLevel } from "@vclock/checker";
import type { Benchmark } from "../benchmark.js";
import { multiValueHistory, transactionHistory } from "../inputs/histories.js";
import { cpuMsOf } from "../load/usage.js";

const KEYS = 100;

/** Makes a history of so many operations, and returns its check. */
type Prepare = (operations: number) => () => boolean;

const CHECKS: Readonly<Record<string, Prepare>> = {
  "multi-value registers, 100 keys": multiValue(KEYS),
  "multi-value registers, 1 key": multiValue(1),
  "transactions, causal": transactions("causal"),
  "transactions, cm": transactions("cm"),
};

export const checker: Benchmark = {
  name: "checker",
  title: "Checking histories",
  method: `Microseconds of CPU time for each operation of a history, garbage collection included. The same figure in all columns means that the time grows as the history does. The histories have three servers, twenty sessions and no mistake, since a checker takes longest when it finds nothing.`,
  run: async ({ settings: { quick }, progress }) => {
    const sizes = quick ? [100, 1_000] : [10_000, 100_000, 1_000_000];
    const rows = [];
    for (const [title, prepare] of Object.entries(CHECKS)) {
      const row: (string | number)[] = [title];
      // The first check is a warm-up.
      for (const operations of [5_000, ...sizes]) {
        progress(`${title}: ${operations} operations`);
        await nextTurn();
        const check = prepare(operations);
        const cpuMs = cpuMsOf(() => {
          if (!check()) throw new Error(`${title}: the checker rejected a correct history`);
        });
        row.push((1_000 * cpuMs) / operations);
      }
      rows.push(row.toSpliced(1, 1));
    }
    return {
      head: ["history", ...sizes.map((size) => `${size.toLocaleString("en-US")} operations`)],
      rows,
    };
  },
};

function multiValue(keys: number): Prepare {
  return (operations) => {
    const history = multiValueHistory(operations, keys);
    return () => isClean(checkHistory(history));
  };
}

function transactions(level: IsolationLevel): Prepare {
  return (operations) => {
    const history = transactionHistory(operations, KEYS);
    return () => checkTransactions(history, { levels: [level] }).levels[level]?.result === "holds";
  };
}
