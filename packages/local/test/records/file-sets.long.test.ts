/** References of files in a set. @see SPEC.md C-7 */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { type FileRef, openFiles } from "../../src/files.js";
import { type Local, memoryStorage } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { LAYOUTS, startBoard } from "../support/cards.js";
import { loadRelease } from "../support/release.js";
import { all, open } from "../support/world.js";

const Photo = z.object({ key: z.string(), size: z.number(), type: z.string(), hash: z.string() });
const schema = z.object({ title: z.string().default(""), photos: z.array(Photo).default([]) });
const PREFIX = "a/findings/";

const findingsOf = (store: Local, layout: object = {}, prefix = PREFIX) =>
  collection(store, prefix, { schema, merge: { photos: "set" }, ...layout });

/** The size names the photo. */
function photo(size: number): FileRef {
  const key = `a+files/{${String(size).repeat(20)}}`;
  return { key, size, type: "image/jpeg", hash: "0".repeat(64) };
}

function sizesOf(record: { photos: FileRef[]; $conflicts?: unknown } | undefined): unknown {
  expect(record?.$conflicts).toBeUndefined();
  return record?.photos.map(({ size }) => size).sort((a, b) => a - b);
}

async function start(layout: object = {}) {
  const board = await startBoard({});
  const anns = findingsOf(board.ann.local, layout);
  const bobs = findingsOf(board.bob.local, layout);
  await anns.insert({ id: "1", photos: [photo(1)] });
  await board.sync();
  return { ...board, anns, bobs };
}

describe.each(LAYOUTS)("with %o", (layout) => {
  test("the photos of both users show, also after an undo", async () => {
    const { anns, bobs, part, sync } = await start(layout);
    await part();
    await anns.update("1", { photos: [photo(1), photo(2)] });
    await bobs.update("1", { photos: [photo(1), photo(3)] });
    await sync();
    expect(sizesOf(await anns.get("1"))).toEqual([1, 2, 3]);
    await anns.delete("1");
    await sync();
    await bobs.restore("1");
    await sync();
    expect((await anns.get("1"))?.photos).toContainEqual(photo(3));
    expect(sizesOf(await bobs.get("1"))).toEqual([1, 2, 3]);
  });

  test("one user removes photos while another adds one", async () => {
    const { anns, bobs, part, sync } = await start(layout);
    await anns.update("1", { photos: [photo(1), photo(2)] });
    await sync();
    await part();
    await anns.update("1", { photos: [] });
    await bobs.update("1", { photos: [photo(1), photo(2), photo(3)] });
    await sync();
    expect(sizesOf(await anns.get("1"))).toEqual([3]);
    await bobs.update("1", { photos: [photo(3), photo(1)] });
    await sync();
    expect(sizesOf(await anns.get("1"))).toEqual([1, 3]);
  });
});

test("two quick adds through one record both stay, and a copy of a reference is the same member", async () => {
  const findings = findingsOf(await open());
  const finding = await findings.insert({ photos: [photo(1), photo(1)] });
  expect(sizesOf(finding)).toEqual([1]);
  await findings.update(finding, { photos: [photo(1), photo(2)] });
  await findings.update(finding, { photos: [photo(1), photo(3)] });
  expect(sizesOf(await findings.get(finding.id))).toEqual([1, 2, 3]);
});

test("a reference with other fields is no member", async () => {
  const captioned = z.object({ photos: z.array(Photo.extend({ caption: z.string() })) });
  const findings = findingsOf(await open(), { schema: captioned });
  const { id } = await findings.insert({ photos: [] });
  const update = findings.update(id, { photos: [{ ...photo(1), caption: "roof" } as FileRef] });
  await expect(update).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
});

test("a guest's photos get their new keys", async () => {
  const storage = memoryStorage();
  const guest = await open({ storage, prefixes: ["guest/app/"] });
  const findings = findingsOf(guest, {}, "guest/app/findings/");
  const file = await openFiles(guest).save("guest/app+files/", new Blob(["x"]));
  await findings.update(await findings.insert({ id: "1" }), { photos: [file] });
  await guest.close();
  const ann = await open({ storage, prefixes: ["ann/app/"], move: { "guest/": "ann/" } });
  const moved = await findingsOf(ann, {}, "ann/app/findings/").get("1");
  expect(moved?.photos).toEqual([{ ...file, key: file.key.replace("guest/", "ann/") }]);
});

test("a released app shows the first value, and its edits and deletes lose no photo", async () => {
  const { anns, cluster, sync, ann } = await start();
  await anns.update("1", { photos: [photo(1), photo(2)] });
  await sync();
  const release = await loadRelease("456d6ca8");
  const servers = [`ws://${LOOPBACK}:${cluster.httpPorts()[0]}`];
  const options = { servers, token: "cy", prefixes: ["a/"], storage: memoryStorage() };
  const local = await release.openLocal(options);
  onTestFinished(() => local.close());
  const olds = release.collection(local, PREFIX, { schema });
  const syncAll = (): Promise<void> => local.synced().then(sync);
  await syncAll();
  expect(sizesOf(await olds.get("1"))).toEqual([1]);
  await olds.update("1", { photos: [photo(1), photo(3)] });
  await syncAll();
  expect(sizesOf(await anns.get("1"))).toEqual([1, 2, 3]);
  await olds.delete("1");
  await syncAll();
  expect(await all(ann.local.entries(PREFIX))).toHaveLength(1);
  await olds.restore("1");
  await syncAll();
  expect(sizesOf(await anns.get("1"))).toEqual([1, 2, 3]);
});
