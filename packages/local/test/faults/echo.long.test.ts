/** A device's own values do not come back. @see SPEC.md R-21 */
import { randomBytes } from "node:crypto";
import { describe, expect, it } from "vitest";
import { contentOf, deviceOf } from "../support/device.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";

const THREE = { name: "a cluster of three", start: () => startCluster(3) };

describe.each([...SETUPS, THREE])("in $name", ({ start }) => {
  it.each([
    { count: 1, bytes: 1_000_000, ttlMs: undefined },
    { count: 300, bytes: 1_000, ttlMs: undefined },
    { count: 30, bytes: 10_000, ttlMs: 3_600_000 },
  ])("$count values of $bytes bytes cause little download", async ({ count, bytes, ttlMs }) => {
    const { ports } = await start();
    const { local, sync, measure } = await deviceOf(ports.slice(0, 1));
    await sync();
    const { bytesDown } = await measure(async () => {
      const write = (_: unknown, at: number) =>
        local.update(`a/{tag}${at}`, new Uint8Array(randomBytes(bytes)), { ttlMs });
      await Promise.all(Array.from({ length: count }, write));
      await sync();
    });
    expect(bytesDown).toBeLessThan(0.2 * count * bytes);
    const [own, stored] = [local, await clientOf(ports)].map((each) => each.read("a/{tag}0"));
    const [mine, theirs] = [(await own)?.versions[0], (await stored)?.versions[0]];
    expect(mine?.dot).toEqual(theirs?.dot);
    expect(mine?.writtenAt).toEqual(theirs?.writtenAt);
  });
});

it("the copy is the servers' to the bit, also with conflicts and merged values", async () => {
  const cluster = await startCluster(1, { mergeRules: { "a/cart": "union" } });
  const client = await clientOf(cluster.ports);
  const { local, events, sync, goOffline, measure } = await deviceOf(cluster.ports);
  await sync();
  await goOffline();
  for (const key of ["a/conflict", "a/cart"]) {
    await client.update(key, ["theirs"]);
    await local.update(key, ["mine"]);
  }
  await local.delete("a/absent");
  for (let at = 0; at < 200; at++) await local.update(`a/${at}`, randomBytes(100).toString("hex"));
  expect((await measure(sync)).connections).toBe(1);
  // A new connection gets the last receipt, so make that a short one.
  await local.update("a/last", 1);
  await sync();
  expect(await contentOf(local)).toEqual(await contentOf(client));

  // After a restart, the device compares digests, which cover keys, dots, stamps and values.
  await goOffline();
  await cluster.restart();
  expect((await measure(sync)).bytesDown).toBeLessThan(3_000);
  expect(events).toEqual([]);
});
