/** The phases of a working day, and what is measured in each. */
import { setTimeout as delay } from "node:timers/promises";
import { CATCH_UP_MS_MAX } from "../crowd/crowd.js";
import { countCost } from "../load/usage.js";
import { type Cell, figure } from "../results/table.js";
import { percentile } from "../statistics.js";
import { startMeter } from "./meter.js";
import type { Office } from "./office.js";
import type { Work } from "./work.js";

export const PHASE_HEAD = [
  "phase",
  "seconds",
  "edit p50, ms",
  "edit p99, ms",
  "memory, MiB",
  "servers' CPU s",
  "load's CPU s",
  "gaps",
  "pages listed",
];

interface Phase {
  readonly name: string;
  /**
   * Takes servers down. That counts for the time, but the edits that it interrupts do not count.
   */
  readonly interrupt?: () => Promise<unknown>;
  readonly run: () => Promise<unknown>;
}

/** @returns a row for each phase */
export async function runPhases(office: Office, work: Work, steadyMs: number): Promise<Cell[][]> {
  const { servers, crowd, realDevices, run } = office;
  const { cluster, urls } = servers;
  const rows: Cell[][] = [];
  const measure = async (phase: Phase): Promise<void> => {
    rows.push(await measurePhase(office, work, phase));
  };
  const untilLeft = (gone: readonly string[]): Promise<void> =>
    run.workspace.until("the end of the connections", async () =>
      crowd.devices.every(({ isOnline, server = "" }) => !isOnline || !gone.includes(server)),
    );

  await measure({
    name: "morning",
    run: async () => {
      await Promise.all(realDevices.map((device) => device.open()));
      for (const device of crowd.devices) device.connect();
      work.start();
      await office.untilCurrent();
    },
  });
  await measure({ name: "steady work", run: () => delay(steadyMs) });
  await measure({
    name: "restart",
    interrupt: () => cluster.stop().then(() => untilLeft(urls)),
    run: () =>
      Promise.all([...urls.map((_, at) => cluster.startServer(at)), office.untilCurrent()]),
  });
  await measure({ name: "backup", run: servers.backUp });
  if (urls.length === 1) return rows;
  await measure({
    name: "failover",
    interrupt: () => Promise.all([cluster.processes[0]?.kill(), untilLeft(urls.slice(0, 1))]),
    run: () => office.untilCurrent(),
  });
  await cluster.startServer(0);
  return rows;
}

async function measurePhase(office: Office, work: Work, phase: Phase): Promise<Cell[]> {
  const { workspace, progress } = office.run;
  const { counts } = office.crowd;
  progress(phase.name);
  const before = { ...counts };
  const endMeter = startMeter(office.servers.cluster);
  const endCost = countCost([]);
  const startMs = performance.now();
  await phase.interrupt?.();

  const editsMs: number[] = [];
  let edits = 0;
  work.onEdit = (tookMs) => {
    edits++;
    tookMs.then((ms) => editsMs.push(ms), workspace.fail);
  };
  await phase.run();
  work.onEdit = () => {};

  const seconds = (performance.now() - startMs) / 1_000;
  const usage = endMeter();
  const { clientCpuMs } = endCost();
  progress(`${phase.name} took ${figure(seconds)} s, and ${figure(usage?.cpuMs)} ms of CPU time`);
  await workspace.until("the edits", async () => editsMs.length === edits, CATCH_UP_MS_MAX);
  return [
    phase.name,
    seconds,
    percentile(editsMs, 50),
    percentile(editsMs, 99),
    usage && usage.memoryBytesMax / 2 ** 20,
    usage && usage.cpuMs / 1_000,
    clientCpuMs / 1_000,
    counts.gaps - before.gaps,
    counts.listedPages - before.listedPages,
  ];
}
