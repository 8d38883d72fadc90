/** SPEC.md R-19, on real disks: an operator chooses when the format of the data rises. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connectSite } from "@vclock/nats";
import { FORMAT_MAX } from "@vclock/replica/inspect";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { startMember, TestCluster } from "./support/cluster.js";
import { collectLog } from "./support/log-lines.js";
import { hasNats, skipped, TestSite } from "./support/site.js";
import { waitFor } from "./support/wait-for.js";

const WITH_ID = { "idempotency-key": "a-request" };

function put({ adminPort }: RunningServer, path: string, headers = {}): Promise<Response> {
  const init = { method: "PUT", body: "v", headers };
  return fetch(`http://127.0.0.1:${adminPort}/v1/keys/${path}`, init);
}

function formatIn(dataDir: string | null): unknown {
  return JSON.parse(readFileSync(join(dataDir ?? "", "vclock-store.json"), "utf8")).version;
}

async function expectHeld(server: RunningServer, by: string): Promise<void> {
  const taken = async () => (await put(server, "k?ttlMs=3600000&consistency=all")).ok;
  await waitFor("an update", taken);
  const rejected = await put(server, "k", WITH_ID);
  expect(await rejected.text()).toContain(`need format 5, but ${by} is on format 1`);
  expect(rejected.status).toBe(400);
}

it("a cluster keeps its format until the last server lets go, and logs the change", async () => {
  const { log, lines } = collectLog("s1");
  const optionsFor = (name: string) => (name === "s1" ? { log } : {});
  const cluster = await TestCluster.start(2, { onDisk: true, holdFormat: 1, optionsFor });
  const formats = () => ["s1", "s2"].map((name) => formatIn(cluster.dataDir(name)));
  const letGo = async (name: string): Promise<void> => {
    await cluster.stopOne(name);
    cluster.options = { optionsFor };
    await cluster.startOne(name);
    await cluster.ready();
  };
  await expectHeld(cluster.server("s1"), "s1");
  expect(formats()).toEqual([1, 1]);
  const status = await fetch(`http://127.0.0.1:${cluster.server("s1").adminPort}/v1/status`);
  expect(await status.json()).toMatchObject({ format: { stored: 1, held: 1, newest: FORMAT_MAX } });

  await letGo("s1");
  await expectHeld(cluster.server("s1"), "s2");
  // Without a hold of its own, s1 counts the TTL.
  expect(formats()).toEqual([2, 1]);

  await letGo("s2");
  await waitFor("a receipt", async () => (await put(cluster.server("s1"), "k", WITH_ID)).ok);
  expect(formats()).toEqual([5, 5]);
  expect(lines.filter(({ event }) => event === "format-raised")).toMatchObject([
    { from: 1, to: 2 },
    { from: 2, to: 5 },
  ]);
});

const TITLE = `${encodeURIComponent("todos/{17}/title")}?consistency=all`;

it("records are packed once no server holds format 6", async () => {
  const optionsFor = (name: string) => (name === "s2" ? { holdFormat: 6 } : {});
  const cluster = await TestCluster.start(2, { onDisk: true, optionsFor });
  const formatsAfterUpdate = async (): Promise<unknown[]> => {
    await waitFor("an update", async () => (await put(cluster.server("s1"), TITLE)).ok);
    return ["s1", "s2"].map((name) => formatIn(cluster.dataDir(name)));
  };
  expect(await formatsAfterUpdate()).toEqual([4, 4]);
  await cluster.stopOne("s2");
  cluster.options = {};
  await cluster.startOne("s2");
  await cluster.ready();
  expect(await formatsAfterUpdate()).toEqual([7, 7]);
});

it("a damaged value in a pack is fetched from another server (R-12)", async () => {
  const cluster = await TestCluster.start(2, { onDisk: true });
  const url = (path: string) =>
    `http://127.0.0.1:${cluster.server("s1").adminPort}/v1/keys/${path}`;
  const init = { method: "PUT", body: "oat milk" };
  await waitFor("an update", async () => (await fetch(url(TITLE), init)).ok);
  await cluster.stopOne("s1");
  expect(formatIn(cluster.dataDir("s1"))).toBe(7);
  const path = join(cluster.dataDir("s1") ?? "", "data.mdb");
  writeFileSync(path, readFileSync(path, "latin1").replaceAll("oat milk", "cat milk"), "latin1");

  const { log, lines } = collectLog("s1");
  cluster.options = { log };
  await cluster.startOne("s1");
  const read = () => fetch(url(TITLE.replace("=all", "=one")));
  await waitFor("the value", async () => (await read()).ok);
  expect(await (await read()).text()).toContain("oat milk");
  expect(JSON.stringify(lines)).toContain("damaged");
});

describe.skipIf(!hasNats)(`a site${skipped}`, () => {
  it("keeps its format until the last worker lets go", async () => {
    const site = await TestSite.start();
    const options = await site.options("w1");
    const held = await startMember("w1", { ...options, holdFormat: 1 });
    await held.untilServing();
    const other = await site.worker("w2");
    for (const worker of [held, other]) await expectHeld(worker, "w1");
    expect(formatIn(options.dataDir)).toBe(1);

    await held.stop();
    await startMember("w1", options);
    await waitFor("a receipt", async () => (await put(other, "k", WITH_ID)).ok, 30_000);
    await waitFor("format 5", () => formatIn(options.dataDir) === 5);
  });

  it("packs records once no worker holds format 6, and not while it reads the log", async () => {
    const site = await TestSite.start();
    const [first, second] = [await site.options("w1"), await site.options("w2")];
    const held = await startMember("w1", { ...first, holdFormat: 6 });
    await waitFor("an update", async () => (await put(held, TITLE)).ok);
    const other = await startMember("w2", second);
    await waitFor("the record", () => formatIn(second.dataDir) !== 1);
    expect([first, second].map(({ dataDir }) => formatIn(dataDir))).toEqual([4, 4]);

    await held.stop();
    await startMember("w1", first);
    await waitFor("format 7", async () => {
      await put(other, TITLE);
      return [first, second].every(({ dataDir }) => formatIn(dataDir) === 7);
    });
  });

  it("takes no receipts while a worker of release 727507a runs", async () => {
    const site = await TestSite.start();
    const old = await connectSite({ servers: site.nats.addresses, site: "eu" });
    onTestFinished(() => old.close());
    const answer = { name: "old", run: "r", isTracing: false, status: { site: { name: "eu" } } };
    await new Promise((heard) => old.rollCall(() => Buffer.from(JSON.stringify(answer)), heard)());
    await expectHeld(await site.worker("w1"), "old");
  });
});
