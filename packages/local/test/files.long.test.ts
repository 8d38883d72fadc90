/** Files, with real servers and links that the test controls. */
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { signJwt } from "@vclock/toolkit/jwt";
import { describe, expect, it, onTestFinished } from "vitest";
import { type FileRef, type Files, type FileState, openFiles } from "../src/files.js";
import { type LocalOptions, memoryStorage } from "../src/index.js";
import { diskStorage } from "../src/node.js";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { type Filter, TcpLink } from "@vclock/toolkit/tcp-link";
import { SETUPS } from "./support/servers.js";
import {
  accessFileOf,
  all,
  eventually,
  open,
  startWorld,
  temporaryFolder,
  writeAccessFile,
} from "./support/world.js";

const CHUNK = 256 * 1024;
const FILES = "a+files/";
const EVERYTHING = { read: [""], watch: [""], write: [""], list: [""] };

type World = Awaited<ReturnType<typeof startWorld>>;

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)], { type: "image/jpeg" });

async function deviceOf(world: World, options: Partial<LocalOptions> = {}, online = true) {
  const device = await world.device(options, { online });
  return { ...device, files: openFiles(device.local) };
}

async function expectContent(files: Files, file: FileRef, blob: Blob): Promise<void> {
  const state = await files.get(file);
  if (state.type !== "ready") throw new Error(JSON.stringify(state));
  expect(state.blob.type).toBe(blob.type);
  expect(Buffer.from(await state.blob.arrayBuffer()).equals(await bytesOf(blob))).toBe(true);
}

function untilReady(files: Files, file: FileRef): Promise<void> {
  return new Promise((resolve) => files.watch(file, ({ type }) => type === "ready" && resolve()));
}

async function bytesOf(blob: Blob): Promise<Buffer> {
  return Buffer.from(await blob.arrayBuffer());
}

/** The last part of each key of files that the servers have. */
async function storedAt(world: World, token?: string): Promise<string[]> {
  const keys = await all((await world.client(token)).keys(""));
  expect(keys.filter(({ siblings }) => siblings > 1)).toEqual([]);
  return keys.flatMap(({ key }) => (key.includes("+files/") ? key.split("/").slice(-1) : []));
}

async function countOnDisk(folder: string): Promise<number> {
  return (await readdir(join(folder, "files")).catch(() => [])).length / 2;
}

/** Leaves a device offline, with a part of a file uploaded. */
async function halfUpload({ files, link }: Awaited<ReturnType<typeof deviceOf>>, blob: Blob) {
  link.limit(4 * CHUNK);
  const stop = files.onPending(([job]) => {
    if ((job?.sentBytes ?? 0) < 2 * CHUNK) return;
    link.set("reset");
    link.disconnect();
  });
  const file = await files.save(FILES, blob);
  await eventually(() => expect(files.pending[0]?.error).toBeDefined());
  stop();
  link.limit(Infinity);
  return file;
}

/** Delays all that it carries. */
function late(ms: number, emit: (bytes: Uint8Array) => void): Filter {
  const timers: NodeJS.Timeout[] = [];
  return {
    isFull: false,
    push: (chunk) => void timers.push(setTimeout(emit, ms, chunk)),
    flush: () => {},
    close: () => timers.forEach(clearTimeout),
  };
}

/** A server whose end users can make spaces. */
async function startSpaces() {
  const folder = await temporaryFolder();
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  await writeFile(join(folder, "key.pem"), publicKey.export({ type: "spki", format: "pem" }));
  const app = { issuer: "id", audience: "app", keyFile: "key.pem", spaces: "spaces/" };
  const accessFile = join(folder, "access.json");
  await writeFile(accessFile, JSON.stringify({ users: {}, issuers: { app } }));
  const tokenOf = (sub: string): string => signJwt(privateKey, { iss: "id", aud: "app", sub });
  return { world: await startWorld({ accessFile }), tokenOf };
}

