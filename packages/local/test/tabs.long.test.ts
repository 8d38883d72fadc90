/** Tabs of Chromium that share a copy, and the bundle that browsers have cached of a release. */
import { connect } from "@vclock/sdk";
import { startTestServer } from "@vclock/server";
import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Route } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { freeze, type Tab } from "./support/browser.js";
import { deviceOf, evict, useApp } from "./support/browser-device.js";
import { all, eventually, valuesOf } from "./support/world.js";

const KEYS = "(await Array.fromAsync(local.entries())).map(({ key }) => key)";
const TYPES = "events.map(({ type }) => type)";
const RELEASED = { release: "403efd15" } as const;

const app = useApp();

async function startWorld() {
  const admin = { host: LOOPBACK, port: 0 };
  const server = await startTestServer({ admin, allowedOrigins: [app.origin] });
  onTestFinished(() => server.stop());
  const client = await connect({ servers: server.address, timeoutMs: 60_000 });
  onTestFinished(() => client.close());
  return { client, device: () => startDevice(server.adminPort ?? 0) };
}

async function startDevice(port: number) {
  const profile = await app.newProfile();
  const { tab, links, network } = await deviceOf(profile, app.origin, [port]);
  const goOffline = (): void => network("reset");
  return { tab, link: links[0], goOffline, evict: () => evict(profile, app.origin) };
}

/** Whether the text is anywhere in the entries that IndexedDB has. */
function isStored({ run }: Tab, text: string): Promise<unknown> {
  return run(`const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await result(indexedDB.open("vclock:app"));
    const entries = await result(database.transaction("entries").objectStore("entries").getAll());
    database.close();
    return entries.some((bytes) => bytes instanceof Uint8Array && new TextDecoder().decode(bytes).includes("${text}"));`);
}

/**
 * Holds a tab in a synchronous request. Messages of other tabs wait for it, whereas `freeze` drops
 * them.
 *
 * @returns lets it go on
 */
async function block({ page, run }: Tab): Promise<() => Promise<unknown>> {
  let hold: (route: Route) => void;
  const held = new Promise<Route>((resolve) => (hold = resolve));
  await page.route("**/held", (route) => hold(route));
  const ended = run(`await local.synced();
    await local.rejected();
    const request = new XMLHttpRequest();
    request.open("GET", "/held", false);
    request.send();`);
  const route = await held;
  return () => Promise.all([route.fulfill(), ended]);
}

