/** A guest signs in, and the option `move` takes their changes to the account's prefix. */
import { remove } from "@vclock/sdk";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, vi } from "vitest";
import { Doc } from "yjs";
import { z } from "zod";
import { type FileRef, type Files, openFiles } from "../src/files.js";
import { type Local, type LocalOptions, memoryStorage, openLocal } from "../src/index.js";
import { collection } from "../src/records.js";
import { syncDoc } from "../src/yjs.js";
import { engineOf } from "./support/engine.js";
import { startIssuer } from "./support/issuer.js";
import { loadRelease } from "./support/release.js";
import { all, eventually, open, startWorld, valuesOf } from "./support/world.js";

const GUEST = "users/guest/app/";
const ANN = "users/ann/app/";
const move = { "users/guest/": "users/ann/" };
const schema = z.object({ title: z.string(), photo: z.custom<FileRef>().optional() });

async function start() {
  const own = ["users/{sub}/", "shared/"];
  const { accessFile, token } = await startIssuer({ write: own, watch: own });
  const world = await startWorld({ accessFile });
  const storage = memoryStorage();
  const ann = { token: token("ann"), prefixes: [ANN, "shared/"] };
  const device = async (options: Partial<LocalOptions>, online = true): Promise<Local> =>
    (await world.device({ ...ann, ...options }, { online })).local;
  return {
    world,
    ann,
    storage,
    device,
    guest: await openLocal({ storage, prefixes: [GUEST, "shared/"] }),
    other: await device({}),
    signIn: (online = true) => device({ storage, move }, online),
  };
}

async function downloadText(files: Files, file: FileRef | undefined): Promise<string> {
  const state = await files.get(file as FileRef);
  return state.type === "ready" ? state.blob.text() : state.type;
}

async function sync(...copies: Local[]): Promise<void> {
  for (const local of copies) await local.synced();
}

it("moves records, text, counters and files, with their times", async () => {
  const { guest, other, signIn } = await start();
  const photo = await openFiles(guest).save("users/guest/app+files/", new Blob(["cat"]));
  const cards = collection(guest, `${GUEST}cards/`, { schema });
  const card = await cards.insert({ title: "old", photo });
  await cards.update(card, { title: "new" });
  await guest.counter(`${GUEST}visits`).add(2);
  const doc = new Doc();
  const provider = syncDoc(guest, `${GUEST}note/`, doc);
  await provider.loaded;
  doc.getText().insert(0, "hello");
  await provider.close();
  const times = (await guest.pending()).map(({ writtenAt }) => writtenAt);
  await guest.close();
  await other.counter(`${ANN}visits`).add(10);
  await other.synced();

  const offline = await signIn(false);
  expect((await offline.pending()).map(({ writtenAt }) => writtenAt)).toEqual(times);
  expect(await downloadText(openFiles(offline), photo)).toBe("cat");
  await offline.close();
  const local = await signIn();
  await openFiles(local).synced();
  await sync(local, other);

  expect(local.status).toMatchObject({ pending: 0, rejected: 0 });
  expect(openFiles(local).pending).toEqual([]);
  const moved = await all(collection(other, `${ANN}cards/`, { schema }).list());
  expect(moved).toMatchObject([{ id: card.id, title: "new" }]);
  expect(moved[0]?.$conflicts).toBeUndefined();
  expect(await downloadText(openFiles(other), moved[0]?.photo)).toBe("cat");
  expect(await other.get(`${ANN}visits`)).toBe(12);
  const copy = new Doc();
  await syncDoc(other, `${ANN}note/`, copy).loaded;
  expect(copy.getText().toJSON()).toBe("hello");
});

