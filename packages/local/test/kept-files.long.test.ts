/** Files that a device keeps for use offline. @see SPEC.md D-16 */
import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { z } from "zod";
import { type FileRef, type Files, type FilesOptions, openFiles } from "../src/files.js";
import { type DeviceStorage, type Local, memoryStorage } from "../src/index.js";
import { collection } from "../src/records.js";
import { fileStorageOf } from "../src/storage/file-storages.js";
import type { FileStorage } from "../src/storage/storage.js";
import { startIssuer } from "./support/issuer.js";
import { personOf } from "./support/people.js";
import { eventually, open, startWorld } from "./support/world.js";

const KB = 20_000;
const Photo = z.object({ key: z.string(), size: z.number(), type: z.string(), hash: z.string() });
const schema = z.object({
  photos: z.array(Photo),
  views: z.object({ front: Photo }).optional(),
});

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)]);
const findingsOf = (local: Local) =>
  collection(local, "a/findings/", { schema, merge: { photos: "set", views: "fields" } });
const countFiles = async (storage: DeviceStorage): Promise<number> =>
  (await fileStorageOf(storage).list()).length;

function untilComplete(files: Files, storedBytes: number, prefix = "a/"): Promise<void> {
  const complete = { isComplete: true, storedBytes, totalBytes: storedBytes, missing: [] };
  return eventually(() => expect(files.kept.get(prefix)).toEqual(complete));
}

function untilMissing(files: Files, ...reasons: string[]): Promise<void> {
  const missing = reasons.map((reason) => ({ reason }));
  return eventually(() =>
    expect(files.kept.get("a/")).toMatchObject({ isComplete: false, missing }),
  );
}

/** Ann adds photos. Bob's cache has room for none of them. */
async function start(options: FilesOptions = {}, storage = memoryStorage()) {
  const world = await startWorld();
  const ann = await world.device();
  const bob = await world.device({ storage });
  const anns = openFiles(ann.local);
  const bobs = openFiles(bob.local, { cacheBytesMax: 1, ...options });
  const findings = findingsOf(ann.local);
  const save = (bytes = KB): Promise<FileRef> => anns.save("a+files/", blobOf(bytes));
  const sync = async (): Promise<void> => {
    await Promise.all([ann.sync(), anns.synced()]);
    await bob.sync();
  };
  const add = async (bytes = KB): Promise<FileRef> => {
    const photo = await save(bytes);
    await findings.insert({ photos: [photo] });
    await sync();
    return photo;
  };
  return { world, ann, bob, anns, bobs, storage, findings, save, add, sync };
}

it("keeps present and later files, beyond the cache and after a reload", async () => {
  const { bob, bobs, storage, add } = await start();
  const photos = [await add(), await add(30 * KB)];
  const heard: unknown[] = [];
  bobs.onKept((kept) => heard.push(kept));
  await bobs.keep("a/");
  expect(bobs.kept.get("a/")).toMatchObject({ totalBytes: 31 * KB });
  await untilComplete(bobs, 31 * KB);
  photos.push(await add());
  await untilComplete(bobs, 32 * KB);
  expect(heard.at(-1)).toBe(bobs.kept);
  await bob.local.close();

  const offline = openFiles(await open({ storage }), { cacheBytesMax: 1 });
  expect(offline.kept.get("a/")?.isComplete).toBe(false);
  await untilComplete(offline, 32 * KB);
  for (const photo of photos) expect((await offline.get(photo)).type).toBe("ready");
  await offline.unkeep("a/");
  expect(offline.kept.size).toBe(0);
  await eventually(async () => expect(await countFiles(storage)).toBe(0));
});

it("a tab that trims its cache spares what another tab keeps", async () => {
  const { world, bob, bobs, storage, add } = await start();
  const other = await world.device({ storage, prefixes: ["b/"] });
  const others = openFiles(other.local, { cacheBytesMax: 1 });
  await add();
  await bobs.keep("a/");
  await untilComplete(bobs, KB);
  await Promise.all([bob.goOffline(), other.goOffline()]);
  // This call waits for a trim.
  await others.keep("b/");
  expect(await countFiles(storage)).toBe(1);
  await untilComplete(others, KB);
});

