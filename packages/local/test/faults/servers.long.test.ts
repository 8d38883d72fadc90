/** Servers that die, are restored or rolled back, or are of another cluster. */
import { decodeHelloReply, encodeHello, FRAME_HEADER_BYTES } from "@vclock/protocol";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { describe, expect, it, onTestFinished } from "vitest";
import type { LocalOptions } from "../../src/index.js";
import { contentOf, type Device, deviceOf, rulesFor } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { accessFileOf, eventually, valuesOf } from "../support/world.js";

/** A device looks for a better server for some timeouts. */
const HASTY = { timeoutMs: 1_000 };

/** The device has a cut with an update that only s1 has, and s1 is dead. */
async function afterDeathOfS1(key: string) {
  const cluster = await startCluster(3);
  const { ports } = cluster;
  await (await clientOf(ports)).update("a/1", "everywhere", { consistency: "all" });
  await cluster.stop(["s2", "s3"]);
  await (await clientOf(ports.slice(0, 1))).update(key, "only at s1", { consistency: "one" });
  const device = await deviceOf(ports, HASTY);
  device.goOnline();
  await eventually(async () => expect(await device.local.get("a/1")).toBe("everywhere"));
  await cluster.stop(["s1"]);
  await cluster.start(["s2", "s3"]);
  return { cluster, client: await clientOf(ports.slice(1)), ...device };
}

it("a device goes on without a dead server that alone has an unrelated update", async () => {
  const { client, local, sync, events } = await afterDeathOfS1("unrelated");
  await local.update("a/1", "up");
  await client.update("a/2", "down");
  await sync();
  expect(await contentOf(local)).toEqual({ "a/1": ["up"], "a/2": ["down"] });
  expect(await contentOf(client)).toEqual(await contentOf(local));
  expect(events).toEqual([]);
});

it("a version that only a dead server has is lost until that server is back", async () => {
  const { cluster, local, sync, events } = await afterDeathOfS1("a/2");
  await local.update("a/3", "up");
  await sync();
  expect(events).toEqual([{ type: "reset", lost: 1 }]);
  expect(await local.lost()).toMatchObject([{ key: "a/2", value: "only at s1" }]);
  await cluster.start(["s1"]);
  await eventually(async () => expect(await local.get("a/2")).toBe("only at s1"));
  expect(await local.lost()).toEqual([]);
});

/** Ann's device has synced some changes that the backup lacks, and is offline. */
async function afterBackup(size: number, options: Partial<LocalOptions> = {}) {
  const accessFile = await accessFileOf({ ann: rulesFor(""), bob: rulesFor("") });
  const cluster = await startCluster(size, { accessFile });
  const device = await deviceOf(cluster.ports, { token: "ann", ...HASTY, ...options });
  const { local } = device;
  const bob = await clientOf(cluster.ports, "bob");
  for (const key of ["a/deleted", "a/edited", "a/kept"]) await local.update(key, "old");
  await device.sync();
  await bob.read("a/kept", { consistency: "all" });
  await cluster.backUp();
  await local.update("a/edited", "new");
  await local.update("a/added", "new");
  await local.delete("a/deleted");
  await (await clientOf(cluster.ports, "bob")).update("a/bob's", "new");
  await device.sync();
  await device.goOffline();
  return { cluster, ...device };
}

const BACKUP = { "a/deleted": ["old"], "a/edited": ["old"], "a/kept": ["old"] };
const RESENT = { ...BACKUP, "a/added": ["new"], "a/edited": ["new"] };

const lostOf = async ({ local }: Pick<Device, "local">): Promise<object> =>
  Object.fromEntries((await local.lost()).map(({ key, value, isOwn }) => [key, [value, isOwn]]));

