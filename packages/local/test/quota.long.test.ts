/** If the net effect of the outbox fits the user's quota, the outbox drains (SPEC.md D-7). */
import { remove } from "@vclock/sdk";
import { natsVersion } from "@vclock/toolkit/nats";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, onTestFinished, test } from "vitest";
import { type DeviceStorage, memoryStorage } from "../src/index.js";
import { backupOf } from "./support/device.js";
import { drain, MOST, reachQuota, SPACE, startQuota, TOO_MUCH } from "./support/quota.js";
import { todosOf } from "./support/records.js";
import { loadRelease } from "./support/release.js";
import { startSite } from "./support/servers.js";
import { all, eventually, valuesOf } from "./support/world.js";

describe.each([false, true])("records with oneKey: %s", (oneKey) => {
  test("insert too much, and shorten one field after a reload", async () => {
    const { device, local, open, client } = await startQuota();
    await todosOf(local, { oneKey }).insert({ id: "1", title: TOO_MUCH, done: true });
    await reachQuota(device);
    await local.close();
    const again = await open({ storage: device.storage });
    await todosOf(again.local, { oneKey }).update("1", { title: "short" });
    await drain(again);
    expect(await todosOf(client).get("1")).toMatchObject({ title: "short", done: true });
  });

  test("insert too much and delete it, both offline", async () => {
    const { device, local, client } = await startQuota();
    const todos = todosOf(local, { oneKey });
    await todos.insert({ id: "1", title: TOO_MUCH });
    await todos.delete("1");
    await drain(device);
    expect(await all(client.entries("a/"))).toEqual([]);
  });

  test("delete one record and insert another, both offline", async () => {
    const { device, local } = await startQuota();
    const todos = todosOf(local, { oneKey });
    await todos.insert({ id: "old", title: MOST });
    await drain(device);
    await device.goOffline();
    await todos.delete("old");
    await todos.insert({ id: "new", title: MOST });
    await drain(device);
  });
});

test("a group is partly replaced, and changes between keep their order", async () => {
  const { device, local, client } = await startQuota();
  await local.updateMany(Object.entries({ "a/1": TOO_MUCH, "a/2": TOO_MUCH, "a/3": 3 }));
  await local.update("a/between", 0);
  await local.update("a/1", 1);
  await local.delete("a/2");
  await drain(device);
  const values = ["1", "2", "3", "between"].map((name) => valuesOf(client, `a/${name}`));
  expect(await Promise.all(values)).toEqual([[1], [], [3], [0]]);
});

test.each(["short", remove] as const)("an edit while the push is in flight: %s", async (value) => {
  const { device, local, client } = await startQuota();
  await drain(device);
  await local.update("a/1", TOO_MUCH);
  await local.updateMany([["a/1", value]]);
  await drain(device);
  expect(await valuesOf(client, "a/1")).toEqual(value === remove ? [] : [value]);
});

test("the delete that makes room comes after another change of its key", async () => {
  const { device, local } = await startQuota();
  await local.update("a/old", MOST);
  await drain(device);
  await local.update("a/new", MOST);
  await local.counter("a/count").add();
  await local.updateMany(Object.entries({ "a/old": `${MOST}!`, "a/other": 1 }));
  await local.delete("a/old");
  await drain(device);
});

test("a delete of one sibling makes room for another", async () => {
  const { device, local, client } = await startQuota();
  await local.update("a/1", `${MOST}old`);
  await drain(device);
  const { context } = await local.read("a/1");
  await local.update("a/1", MOST, { context: "none" });
  await local.delete("a/1", { context });
  await drain(device);
  expect(await valuesOf(client, "a/1")).toEqual([MOST]);
});

test("siblings and increments between the changes stay as they are", async () => {
  const { device, local, client } = await startQuota();
  const [written] = await local.updateMany(Object.entries({ "a/1": TOO_MUCH, "a/count": 5 }));
  await local.counter("a/count").add(2);
  await local.update("a/1", "sibling", { context: "none" });
  await local.update("a/1", "short", { context: written?.context });
  await drain(device);
  expect(await valuesOf(client, "a/1")).toEqual(["short", "sibling"]);
  expect(await client.get("a/count")).toBe(7);
});

test("more keys than a request can have are written and deleted in different groups", async () => {
  const { device, local, client } = await startQuota();
  const keys = Array.from({ length: 1_800 }, (_, at) => `a/${at}`);
  for (const some of [keys.slice(0, 900), keys.slice(900)])
    await local.updateMany(some.map((key) => [key, 1]));
  for (const rest of [0, 1])
    await local.updateMany(keys.filter((_, at) => at % 2 === rest).map((key) => [key, remove]));
  await drain(device);
  expect(await all(client.entries("a/"))).toEqual([]);
});

test("a value expires while it waits", async () => {
  const { device, local } = await startQuota();
  await local.update("a/1", TOO_MUCH, { ttlMs: 50 });
  await drain(device);
});

test("the change that makes room comes after a removal that waits", async () => {
  const { device, local, client } = await startQuota();
  const member = `${SPACE}members/app:bob`;
  await local.updateMany(Object.entries({ [member]: "reader", [`${SPACE}old`]: MOST }));
  await drain(device);
  await local.updateMany(Object.entries({ [member]: "none", [`${SPACE}new`]: MOST }));
  await local.update(`${SPACE}old`, "secret");
  await drain(device);
  expect(await client.get(member)).toBe("none");
});

test("release c9607f31 sends a merged push that it finds in the storage", async () => {
  const { open, client, httpPort, token } = await startQuota();
  const entries = memoryStorage();
  let backup: DeviceStorage | undefined;
  const append: DeviceStorage["append"] = async (entry) => {
    const isAdded = await entries.append(entry);
    if (Buffer.from(entry.bytes).includes("merged")) {
      await device.goOffline();
      backup ??= await backupOf(entries);
    }
    return isAdded;
  };
  const device = await open({ storage: { ...entries, append } });
  await device.local.updateMany(Object.entries({ "a/1": TOO_MUCH, "a/2": 2 }));
  await device.local.update("a/1", 1);
  device.goOnline();
  await eventually(() => expect(backup).toBeDefined());
  expect(await all(client.entries("a/"))).toEqual([]);

  const { openLocal } = await loadRelease();
  const servers = `ws://${LOOPBACK}:${httpPort}`;
  const old = await openLocal({ storage: backup, prefixes: ["a/"], servers, token });
  onTestFinished(() => old.close());
  await old.synced();
  expect([await valuesOf(client, "a/1"), await valuesOf(client, "a/2")]).toEqual([[1], [2]]);
});

test.skipIf(natsVersion === undefined)("records in several parts of a site", async () => {
  const { device, local, client } = await startQuota(startSite);
  const todos = todosOf(local);
  const ids = ["1", "2", "3", "4", "5"];
  for (const id of ids) await todos.insert({ id, title: TOO_MUCH });
  for (const id of ids) await todos.update(id, { title: id });
  await drain(device);
  for (const id of ids) expect(await todosOf(client).get(id)).toMatchObject({ title: id });
});