it("says why a file is missing, and gets it when it can", async () => {
  const { ann, bob, bobs, findings, save, sync, world } = await start();
  await ann.goOffline();
  const photo = await save();
  await (await world.client()).update("a/cover", { photo });
  await bob.sync();
  await bob.goOffline();
  await bobs.keep("a/");
  await untilMissing(bobs, "waiting");
  await bob.sync();
  await untilMissing(bobs, "not-uploaded");
  await sync();
  await untilComplete(bobs, KB);
  await findings.insert({ photos: [{ ...(await save()), hash: "0".repeat(64) }] });
  await sync();
  await untilMissing(bobs, "failed");
});

it("is not complete before the device has the data", async () => {
  const files = openFiles(await open());
  await files.keep("a/");
  await untilMissing(files);
  await expect(files.keep("a+files/")).rejects.toMatchObject({ code: "VC_INVALID_KEY" });
});

it("reports a file beyond the limit, and keeps the earlier ones", async () => {
  const { bob, bobs, add } = await start({ keptBytesMax: 2.5 * KB });
  await add();
  await add();
  await bobs.keep("a/");
  await untilComplete(bobs, 2 * KB);
  const file = await add();
  await untilMissing(bobs, "no-room");
  expect(bobs.kept.get("a/")).toMatchObject({ storedBytes: 2 * KB, missing: [{ file }] });
  openFiles(bob.local, { keptBytesMax: 3 * KB });
  await untilComplete(bobs, 3 * KB);
});

/** A storage that has room for so many files. */
function smallStorage(room: { files: number }): DeviceStorage {
  const inner = fileStorageOf(memoryStorage());
  const files: FileStorage = {
    ...inner,
    async write(name, blob, usedAtMs) {
      const isFull = (await inner.list()).length >= room.files;
      if (isFull) throw new DOMException("full", "QuotaExceededError");
      return inner.write(name, blob, usedAtMs);
    },
  };
  return { ...memoryStorage(), files } as DeviceStorage;
}

it("on a full device, a new photo takes the room of kept ones, and they are reported", async () => {
  const { bob, bobs, add } = await start({}, smallStorage({ files: 1 }));
  await add();
  await bobs.keep("a/");
  await untilComplete(bobs, KB);
  await bob.goOffline();
  const own = await bobs.save("a+files/", blobOf(KB));
  await untilMissing(bobs, "no-room");
  expect((await bobs.get(own)).type).toBe("ready");
});

it("many edits that find the device full give up kept files once, and a long import none", async () => {
  const inner = memoryStorage();
  const disk = { isFull: false };
  const append: DeviceStorage["append"] = (entry) =>
    disk.isFull
      ? Promise.reject(new DOMException("full", "QuotaExceededError"))
      : inner.append(entry);
  const { bob, bobs, storage, findings, save, sync } = await start({}, { ...inner, append });
  const bytes = 5 * 1024 * 1024;
  await findings.insert({ photos: [await save(bytes), await save(bytes), await save(bytes)] });
  await sync();
  await bobs.keep("a/");
  await untilComplete(bobs, 3 * bytes);
  await bob.goOffline();

  const many = Array.from({ length: 100_001 }, () => ({ photos: [] }));
  await expect(findingsOf(bob.local).insertMany(many)).rejects.toThrow(/can wait for the servers/);
  expect(bobs.kept.get("a/")?.isComplete).toBe(true);
  disk.isFull = true;
  await Promise.allSettled([1, 2, 3, 4].map((at) => bob.local.update(`a/${at}`, at)));
  await untilMissing(bobs, "no-room", "no-room");
  await eventually(async () => expect(await countFiles(storage)).toBe(1));
});

it("downloads that fill the device leave room for edits, until keep is called again", async () => {
  const room = { files: 1 };
  const { bobs, storage, add } = await start({}, smallStorage(room));
  await add();
  await bobs.keep("a/");
  await untilComplete(bobs, KB);
  await add();
  await untilMissing(bobs, "no-room", "no-room");
  await eventually(async () => expect(await countFiles(storage)).toBe(0));
  room.files = 2;
  await bobs.keep("a/");
  await untilComplete(bobs, 2 * KB);
});

