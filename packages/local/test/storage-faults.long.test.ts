/** Chromium with a profile on disk, whose IndexedDB is full, loses files, or closes silently. */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@vclock/sdk";
import { startServer } from "@vclock/server";
import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { type BrowserContext, chromium } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CHROMIUM_FLAGS, openTab, serveApp } from "./support/browser.js";
import { all, temporaryFolder } from "./support/world.js";

/** Bytes that do not compress. */
const noise = (count: number): string => `new Uint8Array(${count}).map(() => 256 * Math.random())`;
const KEYS = "(await Array.fromAsync(local.entries())).map(({ key }) => key)";

/** Stores each entry as one value, as earlier releases did. A large one then has its own file. */
const JOIN_CHUNKS = `await local.close();
  const storage = indexedDbStorage("vclock:app", () => {});
  const entries = await storage.read(0);
  await storage.close();
  const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const database = await result(indexedDB.open("vclock:app"));
  const store = database.transaction("entries", "readwrite").objectStore("entries");
  const positions = await result(store.getAllKeys(IDBKeyRange.bound(1, Infinity)));
  store.clear();
  entries.forEach((bytes, at) => store.put(bytes, positions[at]));
  await new Promise((resolve) => (store.transaction.oncomplete = resolve));`;

let app: Awaited<ReturnType<typeof serveApp>>;

/** A server, and a device that starts offline. */
async function startDevice(quotaSize?: number) {
  const [port = 0, adminPort = 0] = await freePorts(2);
  const server = await startServer({
    name: "s1",
    members: [{ name: "s1", host: LOOPBACK, port }],
    admin: { port: adminPort },
    dataDir: null,
    allowedOrigins: [app.origin],
    logLevel: "silent",
  });
  onTestFinished(() => server.stop());
  const client = await connect({ servers: [`${LOOPBACK}:${port}`], timeoutMs: 60_000 });
  onTestFinished(() => client.close());
  const link = await TcpLink.open({ host: LOOPBACK, port: adminPort });
  onTestFinished(() => link.close());
  link.set("reset");
  const folder = await temporaryFolder();
  let profile: BrowserContext | undefined;
  onTestFinished(() => profile?.close());
  return {
    client,
    link,
    async startBrowser() {
      profile = await chromium.launchPersistentContext(folder, {
        executablePath: chromiumPath ?? "",
        chromiumSandbox: process.getuid?.() !== 0,
        args: CHROMIUM_FLAGS,
      });
      if (quotaSize !== undefined) {
        const session = await profile.newCDPSession(await profile.newPage());
        await session.send("Storage.overrideQuotaForOrigin", { origin: app.origin, quotaSize });
      }
      return openTab(profile, app.origin, [link.port]);
    },
    /** Closes the browser first. */
    async loseBlobFiles() {
      await profile?.close();
      const files = (await readdir(folder, { recursive: true, withFileTypes: true })).filter(
        (file) => file.isFile() && file.parentPath.includes(".indexeddb.blob"),
      );
      expect(files).not.toEqual([]);
      for (const { parentPath, name } of files) await rm(join(parentPath, name));
    },
  };
}

