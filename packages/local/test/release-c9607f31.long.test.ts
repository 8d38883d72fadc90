/**
 * Data of release c9607f31, and rollbacks to it. Never change `testdata/layers-c9607f31.json`. That
 * release wrote it: a space with records, a text and a file, as the keys of a server and as the
 * storage of its owner, who has also made edits offline.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { unpackValue } from "@vclock/protocol";
import type { Storable } from "@vclock/sdk";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished, vi } from "vitest";
import { Doc } from "yjs";
import { z } from "zod";
import { type FileRef, openFiles } from "../src/files.js";
import { type Local, memoryStorage, openLocal } from "../src/index.js";
import { diskStorage } from "../src/node.js";
import { collection } from "../src/records.js";
import { openSpaces, type Space } from "../src/spaces.js";
import { syncDoc } from "../src/yjs.js";
import { startIssuer } from "./support/issuer.js";
import { loadRelease } from "./support/release.js";
import { all, open, startWorld, temporaryFolder } from "./support/world.js";

/** All bytes are gzipped, in base64. */
interface Fixture {
  readonly nowMs: number;
  readonly link: string;
  readonly keys: Record<string, { readonly value: string; readonly ttlMs?: number }>;
  readonly entries: readonly { readonly position: number; readonly base64: string }[];
  /** The folder `files` of `diskStorage`. */
  readonly files: Record<string, string>;
}

const schema = z.object({ title: z.string(), photo: z.custom<FileRef>().optional() });
const today = { openLocal, collection, syncDoc, openFiles, openSpaces };
const path = new URL("../testdata/layers-c9607f31.json", import.meta.url);
const fixture = JSON.parse(await readFile(path, "utf8")) as Fixture;
const bytesOf = (base64: string): Buffer => gunzipSync(Buffer.from(base64, "base64"));
const SYNCED = {
  items: { Milk: "photo ".repeat(50_000), Tea: "no photo" },
  note: `${"long ".repeat(60_000)}short`,
};

async function spaceOf(release: typeof today, local: Local): Promise<Space> {
  return (await release.openSpaces(local, { list: "users/ann/spaces/" })).all[0];
}

/** The note, and the content of each item's photo by its title. */
async function contentOf(release: typeof today, local: Local, { prefix }: Space) {
  const items: Record<string, string> = {};
  for (const { title, photo } of await all(
    release.collection(local, `${prefix}items/`, { schema }).list(),
  )) {
    const state = photo && (await release.openFiles(local).get(photo));
    items[title] = state?.type === "ready" ? await state.blob.text() : (state?.type ?? "no photo");
  }
  const doc = new Doc();
  await release.syncDoc(local, `${prefix}note/`, doc).loaded;
  const note = doc.getText().toJSON();
  doc.destroy();
  return { items, note };
}

/** Adds a record, a file and some text. */
async function write(release: typeof today, local: Local, word: string): Promise<void> {
  const { prefix, filesPrefix } = await spaceOf(release, local);
  const photo = await release.openFiles(local).save(filesPrefix, new Blob([word]));
  await release.collection(local, `${prefix}items/`, { schema }).insert({ title: word, photo });
  const doc = new Doc();
  const provider = release.syncDoc(local, `${prefix}note/`, doc);
  await provider.loaded;
  doc.getText().insert(doc.getText().length, word);
  await provider.flush();
  doc.destroy();
}

it("its storage opens with its space, records, text and files", async () => {
  vi.useFakeTimers({ toFake: ["Date"], now: fixture.nowMs });
  onTestFinished(() => void vi.useRealTimers());
  const folder = await temporaryFolder();
  await mkdir(join(folder, "files"));
  for (const [name, base64] of Object.entries(fixture.files))
    await writeFile(join(folder, "files", name), bytesOf(base64));
  const storage = diskStorage(folder);
  for (const { position, base64 } of fixture.entries)
    await storage.append({
      after: await storage.last(),
      position,
      bytes: bytesOf(base64),
      replaces: false,
    });
  const local = await open({ storage, prefixes: ["users/ann/"] });
  const space = await spaceOf(today, local);
  expect(space).toMatchObject({ owner: "app:ann", state: "current" });
  expect(await space.invitations()).toMatchObject([{ role: "writer" }]);
  expect(openFiles(local).pending).toMatchObject([{ type: "upload" }]);
  expect(await contentOf(today, local, space)).toEqual({
    items: { ...SYNCED.items, Bread: "pending" },
    note: `${SYNCED.note} pending`,
  });
});

it("its link admits a user, who reads its keys", async () => {
  const { accessFile, token } = await startIssuer();
  const world = await startWorld({ accessFile });
  const ann = await world.client(token("ann"));
  for (const [key, { value, ttlMs }] of Object.entries(fixture.keys))
    await ann.update(key, unpackValue(bytesOf(value)) as Storable, { ttlMs });
  const { local } = await world.device({ token: token("bob"), prefixes: ["users/bob/"] });
  const space = await (await openSpaces(local, { list: "users/bob/spaces/" })).join(fixture.link);
  await local.synced();
  expect(await contentOf(today, local, space)).toEqual(SYNCED);
  const items = collection(local, `${space.prefix}items/`, { schema });
  await items.restore("deleted");
  expect(await items.get("deleted")).toMatchObject({ title: "Jam" });
}, 60_000);

it.each(["today", "c9607f31"])(
  "pending edits outlast a rollback and an upgrade, and %s sends them",
  async (sender) => {
    const old = await loadRelease();
    const issuer = await startIssuer();
    const [port = 0] = await freePorts(1);
    await startWorld({ accessFile: issuer.accessFile, admin: { port } });
    const offline = { storage: memoryStorage(), prefixes: ["users/ann/"] };
    const online = { ...offline, servers: `ws://${LOOPBACK}:${port}`, token: issuer.token("ann") };
    const first = await open(online);
    await first.synced();
    const space = await (await openSpaces(first, { list: "users/ann/spaces/" })).create();
    await first.synced();
    await first.close();

    const wanted = { items: {} as Record<string, string>, note: "" };
    for (const [at, release] of [today, old, today].entries()) {
      const local = await release.openLocal(offline);
      await write(release, local, `${at}`);
      wanted.items[at] = `${at}`;
      wanted.note += at;
      // After the large value, each release compacts the entries of the other.
      await local.update("users/ann/large", "x".repeat(100_000 * 2 ** at));
      await local.counter("users/ann/n").add(1);
      expect(await contentOf(release, local, space)).toEqual(wanted);
      expect(local.prefixes.get(space.prefix)).toBe("current");
      await local.close();
    }

    const [sending, reading] = sender === "today" ? [today, old] : [old, today];
    const last = await sending.openLocal(online);
    onTestFinished(() => last.close());
    await last.synced();
    await sending.openFiles(last).synced();
    const other = await reading.openLocal({ ...online, storage: memoryStorage() });
    onTestFinished(() => other.close());
    await other.follow(space.prefix);
    await other.synced();
    expect(await contentOf(reading, other, space)).toEqual(wanted);
    expect(await other.get("users/ann/n")).toBe(3);
  },
  60_000,
);
