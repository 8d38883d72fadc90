/** Devices and a real server. */
import { expect, it, vi } from "vitest";
import { memoryStorage, remove } from "../src/index.js";
import { accessFileOf, all, eventually, startWorld, valuesOf } from "./support/world.js";

it("keeps two offline edits as siblings with their authors, and one edit resolves them", async () => {
  const rules = { read: ["a/"], write: ["a/"], watch: ["a/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann: rules, bob: rules }) });
  const [ann, bob] = [await world.device({ token: "ann" }), await world.device({ token: "bob" })];
  await ann.local.update("a/1", "milk");
  await ann.sync();
  await bob.sync();
  await bob.goOffline();
  await bob.local.update("a/1", "soy milk");
  await ann.local.update("a/1", "oat milk");
  await ann.sync();
  await bob.sync();

  const read = await bob.local.read("a/1");
  expect(read.versions).toMatchObject([
    { value: "oat milk", user: "ann" },
    { value: "soy milk", user: "bob" },
  ]);
  expect(read.versions).not.toContainEqual(expect.objectContaining({ pending: true }));
  await bob.local.update("a/1", "both", { context: read.context });
  await eventually(async () => expect(await valuesOf(ann.local, "a/1")).toEqual(["both"]));
});

it("an offline edit has the time when it was made", async () => {
  const world = await startWorld();
  const { local, sync } = await world.device({}, { online: false });
  const hourMs = 3_600_000;
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() - hourMs });
  await local.update("a/1", 1).finally(() => vi.useRealTimers());
  await sync();
  const [version] = (await (await world.client()).read("a/1")).versions;
  expect((Date.now() - Number(version?.writtenAt)) / hourMs).toBeCloseTo(1, 1);
});

it("an edit replaces what its author saw, not what arrived while they typed", async () => {
  const world = await startWorld();
  const [{ local, sync }, client] = [await world.device(), await world.client()];
  // The context names a change that has no dot yet, and that has left the outbox when it is used.
  const { context } = await local.update("a/1", "draft");
  await sync();
  await client.update("a/1", "other", { context: "none" });
  await sync();
  await local.update("a/1", "final", { context });
  await sync();
  expect(await valuesOf(client, "a/1")).toEqual(["final", "other"]);
});

it("applies a push once if its reply is lost", async () => {
  const world = await startWorld();
  const [{ local, link, sync }, client] = [await world.device(), await world.client()];
  for (const change of [() => local.update("a/1", 1), () => local.counter("a/2").add(5)]) {
    await sync();
    const before = (await client.status()).clock;
    link.set({ toServer: "pass", toClient: "drop" });
    await change();
    await eventually(async () => expect((await client.status()).clock).not.toEqual(before));
    await client.delete("a/1");
    link.disconnect();
  }
  await sync();
  expect(await valuesOf(client, "a/1")).toEqual([]);
  expect(await client.counter("a/2").value()).toBe(5);
  expect(await local.counter("a/2").value()).toBe(5);
});

it("syncs several prefixes, more changes than one push has, deletes and TTLs", async () => {
  const world = await startWorld();
  const prefixes = ["a/", "b/"];
  const [one, client] = [await world.device({ prefixes }, { online: false }), await world.client()];
  await client.updateMany([
    ["a/old", 1],
    ["c/1", 1],
  ]);
  await Promise.all(Array.from({ length: 1_100 }, (_, at) => one.local.update(`b/${at}`, at)));
  await one.sync();
  await one.local.updateMany([
    ["a/old", remove],
    ["a/short", 1, { ttlMs: 600_000 }],
  ]);
  await one.sync();
  const two = await world.device({ prefixes });
  await two.sync();
  expect(await all(two.local.entries("b/"))).toHaveLength(1_100);
  expect(await all(two.local.entries("a/"))).toMatchObject([
    { key: "a/short", ttlMs: expect.any(Number) },
  ]);
  expect((await client.status()).keys).toBe(1_102);
});

it("counts the increments of several devices, and an update replaces a counter", async () => {
  const world = await startWorld();
  const [one, two] = [await world.device(), await world.device({}, { online: false })];
  await two.local.counter("a/n").add(2);
  await one.local.counter("a/n").add(3);
  await one.sync();
  await two.sync();
  expect(await two.local.counter("a/n").value()).toBe(5);
  await two.local.counter("a/n").add();
  const { context } = await two.local.read("a/n");
  await two.sync();
  await two.local.update("a/n", 0, { context });
  await two.sync();
  expect(await valuesOf(two.local, "a/n")).toEqual([0]);
});

