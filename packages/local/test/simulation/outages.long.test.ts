/** `VC_OUTAGE_SEEDS=1000-1999` runs other seeds. @see SPEC.md D-21 */
import { expect, it } from "vitest";
import { Reach } from "../../src/device/machine/reach.js";
import { Puller } from "../../src/device/machine/puller.js";
import { union } from "../../src/device/meta.js";
import { isPaused } from "../../src/device/paused.js";
import { type Canary, patch } from "./canaries.js";
import { Device } from "./device.js";
import type { Edge } from "./edge.js";
import { drain, finish, writeOther } from "./finish.js";
import { fail } from "./history.js";
import { simulateDevices } from "./run.js";
import { expectCanary, runSeeds, testSeeds } from "./seeds.js";
import type { Tab } from "./tab.js";
import type { World } from "./world.js";

const RANDOM: Canary = { needs: ["outages"] };
const BESIDE: Canary = { ...RANDOM, steps: 0, scene: checkBeside };
const RESTORED: Canary = { ...RANDOM, steps: 0, scene: checkRestored };
const ROLLBACK: Canary = { ...RANDOM, steps: 0, scene: checkRollback };
const REUSE: Canary = { ...RANDOM, steps: 0, scene: checkReuse };
const variable = "VC_OUTAGE_SEEDS";

async function add(world: World, edge: Edge, all: readonly Device[], user: string) {
  const device = new Device(world, edge, user, [["a/", "b/"]], { isSlow: false, resends: false });
  await device.reopen();
  (all as Device[]).push(device);
  await drain(world, edge, all);
  return { device, tab: () => device.tabs[0] as Tab };
}

/**
 * Ann gets Bob's edits of `a/` while `b/` waits. Then she edits a key that he has changed there.
 */
async function checkBeside(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const ann = await add(world, edge, all, "ann");
  const bob = await add(world, edge, all, "bob");
  await bob.tab().replace("b/1");
  await drain(world, edge, all);
  edge.outages?.down.set("ann", "b/");
  await bob.tab().replace("b/1");
  await bob.tab().replace("a/1");
  const made = world.history.edits.at(-1);
  if (!(await world.run(30_000, () => ann.tab().view.shown.some((each) => each.made === made))))
    fail("stuck", "a prefix waits for the worker of another");
  if (world.random.chance(0.5)) await ann.device.reopen();
  await ann.tab().replace("b/1");
  const { status, prefixes } = ann.tab().engine.monitor;
  if (status.unreachable?.join() !== "b/" || prefixes.get("b/") !== "current")
    fail("status", `b/ is ${prefixes.get("b/")}, with ${JSON.stringify(status)}`);
  await finish(world, edge, all);
}

/** Ann's backup has a change of `b/` that her phone has sent, and replaced, since. */
async function checkRestored(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const { device, tab } = await add(world, edge, all, "ann");
  device.link.state = "down";
  device.link.disconnect();
  await tab().replace("b/1");
  await device.backUp();
  device.link.state = "up";
  await drain(world, edge, all);
  await tab().replace("b/1");
  await drain(world, edge, all);
  edge.outages?.down.set("ann", "b/");
  await device.restore();
  await world.run(world.random.pick([3_000, 10_000, 30_000]));
  await finish(world, edge, all);
}

/** The site loses Ann's edit of `b/`, and starts again without the worker of that prefix. */
async function checkRollback(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const { servers, history } = world;
  const { tab } = await add(world, edge, all, "ann");
  servers.backUp();
  await tab().replace("b/1");
  await drain(world, edge, all);
  history.hasLoss = history.hidesReceipts = true;
  servers.goBack("rollback");
  edge.outages?.down.set("ann", "b/");
  if (await world.run(60_000, () => tab().engine.state.meta.resets > 0))
    fail("reset", "a device resets without one of its prefixes");
  await finish(world, edge, all);
  if (tab().engine.state.meta.resets === 0) fail("reset", "the rollback goes unnoticed");
}

/**
 * Ann begins an edit of `b/1`. The site is rolled back, and Bob's edit of that key gets a dot that
 * her context covers. Only `b/` shows that, and it is paused when she returns.
 */
async function checkReuse(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const { servers, history } = world;
  const writeElsewhere = async (times: number): Promise<void> => {
    for (let count = 0; count < times; count++) {
      writeOther(world, servers.names[0] as string, false);
      await world.run(1_000);
    }
  };
  const ann = await add(world, edge, all, "ann");
  servers.backUp();
  await writeElsewhere(6);
  await drain(world, edge, all);
  ann.tab().begin("b/1");
  ann.device.link.state = "down";
  history.hasLoss = history.hidesReceipts = true;
  servers.goBack("rollback");
  const bob = await add(world, edge, [], "bob");
  await bob.tab().replace("b/1");
  await drain(world, edge, [bob.device]);
  (all as Device[]).push(bob.device);
  await writeElsewhere(12);
  edge.outages?.down.set("ann", "b/");
  ann.device.link.state = "up";
  await world.run(60_000, () => isPaused(ann.tab().engine.state.meta, "b/"));
  edge.outages?.down.clear();
  await drain(world, edge, all);
  await ann.tab().replace("b/1");
  await finish(world, edge, all);
}

testSeeds("an old context spares a reused dot", { variable, long: "3-6", full: "1-30" }, (seed) =>
  simulateDevices(seed, REUSE),
);
testSeeds("a reset waits for all prefixes", { variable, long: "1-3", full: "1-30" }, (seed) =>
  simulateDevices(seed, ROLLBACK),
);
testSeeds("workers go down", { variable, long: "1-4", full: "1-300" }, (seed) =>
  simulateDevices(seed, RANDOM),
);
testSeeds("the other prefixes go on", { variable, long: "1-3", full: "1-30" }, (seed) =>
  simulateDevices(seed, BESIDE),
);
testSeeds("a restored device waits for receipts", { variable, long: "1-3", full: "1-30" }, (seed) =>
  simulateDevices(seed, RESTORED),
);

it.each([763, 1_853])("an edit stays shown after a sign-in, in seed %i", async (seed) => {
  expect((await runSeeds(seed, 1, (each) => simulateDevices(each, RANDOM))).failures).toEqual([]);
});

const staysCopied: Canary = {
  step: (delta) => {
    const { copied, paused = [] } = delta.meta;
    const prefixes = paused.map(({ prefix }) => prefix);
    if (prefixes.length > 0) delta.setMeta({ copied: union(copied, prefixes), paused: [] });
  },
};
const asksForAll = patch(Reach, "among", () => (prefixes: readonly string[]) => prefixes);
const trustsAnyReceipts = patch(Puller, "leftOut", () => () => []);

it.each([
  ["the cut claims a paused prefix", "divergence|order|lost edit", 9, RANDOM, staysCopied],
  ["pulls ask for unreachable prefixes", "stuck", 3, BESIDE, asksForAll],
  ["a push does not wait for its part's receipts", "applied twice", 6, RESTORED, trustsAnyReceipts],
])("finds the canary: %s", { timeout: 1_200_000 }, (_fault, check, first, scene, canary) =>
  expectCanary({
    first,
    check,
    withCanary: (seed) => simulateDevices(seed, { ...scene, ...canary }),
    without: (seed) => simulateDevices(seed, scene),
  }),
);
