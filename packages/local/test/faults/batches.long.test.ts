/** Increments that travel with other changes. @see SPEC.md R-17, D-3, D-18 */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, it, onTestFinished } from "vitest";
import { type DeviceStorage, type Local, memoryStorage } from "../../src/index.js";
import { contentOf, deviceOf, rulesFor } from "../support/device.js";
import { loadRelease } from "../support/release.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { accessFileOf, eventually } from "../support/world.js";

/** @returns what the keys must have in the end */
async function edit(local: Local, count: number, hasValues: boolean) {
  const expected: Record<string, unknown[]> = {};
  for (let at = 0; at < count; at++) {
    if (hasValues) await local.update(`a/{t}v${at}`, at);
    if (hasValues) expected[`a/{t}v${at}`] = [at];
    await local.counter(`a/{t}n${at}`).add(at + 1);
    expected[`a/{t}n${at}`] = [at + 1];
  }
  return expected;
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it.each([true, false])("200 increments need few requests, values: %s", async (hasValues) => {
    const { ports } = await start();
    const { local, sync, measure } = await deviceOf(ports);
    const expected = await edit(local, 200, hasValues);
    expect((await measure(sync)).requests).toBeLessThan(20);
    expect(await contentOf(await clientOf(ports))).toEqual(expected);
    expect(await contentOf(local)).toEqual(expected);
  });

  it("a later update replaces an increment of a batch", async () => {
    const { ports } = await start();
    const { local, sync } = await deviceOf(ports);
    await local.counter("a/{t}1").add();
    await local.delete("a/{t}absent");
    await local.counter("a/{t}2").add();
    await local.update("a/{t}3", 3);
    // A group does not drop the increments that it replaces.
    await local.updateMany(Object.entries({ "a/{t}1": "one", "a/{t}2": "two" }));
    await sync();
    const expected = { "a/{t}1": ["one"], "a/{t}2": ["two"], "a/{t}3": [3] };
    expect(await contentOf(await clientOf(ports))).toEqual(expected);
  });

  it("a refused increment takes no other change along", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    const { local, sync } = await deviceOf(ports);
    const expected = await edit(local, 10, false);
    await client.update("a/{t}n4", "text");
    await sync().catch(() => {});
    expect(await contentOf(client)).toEqual({ ...expected, "a/{t}n4": ["text"] });
    expect(await local.rejected()).toMatchObject([{ key: "a/{t}n4", type: "increment" }]);
  });
});

it("increments above the quota wait, and count once when there is room", async () => {
  const accessFile = await accessFileOf({ ann: { ...rulesFor("a/"), storageBytes: 20_000 } });
  const { ports } = await startCluster(1, { accessFile });
  const client = await clientOf(ports, "ann");
  await client.update("a/large", new Uint8Array(18_000));
  const { local, sync, goOnline } = await deviceOf(ports, { token: "ann" });
  const expected = await edit(local, 30, false);
  goOnline();
  await eventually(() => expect(local.status.error?.detail).toBe("quota"));
  await client.delete("a/large");
  await eventually(() => expect(local.status.pending).toBe(0));
  await sync();
  expect(await contentOf(client)).toEqual(expected);
});

/** @returns the storage of a closed copy that has a batch in flight */
async function interrupted(ports: readonly number[], hasValues: boolean, isApplied: boolean) {
  const storage = memoryStorage();
  let isStored = false;
  const append: DeviceStorage["append"] = (entry) => {
    isStored ||= Buffer.from(entry.bytes).includes("isFirst");
    if (isStored) links[0]?.set({ toServer: isApplied ? "pass" : "drop", toClient: "drop" });
    return storage.append(entry);
  };
  const { local, links, goOnline } = await deviceOf(ports, { storage: { ...storage, append } });
  const expected = await edit(local, 5, hasValues);
  goOnline();
  const client = await clientOf(ports);
  await eventually(async () => {
    expect(isStored).toBe(true);
    expect(await contentOf(client)).toEqual(isApplied ? expected : {});
  });
  await local.close();
  return { storage, client, expected };
}

describe.each([
  { hasValues: true, isApplied: true },
  { hasValues: true, isApplied: false },
  { hasValues: false, isApplied: true },
  { hasValues: false, isApplied: false },
])("a batch in flight (values: $hasValues, applied: $isApplied)", ({ hasValues, isApplied }) => {
  it("counts once after a rollback of the app to c9607f31", async () => {
    const { ports, httpPorts } = await startCluster(1, { admin: { port: 0 } });
    const { storage, client, expected } = await interrupted(ports, hasValues, isApplied);
    const servers = [`ws://${LOOPBACK}:${httpPorts()[0]}`];
    const old = await (await loadRelease()).openLocal({ servers, prefixes: ["a/"], storage });
    onTestFinished(() => old.close());
    expect(await contentOf(old)).toEqual(expected);
    await old.synced();
    expect(await contentOf(client)).toEqual(expected);
    expect(await contentOf(old)).toEqual(expected);
    expect(old.status).toMatchObject({ pending: 0, rejected: 0 });
  });

  it("counts once after the copy is opened again", async () => {
    const { ports } = await startCluster();
    const { storage, client, expected } = await interrupted(ports, hasValues, isApplied);
    const { local, sync } = await deviceOf(ports, { storage });
    expect(local.status.pending).toBe(Object.keys(expected).length);
    await sync();
    expect(await contentOf(client)).toEqual(expected);
    expect(await contentOf(local)).toEqual(expected);
  });
});

it("an open tab goes on after c9607f31 has split a batch, and has left its lead in flight", async () => {
  const { ports, httpPorts } = await startCluster(1, { admin: { port: 0 } });
  const { storage, client, expected } = await interrupted(ports, false, false);
  await client.update("a/{t}n4", "text");
  const { local, sync } = await deviceOf(ports, { storage });
  const link = await TcpLink.open({ host: LOOPBACK, port: httpPorts()[0] as number });
  onTestFinished(() => link.close());
  let isRefused = false;
  let isSplit = false;
  const append: DeviceStorage["append"] = async (entry) => {
    const bytes = Buffer.from(entry.bytes);
    isRefused ||= bytes.includes("wasSent");
    if (isRefused) link.set({ toServer: "drop", toClient: "drop" });
    const outcome = await storage.append(entry);
    isSplit ||= isRefused && bytes.includes("first");
    return outcome;
  };
  const options = { servers: [`ws://${LOOPBACK}:${link.port}`], prefixes: ["a/"] };
  const release = await loadRelease();
  const old = await release.openLocal({ ...options, storage: { ...storage, append } });
  onTestFinished(() => old.close());
  await eventually(() => expect(isSplit).toBe(true));
  link.set("reset");
  await old.close();

  await sync().catch(() => {});
  expect(local.status).toMatchObject({ pending: 0, rejected: 1 });
  expect(await contentOf(client)).toEqual({ ...expected, "a/{t}n4": ["text"] });
});
