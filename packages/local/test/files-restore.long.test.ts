/** Files after the servers were restored from a backup. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished, vi } from "vitest";
import { type FileRef, openFiles } from "../src/files.js";
import { chunkKeys, indexKey } from "../src/files/layout.js";
import { type Local, type LocalOptions, memoryStorage } from "../src/index.js";
import { clientOf, startCluster } from "./support/servers.js";
import { accessFileOf, eventually, open } from "./support/world.js";

const RULES = { read: [""], watch: [""], write: [""], list: [""] };

async function start(options: Partial<LocalOptions> = {}) {
  const accessFile = await accessFileOf({ ann: RULES, bob: RULES });
  const cluster = await startCluster(1, { accessFile });
  const servers = `${LOOPBACK}:${cluster.ports[0]}`;
  const device = (token: string, more: Partial<LocalOptions> = {}): Promise<Local> =>
    open({ servers, token, timeoutMs: 1_000, ...more });
  const ann = await device("ann", options);
  await ann.update("a/first", 1);
  await ann.synced();
  await cluster.backUp();
  /** What a device without a cache gets. */
  const fetch = async (file: FileRef): Promise<string> => {
    const local = await device("bob");
    const state = await openFiles(local).get(file);
    await local.close();
    return state.type === "ready" ? state.blob.text() : state.type;
  };
  return { cluster, device, ann, fetch };
}

async function sync(local: Local): Promise<void> {
  await local.synced();
  await openFiles(local).synced();
}

async function save(local: Local, text: string): Promise<FileRef> {
  const file = await openFiles(local).save("a+files/", new Blob([text]));
  await openFiles(local).synced();
  await local.update(`a/${text}`, file);
  await local.synced();
  return file;
}

async function resend(local: Local): Promise<void> {
  await local.synced();
  await local.resend();
  await sync(local);
}

it("uploads the user's own files again on resend, and no others", async () => {
  const { cluster, device, ann, fetch } = await start();
  const own = await save(ann, "own");
  const bobs = await save(await device("bob"), "bobs");
  expect((await openFiles(ann).get(bobs)).type).toBe("ready");
  await cluster.restore();
  await sync(ann);
  expect(await fetch(own)).toBe("missing");
  await resend(ann);
  expect([await fetch(own), await fetch(bobs)]).toEqual(["own", "missing"]);
  expect(openFiles(ann).pending).toEqual([]);
});

it("a file that only the device has is unsaved, even if its record has survived", async () => {
  const { cluster, ann, fetch } = await start();
  const files = openFiles(ann);
  const file = await files.save("a+files/", new Blob(["own"]));
  await sync(ann);
  await cluster.restore();
  await sync(ann);
  expect(files.pending).toMatchObject([{ file, isFailed: true, error: { code: "VC_LOST" } }]);
  expect(ann.status.unsaved).toMatchObject({ waiting: 0, failed: 1 });
  await expect(ann.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
  await files.retry(file);
  await sync(ann);
  expect([await fetch(file), ann.status.unsaved]).toEqual(["own", undefined]);
});

it("does so by itself with afterReset, even if the files are opened only later", async () => {
  const options = { storage: memoryStorage(), afterReset: "resend" } as const;
  const { cluster, device, ann, fetch } = await start(options);
  const file = await save(ann, "own");
  await ann.close();
  await cluster.restore();
  const withoutFiles = await device("ann", options);
  await withoutFiles.synced();
  await withoutFiles.close();
  openFiles(await device("ann", options));
  await eventually(async () => expect(await fetch(file)).toBe("own"));
});

it("skips a file whose content has left the cache", async () => {
  const { cluster, ann, fetch } = await start();
  const files = openFiles(ann, { cacheBytesMax: 1 });
  const file = await save(ann, "own");
  // The end of the next upload trims the cache.
  await save(ann, "next");
  await cluster.restore();
  await resend(ann);
  expect([await fetch(file), files.pending]).toEqual(["missing", []]);
});

it("leaves out the files of a device's previous user", async () => {
  const storage = memoryStorage();
  const { cluster, device, ann, fetch } = await start({ storage });
  const file = await save(ann, "own");
  await ann.close();
  await cluster.restore();
  await resend(await device("bob", { storage }));
  expect(await fetch(file)).toBe("missing");
});

it("does not bring back a file that this device has deleted", async () => {
  const { cluster, ann, fetch } = await start();
  const file = await save(ann, "own");
  await openFiles(ann).delete(file);
  await sync(ann);
  await cluster.restore();
  await resend(ann);
  expect(await fetch(file)).not.toBe("own");
});

it.each(["before", "after"])(
  "does not bring back a file that another device has deleted, if that returns %s the resend",
  async (order) => {
    const { cluster, device, ann, fetch } = await start();
    const storage = memoryStorage();
    const file = await save(ann, "own");
    const bob = await device("bob", { storage });
    await bob.synced();
    await openFiles(bob).delete(file);
    await sync(bob);
    await bob.close();
    await cluster.restore();
    if (order === "after") await resend(ann);
    await sync(await device("bob", { storage }));
    await eventually(async () => expect(await fetch(file)).toBe("deleted"));
    await resend(ann);
    expect(await fetch(file)).toBe("deleted");
  },
);

it("keeps a deleted file that the backup has, even one that was resent earlier", async () => {
  const { cluster, ann, fetch } = await start();
  const resent = await save(ann, "resent");
  await cluster.restore();
  await resend(ann);
  const plain = await save(ann, "plain");
  await cluster.backUp();
  const lost = await save(ann, "lost");
  for (const file of [resent, plain, lost]) await openFiles(ann).delete(file);
  await sync(ann);
  await cluster.restore();
  await resend(ann);
  // The device repeats its deletes in order.
  await eventually(async () => expect(await fetch(lost)).toBe("deleted"));
  expect([await fetch(resent), await fetch(plain)]).toEqual(["resent", "plain"]);
});

it("does not repeat the delete of a file that was recovered while the servers ran", async () => {
  const storage = memoryStorage();
  const { cluster, device, ann, fetch } = await start({ storage });
  const operator = await clientOf(cluster.ports, "bob");
  const [recovered, other] = [await save(ann, "recovered"), await save(ann, "other")];
  const keys = [...chunkKeys(recovered), indexKey(recovered), ...chunkKeys(other)];
  const values = await operator.getMany(keys);
  for (const file of [recovered, other]) await openFiles(ann).delete(file);
  await sync(ann);
  await ann.close();
  for (const [at, key] of keys.entries()) await operator.update(key, values[at]);

  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 120_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  await sync(await device("ann", { storage }));
  // The device repeats its deletes in order.
  await eventually(async () =>
    expect(await operator.getMany(chunkKeys(other))).toEqual([undefined]),
  );
  expect(await fetch(recovered)).toBe("recovered");
});

it("resends by itself if the servers have lost only the file, and not its reference", async () => {
  const { cluster, ann, fetch } = await start({ afterReset: "resend" });
  const file = await openFiles(ann).save("a+files/", new Blob(["own"]));
  await openFiles(ann).synced();
  await ann.synced();
  await cluster.restore();
  await eventually(async () => expect(await fetch(file)).toBe("own"));
});