describe.each([
  { how: "restore", size: 3 },
  { how: "rollBack", size: 1 },
  { how: "rollBack", size: 3 },
] as const)("after $how with $size servers", ({ how, size }) => {
  it("the device keeps what is lost, across a reload, and resends the user's own", async () => {
    const { cluster, storage, ...first } = await afterBackup(size);
    const { writtenAt } = (await first.local.read("a/added")).versions[0] ?? {};
    await cluster[how]();
    await first.sync();
    expect(await contentOf(first.local)).toEqual(BACKUP);
    expect(first.events).toEqual([{ type: "reset", lost: 3 }]);
    await first.local.close();

    const { local, sync } = await deviceOf(cluster.ports, { token: "ann", storage });
    const bobs = { "a/bob's": ["new", false] };
    const own = { "a/added": ["new", true], "a/edited": ["new", true] };
    expect(await lostOf({ local })).toEqual({ ...own, ...bobs });
    await expect(local.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
    expect(await local.resend()).toBe(2);
    await sync();
    const client = await clientOf(cluster.ports, "bob");
    expect(await contentOf(client)).toEqual(RESENT);
    const [resent] = (await client.read("a/added")).versions;
    expect(resent).toMatchObject({ user: "ann" });
    expect(Math.abs(Number(resent?.writtenAt) - Number(writtenAt))).toBeLessThan(30_000);
    expect(await lostOf({ local })).toEqual(bobs);
    await local.discard((await local.lost())[0]?.id ?? 0);
    expect(await local.lost()).toEqual([]);
  });

  it("afterReset resends at once, and keeps what others have written since", async () => {
    const { cluster, local, sync } = await afterBackup(size, { afterReset: "resend" });
    await cluster[how]();
    const client = await clientOf(cluster.ports, "bob");
    await client.update("a/edited", "bob's");
    await local.update("a/offline", "new");
    await sync();
    const content = { ...RESENT, "a/edited": ["bob's", "new"], "a/offline": ["new"] };
    expect(await contentOf(client)).toEqual(content);
    expect(await contentOf(local)).toEqual(content);
  });
});

it("a lost counter replaces those of its parts that the servers still have", async () => {
  const cluster = await startCluster(3);
  const [first, second] = [cluster.ports.slice(0, 1), cluster.ports.slice(1, 2)];
  await (await clientOf(second)).counter("a/n").add(5, { consistency: "all" });
  await cluster.backUp();
  const { local, sync, goOffline } = await deviceOf(first, { ...HASTY, afterReset: "resend" });
  await local.counter("a/n").add(2);
  await sync();
  await goOffline();
  await cluster.restore();
  await sync();
  expect(await contentOf(await clientOf(first))).toEqual({ "a/n": [7] });
});

/** A way to a server on which its hello names no user, like that of an earlier release. */
async function withoutUser(port: number): Promise<number> {
  const link = await TcpLink.open({ host: LOOPBACK, port }, ({ toClient: emit }) => {
    let isFirst = true;
    const push = (chunk: Uint8Array): void => {
      const hello = isFirst ? decodeHelloReply(chunk.subarray(FRAME_HEADER_BYTES)) : undefined;
      isFirst = false;
      emit(hello?.type === "hello" ? encodeHello({ ...hello, user: undefined }) : chunk);
    };
    return { toServer: undefined, toClient: { push, isFull: false, flush() {}, close() {} } };
  });
  onTestFinished(() => link.close());
  return link.port;
}

it("a device knows its user's lost versions even if the servers do not name that user", async () => {
  const accessFile = await accessFileOf({ ann: rulesFor(""), bob: rulesFor("") });
  const cluster = await startCluster(1, { accessFile });
  const bob = await clientOf(cluster.ports, "bob");
  await bob.update("a/kept", "old");
  await cluster.backUp();
  const ports = await Promise.all(cluster.ports.map(withoutUser));
  const { local, sync, goOffline } = await deviceOf(ports, { token: "ann", ...HASTY });
  await local.update("a/ann's", "new");
  await (await clientOf(cluster.ports, "bob")).update("a/bob's", "new");
  await sync();
  await goOffline();
  await cluster.restore();
  await sync();
  expect(await lostOf({ local })).toEqual({ "a/ann's": ["new", true], "a/bob's": ["new", false] });
});

describe("when servers that were rolled back have issued the device's dots again", () => {
  async function afterReuse() {
    const { cluster, ...device } = await afterBackup(1);
    await cluster.rollBack();
    const client = await clientOf(cluster.ports, "bob");
    await client.update("a/added", "never shown");
    for (let at = 0; at < 20; at++) await client.update("unrelated", at);
    return { client, ...device };
  }

  it("synced means that the device and the servers agree", async () => {
    const { client, local, sync } = await afterReuse();
    await sync();
    expect(await contentOf(local)).toEqual(await contentOf(client));
    expect(Object.keys(await lostOf({ local })).sort()).toEqual(["a/added", "a/bob's", "a/edited"]);
  });

  it("an offline edit erases no value that the device never showed", async () => {
    const { client, local, sync } = await afterReuse();
    await local.update("a/added", "mine");
    await sync();
    expect(await valuesOf(client, "a/added")).toEqual(["mine", "never shown"]);
  });

  it("nor does an edit with a context from before", async () => {
    const { client, local, sync } = await afterReuse();
    const { context } = await local.read("a/added");
    await sync();
    await local.update("a/added", "mine", { context });
    await sync();
    expect(await valuesOf(client, "a/added")).toEqual(["mine", "never shown"]);
  });
});

describe("at another cluster with the same name", () => {
  async function visit(options: Partial<LocalOptions> = {}) {
    const [home, other] = [await startCluster(), await startCluster()];
    const stranger = await clientOf(other.ports);
    await stranger.update("a/theirs", 1);
    const device = await deviceOf(home.ports, { timeoutMs: 5_000, ...options });
    const aim = ([port = 0]: readonly number[]): void =>
      device.links[0]?.aim({ host: LOOPBACK, port });
    await device.local.update("a/synced", 1);
    await device.sync();
    await device.goOffline();
    await device.local.update("a/pending", 1);
    aim(other.ports);
    device.goOnline();
    const { local } = device;
    await eventually(() => expect(local.status.error?.detail ?? local.status.online).toBeTruthy());
    expect(await local.get("a/synced")).toBe(1);
    expect(local.status.error?.detail).toBe("other-cluster");
    return { home, stranger, aim, ...device };
  }

  it.each([{}, { afterReset: "resend" }] as const)(
    "a device keeps its copy and its outbox, with %j",
    async (options) => {
      const { home, stranger, aim, local, sync, events } = await visit(options);
      const content = { "a/pending": [1], "a/synced": [1] };
      expect(await contentOf(local)).toEqual(content);
      aim(home.ports);
      await sync();
      expect(await contentOf(await clientOf(home.ports))).toEqual(content);
      expect(await contentOf(stranger)).toEqual({ "a/theirs": [1] });
      expect(events).toEqual([]);
    },
  );

  it("resend moves the copy there", async () => {
    const { stranger, local, sync } = await visit();
    expect(await local.resend()).toBe(1);
    await sync();
    const content = { "a/pending": [1], "a/synced": [1], "a/theirs": [1] };
    expect(await contentOf(stranger)).toEqual(content);
    expect(await contentOf(local)).toEqual(content);
  });
});
