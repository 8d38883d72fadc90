/** Sequences that random faults seldom produce. They run before those faults begin. */
import { CHUNK_BYTES } from "../../../src/files/layout.js";
import { fail } from "../history.js";
import { CARL, SPACE } from "../spaces/edge.js";
import { deleteFile, demoteCarl, halfUpload, removeBob, restore, save } from "./actions.js";
import type { FileDevice, Network, Tab } from "./device.js";
import type { Cast } from "./oracle.js";

export interface Scene {
  readonly needs?: "quota" | "restores";
  /** Of the second device. */
  readonly network?: Network;
  readonly play: (cast: Cast) => Promise<void>;
}

export const SCENES: readonly Scene[] = [
  { play: changeUser },
  { play: rejectRemoval },
  { play: missRemoval },
  { play: restoreDuringUpload, needs: "restores" },
  { play: exceedQuota, needs: "quota" },
  { play: freezeUploads, network: "narrow" },
  { play: passUpload, network: "narrow" },
];

function deviceAt({ devices }: Cast, at: number): [FileDevice, Tab] {
  const device = devices[at] as FileDevice;
  return [device, device.tabs[0] as Tab];
}

async function changeUser(cast: Cast): Promise<void> {
  const [device, tab] = deviceAt(cast, 0);
  device.link.state = "down";
  await save(cast, device, tab, 10);
  device.signedIn = CARL;
  device.link.state = "up";
  await cast.world.run(3_000);
}

async function rejectRemoval(cast: Cast): Promise<void> {
  const [device, tab] = deviceAt(cast, 2);
  demoteCarl(cast);
  await cast.world.run(500);
  await removeBob(device, tab);
  await save(cast, device, tab, 10);
  await cast.world.run(3_000);
}

/** The upload first tries a server that has not heard of the removal. */
async function missRemoval(cast: Cast): Promise<void> {
  const { world } = cast;
  const [device, tab] = deviceAt(cast, 1);
  const { link } = device;
  link.unreachable = link.server;
  link.disconnect();
  world.servers.isolate(link.server);
  await removeBob(device, tab);
  await world.run(3_000);
  link.unreachable = undefined;
  await save(cast, device, tab, 10);
  await world.run(3_000);
}

/** The servers lose nothing but a chunk, so the device's sync sees no reset. */
async function restoreDuringUpload(cast: Cast): Promise<void> {
  await halfUpload(cast, ...deviceAt(cast, 1));
  if (cast.hasRestores) await restore(cast);
  await cast.world.run(5_000);
}

/** Ann's device uploads a file again, before the device that has deleted it returns. */
export async function resendDeleted(cast: Cast): Promise<void> {
  const { world } = cast;
  const [[device, tab], [other, othersTab]] = [deviceAt(cast, 1), deviceAt(cast, 2)];
  const saved = await save(cast, device, tab, 10);
  await world.run(3_000);
  device.link.state = "down";
  await deleteFile(othersTab, saved);
  await othersTab.local.update(`${SPACE}title`, "public");
  await world.run(3_000);
  other.link.state = "down";
  if (cast.hasRestores) await restore(cast);
  device.link.state = "up";
  await world.run(30_000);
}

async function exceedQuota(cast: Cast): Promise<void> {
  const [device, tab] = deviceAt(cast, 1);
  await save(cast, device, tab, 3 * CHUNK_BYTES);
  await save(cast, device, tab, CHUNK_BYTES);
  if (!(await cast.world.run(900_000, () => tab.files.pending.length < 2)))
    fail("quota", "a file that fits waits behind one that does not");
}

/** A tab loses its turn while it has several uploads in flight, and then gets another. */
async function freezeUploads(cast: Cast): Promise<void> {
  const [device, tab] = deviceAt(cast, 1);
  const other = await device.openTab();
  const sizes = [3 * CHUNK_BYTES, CHUNK_BYTES, 40_000, 10];
  await Promise.all(sizes.map((size) => save(cast, device, tab, size)));
  await cast.world.run(cast.world.random.below(3_000));
  tab.freeze(8_000);
  await other.engine.database.refresh();
  await cast.world.run(7_900);
  await save(cast, device, tab, 10);
}

async function passUpload(cast: Cast): Promise<void> {
  const [device, tab] = deviceAt(cast, 1);
  await save(cast, device, tab, 8 * CHUNK_BYTES);
  await cast.world.run(1_000);
  await tab.local.update(`${SPACE}title`, "public");
  if (!(await cast.world.run(3_000, () => tab.local.status.pending === 0)))
    fail("starved", "an edit waits behind an upload");
}