describe.skipIf(chromiumPath === undefined)(`in Chromium${skipped}`, { timeout: 240_000 }, () => {
  it("two tabs with different prefixes each keep and follow their own", async () => {
    const { client, device } = await startWorld();
    const { tab, goOffline } = await device();
    await client.updateMany([
      ["a/1", 1],
      ["b/1", 1],
    ]);
    const first = await tab({ prefixes: ["a/"] });
    await first.sync();
    const second = await tab({ prefixes: ["b/"] });
    await second.sync();
    expect(await first.run(`return ${KEYS};`)).toEqual(["a/1"]);
    expect(await second.run(`return ${KEYS};`)).toEqual(["b/1"]);

    await client.updateMany([
      ["a/2", 2],
      ["b/2", 2],
    ]);
    await first.until(KEYS, ["a/1", "a/2"]);
    await second.until(KEYS, ["b/1", "b/2"]);
    await second.run('await local.delete("b/1");');
    await eventually(async () => expect(await valuesOf(client, "b/1")).toEqual([]));
    await first.page.close();
    await client.update("b/3", 3);
    await second.until(KEYS, ["b/2", "b/3"]);
    goOffline();
    expect(await (await tab({ prefixes: ["a/"] })).run(`return ${KEYS};`)).toEqual(["a/1", "a/2"]);
  });

  it.each(["syncs", "follows", "is frozen"])(
    "a second tab that %s does not write a destroyed copy back",
    async (role) => {
      const { client, device } = await startWorld();
      const { tab, goOffline } = await device();
      const first = await tab();
      await first.run('await local.update("a/1", "synced secret"); await local.synced();');
      const second = await tab();
      const [own, other] = role === "follows" ? [first, second] : [second, first];
      goOffline();
      await other.run('await local.update("a/2", "pending secret");');
      const refusal = await own.run("return local.destroy().catch(({ detail }) => detail);");
      expect([refusal, await isStored(own, "secret")]).toEqual(["changes-pending", true]);

      const wake = role === "is frozen" ? await freeze(other) : undefined;
      await own.run("await local.destroy({ force: true });");
      await wake?.();
      const write = 'return local.update("a/3", "late secret").catch(({ code }) => code);';
      expect(await other.run(write)).toBe("VC_CLOSED");
      await other.until(TYPES, ["destroyed"]);
      const read = 'return local.get("a/1").catch(({ code }) => code);';
      expect(await other.run(read)).not.toBe("synced secret");
      // A component may still mount, and must not throw.
      await other.run('local.subscribe("a/", () => {})();');
      await other.run("await local.close();");
      expect(await isStored(own, "secret")).toBe(false);
      await other.reload();
      expect(await other.run(`return [${KEYS}, local.status.pending];`)).toEqual([[], 0]);
      expect(await all(client.entries("a/"))).toMatchObject([{ key: "a/1" }]);
    },
  );

  it("a busy tab does not keep a copy that was destroyed, and whose site data was cleared", async () => {
    const { tab, evict } = await (await startWorld()).device();
    const own = await tab();
    await own.run('await local.update("a/1", "secret"); await local.synced();');
    const other = await tab();
    const wake = await block(other);
    await own.run("await local.destroy();");
    // As the header Clear-Site-Data does at a sign-out.
    await evict();
    await wake();
    await other.until("events.at(-1)?.type", "destroyed");
    await other.run("await local.close();");
    expect(await isStored(own, "secret")).toBe(false);
  });

  it.each(["still open", "closed"])(
    "an increment counts once after an eviction, if the tab that sent it is %s",
    async (sender) => {
      const { client, device } = await startWorld();
      const { tab, link, goOffline, evict } = await device();
      const first = await tab();
      await first.sync();
      const second = await tab();
      goOffline();
      await first.until("local.status.online", false);
      await second.run('await local.counter("a/n").add(1);');
      // The frozen tab does not learn that its increment has been sent.
      const wake = await freeze(second);
      link.set("pass");
      await first.sync();
      expect(await client.counter("a/n").value()).toBe(1);
      if (sender === "closed") await first.page.close();
      await evict();
      if (sender === "still open") await first.until(TYPES, ["evicted"]);
      await wake();
      await second.until(TYPES, ["evicted"]);
      await second.sync();
      expect(await client.counter("a/n").value()).toBe(1);
      await second.run('await local.counter("a/n").add(10);');
      await second.sync();
      expect(await client.counter("a/n").value()).toBe(11);
      expect(await second.run('return local.counter("a/n").value();')).toBe(11);
    },
  );

  it.each([
    [
      "format",
      `const storage = indexedDbStorage("vclock:app", () => {});
      const bytes = Uint8Array.of(0x81, 0xa6, ...new TextEncoder().encode("format"), 5);
      let after;
      do after = await storage.last();
      while (!(await storage.append({ after, position: after + 2, bytes, replaces: true })));
      new BroadcastChannel("vclock:app#4").postMessage("stored");`,
    ],
    ["version of IndexedDB", 'indexedDB.open("vclock:app", 2);'],
  ])("a later %s makes all tabs outdated, and frees the lock", async (_, convert) => {
    const { tab, goOffline } = await (await startWorld()).device();
    goOffline();
    const tabs = [await tab(), await tab()] as const;
    await tabs[0].run('await local.update("a/1", 1);');
    await tabs[1].until(KEYS, ["a/1"]);
    for (const { run } of tabs)
      await run("globalThis.waiting = local.synced(); waiting.catch(() => {});");
    await tabs[0].run(convert);
    for (const { run, until } of tabs) {
      await until(TYPES, ["outdated"]);
      const details = await run(`const opening = openLocal({ name: "app", prefixes: ["a/"] });
        const calls = [waiting, local.synced(), local.update("a/2", 2), opening];
        return Promise.all(calls.map((call) => call.catch(({ detail }) => detail)));`);
      expect(details).toEqual(["outdated", "outdated", "outdated", "outdated"]);
      await until(KEYS, ["a/1"]);
    }
    await tabs[0].until("navigator.locks.query()", { held: [], pending: [] });
  });

  it("the bundle of release 403efd15 keeps syncing, beside a device of today", async () => {
    const { client, device } = await startWorld();
    const devices = [await device(), await device()] as const;
    const [old, today] = [await devices[0].tab(RELEASED), await devices[1].tab()];
    expect(await old.run("return typeof local.destroy;")).toBe("undefined");
    await old.run('await local.update("a/1", "milk"); await local.update("a/gone", 1);');
    await today.until(KEYS, ["a/1", "a/gone"]);
    // Today's device sends and receives such a value in pieces.
    const length = (key: string): string => `(await local.get("${key}"))?.length`;
    await today.run('await local.update("a/large/today", "t".repeat(900000));');
    await old.run('await local.update("a/large/old", "o".repeat(900000));');
    await old.until(length("a/large/today"), 900_000);
    await today.until(length("a/large/old"), 900_000);

    for (const { goOffline } of devices) goOffline();
    for (const [tab, value] of [
      [old, "oat"],
      [today, "soy"],
    ] as const) {
      await tab.until("local.status.online", false);
      await tab.run(`await local.update("a/1", "${value}"); await local.counter("a/n").add(1);`);
    }
    await client.delete("a/gone");
    for (const { link } of devices) link.set("pass");
    for (const tab of [old, today, old]) await tab.sync();
    for (const tab of [old, today]) {
      const shown = '[await values("a/1"), await values("a/gone"), await local.get("a/n")]';
      expect(await tab.run(`return ${shown};`)).toEqual([["oat", "soy"], [], 2]);
    }
    await old.run('await local.update("a/1", "both");');
    await today.until('values("a/1")', ["both"]);
    for (const tab of [old, today]) expect(await tab.run("return events;")).toEqual([]);
  });

  it("a copy that release 403efd15 has stored opens with its pending changes", async () => {
    const { client, device } = await startWorld();
    const { tab, link, goOffline } = await device();
    const old = await tab(RELEASED);
    await old.run(`for (const key of ["a/kept", "a/edited", "a/deleted"]) await local.update(key, "old");
      await local.synced();`);
    // The servers count this increment, but the device never learns that.
    link.set({ toServer: "pass", toClient: "drop" });
    await old.run('await local.counter("a/n").add(1);');
    await eventually(async () => expect(await client.counter("a/n").value()).toBe(1));
    goOffline();
    await old.run(`await local.counter("a/n").add(10);
      await local.update("a/edited", "new");
      await local.delete("a/deleted");
      await local.update("a/large", "x".repeat(200000));`);
    expect(await old.run("return local.status.pending;")).toBe(5);
    await old.page.close();
    await client.update("a/theirs", 1);

    const today = await tab();
    const shown = '[await values("a/kept"), await values("a/edited"), await local.get("a/n")]';
    const keys = ["a/edited", "a/kept", "a/large", "a/n"];
    expect(await today.run(`return [local.status.pending, ${KEYS}];`)).toEqual([5, keys]);
    expect(await today.run(`return ${shown};`)).toEqual([["old"], ["new"], 11]);
    link.set("pass");
    await today.sync();
    expect((await all(client.entries("a/"))).map(({ key }) => key)).toEqual([...keys, "a/theirs"]);
    expect([await valuesOf(client, "a/edited"), await client.get("a/n")]).toEqual([["new"], 11]);
    expect(await today.run(`return [${KEYS}, events];`)).toEqual([[...keys, "a/theirs"], []]);
    expect(await today.run(`return ${shown};`)).toEqual([["old"], ["new"], 11]);
  });

  it("a tab of today syncs the changes of an open tab of release 403efd15", async () => {
    const { client, device } = await startWorld();
    const { tab, link, goOffline } = await device();
    const old = await tab(RELEASED);
    await old.sync();
    goOffline();
    await old.until("local.status.online", false);
    await old.run('await local.counter("a/n").add(1);');
    const today = await tab();
    // The old tab cannot read the storage any more, so it must not accept a change.
    const write = 'return local.update("a/late", 1).catch(({ code }) => code);';
    expect(await old.run(write)).toBe("VC_STORE_FAILED");
    link.set("pass");
    await today.run('await local.counter("a/n").add(10);');
    await today.sync();
    await old.page.close();
    expect(await client.counter("a/n").value()).toBe(11);
    expect(await today.run(`return [${KEYS}, events];`)).toEqual([["a/n"], []]);
  });
});
