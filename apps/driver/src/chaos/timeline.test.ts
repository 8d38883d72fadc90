import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { drawSchedule } from "./draw.js";
import type { ChaosContext } from "./context.js";
import { Journal } from "./journal.js";
import { ScheduleClock } from "./schedule-clock.js";
import type { ChaosSchedule, FaultKind } from "./schedule.js";
import { formatChaosSchedule, parseChaosSchedule } from "./schedule-text.js";
import { follow } from "./timeline.js";

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "vc-driver-timeline-"));
});
afterEach(() => rmSync(dir, { recursive: true }));

const NETWORK: readonly FaultKind[] = ["partition", "one-way", "flap", "drop", "double"];

/** A context that writes down what happens to the network. Its time passes at once. */
function contextWith(did: string[]): ChaosContext {
  let nowMs = 0;
  const ending = new AbortController();
  const act = (what: string, ...details: readonly unknown[]): (() => void) => {
    did.push(`${Math.round(nowMs)} ${what} ${JSON.stringify(details)}`);
    return () => did.push(`${Math.round(nowMs)} end of ${what}`);
  };
  const part = {
    network: {
      disconnect: (...details: unknown[]) => act("disconnect", ...details),
      disturb: (...details: unknown[]) => act("disturb", ...details),
    },
    signal: new AbortController().signal,
    ending: ending.signal,
    clock: new ScheduleClock(0),
    end: () => ending.abort(),
    // The end of a fault comes before the next fault.
    sleep: async () => {
      await Promise.resolve();
    },
    until: async (atMs: number) => {
      for (let turn = 0; turn < 100; turn += 1) await Promise.resolve();
      nowMs = Math.max(nowMs, atMs);
    },
    note: () => {},
    diskLost: () => {},
  };
  return part as unknown as ChaosContext;
}

async function play(
  schedule: ChaosSchedule,
  name: string,
  unavailable: Partial<Record<FaultKind, string>> = {},
): Promise<{ did: readonly string[]; journal: Journal }> {
  const did: string[] = [];
  const journal = new Journal(join(dir, name));
  const failed = (error: unknown): never => {
    throw error;
  };
  await follow({ schedule, context: contextWith(did), journal, unavailable, failed });
  journal.close();
  return { did, journal };
}

function draw(kinds: readonly FaultKind[]): ChaosSchedule {
  const load = { clients: 1, keys: 1, rate: 1 };
  // Without flapping, which would never end in a time that does not pass.
  const schedule = drawSchedule({
    seed: 5n,
    servers: 3,
    load,
    durationMs: 20_000,
    killsMax: undefined,
    kinds,
  });
  return { ...schedule, faults: schedule.faults.filter(({ kind }) => kind !== "flap") };
}

test("a schedule from a file has the same effect as the drawn one", async () => {
  const drawn = draw(NETWORK);
  const read = parseChaosSchedule(formatChaosSchedule(drawn), "file");
  const first = await play(drawn, "first");
  const again = await play(read, "again");
  expect(first.did.length).toBeGreaterThan(10);
  expect(again.did).toEqual(first.did);
});

test("each fault begins at its time, and is undone", async () => {
  const schedule = draw(["partition"]);
  const { did, journal } = await play(schedule, "journal");
  const begun = did.filter((line) => line.includes("disconnect"));
  const starts = begun.filter((line) => !line.includes("end of"));
  expect(starts.map((line) => Number(line.split(" ")[0]))).toEqual(
    schedule.faults.map(({ atMs }) => atMs),
  );
  expect(begun).toHaveLength(2 * starts.length);
  const happened = schedule.faults.length;
  expect(journal.tallies).toEqual({ partition: { planned: happened, happened, skipped: {} } });
});

test("unavailable faults are skipped, and counted", async () => {
  const schedule = draw(["partition", "drop"]);
  const { did, journal } = await play(schedule, "journal", { drop: "no frames here" });
  expect(did.some((line) => line.includes("disturb"))).toBe(false);
  const drops = schedule.faults.filter(({ kind }) => kind === "drop").length;
  expect(journal.tallies.drop).toEqual({
    planned: drops,
    happened: 0,
    skipped: { "no frames here": drops },
  });
  const lines = readFileSync(join(dir, "journal"), "utf8").trim().split("\n");
  expect(lines).toHaveLength(2 * schedule.faults.length);
  expect(JSON.parse(lines[0] ?? "")).toMatchObject({ fault: schedule.faults[0] });
});