it("an edit in a prefix that is not copied yet replaces nothing", async () => {
  const world = await startWorld();
  const [storage, client] = [memoryStorage(), await world.client()];
  await client.update("b/1", "unseen");
  const narrow = await world.device({ storage });
  await narrow.sync();
  await narrow.local.close();
  const wide = await world.device({ storage, prefixes: ["a/", "b/"] }, { online: false });
  await wide.local.update("b/1", "mine");
  await wide.sync();
  expect(await valuesOf(wide.local, "b/1")).toEqual(["mine", "unseen"]);
});

it("keeps a rejected change, reports it, and continues with the others", async () => {
  const ann = { read: ["a/"], watch: ["a/"], write: ["a/mine/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  const { local, events, sync } = await world.device({ token: "ann" }, { online: false });
  for (let at = 0; at < 10; at++) await local.update(at === 6 ? "a/theirs" : `a/mine/${at}`, at);
  await sync();
  const change = { type: "update", key: "a/theirs", value: 6, error: { detail: "no-permission" } };
  expect(events).toMatchObject([{ type: "rejected", change }]);
  expect(await all(local.entries())).toHaveLength(9);
  const rejected = await local.rejected();
  expect(rejected).toMatchObject([change]);
  await local.discard(rejected[0]?.id ?? 0);
  expect(local.status).toMatchObject({ pending: 0, rejected: 0, error: undefined });
});

it("waits with its changes while the token is bad", async () => {
  const ann = { read: ["a/"], watch: ["a/"], write: ["a/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  let token = "stale";
  const { local, events, sync } = await world.device({ token: () => token });
  await local.update("a/1", 1);
  await eventually(() => expect(events).toMatchObject([{ type: "signed-out" }]));
  expect(local.status).toMatchObject({ online: false, pending: 1, rejected: 0 });
  token = "ann";
  await sync();
  expect(await (await world.client("ann")).get("a/1")).toBe(1);
});

it("takes a good token that comes during another attempt with the bad one", async () => {
  const ann = { read: ["a/"], watch: ["a/"], write: ["a/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  let token = "stale";
  let onToken = (): void => {};
  const { local, link, events, sync } = await world.device({ token: () => (onToken(), token) });
  await local.update("a/1", 1);
  await eventually(() => expect(events).toMatchObject([{ type: "signed-out" }]));
  await new Promise<void>((resolve) => (onToken = resolve));
  link.delay(400);
  // This waits for the steps that the token has caused.
  await local.update("a/2", 2);
  await local.update("a/3", 3);
  token = "ann";
  const synced = sync();
  await eventually(() => expect(local.status).toMatchObject({ pending: 0, user: "ann" }));
  await synced;
});

it("sends its changes to a server that has lost its data, and says so", async () => {
  const world = await startWorld();
  const { local, events, sync, goOffline } = await world.device({ timeoutMs: 100 });
  await local.update("a/gone", 1);
  await local.update("a/edited", 1);
  await sync();
  await goOffline();
  await local.update("a/edited", 2);
  await world.loseData();
  await sync();
  expect(events).toEqual([{ type: "reset", lost: 1 }]);
  expect(await local.lost()).toMatchObject([{ key: "a/gone", value: 1, isOwn: true }]);
  expect(await all(local.entries())).toMatchObject([{ key: "a/edited", value: 2 }]);
});

it("a storage that was copied syncs as another writer", async () => {
  const world = await startWorld();
  const [storage, copy] = [memoryStorage(), memoryStorage()];
  let isCopying = true;
  const first = await world.device({
    storage: {
      ...storage,
      async append(entry) {
        if (isCopying) await copy.append(entry);
        return storage.append(entry);
      },
    },
  });
  await first.sync();
  isCopying = false;
  await first.local.update("a/1", "first");
  await first.sync();
  const second = await world.device({ storage: copy }, { online: false });
  await second.local.update("a/1", "second");
  await second.sync();
  expect(await valuesOf(second.local, "a/1")).toEqual(["first", "second"]);
});

it.each(["watch", "read"])("synced rejects for a user who may only %s", async (only) => {
  const world = await startWorld({ accessFile: await accessFileOf({ ann: { [only]: ["a/"] } }) });
  const { sync } = await world.device({ token: "ann" });
  await expect(sync()).rejects.toMatchObject({ detail: "no-permission" });
});
