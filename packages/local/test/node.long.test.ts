/** The built package: its size, a killed process, a slow network, and a site. */
import { gzipSync } from "node:zlib";
import { initSite } from "@vclock/nats";
import { startServer } from "@vclock/server";
import { NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { ServerProcess } from "@vclock/toolkit/server-process";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, it, onTestFinished } from "vitest";
import { diskStorage } from "../src/node.js";
import * as hooks from "../src/react.js";
import * as records from "../src/records.js";
import { bundle } from "./support/bundle.js";
import {
  all,
  deadAddress,
  eventually,
  open,
  startWorld,
  temporaryFolder,
  valuesOf,
} from "./support/world.js";

it("openLocal alone has less than 98 KB with gzip, and none of what only some layers need", async () => {
  const code = await bundle('export { openLocal } from "@vclock/local";');
  // One text each from the request channel, the queue of files and housekeeping.
  for (const text of ["requests of this device are waiting", "retryQuota", "housekeeping has no"])
    expect(code.includes(text), text).toBe(false);
  expect(gzipSync(code, { level: 9 }).length).toBeLessThan(98_000);
}, 120_000);

it("an app with records, React, spaces and files has less than 156 KB of our code with gzip, and presence adds less than 5", async () => {
  const entries = ["", "/spaces", "/files"].map((path) => `@vclock/local${path}`);
  const ofRecords = Object.keys(records).filter((name) => name !== "followRecords");
  const sizeWith = async (names: readonly string[]): Promise<number> => {
    const app = entries.map((entry, at) => `export * as entry${at} from "${entry}";`);
    app.push(`export { ${ofRecords.join()} } from "@vclock/local/records";`);
    app.push(`export { ${names.join()} } from "@vclock/local/react";`);
    const code = await bundle(app.join("\n"), "production", ["react"]);
    expect(code.includes("already present in")).toBe(names.includes("usePresence"));
    expect(code).not.toContain("followRecords");
    return gzipSync(code, { level: 9 }).length;
  };
  const withoutPresence = await sizeWith(
    Object.keys(hooks).filter((name) => name !== "usePresence"),
  );
  expect(withoutPresence).toBeLessThan(156_000);
  expect((await sizeWith(Object.keys(hooks))) - withoutPresence).toBeLessThan(5_000);
}, 120_000);

it("a killed process has lost no change that had resolved, and no half of one", async () => {
  const folder = await temporaryFolder();
  const built = (file: string): string =>
    JSON.stringify(new URL(`../dist/${file}`, import.meta.url));
  const program = `import { openLocal } from ${built("index.js")};
    import { diskStorage } from ${built("node.js")};
    const storage = diskStorage(${JSON.stringify(folder)});
    const local = await openLocal({ storage, prefixes: ["a/"], servers: "${await deadAddress()}" });
    for (let count = (await local.get("a/1")) ?? 0; ; process.send(count))
      await local.updateMany([["a/1", ++count], ["a/2", count], ["a/pad", "x".repeat(5000)]]);`;
  let stored = 0;
  for (const goal of [30, 100, 200]) {
    const child = new ServerProcess({
      name: "device",
      command: [process.execPath, "--input-type=module", "--eval", program],
      onMessage: (count) => (stored = count as number),
    });
    onTestFinished(async () => void (await child.kill()));
    await eventually(() => expect(stored).toBeGreaterThan(goal));
    await child.kill();
    const local = await open({ storage: diskStorage(folder) });
    expect(await local.get("a/1")).toBeGreaterThanOrEqual(stored);
    expect(await local.get("a/2")).toBe(await local.get("a/1"));
    await local.close();
  }
}, 180_000);

it("a device reaches a server that is slow to connect, after one that is silent", async () => {
  const target = { host: LOOPBACK, port: (await startWorld()).port };
  const silent = await TcpLink.open(target);
  silent.set("drop");
  const slow: TcpLink = await TcpLink.open(target, () => {
    slow.set("hold");
    setTimeout(() => slow.set("pass"), 2_000);
    return { toServer: undefined, toClient: undefined };
  });
  for (const link of [silent, slow]) onTestFinished(() => link.close());
  const local = await open({ servers: [silent.address, slow.address] });
  await local.update("a/1", 1);
  await local.synced();
  expect(local.status).toMatchObject({ online: true, pending: 0 });
});

it.skipIf(natsVersion === undefined)(
  `devices sync through two workers of a site${skipped}`,
  async () => {
    const nats = await NatsCluster.start();
    onTestFinished(() => nats.stop());
    await initSite({ servers: nats.addresses, site: "eu", parts: 4, replicas: 1 });
    const ports = await freePorts(2);
    const workers = ports.map(async (port, at) => {
      const [name, site] = [
        `w${at + 1}`,
        { name: "eu", nats: nats.addresses, parts: `${at + 1}/2` },
      ];
      const members = [{ name, host: LOOPBACK, port }];
      const worker = await startServer({
        name,
        members,
        site,
        admin: null,
        dataDir: null,
        logLevel: "silent",
      });
      onTestFinished(() => worker.stop());
    });
    await Promise.all(workers);
    const links = await Promise.all(ports.map((port) => TcpLink.open({ host: LOOPBACK, port })));
    const devices = [];
    for (const [at, link] of links.entries()) {
      onTestFinished(() => link.close());
      link.set("reset");
      const local = await open({ servers: [link.address] });
      for (let key = 0; key < 20; key++) await local.update(`a/${key}`, at);
      await local.counter("a/n").add(at + 1);
      devices.push(local);
    }
    for (const link of links) link.set("pass");
    for (const local of [...devices, ...devices]) await local.synced();
    for (const local of devices) {
      for (let key = 0; key < 20; key++) expect(await valuesOf(local, `a/${key}`)).toEqual([0, 1]);
      expect(await local.counter("a/n").value()).toBe(3);
    }
    for (let key = 0; key < 20; key++) await devices[0]?.delete(`a/${key}`);
    for (const local of devices) await local.synced();
    for (const local of devices) expect(await all(local.entries())).toMatchObject([{ key: "a/n" }]);
  },
  180_000,
);
