/** What unstorage's documentation asks of a driver. Its own tests of drivers are not published. */
import { connect, OutdatedServerError, type Client, type UpdateOptions } from "@vclock/sdk";
import { startTestServer, type RunningServer } from "@vclock/server";
import { createStorage, restoreSnapshot, snapshot, type Storage } from "unstorage";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import vclockDriver from "../src/index.js";

let server: RunningServer;
let client: Client;
let storage: Storage;

beforeAll(async () => {
  server = await startTestServer();
  client = await connect({ servers: server.address });
  storage = createStorage({ driver: vclockDriver({ servers: server.address, base: "app" }) });
});

beforeEach(() => storage.clear());

afterAll(async () => {
  await storage.dispose();
  await client.close();
  await server.stop();
});

it("keeps values of all types that unstorage can serialise", async () => {
  for (const value of ["text", 0, false, { a: [1, { b: null }] }, "", "5"]) {
    await storage.setItem("a:b", value);
    expect(await storage.getItem("a:b")).toEqual(value === "5" ? 5 : value);
  }
  await expect(storage.setItem("a", new Map())).rejects.toThrow("stringify");
});

it("keeps bytes in any form, and returns a Buffer", async () => {
  const { buffer } = new Uint8Array([7, 7, 0, 255]);
  const forms = [
    Buffer.from([0, 255]),
    new Uint8Array(buffer, 2),
    new Uint16Array(buffer, 2),
    new DataView(buffer, 2),
    buffer.slice(2),
  ];
  for (const form of forms) {
    await storage.setItemRaw("raw", form);
    expect(await storage.getItemRaw("raw")).toStrictEqual(Buffer.from([0, 255]));
  }
  await storage.setItemRaw("raw", "text");
  expect(await storage.getItemRaw("raw")).toBe("text");
});

it("says what is absent", async () => {
  expect(await storage.getItem("none")).toBeNull();
  expect(await storage.hasItem("none")).toBe(false);
  await storage.removeItem("none");
  await storage.setItem("some", 1);
  expect(await storage.hasItem("some")).toBe(true);
  await storage.removeItem("some");
  expect(await storage.hasItem("some")).toBe(false);
});

it("lists and clears below a base, and leaves other keys of the cluster alone", async () => {
  await client.update("application", 1);
  const items = { a: 1, "b:c": 2, "b:d:e": 3, bc: 4 };
  await restoreSnapshot(storage, items);
  expect(await storage.getKeys()).toEqual(Object.keys(items));
  expect(await storage.getKeys("b")).toEqual(["b:c", "b:d:e"]);
  expect(await storage.getKeys("", { maxDepth: 1 })).toEqual(["a", "b:c", "bc"]);
  expect(await snapshot(storage, "b")).toEqual({ c: 2, "d:e": 3 });
  // `storage.clear("b")` clears only storages that are mounted there.
  await storage.getMount().driver.clear?.("b:", {});
  expect(await storage.getKeys()).toEqual(["a", "bc"]);
  expect(await client.get("application")).toBe(1);
});

it("takes a base for a whole segment, and clears more keys than fit in a request", async () => {
  await client.updateMany(Array.from({ length: 1000 }, (_, at) => [`app:b:${at}`, "1"] as const));
  await restoreSnapshot(storage, { "b:last": 1, bc: 2 });
  const { driver } = storage.getMount();
  expect(await driver.getKeys("b", {})).toHaveLength(1001);
  await driver.clear?.("b", {});
  expect(await storage.getKeys()).toEqual(["bc"]);
});

it("without a base, clears every key of the cluster", async () => {
  await client.update("of another program", 1);
  const whole = createStorage({ driver: vclockDriver({ client }) });
  await whole.clear();
  expect(await client.get("of another program")).toBeUndefined();
});

it("reads and writes several items", async () => {
  await storage.setItems([
    { key: "x", value: "1" },
    { key: "y", value: "two" },
  ]);
  expect(await storage.getItems(["x", "y", "z"])).toEqual([
    { key: "x", value: 1 },
    { key: "y", value: "two" },
    { key: "z", value: null },
  ]);
});

it("resolves a conflict in favour of the value that was written last, or with a resolver", async () => {
  await client.update("app:c", "1", { ttlMs: 600_000 });
  await client.update("app:c", "2", { ttlMs: 60_000, context: "none" });
  expect(await storage.getItem("c")).toBe(2);
  expect(await storage.hasItem("c")).toBe(true);
  for (const value of ["3", "4"]) await client.update("app:c", value, { context: "none" });
  expect(await storage.getItemRaw("c")).toBe("4");
  const driver = vclockDriver({ client, base: "app", resolver: () => "merged" });
  expect(await createStorage({ driver }).getItem("c")).toBe("merged");
  await storage.setItem("c", 5);
  expect(await client.get("app:c")).toBe("5");
});

it("lets items expire, with the times in seconds", async () => {
  await storage.setItem("short", 1, { ttl: 0.04 });
  await expect.poll(() => client.get("app:short")).toBeUndefined();
  const other = createStorage({ driver: vclockDriver({ client, ttl: 60 }) });
  const ttlMs = async (key: string): Promise<unknown> => {
    const read = await client.read(key);
    return read.type === "value" ? read.ttlMs : read.type;
  };
  await other.setItem("default", 1);
  expect(await ttlMs("default")).toBeLessThanOrEqual(60_000);
  await other.setItemRaw("own", Buffer.from([1]), { ttl: 3600 });
  expect(await ttlMs("own")).toBeGreaterThan(60_000);
  for (const ttl of [0, Infinity, Number.MAX_SAFE_INTEGER]) {
    await other.setItem("own", 1, { ttl });
    expect(await ttlMs("own")).toBeUndefined();
  }
});

it("keeps items if the servers are of an earlier release", async () => {
  const updates: unknown[] = [];
  const update = async (key: string, _: unknown, options?: UpdateOptions): Promise<void> => {
    if (options?.ttlMs !== undefined) throw new OutdatedServerError("too old");
    updates.push(key);
  };
  const old = createStorage({ driver: vclockDriver({ client: { update } as unknown as Client }) });
  await old.setItem("k", 1, { ttl: 60 });
  expect(updates).toEqual(["k"]);
});

it("does not close a client that it was given", async () => {
  const other = createStorage({ driver: vclockDriver({ client }) });
  await other.setItem("own", 1);
  await other.dispose();
  expect(await client.get("own")).toBe("1");
});