it("never replaces or deletes what the account has, even if the copy has seen it", async () => {
  const { guest, other, device, storage, signIn } = await start();
  await other.updateMany(["theme", "name"].map((name) => [ANN + name, "account"]));
  await other.counter(`${ANN}count`).add(10);
  await other.synced();
  const earlier = await device({ storage });
  await earlier.synced();
  await earlier.close();
  await guest.update(`${GUEST}name`, "guest");
  await guest.counter(`${GUEST}count`).add(1);
  await guest.updateMany([
    [`${GUEST}theme`, "guest"],
    [`${GUEST}name`, remove],
    [`${GUEST}count`, remove],
  ]);
  await sync(await signIn(), other);
  expect(await valuesOf(other, `${ANN}theme`)).toEqual(["account", "guest"]);
  expect(await valuesOf(other, `${ANN}name`)).toEqual(["account"]);
  expect(await valuesOf(other, `${ANN}count`)).toEqual([10]);
});

it("keeps the account's pending changes and open forms apart from the guest's", async () => {
  const { guest, device, storage, signIn } = await start();
  await guest.updateMany(["before", "after"].map((name) => [GUEST + name, "guest"]));
  const tab = await device({ storage }, false);
  await tab.update(`${ANN}before`, "account");
  const form = await tab.read(`${ANN}after`);
  const local = await signIn(false);
  await tab.update(`${ANN}after`, "account", { context: form.context });
  await local.close();
  const online = await signIn();
  await online.synced();
  expect(await valuesOf(online, `${ANN}before`)).toEqual(["account", "guest"]);
  expect(await valuesOf(online, `${ANN}after`)).toEqual(["account", "guest"]);
});

it("does not replace a change that the user made before they signed out", async () => {
  const { guest, device, storage, signIn } = await start();
  const earlier = await device({ storage }, false);
  await earlier.update(`${ANN}title`, "account");
  await earlier.close();
  await guest.close();
  const later = await openLocal({ storage, prefixes: [GUEST] });
  await later.update(`${GUEST}title`, "guest");
  await later.close();
  const local = await signIn();
  await local.synced();
  expect(await valuesOf(local, `${ANN}title`)).toEqual(["account", "guest"]);
});

it("moves a deleted record with its undo, and knows its collection", async () => {
  const { guest, other, signIn } = await start();
  const photo = await openFiles(guest).save("users/guest/app+files/", new Blob(["cat"]));
  const cards = collection(guest, `${GUEST}cards/`, { schema });
  const card = await cards.insert({ title: "old", photo });
  await cards.delete(card);
  const local = await signIn();
  expect(engineOf(local).state.meta.collections).toEqual([`${ANN}cards/`]);
  await openFiles(local).synced();
  await sync(local, other);
  const moved = collection(other, `${ANN}cards/`, { schema });
  expect(await moved.get(card.id)).toBeUndefined();
  await moved.restore(card.id);
  expect(await downloadText(openFiles(other), (await moved.get(card.id))?.photo)).toBe("cat");
});

it("picks up the changes and files that were rejected", async () => {
  const { guest, other, device, storage, signIn } = await start();
  const photo = await openFiles(guest).save("users/guest/app+files/", new Blob(["cat"]));
  const cards = collection(guest, `${GUEST}cards/`, { schema });
  await cards.update(await cards.insert({ title: "old", photo }), { title: "new" });
  await guest.counter(`${GUEST}visits`).add(2);
  await guest.close();
  const without = await device({ storage });
  await openFiles(without).synced();
  await without.synced();
  expect(without.status.rejected).toBe(5);
  expect(openFiles(without).pending).toMatchObject([{ isFailed: true }]);
  await without.close();

  const local = await signIn();
  await openFiles(local).synced();
  await sync(local, other);
  expect(await local.rejected()).toEqual([]);
  const [card] = await all(collection(other, `${ANN}cards/`, { schema }).list());
  expect([card?.title, card?.$conflicts]).toEqual(["new", undefined]);
  expect(await downloadText(openFiles(other), card?.photo)).toBe("cat");
  expect(await other.get(`${ANN}visits`)).toBe(2);
});

