/** A device whose stored bytes have changed (SPEC.md D-17). */
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, it } from "vitest";
import {
  type DeviceStorage,
  type Local,
  type LocalEvent,
  memoryStorage,
  openLocal,
} from "../src/index.js";
import { openFiles } from "../src/files.js";
import type { FilesInMemory, OwnStorage } from "../src/storage/storage.js";
import { damagedCopy, flip, garble } from "./support/damage.js";
import { loadRelease } from "./support/release.js";
import { clientOf, startCluster } from "./support/servers.js";
import { all, open, startWorld, valuesOf } from "./support/world.js";

const SYNCED = { "a/bill": ["pay 1500"], "a/name": ["Ann"], "a/rent": ["pay 700"] };
const PENDING = { "a/1": ["first edit"], "a/2": ["second edit"], "a/3": ["third edit"] };
const EVERYTHING = { ...SYNCED, ...PENDING };
/** The loops try every byte in a full run, and otherwise every third. */
const STEP = process.env["FULL"] === undefined ? 11 : 1;
const prefixes = ["a/"];

async function contentOf(store: Pick<Local, "entries">): Promise<Record<string, unknown>> {
  const entries = await all(store.entries("a/"));
  return Object.fromEntries(
    entries.map(({ key, versions }) => [
      key,
      versions.map((each) => "value" in each && each.value),
    ]),
  );
}

async function eventsOf(local: Local): Promise<LocalEvent[]> {
  const events: LocalEvent[] = [];
  local.onEvent((event) => event.type === "status" || events.push(event));
  await local.rejected();
  return events;
}

/** A storage whose first entry has a page and two edits, and whose second has one more edit. */
async function prepare(openCopy = openLocal, pending: Record<string, string[]> = PENDING) {
  const [port = 0] = await freePorts(1);
  const cluster = await startCluster(1, { admin: { port } });
  const client = await clientOf(cluster.ports);
  await client.update("b/1", 1);
  for (const [key, [value = ""]] of Object.entries(SYNCED).toReversed())
    await client.update(key, value);
  const servers = `ws://${LOOPBACK}:${port}`;
  const storage = memoryStorage();
  const online = await openCopy({ storage, prefixes, servers });
  await online.follow("b/");
  await online.synced();
  await online.close();
  const local = await openCopy({ storage, prefixes });
  const edits = Object.entries(pending);
  for (const [key, [value = ""]] of edits.slice(0, 2)) await local.update(key, value);
  // This replaces all entries by one.
  await local.unfollow("b/");
  for (const [key, [value = ""]] of edits.slice(2)) await local.update(key, value);
  await local.close();
  const bytes = Buffer.concat(await storage.read(0));
  const events: string[] = [];
  const sync = async (copy: DeviceStorage): Promise<Local> => {
    const synced = await open({ storage: copy, servers, afterReset: "resend" });
    synced.onEvent(({ type }) => events.push(type));
    await synced.synced({ signal: AbortSignal.timeout(20_000) });
    return synced;
  };
  return { cluster, client, storage, bytes, events, sync };
}

const garbled = (storage: DeviceStorage, text: string): Promise<DeviceStorage> =>
  damagedCopy(storage, (bytes) => garble(bytes, bytes.lastIndexOf(text)));

