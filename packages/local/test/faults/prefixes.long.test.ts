/** A prefix that cannot sync is set aside, and the others go on. */
import { describe, expect, it } from "vitest";
import { contentOf, deviceOf, fill, rulesFor } from "../support/device.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { accessFileOf, all, eventually, writeAccessFile } from "../support/world.js";

const root = rulesFor("");

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a denied prefix stops no other, in either direction", async () => {
    const accessFile = await accessFileOf({ root, ann: rulesFor("a/", "c/") });
    const { ports } = await start({ accessFile });
    const client = await clientOf(ports, "root");
    const options = { token: "ann", prefixes: ["b/", "a/", "c/", "d/"] };
    const { local, goOnline, sync } = await deviceOf(ports, options);
    await client.update("c/1", "down");
    await local.update("a/1", "up");
    goOnline();
    await eventually(async () => expect(await local.get("c/1")).toBe("down"));
    await eventually(async () => expect(await client.get("a/1")).toBe("up"));
    await expect(sync()).rejects.toMatchObject({ detail: "no-permission" });
    expect(Object.fromEntries(local.prefixes)).toEqual({
      "a/": "current",
      "b/": "denied",
      "c/": "current",
      "d/": "denied",
    });
  });

  it("a revoked prefix loses its data, keeps unsent work, and can come back", async () => {
    const accessFile = await accessFileOf({ root, ann: rulesFor("a/", "b/") });
    const { ports } = await start({ accessFile });
    const client = await clientOf(ports, "root");
    await client.update("b/1", "a secret text");
    const device = await deviceOf(ports, { token: "ann", prefixes: ["a/", "b/"] });
    const { local, events, storage } = device;
    await device.sync();
    await device.goOffline();
    await local.update("b/2", "unsent");
    await local.update("a/1", "up");
    await writeAccessFile(accessFile, { root, ann: rulesFor("a/"), bob: {} });
    // A token that a server does not know makes it read the file at once.
    for (const port of ports) await clientOf([port], "bob");
    device.goOnline();
    await eventually(async () => expect(await contentOf(local, "b/")).toEqual({}));
    await eventually(async () => expect(await client.get("a/1")).toBe("up"));
    expect(events).toContainEqual({ type: "revoked", prefix: "b/" });
    expect(await local.rejected()).toMatchObject([{ key: "b/2", value: "unsent" }]);
    expect(Buffer.concat(await storage.read(0)).includes("a secret text")).toBe(false);

    await writeAccessFile(accessFile, { root, ann: rulesFor("a/", "b/"), eve: {} });
    for (const port of ports) await clientOf([port], "eve");
    await device.sync();
    expect(await contentOf(local, "b/")).toEqual({ "b/1": ["a secret text"] });
  });

  it("a device copies 256 prefixes", async () => {
    const { ports } = await start();
    const client = await clientOf(ports);
    const prefixes = Array.from({ length: 256 }, (_, at) => `projects/${at}/`);
    await Promise.all([...prefixes, "projects/x/"].map((each) => client.update(`${each}1`, 1)));
    const { local, sync } = await deviceOf(ports, { prefixes });
    await sync();
    await client.update("projects/255/2", 2);
    await eventually(async () => expect(await all(local.entries())).toHaveLength(257));
  });
});

it("a prefix above 128 MiB is set aside, and not downloaded again", async () => {
  const { ports } = await startCluster(1, { dataDir: null });
  const client = await clientOf(ports);
  await fill(client, "b/", 150, 1_000_000);
  await client.update("a/1", "down");
  const { local, sync, measure } = await deviceOf(ports, { prefixes: ["a/", "b/"] });
  const { bytesDown } = await measure(async () => {
    for (let round = 0; round < 2; round++)
      await expect(sync(150_000)).rejects.toMatchObject({ detail: "device-full" });
  });
  expect(bytesDown).toBeLessThan(150_000_000);
  expect(Object.fromEntries(local.prefixes)).toEqual({ "a/": "current", "b/": "too-large" });
  expect(await contentOf(local, "")).toEqual({ "a/1": ["down"] });
}, 300_000);