describe.skipIf(chromiumPath === undefined)(`in Chromium${skipped}`, { timeout: 240_000 }, () => {
  beforeAll(async () => void (app = await serveApp()), 120_000);
  afterAll(() => void app?.server.close());

  it.each([[600_000, 2_000], ...(process.env["FULL"] === undefined ? [] : [[8_000_000, 100_000]])])(
    "a device with %i bytes fills up, deletes, sends it all and recovers",
    async (quota, size) => {
      const { startBrowser, client, link } = await startDevice(quota);
      const tab = await startBrowser();
      const write = (key: string, bytes: number): string =>
        `await local.update(${key}, ${noise(bytes)}).then(() => "stored", ({ code }) => code)`;
      const count = (await tab.run(`let count = 0;
      while (${write('"a/" + count', size)} === "stored") count++;
      while (${write('"a/" + count', 500)} === "stored") count++;
      return count;`)) as number;
      expect(count).toBeGreaterThan(20);
      expect(await tab.run(`return ${write('"a/more"', size)};`)).toBe("VC_STORE_FULL");
      await tab.run('for (const key of ["a/0", "a/1", "a/2"]) await local.delete(key);');
      await tab.reload();
      expect(await tab.run(`return ${KEYS}.length;`)).toBe(count - 3);

      link.set("pass");
      await tab.sync();
      expect(await all(client.entries("a/"))).toHaveLength(count - 3);
      await tab.run(`await Promise.all(${KEYS}.slice(10).map((key) => local.delete(key)));`);
      await tab.sync();
      await tab.until(write('"a/more"', size), "stored");
      await tab.sync();
      expect(await all(client.entries("a/"))).toHaveLength(11);
      link.set("reset");
      await tab.reload();
      expect(await tab.run(`return [${KEYS}.length, local.status.pending];`)).toEqual([11, 0]);
    },
  );

  it("large changes outlast the loss of all blob files", async () => {
    const { startBrowser, loseBlobFiles } = await startDevice();
    const first = await startBrowser();
    const digest = '(await local.get("a/large")).reduce((sum, byte) => (31 * sum + byte) | 0)';
    const stored = await first.run(`await local.update("a/large", ${noise(500_000)});
      await local.update("a/small", 1);
      return ${digest};`);
    await loseBlobFiles();
    const tab = await startBrowser();
    expect(await tab.run(`return [${digest}, local.status.pending, events];`)).toEqual([
      stored,
      2,
      [],
    ]);
  });

  it.each([
    ["first", ["a/large", "a/lost", "a/after"], ["a/after"]],
    ["last", ["a/before", "a/large"], ["a/before"]],
  ])("a copy whose %s entry was in a lost file opens with the rest", async (_, keys, kept) => {
    const { startBrowser, loseBlobFiles, client, link } = await startDevice();
    await client.update("a/theirs", 1);
    const first = await startBrowser();
    link.set("pass");
    await first.sync();
    link.set("reset");
    link.disconnect();
    await first.until("local.status.online", false);
    // The entry after the large one replaces the earlier ones.
    for (const key of keys)
      await first.run(`await local.update("${key}", ${key === "a/large" ? noise(200_000) : 1});`);
    await first.run(JOIN_CHUNKS);
    await loseBlobFiles();

    const tab = await startBrowser();
    await tab.until("events", [{ type: "evicted" }]);
    await tab.reload();
    expect(await tab.run("return local.status.pending;")).toBe(kept.length);
    link.set("pass");
    await tab.sync();
    expect(await tab.run(`return [${KEYS}, events];`)).toEqual([[...kept, "a/theirs"], []]);
    expect(await all(client.entries("a/"))).toHaveLength(kept.length + 1);
  });

  it("stores nothing of an entry if one of its chunks throws", async () => {
    const tab = await (await startDevice()).startBrowser();
    const outcome = await tab.run(`const storage = indexedDbStorage("half", () => {});
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (value, key) {
        if (key[1] === 1) throw new RangeError("no memory");
        return put.call(this, value, key);
      };
      const entry = { after: 0, position: 1, bytes: new Uint8Array(200000), replaces: false };
      return [await storage.append(entry).catch(({ message }) => message), await storage.last()];`);
    expect(outcome).toEqual(["no memory", 0]);
  });

  it("the next edit works after IndexedDB has closed without an event", async () => {
    const tab = await (await startDevice()).startBrowser();
    await tab.run(`const { transaction } = IDBDatabase.prototype;
      let connection;
      IDBDatabase.prototype.transaction = function (...args) {
        return transaction.apply((connection = this), args);
      };
      await local.counter("a/n").add(1);
      connection.close();
      await local.counter("a/n").add(2);`);
    await tab.reload();
    expect(await tab.run('return local.counter("a/n").value();')).toBe(3);
  });
});
