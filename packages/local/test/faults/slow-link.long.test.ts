/** Links of 50 KB/s with a timeout of 10 s, and with cuts every 10 s, but some times faster. */
import { describe, expect, it } from "vitest";
import { contentOf, type Device, deviceOf, fill } from "../support/device.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

const VALUE_BYTES = 900_000;

async function slowDevice(ports: readonly number[], speed: number, isCut = false): Promise<Device> {
  const device = await deviceOf(ports, { timeoutMs: 10_000 / speed });
  for (const link of device.links) {
    link.limit(50_000 * speed);
    if (isCut) link.disconnectEvery(10_000 / speed);
  }
  return device;
}

describe.each([
  { link: "a slow link", speed: 10, isCut: false },
  { link: "a slow link that keeps breaking", speed: 5, isCut: true },
])("$link", ({ speed, isCut }) => {
  it.each([
    { what: "many values", count: 750, bytes: 2_000 },
    { what: "one large value", count: 1, bytes: VALUE_BYTES },
  ])("carries a first sync of $what, and little of it twice", async ({ count, bytes }) => {
    const { ports } = await startCluster();
    const client = await clientOf(ports);
    await fill(client, "a/", count, bytes);
    const { local, sync, measure } = await slowDevice(ports, speed, isCut);
    const { bytesDown } = await measure(sync);
    expect(await contentOf(local)).toEqual(await contentOf(client));
    expect(bytesDown).toBeLessThan(2.5 * count * bytes);
  });

  it("carries one large value up, and not down again", async () => {
    const { ports } = await startCluster();
    const { local, sync, measure } = await slowDevice(ports, speed, isCut);
    await fill(local, "a/", 1, VALUE_BYTES);
    const { bytesUp, bytesDown } = await measure(sync);
    expect(await contentOf(await clientOf(ports))).toEqual(await contentOf(local));
    expect(bytesUp).toBeLessThan(2.5 * VALUE_BYTES);
    expect(bytesDown).toBeLessThan(VALUE_BYTES / 10);
  });
});

it("equal siblings arrive, although they are too long for one message", async () => {
  const { ports, ...cluster } = await startCluster();
  const client = await clientOf(ports);
  const { context } = await client.read("a/1");
  for (const _ of [1, 2]) await client.update("a/1", "x".repeat(300_000), { context });
  const { events, sync } = await slowDevice(ports, 100);
  await sync();
  // They read as one value. But the comparison at a restarted server would miss one of them.
  await cluster.stop(["s1"]);
  await cluster.start(["s1"]);
  await sync();
  expect(events).toEqual([]);
});

describe.each(SETUPS)("in $name", ({ start }) => {
  it("an edit overtakes a first sync, which reports its progress", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    await fill(client, "a/", 750, 2_000);
    await fill(client, "a/large", 1, VALUE_BYTES);
    const { local, links, goOnline, sync } = await slowDevice(ports, 1);
    await local.update("a/edit", 1);
    goOnline();
    await eventually(async () => expect(await client.get("a/edit")).toBe(1));
    await eventually(() => expect(local.status.progress?.bytes).toBeGreaterThan(0));
    expect(local.prefixes.get("a/")).toBe("loading");
    expect(await contentOf(local)).toEqual({ "a/edit": [1] });
    for (const link of links) link.limit(Infinity);
    await sync();
    expect(await contentOf(local)).toEqual(await contentOf(client));
    expect(local.status.progress).toBeUndefined();
  });
});

it("a first sync continues at another server", async () => {
  const cluster = await startCluster(3);
  const client = await clientOf(cluster.ports);
  await fill(client, "a/", 1_000, 2_000);
  const { local, links, sync, measure } = await slowDevice(cluster.ports, 5);
  const received = (): number => links.reduce((sum, { bytes }) => sum + bytes.toClient, 0);
  const { bytesDown } = await measure(async () => {
    const synced = sync();
    await eventually(() => expect(received()).toBeGreaterThan(1_200_000));
    for (const link of links) {
      if (link.bytes.toClient > 400_000) link.set("reset");
      link.limit(Infinity);
    }
    await synced;
  });
  expect(await contentOf(local)).toEqual(await contentOf(client));
  expect(bytesDown).toBeLessThan(3_000_000);
});
