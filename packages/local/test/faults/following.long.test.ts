/** Prefixes that tabs open, follow and unfollow. */
import { expect, it } from "vitest";
import { contentOf, deviceOf, fill } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { all, eventually } from "../support/world.js";

async function start() {
  const { ports } = await startCluster();
  const client = await clientOf(ports);
  for (const key of ["a/1", "b/1"]) await client.update(key, `of ${key}`);
  const device = await deviceOf(ports);
  await device.sync();
  return { ports, client, ...device };
}

it("a second tab with other prefixes leaves the first its data", async () => {
  const { ports, client, local, storage, sync, goOffline } = await start();
  await goOffline();
  const second = await deviceOf(ports, { storage, prefixes: ["b/"] });
  await second.sync();
  await local.update("a/2", 2);
  expect(await contentOf(local, "")).toEqual({ "a/1": ["of a/1"], "a/2": [2] });
  await client.update("a/3", 3);
  await sync();
  await second.sync();
  expect(await all(local.entries())).toHaveLength(3);
  expect(await contentOf(second.local, "")).toEqual({ "b/1": ["of b/1"] });
});

it("follow resolves offline, lasts over a reload, and reaches subscriptions", async () => {
  const { ports, storage, ...first } = await start();
  await first.goOffline();
  await expect(first.local.get("b/1")).rejects.toMatchObject({ code: "VC_INVALID_KEY" });
  await first.local.follow("b/");
  await first.local.close();

  const { local, sync } = await deviceOf(ports, { storage });
  expect(Object.fromEntries(local.prefixes)).toEqual({ "a/": "current", "b/": "loading" });
  const keys: string[] = [];
  local.subscribe("b/", (changed) => keys.push(...changed.map(({ key }) => key)));
  await sync();
  expect(local.prefixes.get("b/")).toBe("current");
  await eventually(() => expect(keys).toEqual(["b/1"]));
});

it("an idle device downloads a prefix as soon as it follows it, and then its changes", async () => {
  const { client, local } = await start();
  await local.follow("b/");
  await eventually(async () => expect(await local.get("b/1")).toBe("of b/1"));
  await client.delete("b/1");
  await eventually(async () => expect(await local.get("b/1")).toBeUndefined());
});

it("unfollow removes the data, and still sends pending changes", async () => {
  const { client, local, storage, sync, goOffline } = await start();
  await local.follow("b/");
  await sync();
  await goOffline();
  await local.update("b/2", 2);
  await local.unfollow("b/");
  expect([...local.prefixes.keys()]).toEqual(["a/"]);
  expect(await contentOf(local, "")).toEqual({ "a/1": ["of a/1"] });
  expect(Buffer.concat(await storage.read(0)).includes("of b/1")).toBe(false);
  await sync();
  expect(await client.get("b/2")).toBe(2);

  await client.delete("b/1");
  await local.follow("b/");
  await sync();
  expect(await contentOf(local, "b/")).toEqual({ "b/2": [2] });
});

it("unfollow keeps the keys that another prefix has, too", async () => {
  const { client, local, sync } = await start();
  await client.update("a/inner/1", 1);
  await local.follow("a/inner/");
  await sync();
  await local.unfollow("a/");
  expect(await contentOf(local, "")).toEqual({ "a/inner/1": [1] });
  await client.update("a/inner/1", 2);
  await sync();
  expect(await contentOf(local, "")).toEqual({ "a/inner/1": [2] });
});

it("a device without prefixes still sends its changes", async () => {
  const { client, local, sync, goOffline } = await start();
  await goOffline();
  await local.update("a/1", "edited");
  await local.unfollow("a/");
  await sync();
  expect(await contentOf(client)).toEqual({ "a/1": ["edited"] });
});

it("entries pages through synced and pending keys, in both directions", async () => {
  const { client, local, sync, goOffline } = await start();
  await fill(client, "a/", 4, 1);
  // In UTF-16, these two have the opposite order.
  const [low, high] = ["a/\uffee", "a/\u{1f600}"];
  await client.update(high, 1);
  await sync();
  await goOffline();
  await local.update(low, 1);
  await local.delete("a/2");
  const keysOf = async (options: Parameters<typeof local.entries>[1]): Promise<string[]> =>
    (await all(local.entries("a/", options))).map(({ key }) => key);
  expect(await keysOf({})).toEqual(["a/0", "a/1", "a/3", low, high]);
  expect(await keysOf({ after: "a/0", limit: 2 })).toEqual(["a/1", "a/3"]);
  expect(await keysOf({ after: "a/2" })).toEqual(["a/3", low, high]);
  expect(await keysOf({ after: "", limit: 1 })).toEqual(["a/0"]);
  expect(await keysOf({ after: high })).toEqual([]);
  expect(await keysOf({ reverse: true, limit: 2 })).toEqual([high, low]);
  expect(await keysOf({ reverse: true, after: "a/3" })).toEqual(["a/1", "a/0"]);
  expect(await keysOf({ reverse: true, after: "z", limit: 1 })).toEqual([high]);
  expect(await keysOf({ reverse: true, after: "a" })).toEqual([]);
  await expect(keysOf({ limit: -1 })).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
});