describe("files", { timeout: 120_000 }, () => {
  it.each(SETUPS)("are uploaded, downloaded and deleted in $name", async ({ start }) => {
    const servers = (await start()).ports.map((port) => `${LOOPBACK}:${port}`);
    const [ann, bob] = [openFiles(await open({ servers })), openFiles(await open({ servers }))];
    for (const bytes of [0, 1, CHUNK, 3 * CHUNK + 1]) {
      const blob = blobOf(bytes);
      const file = await ann.save(FILES, blob);
      await ann.synced();
      await expectContent(bob, file, blob);
      await bob.delete(file);
      await bob.synced();
      expect([await bob.get(file), bob.pending]).toEqual([{ type: "deleted" }, []]);
    }
  });

  it("are saved offline, are missing elsewhere until they arrive, and may have 25 MiB", async () => {
    const world = await startWorld();
    const [ann, bob] = [await deviceOf(world, {}, false), await deviceOf(world)];
    const blob = blobOf(100 * CHUNK);
    const file = await ann.files.save(FILES, blob);
    await ann.local.update("a/photo", file);
    await expectContent(ann.files, file, blob);
    const states: FileState["type"][] = [];
    bob.files.watch(file, ({ type }) => states.at(-1) === type || states.push(type));
    await eventually(() => expect(states).toEqual(["missing"]));
    await ann.sync();
    await untilReady(bob.files, file);
    await eventually(() => expect([...new Set(states)]).toEqual(["missing", "loading", "ready"]));
    await bob.goOffline();
    await expectContent(bob.files, file, blob);
  });

  it("are loading for each watcher, whoever downloads them", async () => {
    const world = await startWorld();
    const [ann, bob] = [await deviceOf(world), await deviceOf(world)];
    const file = await ann.files.save(FILES, blobOf(2 * CHUNK));
    await ann.files.synced();
    const got = bob.files.get(file);
    const seen = [new Set<string>(), new Set<string>()];
    for (const states of seen) bob.files.watch(file, ({ type }) => states.add(type));
    expect((await got).type).toBe("ready");
    for (const states of seen)
      await eventually(() => expect([...states]).toEqual(["loading", "ready"]));
  });

  it("refuse bad input, and survive a bad reference or content", async () => {
    const world = await startWorld();
    const [{ files, local }, bob] = [await deviceOf(world), await deviceOf(world)];
    const codeOf = (call: Promise<unknown>) => call.catch(({ code }) => code);
    expect(await codeOf(files.save("a/", blobOf(1)))).toBe("VC_INVALID_KEY");
    expect(await codeOf(files.save(FILES, "text" as never))).toBe("VC_INVALID_OPTION");
    expect(await codeOf(files.save(FILES, blobOf(100 * CHUNK + 1)))).toBe("VC_TOO_LARGE");
    expect(() => openFiles(local, { cache: 1 } as never)).toThrow("Unknown option");
    const file = await files.save(FILES, blobOf(10));
    await files.synced();
    expect(await codeOf(files.delete({ ...file, key: "a/1" }))).toBe("VC_INVALID_VALUE");
    const failed = { type: "failed", error: { code: "VC_INVALID_VALUE" } };
    for (const bad of [null, { ...file, size: 2 ** 40 }, { ...file, hash: "0".repeat(64) }])
      expect(await bob.files.get(bad as FileRef)).toMatchObject(failed);
    const client = await world.client();
    for (const key of ["0", "index"]) {
      await client.update(`${file.key}/${key}`, "garbage");
      expect(await bob.files.get(file)).toMatchObject(failed);
    }
    await bob.files.delete(file);
    await bob.files.synced();
    expect(await storedAt(world)).toEqual(["index"]);
  });

  it("continue after a restart where they were", async () => {
    const [world, folder] = [await startWorld(), await temporaryFolder()];
    const blob = blobOf(6 * CHUNK);
    const first = await deviceOf(world, { storage: diskStorage(folder) });
    const file = await halfUpload(first, blob);
    await first.local.close();
    const second = await deviceOf(world, { storage: diskStorage(folder) });
    await second.files.synced();
    expect(second.link.bytes.toServer).toBeLessThan(4.5 * CHUNK);
    await expectContent((await deviceOf(world)).files, file, blob);
  });

  it("cross a link that breaks before a chunk is through, and let edits pass", async () => {
    const world = await startWorld();
    const [ann, bob] = [await deviceOf(world), await deviceOf(world)];
    const blob = blobOf(CHUNK + 10);
    for (const { link } of [ann, bob]) {
      link.limit(CHUNK / 2);
      link.disconnectEvery(700);
    }
    const file = await ann.files.save(FILES, blob);
    await ann.files.synced();
    await untilReady(bob.files, file);

    ann.link.disconnectEvery(undefined);
    await ann.files.save(FILES, blobOf(60 * CHUNK));
    await eventually(() => expect(ann.files.pending[0]?.sentBytes).toBeGreaterThan(0));
    await ann.local.update("a/title", "passes");
    await ann.local.synced();
    expect(ann.files.pending).toHaveLength(1);
  });

  it("arrive although each reply takes longer than the timeout", { timeout: 60_000 }, async () => {
    const world = await startWorld();
    const link = await TcpLink.open({ host: LOOPBACK, port: world.port }, (emit) => ({
      toServer: undefined,
      toClient: late(2_300, emit.toClient),
    }));
    onTestFinished(() => link.close());
    const files = openFiles(await open({ servers: [link.address], timeoutMs: 1_000 }));
    await files.save(FILES, blobOf(10));
    await files.synced();
    expect(await storedAt(world)).toEqual(["0", "index"]);
  });

  it("are deleted offline, when half uploaded, and by another device meanwhile", async () => {
    const world = await startWorld();
    const [ann, bob] = [await deviceOf(world), await deviceOf(world)];
    await ann.files.delete(await halfUpload(ann, blobOf(5 * CHUNK)));
    await ann.files.delete(await ann.files.save(FILES, blobOf(1)));
    expect(ann.files.pending).toMatchObject([{ type: "delete" }]);
    await ann.sync();
    await ann.files.synced();
    expect(await storedAt(world)).toEqual(["index"]);

    // The delete arrives while the upload is running.
    ann.link.limit(4 * CHUNK);
    const file = await ann.files.save(FILES, blobOf(8 * CHUNK));
    await eventually(() => expect(ann.files.pending[0]?.sentBytes).toBeGreaterThan(0));
    ann.link.set("hold");
    await bob.files.delete(file);
    await bob.files.synced();
    ann.link.set("pass");
    await ann.files.synced();
    expect(await storedAt(world)).toEqual(["index", "index"]);
    expect(await ann.files.get(file)).toEqual({ type: "deleted" });
  });

  it("keep a bounded cache of the latest ones, beside all pending ones", async () => {
    const [world, folder] = [await startWorld(), await temporaryFolder()];
    const { local, files, sync, goOffline } = await deviceOf(
      world,
      { storage: diskStorage(folder) },
      false,
    );
    openFiles(local, { cacheBytesMax: 2 * CHUNK });
    const refs = await Promise.all([1, 2, 3, 4].map(() => files.save(FILES, blobOf(CHUNK))));
    expect(await countOnDisk(folder)).toBe(4);
    await sync();
    await files.synced();
    await eventually(async () => expect(await countOnDisk(folder)).toBe(2));
    // The uploads ran together, so any two may be left.
    for (const at of [1, 2, 3, 0]) {
      const usedAtMs = Date.now();
      await eventually(() => expect(Date.now()).toBeGreaterThan(usedAtMs));
      expect((await files.get(refs[at])).type).toBe("ready");
    }
    await goOffline();
    const states = await Promise.all(refs.map((file) => files.get(file)));
    expect(states.map(({ type }) => type)).toEqual(["ready", "missing", "missing", "ready"]);
    expect(states[1]).toHaveProperty("error.code");
  });

  it("keep `destroy` from losing them, and are wiped by it even if they were not opened", async () => {
    const folder = await temporaryFolder();
    const first = await open({ storage: diskStorage(folder) });
    await openFiles(first).save(FILES, blobOf(10));
    await first.close();
    const second = await open({ storage: diskStorage(folder) });
    await expect(second.destroy()).rejects.toMatchObject({ detail: "changes-pending" });
    expect(await countOnDisk(folder)).toBe(1);
    await second.destroy({ force: true });
    expect(await countOnDisk(folder)).toBe(0);
    expect(openFiles(await open({ storage: diskStorage(folder) })).pending).toEqual([]);
  });

  it("are never uploaded as another user", async () => {
    const accessFile = await accessFileOf({ ann: EVERYTHING, bob: EVERYTHING });
    const world = await startWorld({ accessFile });
    let token: string | null = "ann";
    const { files, sync, goOffline } = await deviceOf(world, { token: () => token });
    await sync();
    await goOffline();
    const anns = await files.save(FILES, blobOf(10));
    token = "bob";
    const bobs = await files.save(FILES, blobOf(10));
    await sync();
    const waits = [{ file: anns, error: { detail: "other-user" }, isFailed: false }];
    await eventually(() => expect(files.pending).toMatchObject(waits));
    token = "ann";
    await files.synced();
    const client = await world.client("ann");
    expect((await client.read(`${anns.key}/0`)).versions).toMatchObject([{ user: "ann" }]);
    expect((await client.read(`${bobs.key}/0`)).versions).toMatchObject([{ user: "bob" }]);
  });

  it("wait for a sign-in, and fail without a permission", async () => {
    const rules = { read: [""], watch: [""] };
    const accessFile = await accessFileOf({ anonymous: rules, ann: { ...rules, write: [FILES] } });
    let token: string | null = null;
    const { files } = await deviceOf(await startWorld({ accessFile }), { token: () => token });
    const [denied] = [await files.save("b/", blobOf(1)), await files.save(FILES, blobOf(1))];
    await eventually(() => expect(files.pending[1]?.error?.detail).toBe("not-signed-in"));
    token = "ann";
    await files.synced();
    const failed = { file: denied, isFailed: true, error: { detail: "no-permission" } };
    expect(files.pending).toMatchObject([failed]);
    expect((await files.get(denied)).type).toBe("ready");
    await files.discard(denied);
    expect([files.pending, (await files.get(denied)).type]).toEqual([[], "missing"]);
  });

  it("wait above the quota, say so, and continue when a delete has made room", async () => {
    const accessFile = await accessFileOf({ ann: { ...EVERYTHING, storageBytes: 3.5 * CHUNK } });
    const world = await startWorld({ accessFile });
    const { files } = await deviceOf(world, { token: "ann" });
    const blob = blobOf(2 * CHUNK);
    const [first, second] = [await files.save(FILES, blob), await files.save(FILES, blob)];
    const waits = { file: second, sentBytes: 0, error: { detail: "quota" }, isFailed: false };
    await eventually(() => expect(files.pending).toMatchObject([waits]));
    await files.delete(first);
    await files.synced();
    await expectContent((await deviceOf(world, { token: "ann" })).files, second, blob);
  });

  it("leave the cache and the screen when their prefix is revoked or unfollowed", async () => {
    const accessFile = await accessFileOf({ ann: EVERYTHING });
    const [world, folder] = [await startWorld({ accessFile }), await temporaryFolder()];
    const { local, files } = await deviceOf(world, { token: "ann", storage: diskStorage(folder) });
    // A subject can look like the end of a prefix.
    const [revoked, left] = ["s/{app:b+files/1}", "s/{app:b+files/2}"];
    for (const space of [revoked, left]) await local.follow(`${space}/`);
    const save = (space: string) => files.save(`${space}+files/`, blobOf(10));
    const [file] = await Promise.all([revoked, left, "a"].map(save));
    await Promise.all([files.synced(), local.synced()]);
    const states: FileState["type"][] = [];
    files.watch(file, ({ type }) => states.push(type));
    await eventually(() => expect(states).toEqual(["ready"]));
    await local.unfollow(`${left}/`);
    await eventually(async () => expect(await countOnDisk(folder)).toBe(2));
    await writeAccessFile(accessFile, { ann: { read: ["a"], watch: ["a"] } });
    await eventually(async () => expect(await countOnDisk(folder)).toBe(1));
    await eventually(() => expect(states).toEqual(["ready", "failed"]));
  });

  it("are not uploaded to servers that lack what the copy has seen", async () => {
    const world = await startWorld();
    const { local, files } = await deviceOf(world, { timeoutMs: 2_000 });
    await local.update("a/title", "seen");
    await local.synced();
    await world.loseData();
    await files.save(FILES, blobOf(10));
    await eventually(() => expect(files.pending[0]?.error?.code).toMatch(/^VC_(BEHIND|LOST)$/));
    expect(await storedAt(world)).toEqual([]);
    await eventually(() => expect(local.status.error?.detail).toBe("other-cluster"));
    await local.resend();
    await files.synced();
    expect(await storedAt(world)).toEqual(["0", "index"]);
  });

  it("are shared in a space, until a member is removed", async () => {
    const { world, tokenOf } = await startSpaces();
    const [space, prefix] = ["spaces/{app:ann/1}/", "spaces/{app:ann/1}+files/"];
    const of = (name: string) => deviceOf(world, { token: tokenOf(name), prefixes: [space] });
    const [ann, blob] = [await of("ann"), blobOf(CHUNK + 1)];
    await ann.local.update(`${space}members/app:bob`, "writer");
    await ann.sync();
    const bob = await of("bob");
    const shared = await bob.files.save(prefix, blob);
    await Promise.all([bob.files.synced(), bob.sync()]);
    await expectContent(ann.files, shared, blob);

    await bob.goOffline();
    const late = await bob.files.save(prefix, blob);
    await ann.local.update(`${space}members/app:bob`, "none");
    await ann.sync();
    bob.link.set("pass");
    await bob.files.synced();
    expect(bob.files.pending).toMatchObject([{ file: late, isFailed: true }]);
    await eventually(async () => expect((await bob.files.get(shared)).type).toBe("failed"));
    await expectContent(bob.files, late, blob);
  });

  it("never overtake a change of the members, even if the app discards its rejection", async () => {
    const ann = {
      ...EVERYTHING,
      write: ["a/{app:ann/1}/", "a/{app:ann/1}+files/", "a/{app:ann/2}+files/"],
    };
    const world = await startWorld({ accessFile: await accessFileOf({ ann }) });
    const options = {
      token: "ann",
      storage: memoryStorage(),
      prefixes: ["a/{app:ann/1}/", "a/{app:ann/2}/"],
    };
    const first = await deviceOf(world, options, false);
    // The removal waits behind a long change.
    await first.local.update("a/{app:ann/1}/long", randomBytes(3 * CHUNK));
    void first.local.update("a/{app:ann/1}/members/app:bob", "none");
    const passes = await first.files.save("a/{app:ann/1}+files/", blobOf(10));
    void first.local.update("a/{app:ann/2}/members/app:bob", "none");
    const barred = await first.files.save("a/{app:ann/2}+files/", blobOf(10));
    first.link.limit(3 * CHUNK);
    await first.sync();
    await first.files.synced();
    expect(first.files.pending).toMatchObject([{ file: barred, isFailed: true }]);
    const client = await world.client("ann");
    const counterOf = async (key: string) =>
      (await client.read(key)).versions[0]?.dot.counter ?? NaN;
    expect(await counterOf(`${passes.key}/0`)).toBeGreaterThan(
      await counterOf("a/{app:ann/1}/members/app:bob"),
    );
    await first.local.close();

    const { local } = await world.device(options);
    for (const { id } of await local.rejected()) await local.discard(id);
    const files = openFiles(local);
    await files.synced();
    expect(await client.get(`${barred.key}/0`)).toBeUndefined();
    await files.retry(barred);
    await files.synced();
    expect([files.pending, (await storedAt(world, "ann")).length]).toEqual([[], 4]);
  });
});
