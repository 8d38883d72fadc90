/** What users and operators do in a run. */
import { ClosedError } from "@vclock/sdk";
import { CHUNK_BYTES } from "../../../src/files/layout.js";
import { ANN, BOBS_KEY, CARL, SECRET, SPACE } from "../spaces/edge.js";
import { Client, encodeText } from "../spaces/people.js";
import type { World } from "../world.js";
import type { FileDevice, Tab } from "./device.js";
import { type Cast, checkContent, type Saved } from "./oracle.js";

const PREFIX = `${SPACE.slice(0, -1)}+files/`;
export const CARLS_KEY = `${SPACE}members/${CARL}`;
const SIZES = [0, 10, 10, 3_000, 40_000, CHUNK_BYTES, CHUNK_BYTES + 10, 3 * CHUNK_BYTES];

/** A file that follows the device's own removal of Bob is a secret, which the edge watches for. */
export async function save(
  { world, saved }: Cast,
  device: FileDevice,
  { engine, local, files }: Tab,
  size: number = world.random.pick(SIZES),
): Promise<Saved> {
  await engine.database.refresh();
  const { versions } = await local.read(BOBS_KEY);
  const isSecret =
    device.hasRemovedBob && versions.some((each) => each.type === "value" && each.value === "none");
  const bytes = Buffer.alloc(size, `${isSecret ? SECRET : "public"} file ${saved.length}`);
  const file = await files.save(PREFIX, new Blob([bytes]));
  const entry = { file, bytes, device, isDeleted: false, mayComeBack: false, jobs: [] };
  saved.push(entry);
  return entry;
}

export async function removeBob(device: FileDevice, { local }: Tab): Promise<void> {
  await local.update(BOBS_KEY, "none");
  device.hasRemovedBob = true;
}

export async function deleteFile({ files }: Tab, saved: Saved): Promise<void> {
  saved.isDeleted = true;
  await saved.device.refresh();
  saved.mayComeBack ||= saved.device.pending.some(({ file }) => file.key === saved.file.key);
  await files.delete(saved.file);
}

export async function discardFailed({ saved }: Cast, { files }: Tab): Promise<void> {
  const job = files.pending.find(({ type, isFailed }) => type === "upload" && isFailed);
  const failed = saved.find(({ file }) => file.key === job?.file.key);
  if (failed === undefined) return;
  failed.isDeleted = true;
  failed.mayComeBack = true;
  await files.discard(failed.file);
}

export function get(world: World, { files }: Tab, saved: Saved): void {
  files
    .get(saved.file)
    .then((state) => checkContent(saved, state))
    .catch((error: unknown) => {
      if (!(error instanceof ClosedError)) world.crash ??= error;
    });
}

/** Saves a file, and waits a while for the first of its two chunks. */
export async function halfUpload(cast: Cast, device: FileDevice, tab: Tab): Promise<Saved> {
  const saved = await save(cast, device, tab, CHUNK_BYTES + 10);
  await cast.world.run(3_000, () =>
    tab.files.pending.some(({ file, sentBytes }) => file.key === saved.file.key && sentBytes > 0),
  );
  return saved;
}

/** The next chunk reaches a server that the delete does not. */
export async function deleteInPartition(cast: Cast, device: FileDevice, tab: Tab): Promise<void> {
  const saved = await halfUpload(cast, device, tab);
  if (device.link.server !== "") cast.world.servers.isolate(device.link.server);
  await deleteFile(tab, saved);
  await cast.world.run(5_000);
}

export function backUp({ world, saved }: Cast): void {
  world.servers.backUp();
  for (const each of saved) each.mayComeBack = true;
}

export async function restore({ world, devices }: Cast): Promise<void> {
  for (const device of devices) await device.refresh();
  if (world.servers.goBack("restore")) world.history.count("restore");
}

/** After this, the servers reject Carl's changes of the members. */
export function demoteCarl({ world, edge }: Cast): void {
  new Client(world, edge, ANN).ask({ type: "update", key: CARLS_KEY, value: encodeText("writer") });
}
