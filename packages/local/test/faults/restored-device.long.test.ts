/** A storage that goes back in time: from a backup, or from a tab's memory after an eviction. */
import { partOf } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { type DeviceStorage, memoryStorage } from "../../src/index.js";
import { backupOf, contentOf, deviceOf } from "../support/device.js";
import { clientOf, SETUPS } from "../support/servers.js";

/** A site keeps the last receipt of each part. */
const KEY_OF_EACH_PART = [0, 1, 2, 3].map((part) => {
  let at = 0;
  while (partOf(`a/${at}`, 4) !== part) at++;
  return `a/${at}`;
});

describe.each(SETUPS)("in $name", ({ start }) => {
  it.each([1, 4])("a restored device adds to %d counters, as the original did", async (count) => {
    const { ports } = await start();
    const original = await deviceOf(ports);
    await original.sync();
    const storage = await backupOf(original.storage);
    const keys = KEY_OF_EACH_PART.slice(0, count);
    for (const key of keys) await original.local.counter(key).add();
    await original.sync();
    await original.local.close();

    const { local, sync } = await deviceOf(ports, { storage });
    for (const key of keys) await local.counter(key).add();
    await sync();
    const content = Object.fromEntries(keys.map((key) => [key, [2]]));
    expect(await contentOf(await clientOf(ports))).toEqual(content);
    expect(await contentOf(local)).toEqual(content);
  });

  it("an increment that was pending in the backup counts once", async () => {
    const { ports } = await start();
    const original = await deviceOf(ports);
    await original.local.counter("a/n").add(1);
    const storage = await backupOf(original.storage);
    for (const amount of [10, 100]) {
      await original.local.counter("a/n").add(amount);
      await original.sync();
    }
    await original.local.close();

    const { local, sync } = await deviceOf(ports, { storage });
    await local.counter("a/n").add(1_000);
    await sync();
    expect(await (await clientOf(ports)).counter("a/n").value()).toBe(1_111);
    expect(await local.counter("a/n").value()).toBe(1_111);
  });

  it("an update that was pending in the backup does not come back after its delete", async () => {
    const { ports } = await start();
    const original = await deviceOf(ports);
    for (const key of ["a/deleted", "a/kept"]) await original.local.update(key, 1);
    const storage = await backupOf(original.storage);
    await original.sync();
    await original.local.delete("a/deleted");
    await original.sync();
    await original.local.close();

    const { local, sync } = await deviceOf(ports, { storage });
    await local.update("a/new", 1);
    await sync();
    expect(await contentOf(await clientOf(ports))).toEqual({ "a/kept": [1], "a/new": [1] });
    expect(await local.rejected()).toMatchObject([
      { key: "a/deleted", error: { detail: "maybe-applied" } },
    ]);
  });

  it("an increment counts once if a stale tab stores it again after an eviction", async () => {
    const { ports } = await start();
    let stored = memoryStorage();
    const storage: DeviceStorage = {
      last: () => stored.last(),
      read: (after) => stored.read(after),
      append: (entry) => stored.append(entry),
      close: async () => {},
    };
    const stale = await deviceOf(ports, { storage });
    await stale.local.counter("a/n").add(1);
    const syncing = await deviceOf(ports, { storage });
    await syncing.sync();
    await syncing.local.counter("a/n").add(10);
    await syncing.sync();
    await syncing.goOffline();

    stored = memoryStorage();
    await stale.local.update("a/1", 1);
    await syncing.local.update("a/2", 1);
    for (const tab of [stale, syncing]) await tab.sync();
    const content = { "a/1": [1], "a/2": [1], "a/n": [11] };
    expect(await contentOf(await clientOf(ports))).toEqual(content);
    expect(await contentOf(syncing.local)).toEqual(content);
  });
});
