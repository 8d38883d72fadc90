/** A new prefix loads while the cut moves on, and things go wrong. @see SPEC.md D-20 */
import { prefixesOf } from "@vclock/protocol/internal";
import { Device } from "./device.js";
import type { Edge } from "./edge.js";
import { drain, finish, writeOther } from "./finish.js";
import { fail } from "./history.js";
import type { Tab } from "./tab.js";
import type { World } from "./world.js";

const STEPS = 14;
/** The prefixes of a download, of a pull of the cut, and of the pull that joins them. */
const PULLS = ["b/", "a/", "a/,b/"];

/** Adds a device that has only `a/`, and one that writes `b/`. */
async function addDevices(world: World, edge: Edge, devices: Device[]): Promise<[Tab, Tab]> {
  const options = { isSlow: false, resends: false };
  const added = [
    new Device(world, edge, "joiner", [["a/"]], options),
    new Device(world, edge, "writer", [["a/", "b/"]], options),
  ];
  for (const device of added) await device.reopen();
  devices.push(...added);
  await drain(world, edge, devices);
  return added.map(({ tabs }) => tabs[0]) as [Tab, Tab];
}

function delay(edge: Edge, user: string, prefixes: string | undefined): void {
  edge.delay(
    (request, from) =>
      from === user && request.type === "changes" && prefixesOf(request).join() === prefixes,
  );
}

/** The replies to one kind of pull are late, so that the others overtake it. */
export async function checkJoin(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const { random, servers, history } = world;
  const [joiner, writer] = await addDevices(world, edge, all as Device[]);
  const { link } = joiner.device;
  const mayRollBack = random.chance(0.4);
  await writer.replace("b/1");
  await drain(world, edge, all);
  servers.backUp();
  await writer.replace("b/2");
  await drain(world, edge, all);
  delay(edge, "joiner", random.pick(PULLS));
  // A wait starts a pull of the cut.
  void joiner.engine.synced(undefined).catch(String);
  await world.run(random.pick([0, 300]));
  await joiner.toggle();
  const rollBack = (): void => {
    history.hasLoss = history.hidesReceipts = true;
    servers.goBack("rollback");
    // The servers issue the same dots again.
    for (let count = 0; count < 8; count++)
      for (const name of servers.names) writeOther(world, name, false);
  };
  const actions: (() => unknown)[] = [
    () => writer.edit(),
    () => writer.replace(random.pick(["b/1", "b/2"])),
    () => writer.replace("a/1"),
    () => joiner.edit(),
    () => delay(edge, "joiner", random.pick([...PULLS, undefined])),
    () => link.disconnect(),
    () => (mayRollBack ? rollBack() : servers.names.forEach((name) => servers.restart(name))),
  ];
  for (let step = 0; step < STEPS; step++) {
    await world.run(random.pick([20, 300, 300]));
    await random.pick(actions.slice(0, random.pick([3, 5, 7])))();
  }
  delay(edge, "joiner", undefined);
  await finish(world, edge, all);
}

/** An edit under a copied prefix arrives while a download hangs. */
export async function checkBeside(world: World, edge: Edge, all: readonly Device[]): Promise<void> {
  const [joiner, writer] = await addDevices(world, edge, all as Device[]);
  delay(edge, "joiner", "b/");
  await joiner.toggle();
  await world.run(300);
  await writer.replace("a/1");
  const made = world.history.edits.at(-1);
  if (!(await world.run(20_000, () => joiner.view.shown.some((each) => each.made === made))))
    fail("stuck", "a copied prefix waits for a download");
  delay(edge, "joiner", undefined);
  await finish(world, edge, all);
}
