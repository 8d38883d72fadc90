/** A device's changes come as streams. @see SPEC.md D-15, R-24 */
import { describe, expect, it } from "vitest";
import { contentOf, deviceOf, fill } from "../support/device.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a device does not ask again after each change", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    const { local, sync, measure } = await deviceOf(ports);
    await sync();
    const { requests } = await measure(async () => {
      for (let count = 1; count <= 30; count++) {
        await client.update("a/1", count);
        await eventually(async () => expect(await local.get("a/1")).toBe(count));
      }
    });
    expect(requests).toBeLessThan(10);
  });
});

it("a device whose storage is slow takes more updates than its window has", async () => {
  const { ports } = await startCluster();
  const client = await clientOf(ports);
  const { local, storage, sync, measure } = await deviceOf(ports);
  await sync();
  const { connections } = await measure(async () => {
    const { append } = storage;
    let free = (): void => {};
    const isFree = new Promise<void>((resolve) => (free = resolve));
    storage.append = (entry) => isFree.then(() => append.call(storage, entry));
    for (let at = 0; at < 400; at++) await client.update(`a/${at}`, at);
    free();
    await eventually(async () => expect(await local.get("a/399")).toBe(399));
  });
  expect(connections).toBe(0);
  expect(await contentOf(local)).toEqual(await contentOf(client));
});

it("on a slow link, few bytes of pages are ahead of the reply to a push", async () => {
  const { ports } = await startCluster();
  const client = await clientOf(ports);
  await fill(client, "a/", 1_000, 2_000);
  const { local, links, goOnline } = await deviceOf(ports);
  const arrived = (): number => local.status.progress?.bytes ?? 0;
  for (const link of links) link.limit(50_000);
  goOnline();
  await eventually(() => expect(arrived()).toBeGreaterThan(200_000));
  const before = arrived();
  // The second push leaves when the reply to the first has arrived.
  for (const key of ["a/first", "a/second"]) {
    await local.update(key, 1);
    await eventually(async () => expect(await client.get(key)).toBe(1));
  }
  expect(arrived() - before).toBeLessThan(400_000);
});
