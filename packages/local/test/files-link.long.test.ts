/** What files have in flight. The tests hold back one direction of the link, and count. */
import { randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { type FileRef, type Files, openFiles } from "../src/files.js";
import { foundationOf, getChannel } from "../src/foundation/index.js";
import { accessFileOf, eventually, startWorld } from "./support/world.js";

const CHUNK = 256 * 1024;
const FILES = "a+files/";
const PICTURE = 20_000;
const HOLD_REPLIES = { toServer: "pass", toClient: "hold" } as const;

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)]);

function savePictures(files: Files, count: number): Promise<FileRef[]> {
  return Promise.all(Array.from({ length: count }, () => files.save(FILES, blobOf(PICTURE))));
}

async function deviceOf(world: Awaited<ReturnType<typeof startWorld>>, token?: string) {
  const device = await world.device(token === undefined ? {} : { token });
  return { ...device, files: openFiles(device.local) };
}

/** Counts the requests of a device that wait for their replies. */
function watchRequests({ local }: Awaited<ReturnType<typeof deviceOf>>) {
  const channel = getChannel(foundationOf(local));
  const request = channel.request.bind(channel);
  const counts = { all: 0, open: 0, openMax: 0 };
  channel.request = (...args) => {
    counts.all++;
    counts.openMax = Math.max(counts.openMax, ++counts.open);
    return request(...args).finally(() => counts.open--);
  };
  return counts;
}

it("30 pictures travel together, in their order, within the limits of deploy/", async () => {
  const ann = { read: [""], watch: [""], write: [""], requestsPerSecond: 50 };
  const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
  const [writer, reader] = [await deviceOf(world, "ann"), await deviceOf(world, "ann")];
  const [up, down] = [watchRequests(writer), watchRequests(reader)];
  await writer.sync();
  writer.link.set(HOLD_REPLIES);
  const refs = await savePictures(writer.files, 30);
  expect(writer.files.pending.map(({ file }) => file)).toEqual(refs);
  await eventually(() => expect(up.open).toBe(30));
  writer.link.set("pass");
  await writer.files.synced();
  const states = await Promise.all(refs.map((ref) => reader.files.get(ref)));
  expect(states.filter(({ type }) => type !== "ready")).toEqual([]);
  expect([up.all, down.all, down.openMax]).toEqual([3 * 30, 2 * 30, 30]);
});

it("a large upload has several chunks in flight, but not all", async () => {
  const { files, link } = await deviceOf(await startWorld());
  link.delay(100);
  link.disconnect();
  let sentBytes = 0;
  const stop = files.onPending(([job]) => {
    sentBytes = job?.sentBytes ?? 0;
    if (sentBytes >= 10 * CHUNK) link.set(HOLD_REPLIES);
  });
  await files.save(FILES, blobOf(40 * CHUNK));
  const aheadBytes = (): number => link.bytes.toServer - sentBytes;
  await eventually(() => expect(sentBytes >= 10 * CHUNK && aheadBytes() > 1.5 * CHUNK).toBe(true));
  expect(aheadBytes()).toBeLessThan(6 * CHUNK);
  stop();
  link.set("pass");
  await files.synced();
  expect(link.bytes.toServer).toBeLessThan(41 * CHUNK);
});

it("a picture and an edit pass a large file, in both directions", async () => {
  const world = await startWorld();
  const [ann, bob] = [await deviceOf(world), await deviceOf(world)];
  for (const { link } of [ann, bob]) link.limit(2 * CHUNK);
  const large = await ann.files.save(FILES, blobOf(40 * CHUNK));
  await eventually(() => expect(ann.files.pending[0]?.sentBytes).toBeGreaterThan(0));
  const picture = await ann.files.save(FILES, blobOf(PICTURE));
  await ann.local.update("a/photo", picture);
  await ann.local.synced();
  await eventually(() => expect(ann.files.pending).toMatchObject([{ file: large }]));
  ann.link.limit(Infinity);
  await ann.files.synced();

  const got = bob.files.get(large);
  await eventually(() => expect(bob.link.bytes.toClient).toBeGreaterThan(2 * CHUNK));
  const before = bob.link.bytes.toClient;
  expect((await bob.files.get(picture)).type).toBe("ready");
  expect(bob.link.bytes.toClient - before).toBeLessThan(7 * CHUNK);
  bob.link.limit(Infinity);
  expect((await got).type).toBe("ready");
});

it("many files cross a link that keeps breaking, and little of them twice", async () => {
  const world = await startWorld();
  const [ann, bob] = [await deviceOf(world), await deviceOf(world)];
  for (const { link } of [ann, bob]) {
    link.limit(CHUNK);
    link.disconnectEvery(1_000);
  }
  const refs = [
    await ann.files.save(FILES, blobOf(3 * CHUNK)),
    ...(await savePictures(ann.files, 10)),
  ];
  await ann.files.synced();
  const untilReady = (ref: FileRef): Promise<void> =>
    new Promise((resolve) => bob.files.watch(ref, ({ type }) => type === "ready" && resolve()));
  await Promise.all(refs.map(untilReady));
  const bytes = 3 * CHUNK + 10 * PICTURE;
  expect(Math.max(ann.link.bytes.toServer, bob.link.bytes.toClient)).toBeLessThan(2.5 * bytes);
}, 120_000);
