import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { KIND_NAMES } from "../src/chaos/kinds.js";
import type { ChaosOutcome } from "../src/chaos/outcome.js";
import type { FaultKind } from "../src/chaos/schedule.js";
import { alive, type Ended, run, serversOf, start } from "./support/driver.js";
import { eventually } from "./support/eventually.js";
import { changedHistory, checkHistory } from "./support/history.js";

const SEED = "20261122";
const dir = mkdtempSync(join(tmpdir(), "vc-driver-chaos-long-"));
const folder = join(dir, "run");
let outcome: ChaosOutcome;
let report: Ended;

beforeAll(async () => {
  const flags = `--duration 30s --json --seed ${SEED}`.split(" ");
  const files = ["--out", folder, "--junit", join(dir, "results.xml")];
  report = await run("chaos", ...flags, ...files);
  outcome = JSON.parse(report.stdout) as ChaosOutcome;
}, 300_000);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

describe("half a minute of all faults", () => {
  test("has no violation", () => {
    const { problems, verdict } = outcome;
    expect([problems, verdict?.findings]).toEqual([[], []]);
    expect(outcome).toMatchObject({ outcome: "passed", seed: SEED, servers: 3 });
    expect(report.code).toBe(0);
    expect(outcome.quietAfterMs).toBeGreaterThanOrEqual(0);
  });

  /** A fault is skipped while another one has its server. Without the others it happens. */
  async function happens(kind: FaultKind): Promise<boolean> {
    for (let seed = 1; seed <= 5; seed++) {
      const flags = `--duration 14s --json --seed ${seed} --faults ${kind}`.split(" ");
      const { faults } = JSON.parse((await run("chaos", ...flags)).stdout) as ChaosOutcome;
      if ((faults[kind]?.happened ?? 0) > 0) return true;
    }
    return false;
  }

  test.each<FaultKind>(KIND_NAMES)("has %s, or says why not", async (kind) => {
    const tally = outcome.faults[kind];
    const why = outcome.unavailable[kind];
    expect(tally?.planned).toBeGreaterThan(0);
    if (why !== undefined) expect(tally?.skipped[why]).toBe(tally?.planned);
    else if (tally?.happened === 0) expect(await happens(kind)).toBe(true);
  });

  test("has kills, and a load that succeeds", () => {
    expect(outcome.kills).toBeGreaterThan(3);
    expect(outcome.operations.ok).toBeGreaterThan(100);
    expect(outcome.frames.dropped).toBeGreaterThan(0);
    expect(outcome.frames.doubled).toBeGreaterThan(0);
  });

  test("keeps everything in its folder", () => {
    expect(outcome.kept).toBe(folder);
    expect(readFileSync(join(folder, "s1.log"), "utf8")).toContain("s1 ");
    expect(readFileSync(join(dir, "results.xml"), "utf8")).toContain(`chaos ${SEED}: survival`);
    expect(report.stderr).toContain(`seed ${SEED}; all files are in ${folder}`);
  });

  test("has a violation when acknowledged values are missing in the end", async () => {
    const history = join(folder, "history.jsonl");
    const changed = changedHistory(history, join(dir, "changed.jsonl"), (operation) => {
      if (operation["final"] !== true) return;
      operation["values"] = [];
      operation["dots"] = [];
    });
    const { lostDisks } = outcome;
    expect(await checkHistory(changed, { lostDisks })).toContain("no-lost-update");
  });
});

test("when the driver is killed, its servers end, and nothing stays mounted", async () => {
  const driver = start(["chaos", "--duration", "10m", "--seed", "3"]);
  await eventually(() => expect(driver.stderr()).toMatch(/running: .* 3 of 3 servers running/));
  const servers = serversOf(driver.child.pid ?? 0);
  const used = /all files are in (\S+)/.exec(driver.stderr())?.[1] ?? "?";
  driver.child.kill("SIGKILL");
  await driver.ended;
  await eventually(() => expect(alive(servers)).toEqual([]));
  if (process.platform === "linux") {
    await eventually(() => expect(readFileSync("/proc/mounts", "utf8")).not.toContain(used));
  }
  expect(readdirSync(used)).toContain("schedule.json");
});
