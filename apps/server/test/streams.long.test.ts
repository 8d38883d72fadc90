/** Streams of changes: their replies, their credit, and all that ends them. */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./support/client.js";
import { ask, encodeText, PATIENT, set, SPACE, start } from "./support/spaces.js";
import { listing, TestStream } from "./support/stream.js";
import { type Host, HOSTS } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const [READER, SECRET] = [`${SPACE}members/app:reader`, `${SPACE}k/secret`];
const DENIED = { type: "errorReply", reason: "not-allowed" };
const update = (key: string, text: string) => ({ key, value: encodeText(text) });

async function fill({ root }: Host, count: number, text = "v"): Promise<void> {
  await Promise.all(Array.from({ length: count }, (_, at) => set(root, `${SPACE}k/${at}`, text)));
}

describe.each(HOSTS)("at a %s", (kind) => {
  it.each([undefined, true])(
    "a listing has the replies of one request after the other (digests: %s)",
    async (wantsDigest) => {
      const { host, socket } = await start(kind);
      await fill(host, 30);
      const stream = new TestStream(await socket("reader"), SPACE, { limit: 8, wantsDigest });
      expect(await stream.end()).toMatchObject({ type: "streamEnd" });
      expect(stream.replies.length).toBeGreaterThan(3);
      const client = await socket("reader");
      let since = VersionVector.empty;
      for (const { changes, digest, next } of stream.replies) {
        const request = listing(SPACE, { limit: 8, wantsDigest, since });
        const plain = (await client.reply(client.post(request))) as ChangesReply;
        expect([changes, digest]).toEqual([plain.changes, plain.digest]);
        since = next;
      }
    },
  );

  it("a stream pauses without credit, and ends on request", async () => {
    const { host, socket } = await start(kind);
    await fill(host, 30);
    const stream = new TestStream(await socket("reader"), SPACE, { limit: 4, window: 1 });
    for (let count = 1; count <= 3; count++) {
      await waitFor("a page", () => stream.replies.length >= count);
      await stream.settle();
      expect([stream.messages.length, host.waiting]).toEqual([count, 0]);
      // The second says more than it can have taken.
      if (count < 3) stream.credit(1, count === 2 ? 1_000 : count);
    }
    stream.credit(0);
    expect(await stream.end()).toMatchObject({ type: "streamEnd" });
    stream.credit();
    await stream.settle();
    expect(stream.messages).toHaveLength(4);
  });

  it("a watch sends each update unasked, and holds nothing after its end", async () => {
    const { host, socket } = await start(kind);
    const stream = await TestStream.watch(await socket("reader"), SPACE);
    for (let at = 0; at < 5; at++) {
      await set(host.root, `${SPACE}k/${at}`, "v");
      await stream.until(`${SPACE}k/${at}`);
    }
    stream.credit(0);
    expect(await stream.end()).toMatchObject({ type: "streamEnd" });
    await waitFor("the end of the request", () => host.waiting === 0, PATIENT.timeout);
  });

  it("a watch ends with a reply without changes when its time is up", async () => {
    const { socket } = await start(kind);
    const stream = await TestStream.watch(await socket("reader"), SPACE, { waitMs: 3_000 });
    expect(await stream.end()).toMatchObject({ type: "streamEnd" });
    expect(stream.replies.at(-1)?.changes).toEqual([]);
  });

  const removals: Record<string, (root: TestClient) => Promise<unknown>> = {
    "after it": async (root) => [await set(root, READER, "none"), await set(root, SECRET, "s")],
    "right behind it": (root) => Promise.all([set(root, READER, "none"), set(root, SECRET, "s")]),
    "with it": (root) =>
      ask(root, { type: "update", ...update(SECRET, "s"), others: [update(READER, "none")] }),
    "after the member's key is deleted": async (root) => [
      await root.delete(READER),
      await set(root, SECRET, "s"),
    ],
  };

  describe.each([SPACE, `${SPACE}k`])("a removed member who follows %s", (prefix) => {
    it.each(Object.entries(removals))("gets nothing that is written %s", async (_, remove) => {
      const { host, socket } = await start(kind);
      await fill(host, 12);
      const watches = [];
      // The watch of the removed member is answered before and after one that shares its replies.
      for (const user of ["reader", "writer", "reader"])
        watches.push(await TestStream.watch(await socket(user), prefix));
      const [first, staying, last] = watches as [TestStream, TestStream, TestStream];
      await set(host.root, `${SPACE}k/before`, "v");
      for (const watch of watches) await watch.until(`${SPACE}k/before`);
      const paused = await TestStream.watch(await socket("reader"), prefix, { window: 1 });
      const paging = { waitMs: 0, limit: 4, window: 1 };
      const pages = await TestStream.watch(await socket("reader"), prefix, paging);

      await remove(host.root);
      await staying.until(SECRET);
      for (const stream of [first, last, paused, pages]) {
        stream.credit();
        expect(await stream.end()).toMatchObject(DENIED);
        expect(stream.keys).not.toContain(SECRET);
      }
    });
  });

  it("a member whose role has expired gets nothing more", async () => {
    const { host, socket } = await start(kind);
    await set(host.root, READER, "reader", { ttlMs: 4_000 });
    const stream = await TestStream.watch(await socket("reader"), SPACE);
    await waitFor("the expiry", async () => (await host.root.texts(READER)).length === 0, 30_000);
    await set(host.root, SECRET, "s");
    expect(await stream.end()).toMatchObject(DENIED);
    expect(stream.keys).not.toContain(SECRET);
  });
});

