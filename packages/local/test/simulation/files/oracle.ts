/** What must hold for files once all faults have ended. @see SPEC.md D-16 */
import type { Version } from "@vclock/protocol";
import { dueChecks } from "../../../src/device/files/uploaded.js";
import type { FileRef, FileState, PendingFile } from "../../../src/files.js";
import { againKey, chunkKeys } from "../../../src/files/layout.js";
import { fail } from "../history.js";
import { ANN } from "../spaces/edge.js";
import { Client } from "../spaces/people.js";
import type { World } from "../world.js";
import { FileDevice, type Tab } from "./device.js";
import type { FileEdge } from "./edge.js";

export const QUOTA_BYTES = 700_000;
/** More than the keys, indexes, roles and receipts of one user take. */
const OVERHEAD_BYTES = 20_000;
/** Enough for all files on a slow link. */
const HEALED_MS = 1_800_000;
const DAY_MS = 86_400_000;

/** A file whose `save` has resolved. */
export interface Saved {
  readonly file: FileRef;
  readonly bytes: Buffer;
  readonly device: FileDevice;
  isDeleted: boolean;
  /** Whether a restore can undo its delete: a backup has it, or its upload was still pending. */
  mayComeBack: boolean;
  /** Those that are left when the queues have drained. */
  jobs: readonly PendingFile[];
}

export interface Cast {
  readonly world: World;
  readonly edge: FileEdge;
  readonly devices: FileDevice[];
  readonly saved: Saved[];
  readonly hasRestores: boolean;
}

export async function checkHealed(cast: Cast): Promise<void> {
  const { world, edge, devices, saved } = cast;
  await drain(cast);
  if (cast.hasRestores) await resend(cast);
  // A day later, each device repeats its deletes, and tries the uploads above the quota again.
  await world.run(10_000);
  for (const device of devices) await nextDay(cast, device);
  for (const device of devices) if (device.pending.some(isAtQuota)) await nextDay(cast, device);

  const reader = new FileDevice(world, edge, ANN, "fast");
  devices.push(reader);
  await reader.openTab();
  const chunks = new Map<Saved, Version[]>();
  for (const each of saved) each.jobs = jobsOf(cast, each);
  const waiting = saved.filter(({ jobs }) => jobs.some(isAtQuota));
  // Their next attempts must not run during the checks.
  for (const device of devices) if (device !== reader) device.link.state = "down";
  for (const each of saved) chunks.set(each, await versionsOf(cast, chunkKeys(each.file)));
  for (const [each, versions] of chunks) await checkFile(cast, each, versions, reader);
  for (const { file, device } of waiting) {
    const others = saved.filter(
      (each) => each.device.user === device.user && !waiting.includes(each),
    );
    const versions = others.flatMap((each) => chunks.get(each) ?? []);
    const usedBytes = versions.reduce((sum, { value }) => sum + value.bytes.length, OVERHEAD_BYTES);
    if (usedBytes + file.size <= QUOTA_BYTES) fail("quota", `${file.key} waits although it fits`);
  }
}

/** A device does not notice every restore by itself. */
async function resend(cast: Cast): Promise<void> {
  for (const { tabs } of cast.devices) {
    const { local } = tabs[0] as Tab;
    // This tells a shared device that its first user is back.
    let isSynced = false;
    void local.synced().then(
      () => (isSynced = true),
      () => {},
    );
    if (!(await cast.world.run(HEALED_MS, () => isSynced))) fail("stuck", "synced() still waits");
    await local.resend();
  }
  await drain(cast);
}

function isAtQuota({ error }: PendingFile): boolean {
  return error?.detail === "quota";
}

function jobsOf({ devices }: Cast, { file }: Saved): PendingFile[] {
  return devices.flatMap(({ pending }) => pending).filter((job) => job.file.key === file.key);
}

