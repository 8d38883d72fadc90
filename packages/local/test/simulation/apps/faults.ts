/** What happens to the users: networks, permissions, restores and the passing of time. */
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

/** More than `undoMs`. */
export const MONTH_MS: number = 31 * 24 * 3_600_000;
/** A device that is online needs less, unless its changes wait at the quota. */
const SYNC_MS = 2_000;

export function setOnline(stage: Stage, user: User, isOnline: boolean): void {
  stage.tell(user, isOnline ? "goes online" : "goes offline");
  user.setOnline(isOnline);
}

/** Goes online, and waits a while for `synced`. */
export async function sync(stage: Stage, user: User): Promise<void> {
  stage.tell(user, "syncs");
  user.setOnline(true);
  const wait = new AbortController();
  const synced = user.synced({ signal: wait.signal }).then(stage.ledger.syncing(user));
  if (await stage.waitFor(synced, SYNC_MS)) await synced;
  wait.abort();
  if (stage.swarm.mostlyOffline) user.setOnline(false);
}

export async function reopen(stage: Stage, user: User): Promise<void> {
  stage.tell(user, "reopens the app");
  await stage.finish("close", user.closeTab());
  await user.reopenTab();
  // An app opens its files at its start, or their uploads would not continue.
  if (stage.swarm.files) void user.files;
}

export async function switchTab(stage: Stage, user: User): Promise<void> {
  stage.tell(user, "switches the tab");
  await user.switchTab();
}

export function setPermission(stage: Stage, user: User, mayWrite: boolean): void {
  if (mayWrite) stage.edge.readOnly.delete(user.name);
  else stage.edge.readOnly.add(user.name);
  stage.tell(user, mayWrite ? "may write" : "may not write");
}

export function backUp(stage: Stage): void {
  stage.tell("servers", "are backed up");
  stage.world.servers.backUp();
  for (const each of stage.ledger.deletes) each.mayBeBackedUp = true;
}

export function restore(stage: Stage): void {
  if (!stage.world.servers.goBack("restore")) return;
  stage.tell("servers", "are restored");
  stage.ledger.isRestored = true;
  for (const each of stage.ledger.deletes) each.isLost ||= each.isSynced && !each.mayBeBackedUp;
  // No device keeps the content of a delete that the servers have lost.
  stage.ledger.spoilDeletes();
}

/** @returns how many versions */
export async function resend(stage: Stage, user: User): Promise<number> {
  if (user.resends === "never") return 0;
  const count = await stage.finish("resend", user.local.resend());
  if (count > 0) stage.tell(user, "resends", count);
  return count;
}

/** All devices and servers sleep, which is cheaper than to let them idle. */
export async function passMonth(stage: Stage): Promise<void> {
  stage.tell("time", "passes by a month");
  stage.ledger.spoilDeletes();
  // No request can be on its way for that long.
  for (const { link } of stage.users) link.disconnect();
  stage.world.servers.pass(MONTH_MS);
  await stage.world.run(1);
}