describe.each([
  ["waits", 1 << 20],
  ["has no credit", 1],
])("a stream that %s", (_, window) => {
  it("ends when its user is banned", async () => {
    const { host, socket } = await start("server");
    const stream = await TestStream.watch(await socket("reader"), SPACE, { window });
    await host.ban("app:reader");
    expect(await stream.end()).toMatchObject({ type: "errorReply", code: "stopped" });
  });

  it("ends when its token expires", async () => {
    const { host, issuer } = await start("server");
    const token = issuer.token("reader", { exp: Date.now() / 1_000 + 6 });
    const client = await TestClient.withToken(host.server.port, token);
    const stream = await TestStream.watch(client, SPACE, { window });
    expect(await stream.end()).toMatchObject({ type: "errorReply", code: "stopped" });
  });

  it("ends at its position when its user's permissions change, or is denied", async () => {
    const { host } = await start("server");
    await host.setUsers({ ann: { watch: ["a/", "b/"] } });
    const streams = [];
    for (const prefix of ["a/", "b/"]) {
      await set(host.root, `${prefix}1`, "v");
      const { socket } = await host.as("ann", "socket");
      streams.push(await TestStream.watch(socket as TestClient, prefix, { window }));
    }
    const [kept, lost] = streams as [TestStream, TestStream];
    await host.setUsers({ ann: { watch: ["a/"] } });
    expect(await lost.end()).toMatchObject(DENIED);
    expect(await kept.end()).toMatchObject({ type: "streamEnd" });
    expect(kept.replies[1]).toMatchObject({ changes: [], next: kept.replies[0]?.next });
  });

  it("ends when the server stops", async () => {
    const { host, socket } = await start("server");
    const stream = await TestStream.watch(await socket("reader"), SPACE, { window });
    await host.server.stop();
    expect(await stream.end()).toMatchObject({ code: "stopped", applied: "no" });
  });
});

it("each page counts for the user's rate", async () => {
  const { host, socket } = await start("server", {}, { requestsPerSecond: 10 });
  await fill(host, 30);
  const client = await socket("reader");
  const beganMs = performance.now();
  const stream = new TestStream(client, SPACE, { limit: 1 });
  expect(await stream.end()).toMatchObject({ type: "streamEnd" });
  expect(stream.replies.length).toBeGreaterThan(30);
  expect(performance.now() - beganMs).toBeGreaterThan(2_000);
});

it("a watch takes half of the user's rate at most, and then has several updates in a reply", async () => {
  const { host, socket } = await start("server", {}, { requestsPerSecond: 2 });
  const beganMs = performance.now();
  const stream = await TestStream.watch(await socket("reader"), SPACE);
  for (let at = 0; at < 20; at++) await set(host.root, `${SPACE}k/${at}`, "v");
  await stream.until(`${SPACE}k/19`);
  expect(stream.replies.length).toBeLessThanOrEqual(2 + (performance.now() - beganMs) / 1_000);
});

it("a device that gives much credit and reads nothing gets only what its socket takes", async () => {
  const { host, socket } = await start("server", { limits: { clientBufferBytesMax: 4 << 20 } });
  await fill(host, 60, "v".repeat(500_000));
  const client = await socket("reader");
  client.raw.socket.pause();
  const stream = new TestStream(client, SPACE, { limit: 1 });
  for (let step = 0; step < 200; step++) await set(host.root, "other", "v");
  client.raw.socket.resume();
  expect(await stream.end()).toMatchObject({ type: "streamEnd" });
  expect(stream.keys).toContain(`${SPACE}k/59`);
});

it("streams that get no credit end, even if they fill their connection", async () => {
  const limits = { requestMsMax: 2_000, requestsPerClientMax: 2 };
  const { host, socket } = await start("server", { limits });
  await fill(host, 3);
  const client = await socket("reader");
  const stream = new TestStream(client, SPACE, { limit: 1, window: 1 });
  client.post(listing(SPACE, { limit: 1, window: 1 }));
  // The server reads this only when a stream has ended.
  await stream.settle();
  expect(await stream.end()).toMatchObject({ type: "streamEnd" });
  expect(stream.replies).toHaveLength(1);
});
