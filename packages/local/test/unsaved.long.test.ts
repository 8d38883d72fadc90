/** `status.unsaved`, and that signing out agrees with it. @see SPEC.md D-14 */
import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { openFiles } from "../src/files.js";
import { type DeviceStorage, type Local, memoryStorage, type Unsaved } from "../src/index.js";
import { syncDoc } from "../src/yjs.js";
import { accessFileOf, eventually, open, startWorld } from "./support/world.js";

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)]);

/** Ann has a quota of 100 KB, and may write only some of what she reads. */
async function start() {
  const ann = { read: [""], watch: [""], write: ["a/own/", "a+files/"], storageBytes: 100_000 };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  const storage = memoryStorage();
  const device = await world.device({ token: "ann", storage });
  await device.sync();
  return { ...device, storage, files: openFiles(device.local) };
}

async function expectUnsaved(local: Local, fields: Partial<Unsaved>): Promise<void> {
  const unsaved = { waiting: 0, failed: 0, isAtQuota: false, ...fields };
  await eventually(() => expect(local.status.unsaved).toEqual(unsaved));
  await expect(local.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
}

async function expectSaved(local: Local): Promise<void> {
  expect(local.status).not.toHaveProperty("unsaved");
  await local.destroy();
}

it("counts changes and files until both kinds of synced() have resolved", async () => {
  const { local, files, goOffline, sync } = await start();
  await goOffline();
  await local.update("a/own/1", 1);
  await files.save("a+files/", blobOf(10));
  await expectUnsaved(local, { waiting: 2 });
  await Promise.all([sync(), files.synced()]);
  await expectSaved(local);
});

it("counts a photo that waits at the quota, also in a tab that has not opened the files", async () => {
  const { local, files, storage } = await start();
  const shown: unknown[] = [];
  local.onEvent((event) => event.type === "status" && shown.push(event.status.unsaved));
  const photo = await files.save("a+files/", blobOf(200_000));
  await expectUnsaved(local, { waiting: 1, isAtQuota: true });
  expect(shown.at(-1)).toEqual(local.status.unsaved);
  expect(local.status).toMatchObject({ pending: 0, error: undefined });
  await expectUnsaved(await open({ storage }), { waiting: 1, isAtQuota: true });
  await files.delete(photo);
  await files.synced();
  await expectSaved(local);
});

it("counts a change that waits at the quota", async () => {
  const { local } = await start();
  await local.update("a/own/1", randomBytes(200_000));
  await expectUnsaved(local, { waiting: 1, isAtQuota: true });
});

it("counts rejected changes and failed uploads until they are discarded", async () => {
  const { local, files } = await start();
  await local.update("a/other", 1);
  const photo = await files.save("b+files/", blobOf(10));
  await Promise.all([local.synced(), files.synced()]);
  await expectUnsaved(local, { failed: 2 });
  await files.discard(photo);
  await expectUnsaved(local, { failed: 1 });
  for (const { id } of await local.rejected()) await local.discard(id);
  await expectSaved(local);
});

it("counts the user's lost versions until they are sent again", async () => {
  const world = await startWorld();
  const { local, sync, goOffline } = await world.device({ timeoutMs: 200 });
  await local.update("a/1", 1);
  await sync();
  await goOffline();
  await world.loseData();
  await sync();
  await expectUnsaved(local, { failed: 1 });
  await local.resend();
  await sync();
  await expectSaved(local);
});

it("counts a shared text with an edit that the device could not store", async () => {
  const inner = memoryStorage();
  let isFull = false;
  const storage: DeviceStorage = {
    ...inner,
    append: (entry) =>
      isFull ? Promise.reject(new DOMException("full", "QuotaExceededError")) : inner.append(entry),
  };
  const local = await open({ storage });
  const doc = new Y.Doc();
  const provider = syncDoc(local, "a/note/", doc);
  await provider.loaded;
  isFull = true;
  doc.getText().insert(0, "roof");
  await expect(provider.flush()).rejects.toMatchObject({ code: "VC_STORE_FULL" });
  isFull = false;
  await expectUnsaved(local, { failed: 1 });
  await provider.flush();
  await expectUnsaved(local, { waiting: 1 });
});
