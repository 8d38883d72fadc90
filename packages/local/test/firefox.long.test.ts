/** Only Firefox delays WebSockets after failed ones, and its quota has rules of its own. */
import { FIREFOX } from "@vclock/toolkit/browsers/other-browsers";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, it } from "vitest";
import { deviceOf, profileIn, useApp } from "./support/browser-device.js";
import { clientOf, startCluster } from "./support/servers.js";
import { all } from "./support/world.js";

const app = useApp();

/** Firefox gives a site a fifth of this many KiB, which is the least that it gives any. */
const SMALL_DISK = { "dom.quotaManager.temporaryStorage.fixedLimit": 50 * 1024 };

async function start(preferences = {}) {
  const servers = await startCluster(1, { admin: { port: 0 }, allowedOrigins: [app.origin] });
  const browser = await profileIn(FIREFOX, preferences);
  const device = await deviceOf(browser, app.origin, servers.httpPorts() as number[]);
  return { ...device, browser, client: await clientOf(servers.ports) };
}

describe.runIf(FIREFOX.isInstalled)(`in ${FIREFOX.name}`, { timeout: 240_000 }, () => {
  it("a device and the SDK connect while Firefox still holds back their usual URL", async () => {
    const { tab, links, network, client } = await start();
    const server = `ws://${LOOPBACK}:${links[0]?.port}`;
    const usual = `${server}/v1/socket`;
    // The policy names the exact path. The test itself needs http.
    const before = `document.head.append(Object.assign(document.createElement("meta"), {
        httpEquiv: "Content-Security-Policy",
        content: "connect-src ${usual} http://${LOOPBACK}:*",
      }));
      globalThis.opened = [];
      globalThis.WebSocket = class extends WebSocket {
        constructor(url) {
          super(url);
          this.addEventListener("open", () => opened.push(url));
        }
      };`;
    const { run, until, sync, reload } = await tab({ before });
    await sync();
    // Each of these counts as a failure. So the delay reaches its minute without minutes offline.
    await run(`globalThis.others = Array.from({ length: 20 }, () => new WebSocket("${usual}"));
      await Promise.all(others.map((each) => new Promise((end) => (each.onopen = end))));`);
    network("reset");
    await until("others.every((each) => each.readyState === each.CLOSED)", true);
    await until("local.status.online", false);
    await run('opened.length = 0; await local.update("a/1", "offline");');
    network("pass");
    await until("local.status.pending", 0);
    const isUsual = `return opened.map((url) => url === "${usual}").at(-1);`;
    expect([await run(isUsual), await client.get("a/1")]).toEqual([false, "offline"]);

    // A new page knows nothing of the failures, so its first attempt times out.
    await reload();
    await sync();
    const read = `const client = await connect({ servers: "${server}", connectTimeoutMs: 30000 });
      return client.get("a/1");`;
    expect([await run(read), await run(isUsual)]).toEqual(["offline", false]);
  });

  it("a full storage says so, takes deletes, and syncs its edits after a kill", async () => {
    const { tab, network, browser, client } = await start(SMALL_DISK);
    const before = `globalThis.random = (length) => new Uint8Array(length).map(() => 256 * Math.random());
      // As the cache of a service worker would.
      globalThis.fill = async (sizes) => {
        const cache = await caches.open("app");
        const add = (size) => cache.put("/" + Math.random(), new Response(random(size)));
        for (const size of sizes) while (await add(size).then(() => true, () => false));
      };`;
    network("reset");
    const first = await tab({ before });
    const [count, ...error] = (await first.run(`
      globalThis.files = fileStorageOf("app");
      await local.update("a/0", random(60000));
      for (const name of ["one", "two"]) await files.write(name, new Blob([random(200000)]), 1);
      await fill([2000000]);
      for (let count = 1; ; count++) {
        const error = await local.update("a/" + count, random(60000)).then(() => {}, (error) => error);
        if (error) return [count, error.code, error.detail];
      }`)) as [number, string, string];
    expect(error).toEqual(["VC_STORE_FULL", "device-full"]);
    await first.until("events[0]?.type", "storage-full");
    await first.run('await local.delete("a/0"); await fill([100000, 10000, 1000]);');
    await first.run('await files.remove("one"); await fill([100000, 10000, 1000]);');
    expect(await first.run('return (await files.read("two", 2)).size;')).toBe(200_000);

    await browser.kill();
    const later = await tab({ before });
    await later.run('await local.delete("a/1");');
    network("pass");
    await later.sync();
    expect(await all(client.entries("a/"))).toHaveLength(count - 2);
  });
});
