/**
 * Runs devices against simulated servers: first with faults, then healed, when they must make
 * progress. The same seed gives the same run.
 */
import { Random } from "@vclock/simulation";
import type { Canary } from "./canaries.js";
import { Cluster } from "./cluster.js";
import { Device } from "./device.js";
import { Edge, tokenOf } from "./edge.js";
import { finish, writeOther } from "./finish.js";
import { Outages, PATTERNS } from "./outages.js";
import { SCENES } from "./scenes.js";
import { Sites } from "./sites.js";
import { World } from "./world.js";

const STEPS = 50;
const HOUR_MS = 3_600_000;

/** Each run has some of them, so that the exact checks have runs without the others. */
const FAULTS = {
  servers: 0.6,
  disks: 0.15,
  slow: 0.15,
  denials: 0.2,
  follows: 0.2,
  signOuts: 0.15,
  full: 0.12,
  backups: 0.15,
  evictions: 0.08,
  disasters: 0.25,
  jumps: 0.15,
} as const;

type Faults = ReadonlySet<string>;
type Choice = readonly [weight: number | false, act: () => unknown];

/** @returns how often rare things happened. @throws Violation */
export async function simulateDevices(
  seed: number,
  canary: Canary = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const drawn = Object.entries(FAULTS).filter(([, chance]) => random.chance(chance));
  const faults = new Set([...drawn.map(([name]) => name), ...(canary.needs ?? [])]);
  // Only the runs that ask for it have this fault.
  const patterns = faults.has("outages") ? PATTERNS : undefined;
  const isSite = random.chance(0.3) || patterns !== undefined;
  const servers =
    canary.servers?.(random, faults) ??
    (isSite ? new Sites(random, undefined, patterns) : new Cluster(random, faults.has("disks")));
  const world = new World(random, servers, canary);
  const { history } = world;
  const edge = new Edge(world);
  if (patterns !== undefined) edge.outages = new Outages();
  for (const [at, name] of servers.names.entries())
    if (seed % 3 === 0 && at % 2 === 0) edge.older.add(name);
  history.count(servers instanceof Sites ? "sites" : "cluster");
  history.hidesReceipts =
    !servers.isOne || ["disks", "disasters", "jumps"].some((name) => faults.has(name));
  const devices = Array.from({ length: 2 + random.below(2) }, (_, at) => {
    const prefixes = random.pick([
      [["a/"]],
      [["a/", "b/"]],
      [["a/", "b/"]],
      [["a/"], ["a/", "b/"]],
    ]);
    const options = { isSlow: faults.has("slow") && at < 2, resends: random.chance(0.5) };
    return new Device(world, edge, `d${at + 1}`, prefixes, options);
  });
  world.look = () => {
    for (const { link, tabs } of devices) {
      link.check();
      for (const tab of tabs) tab.look();
    }
  };
  const undo = canary.patch?.();
  try {
    for (const device of devices) {
      if (faults.has("signOuts") && random.chance(0.5)) device.token = undefined;
      await device.reopen();
    }
    world.isRough = true;
    for (let step = 0; step < (canary.steps ?? STEPS); step++) {
      await disturb(world, edge, random.pick(devices), faults);
      await world.run(random.pick([0, 5, 20, 100, 100, 500, 2_500]));
    }
    await finish(world, edge, devices);
    const scene = SCENES[random.below(2 * SCENES.length)];
    if (!faults.has("slow")) await (canary.scene ?? scene)?.(world, edge, devices);
    return history.counts;
  } finally {
    undo?.();
    for (const { tabs } of devices) for (const { engine } of tabs) await engine.close();
  }
}

async function disturb(world: World, edge: Edge, device: Device, faults: Faults): Promise<void> {
  const { random, servers, history } = world;
  const { link, user } = device;
  const tab = random.pick(device.tabs);
  const has = (fault: keyof typeof FAULTS, weight: number): number | false =>
    faults.has(fault) && weight;
  const forfeitB = (): void => {
    for (const made of history.edits)
      if (faults.has("disasters") && made.user === user && made.key.startsWith("b/"))
        made.isForfeit = true;
  };
  const choices: Choice[] = [
    [30, () => tab.edit()],
    [8, () => tab.begin()],
    [7, () => tab.increment()],
    [8, () => writeOther(world, random.pick(servers.names), random.chance(0.5))],
    [6, () => tab.engine.database.refresh()],
    [device.tabs.length > 1 && 3, () => tab.engine.lead(random.chance(0.7))],
    [2, () => device.reopen()],
    [4, () => link.disconnect()],
    [4, () => (link.state = random.pick(["down", "silent"] as const))],
    [link.state !== "up" && 14, () => (link.state = "up")],
    [has("servers", 5), () => servers.fail()],
    [4, () => servers.repair()],
    [has("follows", 4) && device.prefixes.flat().length === 1 && 4, () => tab.toggle()],
    [
      has("denials", 3),
      () => void (edge.denied.delete(user) || (device.wasDenied = edge.denied.add(user).has(user))),
    ],
    [
      has("signOuts", 3),
      () => (device.token = device.token === undefined ? tokenOf(user) : undefined),
    ],
    [has("signOuts", 1) && !faults.has("disasters") && 1, () => visit(world, device)],
    [has("full", 4), () => (device.isFull = !device.isFull)],
    [has("backups", 4), () => device.backUp()],
    [has("backups", 3), () => device.restore()],
    [has("evictions", 3), () => device.evict()],
    // Only the runs that ask for it have this fault.
    [
      faults.has("damage") && 6,
      () => device.damage(faults.has("disasters") || faults.has("disks")),
    ],
    [faults.has("outages") && 12, () => toggleOutage(world, edge, user)],
    [has("disasters", 3), () => servers.backUp()],
    [has("disasters", 2), () => disaster(world)],
    [has("jumps", 3), () => (device.aheadMs += random.pick([-30, -2, 2, 30]) * HOUR_MS + 1)],
  ];
  let dice = random.below(choices.reduce((sum, [weight]) => sum + (weight || 0), 0));
  await choices.find(([weight]) => (dice -= weight || 0) < 0)?.[1]();
  // A device keeps no versions of a prefix that it drops, so it cannot bring them back.
  if (device.wasDenied || faults.has("follows")) forfeitB();
}

async function toggleOutage(world: World, { outages }: Edge, user: string): Promise<void> {
  const { random } = world;
  if (!outages?.down.delete(user)) outages?.down.set(user, random.pick(["a/", "b/", "b/"]));
  // The device takes some seconds to notice.
  await world.run(random.pick([0, 4_000, 8_000]));
}

function disaster({ servers, random, history }: World): void {
  const how = random.pick(["restore", "rollback"] as const);
  const hadLoss = history.hasLoss;
  history.hasLoss = true;
  if (servers.goBack(how)) history.count(how);
  else history.hasLoss = hadLoss;
}

/** Another user signs in for a while, and changes nothing. */
async function visit(world: World, device: Device): Promise<void> {
  // A copy whose user has never signed in belongs to the first who does.
  const isOwned = device.tabs.some(({ engine }) => engine.state.meta.owner.subject);
  if (device.token === undefined || device.isFull || !isOwned) return;
  world.history.count("visit");
  await device.reopen(() => (device.token = tokenOf("visitor")));
  await world.run(1_500);
  await device.reopen(() => (device.token = tokenOf(device.user)));
  await world.run(10);
}
