/** A small company on real servers. It shows that the data is right, not how fast anything is. */
import { expect, it } from "vitest";
import type { Benchmark } from "../src/benchmark.js";
import { accounts } from "../src/benchmarks/accounts.js";
import { day } from "../src/benchmarks/day.js";
import { parseCommandLine } from "../src/command-line.js";
import type { Table } from "../src/results/table.js";
import { Workspace } from "../src/workspace.js";

function runQuickly(benchmark: Benchmark, ...flags: string[]): Promise<Table> {
  const { settings } = parseCommandLine(["--quick", ...flags]);
  return Workspace.use({}, (workspace) => benchmark.run({ settings, workspace, progress() {} }));
}

// The benchmark itself fails if they do not.
it("after a day on three servers, the copies and the backend agree with the store", async () => {
  const { rows } = await runQuickly(day, "--cases", "3");
  const phases = rows.map(([, phase]) => phase);
  expect(phases).toEqual(["morning", "steady work", "restart", "backup", "failover"]);
}, 300_000);

it.runIf(process.env["FULL"] && process.platform === "linux")(
  "accounts has a figure in each row",
  async () => {
    const { head, rows } = await runQuickly(accounts);
    expect(rows.map((row) => row[head.indexOf("vclock")])).toEqual(
      Array(5).fill(expect.any(Number)),
    );
  },
  120_000,
);
