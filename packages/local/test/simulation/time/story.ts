/** Plays hours in the life of a device with two tabs, which is offline except for each `sync`. */
import { Random } from "@vclock/simulation";
import type { Canary } from "../canaries.js";
import { Cluster } from "../cluster.js";
import { Device } from "../device.js";
import { Edge } from "../edge.js";
import { fail, KEYS } from "../history.js";
import type { Tab } from "../tab.js";
import { type Hooks, World } from "../world.js";
import { timeErrorsOf } from "./check.js";

const HOUR_MS = 3_600_000;
const PREFIXES = ["a/", "b/"];
/** Long enough for the tab that syncs to notice that it is offline, and to try again. */
const STEP_MS = 11_000;
const SYNC_MS = 120_000;

/** In whole hours. */
export type Errors = readonly [stamp: number, ttl: number];

/**
 * @param story steps with commas between them. Numbers are hours.
 *   - `edit`, or `edit 2` in the tab that does not sync: writes a new key with a TTL of a week.
 *   - `half-upload`: an edit whose push is interrupted after its first piece.
 *   - `jump N` moves the clock. `reload N M` moves it by N while no tab is open for M.
 *   - `wait N` and `suspend N`: time passes, with or without the monotonic clocks.
 *   - `sync`, which also ends each story. `deny` makes its first pull fail.
 * @returns the errors of each edit. @throws Violation
 */
export async function play(story: string, canary: Canary = {}): Promise<Errors[]> {
  const errors: Errors[] = [];
  const request: Hooks["request"] = (each, own) => {
    for (const { made, stampMs, ttlMs } of timeErrorsOf(each, own))
      errors[own.history.edits.indexOf(made)] = [hoursOf(stampMs), hoursOf(ttlMs)];
    return each;
  };
  const random = new Random(1n);
  const world = new World(random, new Cluster(random, false), { ...canary, request });
  const edge = new Edge(world);
  const options = { isSlow: false, resends: false };
  const device = new Device(world, edge, "d1", [PREFIXES, PREFIXES], options);
  const undo = canary.patch?.();
  try {
    device.link.state = "down";
    for (const step of ["reload", ...story.split(", "), "sync"]) {
      await perform(step, world, edge, device);
      for (const { engine } of device.tabs) await engine.database.refresh();
      await world.run(STEP_MS);
    }
    return errors;
  } finally {
    undo?.();
    for (const { engine } of device.tabs) await engine.close();
  }
}

async function perform(step: string, world: World, edge: Edge, device: Device): Promise<void> {
  const [verb, number = "0", closedHours = "0"] = step.split(" ");
  const ms = Number(number) * HOUR_MS;
  const [first, second] = device.tabs as [Tab, Tab];
  const key = KEYS[world.history.edits.length] as string;
  switch (verb) {
    case "edit":
      return (number === "2" ? second : first).replace(key, { ttl: "week" });
    case "edit-without-ttl":
      return first.replace(key);
    case "half-upload":
      await first.replace(key, { ttl: "week", bytes: 600_000 });
      device.link.state = "up";
      if (!(await world.run(SYNC_MS, () => world.history.counts.has("piece")))) fail("stuck", step);
      device.link.state = "down";
      return device.link.disconnect();
    case "jump":
      device.aheadMs += ms;
      return;
    case "reload":
      await device.reopen(() => {
        device.aheadMs += ms;
        world.servers.pass(Number(closedHours) * HOUR_MS);
      });
      return device.tabs[1]?.engine.lead(false);
    case "suspend":
      device.suspendedMs += ms;
      return world.servers.pass(ms);
    case "wait":
      return world.servers.pass(ms);
    case "deny":
      device.wasDenied = true;
      return void edge.denied.add(device.user);
    case "sync":
      device.link.state = "up";
      if (!(await world.run(SYNC_MS, () => isSynced(first)))) fail("stuck", step);
      device.link.state = "down";
      return device.link.disconnect();
    default:
      throw new Error(`unknown step: ${step}`);
  }
}

function isSynced({ engine }: Tab): boolean {
  const { online, pending } = engine.monitor.status;
  return online && pending === 0;
}

function hoursOf(ms: number): number {
  return Math.round(ms / HOUR_MS) || 0;
}

/** A story with one jump between two syncs, or with several while one tab stays awake. */
export function storyOf(seed: number): string {
  const random = new Random(BigInt(seed));
  const hours = (): number => random.pick([-30, -2, 2, 30]);
  const isAwake = random.chance(0.3);
  const fillers = isAwake
    ? ["wait 3", "jump 2", "jump -2", "jump -30"]
    : ["wait 3", "suspend 1", "suspend 2", "suspend 31", "reload 0 3"];
  const steps = Array.from({ length: 4 }, () => random.pick(fillers));
  const jump = isAwake || random.chance(0.5) ? `jump ${hours()}` : `reload ${hours()} 5`;
  for (const step of [jump, "edit", "edit", isAwake ? "edit" : "edit 2"])
    steps.splice(random.below(steps.length + 1), 0, step);
  return [`jump ${hours()}`, "sync", ...steps].join(", ");
}
