import { expect, test } from "vitest";
import { StatusLine } from "../report/status-line.js";
import { NO_TOTALS, withCluster } from "./outcome.js";
import { SeedProgress } from "./progress.js";

const STATISTICS = {
  actions: 900,
  operations: 200,
  messages: 1_000,
  batches: 90,
  healingRounds: 4,
  disksLost: 0,
  faults: { crash: 2, lose: 5 },
  events: { phase: 3 },
};

function told(terminal: boolean, forMs?: number): string {
  let out = "";
  let nowMs = 0;
  const output = { terminal, columns: 120, write: (text: string) => (out += text) };
  const status = new StatusLine(output, () => nowMs);
  const progress = new SeedProgress(status, { seeds: 40, forMs }, () => nowMs);
  let totals = NO_TOTALS;
  for (let turn = 1; turn <= 10; turn += 1) {
    totals = withCluster(totals, STATISTICS);
    nowMs = turn * 1_000;
    progress.ran(totals, turn > 5 ? 1 : 0);
  }
  return out;
}

test("elsewhere a new line every five seconds", () => {
  expect(told(false)).toBe(
    "5 of 40 clusters, 1 per second, 1,000 operations, 35 faults; 35.0 s left\n" +
      "10 of 40 clusters, 1 FAILED, 1 per second, 2,000 operations, 70 faults; 30.0 s left\n",
  );
});

test("on a terminal the current line", () => {
  const lines = told(true, 60_000).split("\r\u001B[2K");
  expect(lines).toHaveLength(11);
  expect(lines.at(-1)).toBe(
    "10 clusters, 1 FAILED, 1 per second, 2,000 operations, 70 faults; 50.0 s left",
  );
});

test("totals are sorted by name", () => {
  let totals = NO_TOTALS;
  totals = withCluster(totals, { ...STATISTICS, faults: { lose: 1, block: 2 }, healingRounds: 9 });
  totals = withCluster(totals, { ...STATISTICS, healingRounds: undefined });
  totals = withCluster(totals, undefined);
  expect(totals).toMatchObject({ clusters: 3, operations: 400, healingRoundsMax: 9 });
  expect(Object.entries(totals.faults)).toEqual([
    ["block", 2],
    ["crash", 2],
    ["lose", 6],
  ]);
});