it("moves the changes of a copy whose token function had no token", async () => {
  const { guest, other, device, storage, signIn } = await start();
  await guest.close();
  const signedOut = await device({ storage, prefixes: [GUEST], token: () => null });
  await signedOut.update(`${GUEST}title`, "guest");
  const photo = await openFiles(signedOut).save("users/guest/app+files/", new Blob(["cat"]));
  await eventually(() => expect(signedOut.status.error).toBeDefined());
  await signedOut.close();
  const local = await signIn();
  await openFiles(local).synced();
  await sync(local, other);
  expect(await other.get(`${ANN}title`)).toBe("guest");
  const moved = { ...photo, key: photo.key.replace("guest", "ann") };
  expect(await downloadText(openFiles(other), moved)).toBe("cat");
});

it("moves each change once if two tabs open at the same time, and a late one later", async () => {
  const { guest, other, signIn } = await start();
  await guest.counter(`${GUEST}visits`).add(1);
  await sync(...(await Promise.all([signIn(), signIn()])), other);
  expect(await other.get(`${ANN}visits`)).toBe(1);
  await guest.counter(`${GUEST}visits`).add(2);
  await sync(await signIn(), other);
  expect(await other.get(`${ANN}visits`)).toBe(3);
});

it("keeps a group whole if only a part of it moves, and the later changes of its keys", async () => {
  const { guest, other, signIn } = await start();
  const photo = await openFiles(guest).save("users/guest/app+files/", new Blob(["cat"]));
  await guest.updateMany([GUEST + "title", "shared/title"].map((key) => [key, "first"]));
  await guest.update("shared/title", "second");
  await guest.update("shared/photos", { list: [photo], text: photo.key });
  const offline = await signIn(false);
  const [first] = await offline.pending().then((list) => list.filter((c) => c.value === "first"));
  expect(await valuesOf(offline, "shared/title")).toEqual(["second"]);
  await offline.close();
  await sync(await signIn(), other);
  expect(first?.key).toBe(`${ANN}title`);
  expect(await valuesOf(other, "shared/title")).toEqual(["second"]);
  expect(await other.get("shared/photos")).toEqual({
    list: [{ ...photo, key: photo.key.replace("guest", "ann") }],
    text: photo.key,
  });
});

it("keeps atomic groups, TTLs and followed prefixes", async () => {
  const { guest, signIn } = await start();
  await guest.follow("users/guest/more/");
  await guest.updateMany(["a", "b"].map((name) => [GUEST + name, 1]));
  await guest.update(`${GUEST}brief`, 1, { ttlMs: 60_000 });
  const local = await signIn(false);
  expect([...local.prefixes.keys()].sort()).toEqual(["shared/", ANN, "users/ann/more/"]);
  await local.discard((await local.pending())[0].id);
  expect(await local.pending()).toMatchObject([{ key: `${ANN}brief` }]);
  expect((await local.read(`${ANN}brief`)).versions[0]?.ttlMs).toBeGreaterThan(0);
});

it("moves the files beside a prefix, and those that did not fit at the next opening", async () => {
  const storage = memoryStorage();
  const guest = await open({ storage, prefixes: ["guest/"] });
  const photo = await openFiles(guest).save("guest+files/", new Blob(["cat"]));
  await guest.close();
  const options = { storage, prefixes: ["ann/"], move: { "guest/": "ann/" } };
  const content = (storage as unknown as { files: Map<string, unknown> }).files;
  const full = vi.spyOn(content, "set").mockImplementation(() => {
    throw new DOMException("full", "QuotaExceededError");
  });
  const first = await open(options);
  full.mockRestore();
  expect(openFiles(first).pending).toMatchObject([{ file: photo }]);
  await first.close();
  const files = openFiles(await open(options));
  expect(files.pending).toMatchObject([{ file: { key: photo.key.replace("guest", "ann") } }]);
  expect(await downloadText(files, photo)).toBe("cat");
});

it("rejects a group whose new key would be too long, and keeps its values", async () => {
  const storage = memoryStorage();
  const guest = await open({ storage, prefixes: ["g/"] });
  const key = `g/${"x".repeat(1_000)}`;
  await guest.update(key, 1);
  const long = `${"a".repeat(500)}/`;
  const local = await open({ storage, prefixes: [long], move: { "g/": long } });
  expect(await local.rejected()).toMatchObject([
    { key, value: 1, error: { code: "VC_INVALID_KEY" } },
  ]);
  const again = await open({ storage, move: { "g/": "a/" } });
  expect(again.status).toMatchObject({ pending: 1, rejected: 0 });
});