it("lets go of files that are removed, replaced, deleted, or in a deleted record", async () => {
  const { anns, bobs, storage, findings, save, sync } = await start();
  const [stays, removed, deleted] = [await save(), await save(), await save()];
  const views = { front: await save() };
  await findings.insert({ id: "1", photos: [stays, removed], views });
  await findings.insert({ id: "2", photos: [await save()] });
  await findings.insert({ id: "3", photos: [deleted] });
  await sync();
  await anns.delete(deleted);
  await sync();
  await bobs.keep("a/");
  await untilComplete(bobs, 4 * KB);
  await findings.update("1", { photos: [stays], views: { front: await save(2 * KB) } });
  await findings.delete("2");
  await sync();
  await untilComplete(bobs, 3 * KB);
  await eventually(async () => expect(await countFiles(storage)).toBe(2));
});

it.each(["is removed", "leaves"])("a member who %s gets the room back", async (how) => {
  const issuer = await startIssuer();
  const { port } = await startWorld({ accessFile: issuer.accessFile });
  const storage = memoryStorage();
  const ann = await personOf("ann", issuer, [port]);
  const bob = await personOf("bob", issuer, [port], { storage });
  const space = await ann.spaces.create();
  const photo = await openFiles(ann.local).save(space.filesPrefix, blobOf(KB));
  await ann.local.update(`${space.prefix}cover`, photo);
  const link = await space.invite({ role: "writer", url: "https://app.example/" });
  await ann.sync();
  const joined = await bob.spaces.join(link);
  const files = openFiles(bob.local);
  await files.keep(space.prefix);
  await untilComplete(files, KB, space.prefix);
  await (how === "leaves" ? joined.leave() : space.remove("app:bob"));
  await eventually(async () =>
    expect([files.kept.size, await countFiles(storage)]).toEqual([0, 0]),
  );
});

it("does not keep a prefix again that was unfollowed", async () => {
  const local = await open();
  const files = openFiles(local);
  await local.follow("b/");
  await files.keep("b/");
  await local.unfollow("b/");
  await local.follow("b/");
  expect(files.kept.size).toBe(0);
});

const albumsOf = (local: Local) =>
  collection(local, "a/albums/", {
    schema: z.object({ cover: z.unknown() }),
    merge: { cover: "fields" },
  });

// The files have 1, 2 and 4 units, so that their sum says which ones are kept.
it.each<[string, (...files: FileRef[]) => object[], number]>([
  ["a thumbnail inside a photo", (a, b) => [{ front: { ...a, thumbnail: b } }], 3],
  [
    "a photo that another property still has",
    (a, b) => [
      { x: a, y: a },
      { x: b, y: a },
    ],
    3,
  ],
  ["a reference that merges", (a, b, c) => [a, b, c], 4],
  ["a reference that an edit completes", (a) => [{ type: a.type }, a], 1],
  [
    "the thumbnail of such a reference",
    (a, b, c) => [
      { ...a, small: b },
      { ...a, small: c },
    ],
    5,
  ],
])("keeps %s", async (_, coversOf, units) => {
  const { ann, bobs, save, sync } = await start();
  await bobs.keep("a/");
  for (const cover of coversOf(await save(), await save(2 * KB), await save(4 * KB))) {
    await albumsOf(ann.local).upsert({ id: "1", cover });
    await sync();
  }
  await untilComplete(bobs, units * KB);
});

it("keeps both files of a merging reference that is in conflict", async () => {
  const { ann, bob, bobs, save, sync } = await start();
  const photos = [await save(), await save(2 * KB), await save(4 * KB)];
  await albumsOf(ann.local).insert({ id: "1", cover: photos[0] });
  await sync();
  await bob.goOffline();
  await albumsOf(ann.local).update("1", { cover: photos[1] });
  await ann.sync();
  await albumsOf(bob.local).update("1", { cover: photos[2] });
  await sync();
  await bobs.keep("a/");
  await untilComplete(bobs, 6 * KB);
});

it("keeps the files of a deleted record while an edit keeps it alive", async () => {
  const { world, bobs, findings, save, sync } = await start();
  await findings.insert({ id: "1", photos: [await save()] });
  await findings.delete("1");
  await sync();
  await bobs.keep("a/");
  await untilComplete(bobs, 0);
  await (await world.client()).update("a/findings/{1}/note", "cracked");
  await untilComplete(bobs, KB);
});
