/**
 * Ann, on two devices, and Carl save and delete files in a space, and either may remove Bob. The
 * same seed gives the same run.
 *
 * @see SPEC.md D-15, D-16
 */
import { Random } from "@vclock/simulation";
import { Cluster } from "../cluster.js";
import { Sites } from "../sites.js";
import { ANN, BOBS_KEY, CARL } from "../spaces/edge.js";
import { Client, encodeText } from "../spaces/people.js";
import type { SpaceCanary } from "../spaces/run.js";
import { World } from "../world.js";
import {
  backUp,
  CARLS_KEY,
  deleteFile,
  deleteInPartition,
  demoteCarl,
  discardFailed,
  get,
  halfUpload,
  removeBob,
  restore,
  save,
} from "./actions.js";
import { FileDevice, type Network } from "./device.js";
import { FileEdge } from "./edge.js";
import { type Cast, checkHealed, QUOTA_BYTES } from "./oracle.js";
import { type Scene, SCENES } from "./scenes.js";

const STEPS = 50;
const FILES_MAX = 7;

export interface FileCanary extends SpaceCanary {
  /** In place of the seed's own. */
  readonly scene?: Scene | undefined;
}

/** @returns how often rare things happened. @throws Violation */
export async function simulateFiles(
  seed: number,
  canary: FileCanary = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  // Half of the runs start with a scene.
  const scene = canary.scene ?? SCENES[seed % (2 * SCENES.length)];
  const quota = scene?.needs === "quota" || random.chance(0.25) ? QUOTA_BYTES : undefined;
  const servers = random.chance(0.2) ? new Sites(random, quota) : new Cluster(random, false, quota);
  const world = new World(random, servers, {});
  const edge = new FileEdge(world, canary);
  const network = (): Network =>
    random.chance(0.8) ? "fast" : random.pick(["slow", "narrow", "late"] as const);
  const devices = [ANN, ANN, CARL].map(
    (user, at) => new FileDevice(world, edge, user, (at === 1 && scene?.network) || network()),
  );
  const hasRestores =
    servers instanceof Cluster && (scene?.needs === "restores" || random.chance(0.2));
  const cast: Cast = { world, edge, devices, saved: [], hasRestores };
  world.history.count(servers instanceof Sites ? "sites" : "cluster");
  world.look = () => devices.forEach(({ link }) => link.check());
  const undo = canary.patch?.();
  try {
    await begin(cast);
    await scene?.play(cast);
    world.isRough = true;
    for (let step = 0; step < STEPS; step++) {
      await disturb(cast);
      await world.run(random.pick([0, 5, 20, 100, 300, 1_500]));
    }
    heal(cast);
    await checkHealed(cast);
    return new Map([...world.history.counts, ["milliseconds", world.nowMs]]);
  } finally {
    undo?.();
    for (const { engine } of devices.flatMap(({ tabs }) => tabs)) await engine.close();
  }
}

async function begin({ world, edge, devices }: Cast): Promise<void> {
  const ann = new Client(world, edge, ANN);
  for (const [key, role] of Object.entries({ [CARLS_KEY]: "admin", [BOBS_KEY]: "reader" })) {
    const replies: string[] = [];
    while (!replies.includes("writeReply")) {
      ann.ask({ type: "update", key, value: encodeText(role) }, ({ type }) => replies.push(type));
      await world.run(1_000);
    }
  }
  world.servers.backUp();
  for (const device of devices) {
    await device.openTab();
    if (world.random.chance(0.4)) await device.openTab();
  }
  await world.run(500);
}

function heal({ world, devices }: Cast): void {
  world.isRough = false;
  world.servers.repair();
  for (const device of devices) {
    device.link.state = "up";
    device.signedIn = device.user;
  }
}

async function disturb(cast: Cast): Promise<void> {
  const { world, devices, saved, hasRestores } = cast;
  const { random, servers } = world;
  const device = random.pick(devices);
  const tab = random.pick(device.tabs);
  const { link } = device;
  // Carl sometimes signs in on one of Ann's devices, which makes no edits.
  const isShared = device === devices[0];
  const ifOwner = device.signedIn === device.user ? 1 : 0;
  const ifRoom = saved.length < FILES_MAX ? ifOwner : 0;
  const ifSaved = saved.length > 0 ? ifOwner : 0;
  const choices: [weight: number, act: () => unknown][] = [
    [10 * ifRoom, () => save(cast, device, tab)],
    [isShared ? 0 : 3 * ifRoom, () => removeBob(device, tab).then(() => save(cast, device, tab))],
    [3 * ifSaved, () => deleteFile(tab, random.pick(saved.slice(-2)))],
    [3 * ifSaved, () => get(world, tab, random.pick(saved))],
    [2 * ifOwner, () => discardFailed(cast, tab)],
    [1, () => demoteCarl(cast)],
    [isShared ? 5 : 0, () => (device.signedIn = CARL)],
    [4, () => (device.signedIn = device.user)],
    [4, () => link.disconnect()],
    [3, () => (link.state = random.pick(["down", "silent"] as const))],
    [6, () => (link.state = "up")],
    [3, () => device.crash(tab)],
    [2, () => tab.freeze(random.pick([3_000, 8_000]))],
    [4, () => device.refresh()],
    [3, () => servers.isolate(link.server || random.pick(servers.names))],
    [2, () => servers.fail()],
    [6, () => servers.repair()],
    [2 * ifRoom, () => deleteInPartition(cast, device, tab)],
    [hasRestores ? 1 : 0, () => backUp(cast)],
    [hasRestores ? 1 : 0, () => restore(cast)],
    [hasRestores ? 2 * ifRoom : 0, () => halfUpload(cast, device, tab).then(() => restore(cast))],
  ];
  let dice = random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
  await choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
}
