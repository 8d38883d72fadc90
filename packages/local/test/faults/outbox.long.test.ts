/** Changes that are too large, and outboxes that are long. */
import { requestFrameBytesMax } from "@vclock/protocol";
import { natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it } from "vitest";
import { deviceOf, fill, rulesFor } from "../support/device.js";
import { clientOf, startCluster, startSite } from "../support/servers.js";
import { accessFileOf, all, eventually } from "../support/world.js";

const notes = (count: number, bytes: number): [string, string][] =>
  Array.from({ length: count }, (_, at) => [`a/${at}`, "x".repeat(bytes)]);

it("refuses an updateMany that no request can carry, and sends later changes", async () => {
  const { ports } = await startCluster();
  const { local, sync } = await deviceOf(ports);
  await expect(local.updateMany(notes(900, 2_048))).rejects.toMatchObject({ code: "VC_TOO_LARGE" });
  await local.update("a/later", 1);
  await sync();
  expect(await all((await clientOf(ports)).entries("a/"))).toMatchObject([{ key: "a/later" }]);
  expect(await all(local.entries())).toMatchObject([{ key: "a/later" }]);
});

it("rejects a group that only its contexts make too large, and sends later changes", async () => {
  const { ports } = await startCluster();
  const { local, sync } = await deviceOf(ports);
  await local.update("a/earlier", 1);
  await sync();
  await local.updateMany(notes(900, Math.floor(requestFrameBytesMax() / 900) - 20));
  await local.update("a/later", 1);
  await sync();
  const rejected = await local.rejected();
  expect(rejected).toHaveLength(900);
  expect(rejected[0]).toMatchObject({ error: { code: "VC_TOO_LARGE" } });
  expect(await all((await clientOf(ports)).entries("a/"))).toHaveLength(2);
});

it.skipIf(natsVersion === undefined)(
  `a long outbox reaches a site in few requests${skipped}`,
  async () => {
    const { ports } = await startSite();
    const { local, sync, measure } = await deviceOf(ports);
    await fill(local, "a/", 3_000, 10);
    const { requests, writes } = await measure(sync);
    expect(requests).toBeLessThan(300);
    expect(writes).toBeLessThan(300);
    expect(await all((await clientOf(ports)).entries("a/"))).toHaveLength(3_000);
  },
);

it("each offline increment costs the same, however many wait", async () => {
  const { ports } = await startCluster();
  const costOf = async (prefix: string, count: number) => {
    const { local, sync, measure } = await deviceOf(ports, { prefixes: [prefix] });
    await Promise.all(Array.from({ length: count }, (_, at) => local.counter(prefix + at).add()));
    const { requests, writes, bytesWritten } = await measure(sync);
    expect(await all((await clientOf(ports)).entries(prefix))).toHaveLength(count);
    return { requests: requests / count, writes: writes / count, bytes: bytesWritten / count };
  };
  const [few, many] = [await costOf("a/", 100), await costOf("b/", 400)];
  expect(many.bytes).toBeLessThan(3 * few.bytes);
  expect(many.requests).toBeLessThan(2.2);
  expect(many.writes).toBeLessThan(1.6);
});

it("a device that drains its outbox leaves some of the rate limit to the user's others", async () => {
  const ann = { ...rulesFor("a/", "b/"), requestsPerSecond: 100 };
  const { ports } = await startCluster(1, { accessFile: await accessFileOf({ ann }) });
  const busy = await deviceOf(ports, { token: "ann" });
  const other = await deviceOf(ports, { token: "ann", prefixes: ["b/"], timeoutMs: 2_000 });
  await other.sync();
  const codes = new Set<string | undefined>();
  other.local.onEvent(() => codes.add(other.local.status.error?.code));
  await fill(busy.local, "a/", 4_000, 10);
  busy.goOnline();
  await eventually(() => expect(busy.local.status.pending).toBeLessThan(4_000));
  for (let round = 0; round < 3; round++) {
    await other.local.update("b/1", round);
    await other.sync();
  }
  await busy.sync();
  expect(codes).not.toContain("VC_OVERLOADED");
}, 180_000);
