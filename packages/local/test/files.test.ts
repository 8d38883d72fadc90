/** Files, with one real server. `files.long.test.ts` and the simulator have the faults. */
import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { openFiles } from "../src/files.js";
import { memoryStorage } from "../src/index.js";
import { accessFileOf, all, eventually, open, startWorld } from "./support/world.js";

const CHUNK = 256 * 1024;
const FILES = "a+files/";

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)]);

/** A user who has room for two and a half chunks. */
async function startWithQuota() {
  const ann = { read: [""], watch: [""], write: [""], list: [""], storageBytes: 2.5 * CHUNK };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  const { local } = await world.device({ token: "ann" });
  const files = openFiles(local);
  const tooLarge = await files.save(FILES, blobOf(3 * CHUNK));
  await eventually(() => expect(files.pending[0]?.error?.detail).toBe("quota"));
  return { world, files, tooLarge };
}

it("saves a file offline, uploads it, downloads it elsewhere, and deletes it", async () => {
  const world = await startWorld();
  const device = await world.device({}, { online: false });
  const ann = openFiles(device.local);
  const bob = openFiles((await world.device()).local);
  const text = "0123456789".repeat(30_000);
  const file = await ann.save(FILES, new Blob([text]));
  expect(await bob.get(file)).toEqual({ type: "missing", error: undefined });
  device.link.set("pass");
  await ann.synced();
  const state = await bob.get(file);
  expect(state.type === "ready" && (await state.blob.text()) === text).toBe(true);
  await bob.delete(file);
  await bob.synced();
  expect(await bob.get(file)).toEqual({ type: "deleted" });
});

it("stores the saves and deletes in flight before it closes", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  const files = openFiles(local);
  const deleted = await files.save(FILES, blobOf(1));
  const [file] = await Promise.all([
    files.save(FILES, blobOf(CHUNK)),
    files.delete(deleted),
    local.close(),
  ]);
  const reopened = openFiles(await open({ storage }));
  expect(reopened.pending).toMatchObject([{ type: "upload", file }]);
  expect((await reopened.get(file)).type).toBe("ready");
});

it("refuses to destroy a copy with a save in flight", async () => {
  const local = await open();
  const results = await Promise.allSettled([
    openFiles(local).save(FILES, blobOf(1)),
    local.destroy(),
  ]);
  expect(results).toMatchObject([
    { status: "fulfilled" },
    { reason: { detail: "changes-pending" } },
  ]);
});

it("keeps its queue if the storage is evicted, and another tab opens it first", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  const file = await openFiles(local).save(FILES, blobOf(1));
  Object.assign(storage, memoryStorage());
  await open({ storage });
  await local.update("a/1", 1);
  expect(openFiles(local).pending).toMatchObject([{ file }]);
});

it("uploads a file that fits the quota, behind one that does not", async () => {
  const { files, tooLarge } = await startWithQuota();
  await files.save(FILES, blobOf(2 * CHUNK));
  await eventually(() => expect(files.pending).toMatchObject([{ file: tooLarge }]));
});

it("leaves the quota to the user's other devices while an upload waits", async () => {
  const { world } = await startWithQuota();
  const { local } = await world.device({ token: "ann" });
  await local.update("a/long", randomBytes(CHUNK));
  await eventually(() => expect(local.status).toMatchObject({ pending: 0, rejected: 0 }));
});

it("gives up a waiting upload, and leaves none of its chunks", async () => {
  const { world, files, tooLarge } = await startWithQuota();
  await files.delete(tooLarge);
  await files.synced();
  const keys = await all((await world.client("ann")).keys(FILES));
  expect(keys).toMatchObject([{ key: `${tooLarge.key}/index` }]);
});