it.each([
  ["g/", /must be an object/],
  [{ g: "a/" }, /end with a slash/],
  [{ "g/": 5 }, /end with a slash/],
  [{ "g/": "g/a/" }, /overlap/],
  [{ "g/": "h/", "h/": "a/" }, /overlap/],
  [{ "g/": "a/", "g/h/": "b/" }, /overlap/],
  [{ "a/": "b/" }, /prefixes/],
])("refuses the move %j", async (given, message) => {
  const opening = open({ move: given as never });
  await expect(opening).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  await expect(opening).rejects.toThrow(message);
});

it("ignores a move to the same prefix, which an app passes while its user is the guest", async () => {
  const local = await open({ move: { "a/": "a/" } });
  await local.update("a/1", 1);
  expect(local.status.pending).toBe(1);
});

it("moves a change that was in flight when its tab ended", async () => {
  const { guest, other, storage, world, ann, signIn } = await start();
  await guest.close();
  const tab = await world.device({ ...ann, storage, prefixes: [ANN, GUEST] });
  await eventually(() => expect(tab.local.status.online).toBe(true));
  tab.link.set("swallow");
  await tab.local.counter(`${GUEST}visits`).add(2);
  await eventually(() => expect(engineOf(tab.local).state.meta.flight).toBeDefined());
  await tab.local.close();
  const local = await signIn();
  await sync(local, other);
  expect([await other.get(`${ANN}visits`), local.status.rejected]).toEqual([2, 0]);
});

it("rejects the later updates of a moved text if an earlier one is discarded", async () => {
  const { guest, signIn } = await start();
  const type = async (local: Local, prefix: string): Promise<void> => {
    const doc = new Doc();
    const provider = syncDoc(local, `${prefix}note/`, doc);
    await provider.loaded;
    doc.getText().insert(0, "hello");
    await provider.close();
  };
  await type(guest, GUEST);
  const local = await signIn(false);
  await type(local, ANN);
  await local.discard((await local.pending())[0].id);
  expect(local.status).toMatchObject({ pending: 0, rejected: 1 });
});

it("leaves a copy that release c9607f31 can send, after a rollback", async () => {
  const [port = 0] = await freePorts(1);
  const world = await startWorld({ admin: { port } });
  const storage = memoryStorage();
  const guest = await openLocal({ storage, prefixes: [GUEST] });
  const photo = await openFiles(guest).save("users/guest/app+files/", new Blob(["cat"]));
  await guest.update(`${GUEST}photo`, photo);
  await guest.close();
  await (await openLocal({ storage, prefixes: [ANN], move })).close();

  const release = await loadRelease();
  const servers = `ws://${LOOPBACK}:${port}`;
  const old = await release.openLocal({ storage, prefixes: [ANN], servers });
  await release.openFiles(old).synced();
  await old.synced();
  await old.close();
  const { local } = await world.device({ prefixes: [ANN] });
  await local.synced();
  expect(await downloadText(openFiles(local), await local.get<FileRef>(`${ANN}photo`))).toBe("cat");
});

it("moves a reference whose properties merge", async () => {
  const { guest, other, signIn } = await start();
  const save = (text: string) => openFiles(guest).save("users/guest/app+files/", new Blob([text]));
  const options = { schema, merge: { photo: "fields" } } as const;
  const cards = collection(guest, `${GUEST}cards/`, options);
  const { id } = await cards.insert({ title: "pet", photo: await save("cat") });
  await cards.update(id, { photo: await save("horse") });
  await guest.close();
  const local = await signIn();
  await openFiles(local).synced();
  await sync(local, other);
  const card = await collection(other, `${ANN}cards/`, options).get(id);
  expect(card?.$conflicts).toBeUndefined();
  expect(await downloadText(openFiles(other), card?.photo)).toBe("horse");
});
