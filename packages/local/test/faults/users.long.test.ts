/** Signing in and out. A change is sent only under the name of its author. */
import { expect, it } from "vitest";
import { memoryStorage, type Token } from "../../src/index.js";
import { contentOf, deviceOf, rulesFor } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { accessFileOf, eventually } from "../support/world.js";

const READER = { read: ["a/"], watch: ["a/"] };

async function start(more: Record<string, object> = {}) {
  const accessFile = await accessFileOf({ ann: rulesFor("a/"), bob: rulesFor("a/"), ...more });
  const { ports } = await startCluster(1, { accessFile });
  return { ports, client: await clientOf(ports, "bob") };
}

it.each([
  { may: "read", anonymous: READER },
  { may: "do nothing", anonymous: {} },
])("changes wait for a sign-in if the anonymous user may $may", async ({ anonymous }) => {
  const { ports, client } = await start({ anonymous });
  let token: Token = null;
  const { local, events, goOnline, sync } = await deviceOf(ports, { token: () => token });
  await local.update("a/before", 1);
  goOnline();
  await eventually(() => expect(events).not.toEqual([]));
  expect(events[0]).toMatchObject({ type: "signed-out" });
  token = "ann";
  await local.update("a/after", 1);
  await sync();
  expect(await local.rejected()).toEqual([]);
  for (const key of ["a/before", "a/after"])
    expect((await client.read(key)).versions).toMatchObject([{ user: "ann" }]);
});

it("a change that travels in pieces waits for a sign-in, and is rejected for a reader", async () => {
  const { ports, client } = await start({ anonymous: READER, eve: READER });
  const large = "x".repeat(300_000);
  let token: Token = null;
  const { local, events, goOnline, sync } = await deviceOf(ports, { token: () => token });
  await local.update("a/large", large);
  goOnline();
  await eventually(() => expect(events[0]).toMatchObject({ type: "signed-out" }));
  token = "ann";
  await sync();
  expect(await client.get("a/large")).toBe(large);

  const reader = await deviceOf(ports, { token: "eve" });
  await reader.local.update("a/denied", large);
  await reader.sync();
  expect(await reader.local.rejected()).toMatchObject([{ error: { detail: "no-permission" } }]);
});

it("a sign-in takes effect on a connection that opened as anonymous, without synced", async () => {
  const { ports, client } = await start({ anonymous: READER });
  let token: Token = null;
  const { local, events, sync } = await deviceOf(ports, { token: () => token });
  await sync();
  token = "ann";
  await local.update("a/1", 1);
  await eventually(() => expect(local.status.pending).toBe(0));
  expect(events).toEqual([]);
  expect((await client.read("a/1")).versions).toMatchObject([{ user: "ann" }]);
});

it.each([
  { servers: "refuse it", users: {} },
  { servers: "take it for anonymous", users: { anonymous: {} } },
])("a token of null signs out, and removes nothing, if servers $servers", async ({ users }) => {
  const { ports } = await start(users);
  let token: Token = "ann";
  const { local, events, ...device } = await deviceOf(ports, { token: () => token });
  await local.update("a/1", 1);
  await device.sync();
  await device.goOffline();
  token = null;
  device.goOnline();
  await eventually(() => expect(events).toMatchObject([{ type: "signed-out" }]));
  expect(await contentOf(local)).toEqual({ "a/1": [1] });
  token = "ann";
  await device.sync();
  expect(local.status).toMatchObject({ online: true, error: undefined });
});

it.each([
  { when: "has synced", hasSynced: true, reloads: false },
  { when: "has synced, and Bob reloads", hasSynced: true, reloads: true },
  { when: "was never online", hasSynced: false, reloads: true },
])("Ann's change is not sent as Bob's if she $when", async ({ hasSynced, reloads }) => {
  const { ports, client } = await start();
  let token = "ann";
  const options = { token: () => token, storage: memoryStorage() };
  let device = await deviceOf(ports, options);
  if (hasSynced) await device.sync();
  await device.goOffline();
  await device.local.update("a/1", "Ann's");
  if (reloads) await device.local.close();
  token = "bob";
  if (reloads) device = await deviceOf(ports, options);
  const { local } = device;
  device.goOnline();
  const isOver = (): boolean =>
    local.status.error?.detail === "other-user" || !local.status.pending;
  await eventually(() => expect(isOver()).toBe(true));
  expect(await contentOf(client)).toEqual({});
  await expect(local.update("a/2", "Bob's")).rejects.toMatchObject({ detail: "other-user" });
  token = "ann";
  await device.sync();
  expect((await client.read("a/1")).versions).toMatchObject([{ user: "ann" }]);
});

it("synced notices that another user has signed in, or that none is", async () => {
  const { ports, client } = await start({ anonymous: {} });
  let token: Token = "ann";
  const { local, sync } = await deviceOf(ports, { token: () => token });
  await sync();
  token = "bob";
  await local.synced();
  await local.update("a/1", "Bob's");
  await local.synced();
  expect((await client.read("a/1")).versions).toMatchObject([{ user: "bob" }]);
  token = null;
  await expect(local.synced()).rejects.toMatchObject({ detail: "not-signed-in" });
  expect(await local.get("a/1")).toBe("Bob's");
});

it("destroy refuses while a change is rejected, until that is discarded", async () => {
  const { ports } = await start({ reader: READER });
  const { local, sync } = await deviceOf(ports, { token: "reader" });
  await local.update("a/1", 1);
  await sync();
  await expect(local.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
  for (const { id } of await local.rejected()) await local.discard(id);
  await local.destroy();
});

it("destroy refuses while changes are pending, unless it is forced", async () => {
  const { ports, client } = await start();
  const { local, storage } = await deviceOf(ports, { token: "ann" });
  await local.update("a/1", "Ann's");
  await expect(local.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
  expect(await local.get("a/1")).toBe("Ann's");
  await local.destroy({ force: true });
  await expect(local.update("a/1", 2)).rejects.toMatchObject({ code: "VC_CLOSED" });

  const next = await deviceOf(ports, { token: "bob", storage });
  await next.local.update("a/2", "Bob's");
  await next.sync();
  expect(await contentOf(client)).toEqual({ "a/2": ["Bob's"] });
});

it("a second tab does not write a destroyed copy back", async () => {
  const { ports, client } = await start();
  await client.update("a/private", "a secret text");
  const first = await deviceOf(ports, { token: "ann" });
  const { storage } = first;
  const second = await deviceOf(ports, { token: "ann", storage });
  for (const tab of [first, second]) await tab.sync();
  await first.local.destroy();
  await client.update("a/private", "a secret text, edited");
  await eventually(() => expect(second.events).toEqual([{ type: "destroyed" }]));
  await expect(second.local.update("a/1", 1)).rejects.toMatchObject({ code: "VC_CLOSED" });
  expect(await second.local.get("a/private")).toBeUndefined();
  const stored = Buffer.concat(await storage.read(0)).toString("latin1");
  expect(stored).not.toMatch(/private|secret/);
});
