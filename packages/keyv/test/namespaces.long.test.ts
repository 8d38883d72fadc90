/** Keyv 5 and 6 in each way of naming keys: what a Keyv finds, and what it leaves alone. */
import { createHash } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, remove } from "@vclock/sdk";
import { startTestServer } from "@vclock/server";
import { Keyv as Keyv5 } from "keyv";
import { Keyv as Keyv6 } from "keyv6";
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { KeyvVclock } from "../src/index.js";

const server = await startTestServer();
const client = await connect({ servers: server.address });

afterAll(async () => {
  await client.close();
  await server.stop();
});

beforeEach(async () => {
  await client.updateMany((await storedKeys()).map((key) => [key, remove] as const));
});

interface Cache {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown, ttl?: number): Promise<boolean>;
  has(key: string): Promise<boolean>;
  delete(key: string): Promise<boolean>;
  clear(): Promise<void>;
  iterator?(unused: undefined): AsyncIterable<unknown>;
}

const adapter = (): KeyvVclock => new KeyvVclock({ client, allBareKeys: false });
const five = (namespace?: string, store = adapter()): Keyv5 =>
  new Keyv5(store, { namespace, throwOnErrors: true } as object);
const unprefixed = (namespace?: string, store = adapter()): Keyv5 =>
  Object.assign(five(namespace, store), { useKeyPrefix: false });
const six = (namespace?: string, store = adapter()): Keyv6 =>
  new Keyv6(store, namespace === undefined ? {} : { namespace });

async function storedKeys(): Promise<string[]> {
  const keys: string[] = [];
  for await (const { key } of client.keys()) keys.push(key);
  return keys;
}

async function contents(cache: Cache): Promise<object> {
  const entries: unknown[] = [];
  for await (const entry of cache.iterator!(undefined)) entries.push(entry);
  return Object.fromEntries(entries as [string, unknown][]);
}

const kinds: [name: string, open: (namespace?: string) => Cache, firstPrefix: string][] = [
  ["Keyv 5", five, "user:"],
  ["Keyv 5 with useKeyPrefix: false", unprefixed, ""],
  ["Keyv 6", six, "user::"],
];

describe.each(kinds)("%s", (_, open, firstPrefix) => {
  it.each(["user", undefined])("keeps to the namespace %s", async (namespace) => {
    const foreign = {
      k: "foreign",
      user: 1,
      "user/k": 2,
      keyvs: 3,
      object: { value: 1 },
      json: '{"value":1,"unit":"m"}',
    };
    await client.updateMany(Object.entries(foreign));
    const [cache, other] = [open(namespace), open("users")];
    await other.set("k", "other");
    const before = await storedKeys();
    expect([await cache.get("k"), await cache.has("k")]).toEqual([undefined, false]);
    expect([await cache.delete("json"), await cache.delete("object")]).toEqual([false, false]);

    const own = { k: 1, "a:b": 2, ":k": 3, "keyv:k": 4 };
    for (const [key, value] of Object.entries(own)) await cache.set(key, value);
    for (const [key, value] of Object.entries(own)) expect(await cache.get(key)).toBe(value);
    // Without a namespace, Keyv 5 cuts the first segment off the keys that it lists.
    if (open !== five || namespace !== undefined)
      expect(await contents(open(namespace))).toEqual(own);

    await open(namespace).clear();
    expect(await storedKeys()).toEqual(before);
    expect(await client.getMany(Object.keys(foreign))).toEqual(Object.values(foreign));
    expect(await contents(other)).toEqual({ k: "other" });
  });

  it.each([
    ["user", firstPrefix],
    [undefined, ""],
  ])("finds what the first release stored in the namespace %s", async (namespace, prefix) => {
    const record = `{"value":"old","expires":${Date.now() + 600_000}}`;
    await client.updateMany(["a", "b", ":c"].map((key) => [prefix + key, record] as const));
    const cache = open(namespace);
    expect([await cache.get("a"), await cache.get(":c")]).toEqual(["old", "old"]);
    expect([await cache.has("a"), await cache.delete("a")]).toEqual([true, true]);
    expect(await cache.get("a")).toBeUndefined();
    await cache.set("b", "new", 30);
    await expect.poll(storedKeys).toEqual([`${prefix}:c`]);
  });

  it("resolves a conflict in favour of the value that was written last, and deletes those that would outlive it", async () => {
    const cache = open("user");
    await cache.set("k", "long", 600_000);
    const [key = ""] = await storedKeys();
    await client.update(key, '{"value":"short"}', { ttlMs: 60_000, context: "none" });
    expect(await cache.get("k")).toBe("short");
    expect(await client.get(key)).toBe('{"value":"short"}');
    for (const value of [1, 2]) await client.update(key, `{"value":${value}}`, { context: "none" });
    expect(await contents(cache)).toEqual({ k: 2 });
    await cache.clear();
    expect(await storedKeys()).toEqual([]);
  });
});

it("leaves a bare key that may be another namespace's alone, unless it is told otherwise", async () => {
  const users = five("user");
  const bare = (options = {}) =>
    new Keyv5({ store: new KeyvVclock({ client, ...options }), useKeyPrefix: false });
  await users.set("1", "Ada");
  expect(await bare().get("user:1")).toBeUndefined();
  await bare().set("user:1", "x");
  await bare().delete("user:1");
  expect(await users.get("1")).toBe("Ada");
  expect(await bare({ allBareKeys: true }).get("user:1")).toBe("Ada");
  await client.update("custom", "not JSON");
  expect(await bare().has("custom")).toBe(false);
  expect(await new KeyvVclock({ client, allBareKeys: true }).get("custom")).toBe("not JSON");
});

