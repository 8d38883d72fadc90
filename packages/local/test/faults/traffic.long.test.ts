/** What a device costs while little happens. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { contentOf, deviceOf, fill, rulesFor } from "../support/device.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { accessFileOf, eventually } from "../support/world.js";

it("an idle device only waits for changes", async () => {
  const accessFile = await accessFileOf({ ann: rulesFor("a/") });
  const { ports } = await startCluster(1, { accessFile });
  const { sync, measure } = await deviceOf(ports, { token: "ann" });
  await sync();
  const { requests, writes } = await measure(() => delay(5_000));
  expect(requests).toBeLessThanOrEqual(2);
  expect(writes).toBeLessThanOrEqual(1);
});

it("a device keeps its connection while the server pauses for some seconds", async () => {
  const { ports } = await startCluster();
  const { local, links, sync, measure } = await deviceOf(ports, { timeoutMs: 60_000 });
  await sync();
  const { connections } = await measure(async () => {
    links[0]?.set("hold");
    await local.update("a/1", 1);
    await delay(4_000);
    await sync();
  });
  expect(connections).toBe(0);
});

describe("after the server has restarted, and forgotten a delete", () => {
  async function afterDelete(key: string) {
    const cluster = await startCluster();
    const client = await clientOf(cluster.ports);
    await fill(client, "a/", 2_500, 2_000);
    await client.update("others/1", 1);
    const device = await deviceOf(cluster.ports);
    await device.sync();
    await device.goOffline();
    await client.delete(key);
    await cluster.restart();
    const { bytesDown, bytesUp, bytesWritten } = await device.measure(device.sync);
    expect(await contentOf(device.local)).toEqual(await contentOf(await clientOf(cluster.ports)));
    return { bytes: bytesDown + bytesUp, bytesWritten };
  }

  it("of another user, 5 MB of unchanged data cost a few KB", async () => {
    const { bytes, bytesWritten } = await afterDelete("others/1");
    expect(bytes).toBeLessThan(10_000);
    expect(bytesWritten).toBeLessThan(10_000);
  });

  it("in the device's prefix, no values are sent again", async () => {
    expect((await afterDelete("a/7")).bytes).toBeLessThan(300_000);
  });
});

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a restart costs little, and is no reset, with values of every kind", async () => {
    const { ports, restart } = await start({ mergeRules: { "a/cart": "union" } });
    const client = await clientOf(ports);
    const { local, events, sync, goOffline, measure } = await deviceOf(ports);
    await fill(client, "a/", 500, 2_000);
    await fill(client, "a/large", 1, 900_000);
    await client.update("a/ttl", 1, { ttlMs: 3_600_000 });
    await client.update("a/expired", 1, { ttlMs: 1 });
    await client.update("others/1", 1);
    for (const key of ["a/conflict", "a/cart"]) {
      await client.update(key, ["theirs"]);
      await local.update(key, ["mine"]);
    }
    for (let round = 0; round < 2; round++) {
      const other = await clientOf(ports);
      await other.counter("a/n").add();
      await local.counter("a/n").add();
      await sync();
      await goOffline();
      await other.delete(round === 0 ? "others/1" : "a/7");
      await restart();
      const { bytesDown } = await measure(sync);
      expect(await contentOf(local)).toEqual(await contentOf(await clientOf(ports)));
      expect(bytesDown).toBeLessThan(200_000);
    }
    expect(await local.counter("a/n").value()).toBe(4);
    expect(events).toEqual([]);
  });

  it("adding a prefix downloads only that prefix", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    await fill(client, "a/", 500, 2_000);
    for (const prefix of ["b/", "c/"]) await fill(client, prefix, 10, 2_000);
    const first = await deviceOf(ports);
    await first.sync();
    await first.local.close();

    const options = { storage: first.storage, prefixes: ["a/", "b/"] };
    const { local, sync, measure } = await deviceOf(ports, options);
    expect((await measure(sync)).bytesDown).toBeLessThan(50_000);
    const followed = await measure(async () => {
      await local.follow("c/");
      await eventually(() => expect(local.prefixes.get("c/")).toBe("current"));
    });
    expect(followed.bytesDown).toBeLessThan(50_000);
    expect(await contentOf(local, "")).toEqual(await contentOf(client, ""));
  });
});
