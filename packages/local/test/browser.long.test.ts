/**
 * The bundled package in Chromium, Firefox and WebKit, with IndexedDB, Web Locks and real servers.
 */
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { connect } from "@vclock/sdk";
import { type ServerOptions, startServer } from "@vclock/server";
import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { signJwt } from "@vclock/toolkit/jwt";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { type BrowserContext, chromium } from "playwright-core";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  type BarePage,
  CHROMIUM_FLAGS,
  freeze,
  openTab,
  type Profile,
  type Tab,
} from "./support/browser.js";
import { allBrowsers, deviceOf, evict, LARGE, useApp } from "./support/browser-device.js";
import { all, eventually, temporaryFolder, valuesOf } from "./support/world.js";

const DAY_MS = 86_400_000;
const TYPES = "events.map(({ type }) => type)";
const SERVER = join(
  dirname(createRequire(import.meta.url).resolve("@vclock/server/package.json")),
  "dist/main.js",
);

const app = useApp();

async function optionsOf(count: number, more: Pick<ServerOptions, "accessFile"> = {}) {
  const ports = await freePorts(2 * count);
  const members = ports
    .slice(count)
    .map((port, at) => ({ name: `s${at + 1}`, host: LOOPBACK, port }));
  const common = {
    members,
    dataDir: null,
    allowedOrigins: [app.origin],
    logLevel: "silent",
    ...more,
  } as const;
  return members.map(({ name }, at) =>
    Object.assign({ name, admin: { port: ports[at] ?? 0 } }, common),
  );
}

async function clientOf(members: ServerOptions["members"], token?: () => string) {
  const servers = members.map(({ host, port }) => `${host}:${port}`);
  const client = await connect({ servers, token, timeoutMs: 60_000, connectTimeoutMs: 60_000 });
  onTestFinished(() => client.close());
  return client;
}

/** One server, and a device that reaches it through a link. */
async function startOne<P extends BarePage>(
  profile: Profile<P>,
  more: Pick<ServerOptions, "accessFile"> = {},
) {
  const [options] = await optionsOf(1, more);
  if (options === undefined) throw new Error("no options");
  const server = await startServer(options);
  onTestFinished(() => server.stop());
  const device = await deviceOf(profile, app.origin, [options.admin.port]);
  return { ...device, server, client: (token?: () => string) => clientOf(options.members, token) };
}

/** An issuer whose users may read `a/`, and write `a/{sub}/`. Its tokens last a day. */
async function startIssuer() {
  const folder = await temporaryFolder();
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  await writeFile(join(folder, "key.pem"), publicKey.export({ type: "spki", format: "pem" }));
  const rules = { read: ["a/"], watch: ["a/"], write: ["a/{sub}/"] };
  const issuers = { app: { issuer: "id", audience: "app", keyFile: "key.pem", ...rules } };
  const accessFile = join(folder, "access.json");
  await writeFile(accessFile, JSON.stringify({ users: {}, issuers }));
  const token = (lastsMs = DAY_MS): string => {
    const claims = {
      iss: "id",
      aud: "app",
      sub: "ann",
      exp: Math.floor((Date.now() + lastsMs) / 1_000),
    };
    return signJwt(privateKey, claims);
  };
  return { accessFile, token };
}

for (const { name, isInstalled, newProfile } of allBrowsers(app.newProfile))
  describe.runIf(isInstalled)(`in ${name}`, { timeout: 240_000 }, () =>
    inAnyBrowser(newProfile, name.startsWith("Chromium") || process.env["FULL"] !== undefined),
  );