describe("with checksums", { timeout: 120_000 }, () => {
  it("a flipped bit in any byte changes nothing", async () => {
    const { storage, bytes } = await prepare();
    for (let at = 0; at < bytes.length; at += STEP) {
      const copy = await damagedCopy(storage, (own) => flip(own, at, at % 8));
      const local = await openLocal({ storage: copy, prefixes });
      expect(await contentOf(local), `byte ${at}`).toEqual(EVERYTHING);
      expect([local.prefixes.get("a/"), await eventsOf(local)]).toEqual(["current", []]);
      await local.destroy({ force: true });
    }
  });

  it("the next write stores the corrected bit", async () => {
    const { storage, bytes } = await prepare();
    const copy = await damagedCopy(storage, (own) => flip(own, bytes.indexOf("pay 1500") + 4, 3));
    await (await open({ storage: copy })).update("a/4", 4);
    expect(Buffer.concat(await copy.read(0)).includes("pay 1500")).toBe(true);
  });

  it("a garbled byte anywhere shows no wrong value, and takes at most one edit", async () => {
    const { storage, bytes } = await prepare();
    for (let at = 0; at < bytes.length; at += STEP) {
      const copy = await damagedCopy(storage, (own) => garble(own, at));
      const local = await openLocal({ storage: copy, prefixes });
      const content = await contentOf(local);
      expect(EVERYTHING, `byte ${at}`).toMatchObject(content);
      expect(local.status.pending, `byte ${at}`).toBeGreaterThanOrEqual(2);
      const told = { type: "damaged", mayHaveLostChanges: local.status.pending < 3 };
      const isWhole = Object.keys(content).length === 6;
      expect(isWhole ? [told] : await eventsOf(local), `byte ${at}`).toEqual([told]);
      await local.unfollow("a/");
      await local.destroy({ force: true });
    }
  });

  it("a bad page is fetched again, and an edit does not replace what was in it", async () => {
    const { storage, client, sync } = await prepare();
    const copy = await garbled(storage, "pay 1500");
    const local = await open({ storage: copy });
    expect([local.prefixes.get("a/"), local.status.syncedAt]).toEqual(["loading", undefined]);
    await local.update("a/bill", "blind");
    await local.close();
    const synced = await sync(copy);
    expect(await valuesOf(client, "a/bill")).toEqual(["blind", "pay 1500"]);
    expect(await contentOf(synced)).toEqual({ ...EVERYTHING, "a/bill": ["pay 1500", "blind"] });
  });

  it("a damaged edit is not sent, and the others are", async () => {
    const { storage, client, sync } = await prepare();
    await sync(await garbled(storage, "second edit"));
    expect(await contentOf(client)).toEqual({ ...EVERYTHING, "a/2": undefined });
  });

  it("a storage that is damaged and full still opens and syncs", async () => {
    const { storage, client, sync } = await prepare();
    const append = () => Promise.reject(new DOMException("no room", "QuotaExceededError"));
    const local = await sync({ ...(await garbled(storage, "pay 1500")), append });
    expect([await contentOf(local), await contentOf(client)]).toEqual([EVERYTHING, EVERYTHING]);
  });

  it("damage to an edit that was sent since loses nothing", async () => {
    const { storage, bytes, sync } = await prepare();
    await (await sync(storage)).close();
    const copy = await damagedCopy(storage, (own) => garble(own, bytes.indexOf("third edit")));
    const local = await open({ storage: copy });
    expect([await contentOf(local), await eventsOf(local)]).toEqual([EVERYTHING, []]);
  });

  it("what followed the lost removal of a member is not sent", async () => {
    const space = "a/{app:ann/0123456789abcdef}/";
    const storage = memoryStorage();
    const before = await open({ storage });
    await before.delete(`${space}members/app:bob`);
    await before.update(`${space}secret`, 1);
    await before.update("a/other", 1);
    const local = await open({ storage: await garbled(storage, "app:bob") });
    expect(await contentOf(local)).toEqual({ "a/other": [1] });
    expect(await local.rejected()).toMatchObject([{ key: `${space}secret` }]);
  });

  it("a cached file is fetched again, and a queued one is not sent", async () => {
    const storage: OwnStorage = memoryStorage();
    const world = await startWorld();
    const online = (await world.device({ storage })).local;
    const cached = await openFiles(online).save("a+files/", new Blob(["pay 1500"]));
    await openFiles(online).synced();
    await online.close();
    const offline = await open({ storage });
    const queued = await openFiles(offline).save("a+files/", new Blob(["pay 1500"]));
    await offline.close();
    for (const file of (storage.files as FilesInMemory).values())
      Object.assign(file, { blob: new Blob(["pay 9500"]) });
    const files = openFiles((await world.device({ storage })).local);
    const state = await files.get(cached);
    expect(state.type === "ready" && (await state.blob.text())).toBe("pay 1500");
    await files.synced();
    expect(files.pending).toMatchObject([{ file: queued, isFailed: true }]);
    expect(await all((await world.client()).entries(queued.key))).toEqual([]);
  });

  it("the rest of an atomic group is rejected", async () => {
    const storage = memoryStorage();
    const before = await open({ storage });
    await before.updateMany(Array.from({ length: 100 }, (_, at) => [`a/${at}`, `value ${at}`]));
    await before.update("a/other", 1);
    const local = await open({ storage: await garbled(storage, "value 99") });
    expect(await contentOf(local)).toEqual({ "a/other": [1] });
    expect((await local.rejected())[0]?.error.detail).toBe("damaged");
  });
});

describe("as release c9607f31 has stored it", { timeout: 120_000 }, () => {
  it.each([
    ["value", "1500", "runs on"],
    ["value", "1500", "has restarted"],
    ["key", 'ame"', "has restarted"],
  ])("a wrong %s (%s) is fixed and never sent, if the server %s", async (_, text, server) => {
    const { storage, bytes, cluster, client, events, sync } = await prepare(
      (await loadRelease()).openLocal,
    );
    const copy = await damagedCopy(storage, (own) =>
      flip(own, bytes.indexOf(text, bytes.indexOf("a/bill")), 3),
    );
    // An offline edit stores checksums, which must not make the device trust the page.
    const offline = await open({ storage: copy });
    await offline.update("a/1", "first edit");
    await offline.close();
    if (server === "has restarted") await cluster.restart();
    const local = await sync(copy);
    expect([await contentOf(local), await contentOf(client)]).toEqual([EVERYTHING, EVERYTHING]);
    expect(events).not.toContain("reset");
  });

  it("a flipped bit in any byte of the pages is repaired", async () => {
    const { storage, bytes, sync } = await prepare((await loadRelease()).openLocal, {});
    for (let at = bytes.indexOf("pages"); at < bytes.length; at += STEP) {
      const local = await sync(await damagedCopy(storage, (own) => flip(own, at, at % 8)));
      expect(await contentOf(local), `byte ${at}`).toEqual(SYNCED);
      await local.destroy();
    }
  });

  it("destroy works after any flipped bit, and one in the pages takes no edit", async () => {
    const { storage, bytes } = await prepare((await loadRelease()).openLocal);
    const [first = bytes] = await storage.read(0);
    for (let at = 0; at < bytes.length; at += STEP) {
      // A higher number is a later format.
      if (bytes.subarray(0, at).toString("latin1").endsWith("format")) continue;
      const copy = await damagedCopy(storage, (own) => flip(own, at, at % 8));
      const local = await openLocal({ storage: copy, prefixes });
      const isInPages = at > bytes.indexOf("pages") + 4 && at < first.length;
      expect(local.status.pending, `byte ${at}`).toBeGreaterThanOrEqual(isInPages ? 3 : 0);
      await local.destroy({ force: true });
    }
  });

  it("a rollback of the servers is still noticed", async () => {
    const release = await loadRelease();
    const { storage, cluster, client, sync } = await prepare(release.openLocal, {});
    await cluster.backUp();
    await client.update("a/late", "only here");
    const local = await sync(storage);
    await local.close();
    const old = await release.openLocal({ storage, prefixes });
    await old.follow("c/");
    await old.close();
    await cluster.rollBack();
    await client.update("a/other", "same dot");
    await sync(storage);
    expect(await client.get("a/late")).toBe("only here");
  });
});