it.each([
  ["has a colon", "sess:1", '{"value":1}'],
  ["is in an unknown format", "k", "value=1"],
])("warns once that it skips a bare key that %s", async (_, key, value) => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const cache = unprefixed("user", new KeyvVclock({ client }));
  await cache.get(key);
  await client.update(key, value);
  await unprefixed("user").get(key);
  expect(warn).not.toHaveBeenCalled();
  expect([await cache.get(key), await cache.has(key)]).toEqual([undefined, false]);
  expect(warn.mock.calls).toMatchObject([
    [expect.stringContaining("allBareKeys: true"), { code: "VC_KEYV_BARE_KEY" }],
  ]);
});

describe.each([
  ["Keyv 5", () => Object.assign(unprefixed(), { serialize: undefined, deserialize: undefined })],
  ["Keyv 6", () => new Keyv6(adapter(), { serialization: false })],
])("%s without a serialiser", (_, open: () => Cache) => {
  it("stores values with and without a TTL", async () => {
    const cache = open();
    await cache.set("stays", { n: 1 });
    await cache.set("expires", new Date(5), 600_000);
    expect([await cache.get("stays"), await cache.get("expires")]).toEqual([{ n: 1 }, new Date(5)]);
  });

  it("finds what the first release stored", async () => {
    await client.update("k", { value: "old", expires: Date.now() + 600_000 });
    expect(await open().get("k")).toBe("old");
    expect(await open().delete("k")).toBe(true);
    expect(await storedKeys()).toEqual([]);
  });
});

it("finds a bare record in any layout of JSON", async () => {
  await client.update("k", JSON.stringify({ expires: null, value: "old" }, undefined, 2));
  expect(await unprefixed().get("k")).toBe("old");
});

it("prefers the resolver of a client to the default", async () => {
  const own = await connect({ servers: server.address, resolver: () => '{"value":"merged"}' });
  onTestFinished(() => own.close());
  for (const value of ["1", "2"]) await client.update("a:k", value, { context: "none" });
  expect(await five("a", new KeyvVclock({ client: own })).get("k")).toBe("merged");
});

it("clears more keys than fit in a request", async () => {
  const cache = five("a");
  await client.updateMany(Array.from({ length: 1000 }, (_, at) => [`a:${at}`, "{}"] as const));
  await cache.set("last", 1);
  await cache.clear();
  expect(await storedKeys()).toEqual([]);
});

it("works with a client from another copy of the SDK", async () => {
  vi.resetModules();
  const copy = await import("@vclock/sdk");
  expect(copy.connect).not.toBe(connect);
  const own = await copy.connect({ servers: server.address });
  onTestFinished(() => own.close());
  for (const value of [1, 2]) await client.update("a:k", `{"value":${value}}`, { context: "none" });
  const cache = five("a", new KeyvVclock({ client: own }));
  expect(await cache.get("k")).toBe(2);
  await cache.clear();
  expect(await storedKeys()).toEqual([]);
});

it("needs no permission outside the namespace", async () => {
  const dir = await mkdtemp(join(tmpdir(), "vclock-keyv-"));
  const accessFile = join(dir, "access.json");
  const tokens = [`sha256:${createHash("sha256").update("app").digest("base64url")}`];
  const app = { tokens, read: ["keyv:"], write: ["keyv:"] };
  await writeFile(accessFile, JSON.stringify({ users: { app } }));
  const guarded = await startTestServer({ accessFile });
  const cache = six(undefined, new KeyvVclock({ servers: guarded.address, token: "app" }));
  onTestFinished(async () => {
    await cache.disconnect();
    await guarded.stop();
    await rm(dir, { recursive: true });
  });
  await cache.set("k", 1);
  expect(await cache.get("k")).toBe(1);
});

describe("two namespaces on one adapter", () => {
  it("are separate in Keyv 6", async () => {
    const store = adapter();
    const caches = [six("a", store), six("a:b", store), six(undefined, store)];
    for (const [at, cache] of caches.entries()) await cache.set("k", at);
    await caches[0]?.clear();
    expect(await Promise.all(caches.map(contents))).toEqual([{}, { k: 1 }, { k: 2 }]);
  });

  it("read and write in Keyv 5, but refuse calls that do not name their namespace", async () => {
    const store = adapter();
    const [a, b] = [five("a", store), five("b", store)];
    await a.set("k", 1);
    await b.set("k", 2);
    expect([await a.get("k"), await b.get("k")]).toEqual([1, 2]);
    const refusal = { code: "VC_INVALID_OPTION" };
    await expect(a.clear()).rejects.toMatchObject(refusal);
    await expect(contents(a)).rejects.toMatchObject(refusal);
    await expect(unprefixed("c", store).set("k", 3)).rejects.toMatchObject(refusal);
    expect(await storedKeys()).toEqual(["a:k", "b:k"]);
  });

  it("are not suspected when a Keyv 5 is renamed, or two have the same name", async () => {
    const store = adapter().on("error", () => {});
    const renamed = five("a", store);
    await renamed.set("k", 1);
    renamed.namespace = "b";
    await five("b", store).set("k", 2);
    await renamed.clear();
    expect(await storedKeys()).toEqual(["a:k"]);
  });
});