/** @param isAll otherwise, only the storage, a reload and the change of the syncing tab */
function inAnyBrowser(newProfile: () => Promise<Profile>, isAll: boolean): void {
  it("IndexedDB conforms", async () => {
    const tab = await (await startOne(await newProfile())).tab();
    const check = 'await checkStorage(() => indexedDbStorage("empty", () => {})); return "ok";';
    expect(await tab.run(check)).toBe("ok");
  });

  it("an outbox outlasts a reload, and another tab sends it when the first one closes", async () => {
    const world = await startOne(await newProfile());
    world.network("reset");
    const first = await world.tab();
    await first.run('await local.update("a/1", "é".repeat(300000));');
    await first.reload();
    const second = await world.tab();
    await first.run('await local.counter("a/n").add(1);');
    await second.until("local.status.pending", 2);
    await first.page.close();
    world.network("pass");
    await second.until("local.status.pending", 0);
    const client = await world.client();
    expect([await client.get("a/1"), await client.get("a/n")]).toEqual(["é".repeat(300_000), 1]);
  });

  if (!isAll) return;

  it("two profiles edit offline and reconnect, and a third fails over when its server is killed in mid-sync", async () => {
    const [folder, options] = [await temporaryFolder(), await optionsOf(3)];
    const servers = options.map((each) => {
      const command = serverCommand(SERVER, { ...each, dataDir: join(folder, each.name) });
      return new ServerProcess({ name: each.name, command });
    });
    onTestFinished(async () => void (await Promise.all(servers.map((each) => each.kill()))));
    await Promise.all(servers.map((each) => each.untilListening()));
    const ports = options.map(({ admin }) => admin.port);
    const deviceAt = async (ports: number[]) => deviceOf(await newProfile(), app.origin, ports);
    const [one, two] = [await deviceAt(ports), await deviceAt(ports.toReversed())];
    const [ann, bob] = [await one.tab(), await two.tab()];
    await ann.run('await local.update("a/1", "milk"); await local.synced();');
    await bob.until('values("a/1")', ["milk"]);
    for (const [device, tab, value] of [
      [one, ann, "oat"],
      [two, bob, "soy"],
    ] as const) {
      device.network("reset");
      await tab.until("local.status.online", false);
      await tab.run(`await local.update("a/1", "${value}"); await local.counter("a/n").add(1);`);
    }
    for (const device of [one, two]) device.network("pass");
    for (const tab of [ann, bob]) await tab.sync();
    for (const tab of [ann, bob]) await tab.until('values("a/1")', ["oat", "soy"]);
    await bob.run('await local.update("a/1", "both");');
    await ann.until('values("a/1")', ["both"]);

    const three = await deviceAt(ports);
    for (const link of three.links.slice(1)) link.set("reset");
    const doomed = await three.tab();
    await doomed.sync();
    three.loseReplies();
    await doomed.run(`await Promise.all(Array.from({ length: 1500 }, (_, at) => local.update("a/many/" + at, at || "x".repeat(${LARGE}))));
      await local.counter("a/n").add(1);`);
    const survivors = await clientOf(options[0]?.members.slice(1) ?? []);
    await eventually(async () => expect(await valuesOf(survivors, "a/many/0")).toHaveLength(1));
    expect(await doomed.run("return local.status.pending;")).toBe(1_501);
    await servers[0]?.kill();
    three.network("pass");
    await doomed.sync();
    for (const tab of [ann, bob, doomed]) {
      await tab.until(
        '(await Array.fromAsync(local.entries("a/many/"))).flatMap(({ versions }) => versions).length',
        1_500,
      );
      await tab.until('local.counter("a/n").value()', 3);
    }
  });

  it("a push whose reply is lost is applied once, even after a reload", async () => {
    const world = await startOne(await newProfile());
    const [client, tab] = [await world.client(), await world.tab()];
    await tab.sync();
    world.loseReplies();
    await tab.run(`await local.update("a/1", "x".repeat(${LARGE}));`);
    await eventually(async () => expect(await valuesOf(client, "a/1")).toHaveLength(1));
    await client.delete("a/1");
    world.network("reset");
    await tab.reload();
    expect(await tab.run("return local.status.pending;")).toBe(1);
    world.network("pass");
    await tab.sync();
    expect(await valuesOf(client, "a/1")).toEqual([]);
    expect(await tab.run('return values("a/1");')).toEqual([]);
  });

  it("every tab learns of an expired token and of a rejected change", async () => {
    const { accessFile, token } = await startIssuer();
    const world = await startOne(await newProfile(), { accessFile });
    world.network("reset");
    const [one, two] = [
      await world.tab({ token: token(-DAY_MS) }),
      await world.tab({ token: token(-DAY_MS) }),
    ];
    await two.run('await local.update("a/bob/1", 1); await local.update("a/ann/1", 2);');
    world.network("pass");
    for (const tab of [one, two]) await tab.until("events[0]?.type", "signed-out");
    for (const tab of [one, two]) await tab.run(`token = "${token()}";`);
    await two.sync();
    const rejected =
      "events.flatMap(({ change }) => (change ? [[change.key, change.error.detail]] : []))";
    for (const tab of [one, two]) await tab.until(rejected, [["a/bob/1", "no-permission"]]);
    expect(await valuesOf(await world.client(() => token()), "a/ann/1")).toEqual([2]);
    await one.run("await local.discard((await local.rejected())[0].id);");
    await two.until("local.status.rejected", 0);
  });

  it("a tab that signs in again syncs, although the syncing tab has the old token", async () => {
    const { accessFile, token } = await startIssuer();
    const world = await startOne(await newProfile(), { accessFile });
    const old = await world.tab({ token: token(-DAY_MS) });
    await old.run('await local.update("a/ann/1", 1);');
    await old.until("events[0]?.type", "signed-out");
    const fresh = await world.tab({ token: token() });
    // On a busy machine, the old tab can take the fresh one for frozen, and take over again.
    await fresh.until("local.synced({ signal: AbortSignal.timeout(10000) })", undefined);
    await old.until("local.status.pending", 0);
  });

  it("the hooks follow changes, keys and the status, in strict mode", async () => {
    const world = await startOne(await newProfile());
    const [client, tab] = [await world.client(), await world.tab()];
    await tab.run(`const root = createRoot(document.querySelector("main"));
      globalThis.mixed = [];
      function App({ name }) {
        const [read, entries, status] = [useKey(local, name), usePrefix(local, name), useStatus(local)];
        if ([read, ...(entries ?? [])].some((each) => each && !each.key.startsWith(name))) mixed.push(name);
        return [read?.type, read?.value, entries?.map(({ key }) => key), status.online, status.pending].join("|");
      }
      globalThis.show = (name) => root.render(React.createElement(React.StrictMode, null, React.createElement(App, { name })));
      show("a/1");`);
    const shows = (text: string) => tab.until('document.querySelector("main").textContent', text);
    await shows("absent|||true|0");
    await client.updateMany([
      ["a/1", "one"],
      ["a/10", "ten"],
      ["a/2", "two"],
    ]);
    await shows("value|one|a/1,a/10|true|0");
    await tab.run('show("a/2");');
    await shows("value|two|a/2|true|0");
    world.network("reset");
    await tab.run('await local.delete("a/2");');
    await shows("absent|||false|1");
    expect(await tab.run("return mixed;")).toEqual([]);
  });

  it("syncs without what Safari 15.4 and plain http lack", async () => {
    const world = await startOne(await newProfile());
    const before = `for (const name of ["toSorted", "toSpliced", "toReversed", "with"]) delete Array.prototype[name];
      delete AbortSignal.any; delete AbortSignal.timeout; delete AbortSignal.prototype.throwIfAborted;
      delete String.prototype.isWellFormed; delete URL.canParse; delete Promise.withResolvers;
      delete Crypto.prototype.randomUUID; delete Crypto.prototype.subtle; delete Navigator.prototype.locks;`;
    const tab = await world.tab({ before });
    await tab.run('await local.update("a/1", { text: "milk" }); await local.synced();');
    expect(await (await world.client()).get("a/1")).toEqual({ text: "milk" });
  });
}