/** Runs until no tab has a task. The app does nothing to help. */
async function drain({ world, devices }: Cast): Promise<void> {
  const isDrained = ({ pending, tabs }: FileDevice): boolean =>
    pending.every((job) => job.isFailed || isAtQuota(job)) &&
    tabs.every(({ engine }) => {
      const { fileTurn, fileSweeps = [], resets } = engine.state.meta;
      if (dueChecks(engine.state.meta).length > 0) return false;
      const { wallMs } = engine.platform.now();
      const isDue = fileSweeps.some(
        (each) => each.resets !== resets || (each.round < 3 && wallMs - each.atMs >= DAY_MS),
      );
      return !isDue && wallMs - (fileTurn?.atMs ?? 0) > 5_000;
    });
  for (const untilMs = world.nowMs + HEALED_MS; world.nowMs < untilMs;) {
    await world.run(2_000);
    // A server that has taken a new id meanwhile connects to its peers again.
    world.servers.repair();
    for (const device of devices) await device.refresh();
    for (const device of devices) device.signedIn = userNeeded(device);
    if (devices.every(isDrained)) return;
  }
  const stuck = devices.filter((device) => !isDrained(device));
  const states = stuck.map(({ pending, tabs }) => [tabs[0]?.local.status, pending.slice(0, 2)]);
  fail("stuck", JSON.stringify(states));
}

/** Pending changes, such as a removal that is sent again, wait for their own user (D-12). */
function userNeeded({ tabs: [tab], user }: FileDevice): string {
  const state = tab?.engine.state;
  return (state?.pendingCount ? state.meta.owner.user : undefined) ?? user;
}

async function nextDay(cast: Cast, device: FileDevice): Promise<void> {
  device.aheadMs += DAY_MS;
  for (const tab of device.tabs.slice()) await device.crash(tab);
  await drain(cast);
}

async function versionsOf({ world, edge }: Cast, keys: readonly string[]): Promise<Version[]> {
  const client = new Client(world, edge, ANN);
  const versions: Version[] = [];
  for (const key of keys) versions.push(...(await client.read(key)).versions);
  return versions;
}

async function checkFile(
  cast: Cast,
  saved: Saved,
  chunks: Version[],
  reader: FileDevice,
): Promise<void> {
  const { world, hasRestores } = cast;
  const { file, device } = saved;
  const [job] = saved.jobs;
  if (
    cast.edge.firstChunks.some(({ key, user }) => key.startsWith(file.key) && user !== device.user)
  )
    fail("owner", `${file.key} was sent as another user`);
  if (job !== undefined) {
    // Only Carl loses permissions.
    const isExpected = isAtQuota(job) || job.error?.detail === "no-permission";
    if (!isExpected) fail("failed", JSON.stringify(job));
    return world.history.count(job.isFailed ? "failed" : "waits for room");
  }
  if (saved.isDeleted) {
    if (chunks.length > 0 && !hasRestores) fail("leak", `${file.key} has left chunks`);
    if (chunks.length > 0 && !saved.mayComeBack) fail("back", `${file.key} is back`);
    return world.history.count("deleted");
  }
  if ((await versionsOf(cast, [againKey(file)])).length > 0) world.history.count("resent");
  const state = await download(world, reader, file);
  if (state?.type !== "ready") return fail("lost", `${file.key} is ${JSON.stringify(state)}`);
  await checkContent(saved, state);
  world.history.count("arrived");
}

async function download(
  world: World,
  { tabs }: FileDevice,
  file: FileRef,
): Promise<FileState | undefined> {
  let state: FileState | undefined;
  const stop = tabs[0]?.files.watch(file, (next) => (state = next));
  await world.run(30_000, () => state?.type === "ready");
  stop?.();
  return state;
}

export async function checkContent({ file, bytes }: Saved, state: FileState): Promise<void> {
  if (state.type === "ready" && !bytes.equals(Buffer.from(await state.blob.arrayBuffer())))
    fail("lost", `${file.key} has other content`);
}