// These need Chromium's debugging protocol.
describe.runIf(chromiumPath)(`only in Chromium${skipped}`, { timeout: 240_000 }, () => {
  it("an outbox outlasts a reload and a killed browser", async () => {
    const [world, folder] = [await startOne(await app.newProfile()), await temporaryFolder()];
    const start = async (): Promise<BrowserContext> => {
      const profile = await chromium.launchPersistentContext(folder, {
        executablePath: chromiumPath ?? "",
        chromiumSandbox: process.getuid?.() !== 0,
        args: CHROMIUM_FLAGS,
      });
      onTestFinished(() => profile.close());
      return profile;
    };
    const fill = (name: string): string =>
      `for (let at = 0; at < 50; at++) await local.update("a/${name}/" + at, at);`;
    world.network("reset");
    const first = await start();
    const tab = await world.tab({}, first);
    const session = await first.browser()?.newBrowserCDPSession();
    const processes = (await session?.send("SystemInfo.getProcessInfo"))?.processInfo;
    const pid = processes?.find(({ type }) => type === "browser")?.id;
    if (!pid) throw new Error("the browser has no process");
    await tab.run(fill("reloaded"));
    await tab.reload();
    expect(await tab.run("return local.status.pending;")).toBe(50);
    await tab.run(fill("killed"));
    // The browser leads a group with all its processes.
    process.kill(-pid, "SIGKILL");
    await eventually(() => expect(() => process.kill(pid, 0)).toThrow("ESRCH"));
    const later = await world.tab({}, await start());
    expect(await later.run("return local.status.pending;")).toBe(100);
    world.network("pass");
    await later.sync();
    const entries = await all((await world.client()).entries("a/"));
    expect(entries.map(({ type }) => type)).toEqual(Array(100).fill("value"));
  });

  it("three tabs continue when the syncing one is frozen, woken and closed", async () => {
    const world = await startOne(await app.newProfile());
    const [client, first] = [await world.client(), await world.tab()];
    await first.sync();
    const [second, third] = [await world.tab(), await world.tab()];
    const tabs = [first, second, third];
    const holder = async (): Promise<Tab> => {
      // A lock of its own tells each tab its client id.
      const holds = `const name = String(Math.random());
        const { held } = await navigator.locks.request(name, () => navigator.locks.query());
        const idOf = (lock) => held.find((each) => each.name === lock)?.clientId;
        return idOf(name) === idOf("vclock:app#4");`;
      for (;;) for (const tab of tabs) if (await tab.run(holds)) return tab;
    };
    let count = 0;
    const exchange = async (active: readonly Tab[]): Promise<void> => {
      for (const tab of active) await tab.run('await local.counter("a/n").add(1);');
      count += active.length;
      await client.update("a/remote", count);
      for (const tab of active) await tab.until('values("a/remote")', [count]);
      for (const tab of active) await tab.until("local.status.pending", 0);
      expect(await client.counter("a/n").value()).toBe(count);
    };
    await exchange(tabs);
    const frozen = await holder();
    const wake = await freeze(frozen);
    await exchange(tabs.filter((tab) => tab !== frozen));
    await wake();
    await exchange(tabs);
    const closed = await holder();
    await closed.page.close();
    await exchange(tabs.filter((tab) => tab !== closed));
  });

  it("a device returns after a month, to deletes, expired values and an expired token", async () => {
    const { accessFile, token } = await startIssuer();
    const world = await startOne(await app.newProfile(), { accessFile });
    const tab = await world.tab({ token: token() });
    await tab.run(`await local.update("a/ann/deleted", 1);
      await local.update("a/ann/week", 1, { ttlMs: ${7 * DAY_MS} });
      await local.synced();`);
    world.network("reset");
    await tab.until("local.status.online", false);
    await tab.run('await local.update("a/ann/offline", 1);');
    const client = await world.client(() => token(60 * DAY_MS));
    await client.delete("a/ann/deleted");
    await client.update("a/ann/new", 1);
    await eventually(() => expect(world.server.status().rememberedDeletes).toBe(0));

    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 30 * DAY_MS });
    onTestFinished(() => void vi.useRealTimers());
    await tab.page.addInitScript(
      `{ const { now } = Date; Date.now = () => now() + ${30 * DAY_MS}; }`,
    );
    await tab.reload();
    const keys = "(await Array.fromAsync(local.entries())).map(({ key }) => key)";
    await tab.until(keys, ["a/ann/deleted", "a/ann/offline"]);
    world.network("pass");
    await tab.until("events[0]?.type", "signed-out");
    await tab.run(`token = "${token()}"; await local.synced();`);
    await tab.until(keys, ["a/ann/new", "a/ann/offline"]);
    expect(await valuesOf(client, "a/ann/offline")).toEqual([1]);
  });

  it("a full store fails the change, and works again when there is room", async () => {
    const profile = await app.newProfile();
    const world = await startOne(profile);
    world.network("reset");
    // Before the first write, because Chromium remembers for a while how much room there is.
    const session = await profile.newCDPSession(await profile.newPage());
    await session.send("Storage.overrideQuotaForOrigin", {
      origin: app.origin,
      quotaSize: 500_000,
    });
    const tab = await world.tab();
    await tab.run('await local.update("a/1", "kept");');
    const write = `local.update("a/big", new Uint8Array(900000).map(() => 256 * Math.random()))
      .then(() => "stored", ({ code }) => code)`;
    expect(await tab.run(`return ${write};`)).toBe("VC_STORE_FULL");
    await tab.until("events[0]?.type", "storage-full");
    expect(await tab.run('return values("a/1");')).toEqual(["kept"]);
    await session.send("Storage.overrideQuotaForOrigin", { origin: app.origin });
    await tab.until(write, "stored");
  });

  it("every tab learns that the store was cleared, and no change is lost", async () => {
    const world = await startOne(await app.newProfile());
    world.network("reset");
    const [one, two] = [await world.tab(), await world.tab()];
    await one.run('await local.update("a/1", 1);');
    await two.run('await local.counter("a/n").add(2);');
    await one.until("local.status.pending", 2);
    await evict(one.page.context(), app.origin);
    for (const tab of [one, two]) await tab.until(`[...new Set(${TYPES})]`, ["evicted"]);
    for (const tab of [one, two]) await tab.page.close();
    world.network("pass");
    await (await world.tab()).sync();
    const client = await world.client();
    expect([await valuesOf(client, "a/1"), await client.counter("a/n").value()]).toEqual([[1], 2]);
  });

  it("a tab without servers leaves the syncing to one that has them", async () => {
    const profile = await app.newProfile();
    const world = await startOne(profile);
    const alone = await openTab(profile, app.origin, []);
    await alone.run('await local.update("a/1", "milk");');
    expect(await alone.run("return (await navigator.locks.query()).held;")).toEqual([]);
    const other = await world.tab();
    await alone.until("[local.status.online, local.status.pending]", [true, 0]);
    await other.page.close();
    await alone.until("local.status.online", false);
  });
});
