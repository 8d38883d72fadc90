/** Net updates and snapshots, beside other users, other tabs and the app's own changes. */
import { setTimeout as sleep } from "node:timers/promises";
import { remove } from "@vclock/sdk";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { type Local, memoryStorage } from "../src/index.js";
import { mergePending } from "../src/text/net-update.js";
import { deviceOf, freshText, keysOf, line, NOTE, noteOf, WRITER } from "./support/text.js";
import { accessFileOf, eventually, startWorld } from "./support/world.js";

const KB = 1_000;

/** Only Ann has a quota. */
async function start(storageBytes = 100 * KB) {
  const users = { ann: { ...WRITER, storageBytes }, bob: WRITER };
  const world = await startWorld({ accessFile: await accessFileOf(users) });
  const options = { token: "ann", storage: memoryStorage() };
  const ann = await deviceOf(world, options);
  const bob = await deviceOf(world, { token: "bob" });
  const share = async (): Promise<void> => {
    for (const { sync } of [ann, bob, ann]) await sync();
    await eventually(() => expect(ann.read() === bob.read()).toBe(true));
  };
  return { world, options, ann, bob, share };
}

async function expectDrained(local: Local): Promise<void> {
  await local.synced({ signal: AbortSignal.timeout(30_000) });
  expect(await local.rejected()).toEqual([]);
}

async function deleteNote(local: Local): Promise<void> {
  await Promise.all((await keysOf(local)).map((key) => local.delete(key)));
}

it("sends a discarded edit again that was made before the document was opened", async () => {
  const { world, ann } = await start();
  await ann.goOffline();
  await ann.type("discarded ");
  await ann.provider.close();
  const note = await noteOf(ann.local);
  for (const { id } of await ann.local.pending()) await ann.local.discard(id);
  await keysOf(ann.local);
  await note.type("next");
  await ann.sync();
  expect(await freshText(world, { token: "bob" })).toBe("discarded next");
});

it("frees the room of a paste that another user has deleted", async () => {
  const { ann, bob, share } = await start();
  await ann.type("x".repeat(70 * KB));
  await share();
  bob.text.delete(0, 69 * KB);
  await share();
  await ann.local.update("a/other", "y".repeat(70 * KB));
  await expectDrained(ann.local);
});

it("does not merge its own net update again and again", async () => {
  const { ann, bob, share } = await start();
  await bob.type("b".repeat(5 * KB));
  const ofBob = Y.encodeStateAsUpdate(bob.doc);
  await share();
  await ann.type("x".repeat(70 * KB));
  // Now Ann's keys have Bob's text too.
  await ann.local.update(NOTE + "0".repeat(20), ofBob);
  await share();
  await ann.goOffline();
  await ann.type("y".repeat(120 * KB));
  ann.text.delete(5 * KB, 70 * KB);
  const results: boolean[] = [];
  for (let at = 0; at < 6; at++) results.push(await mergePending(ann.local, NOTE, ann.doc));
  expect(results.at(-1)).toBe(false);
});

it("syncs a closed document whose text was replaced and then shortened offline", async () => {
  const { world, options, ann } = await start();
  await ann.type("x".repeat(70 * KB));
  await ann.sync();
  await ann.goOffline();
  await ann.type("y".repeat(70 * KB));
  ann.text.delete(0, 70 * KB);
  await mergePending(ann.local, NOTE, ann.doc);
  ann.text.delete(0, 5 * KB);
  await ann.local.close();
  await expectDrained((await world.device(options)).local);
});

it("does not bring back a document that is closed and deleted at the quota", async () => {
  const { ann } = await start();
  await ann.type(line("one"));
  await ann.type(line("two"));
  await ann.sync();
  await ann.local.update("a/other", "y".repeat(120 * KB));
  await eventually(() => expect(ann.local.status.error?.detail).toBe("quota"));
  await ann.provider.close();
  await deleteNote(ann.local);
  // Longer than the delay before a snapshot at the quota.
  await sleep(1_100);
  await ann.local.delete("a/other");
  await ann.sync();
  expect(await keysOf(ann.local)).toEqual([]);
});

it("keeps the keystrokes that another editor adds to a key during its discard", async () => {
  const { world, ann } = await start();
  const other = await noteOf(ann.local);
  await other.type("a");
  await ann.sync();
  await ann.type("x".repeat(70 * KB));
  await ann.sync();
  await ann.goOffline();
  // This net update deletes the other editor's key, and the next one discards it.
  await ann.type("y".repeat(20 * KB));
  ann.text.delete(1, 70 * KB);
  await mergePending(ann.local, NOTE, ann.doc);
  ann.text.delete(1, 10 * KB);
  for (let at = 0; at < 20; at++) await other.type("b");
  await ann.sync();
  await expectDrained(ann.local);
  expect((await freshText(world, { token: "bob" })) === other.read()).toBe(true);
});

it("frees the user's deleted text, although the text of others would not fit", async () => {
  const { ann, bob, share } = await start();
  await ann.type("x".repeat(70 * KB));
  await share();
  await bob.type("b".repeat(80 * KB));
  await share();
  ann.text.delete(0, 70 * KB);
  await ann.type("y".repeat(40 * KB));
  await expectDrained(ann.local);
});

it("keeps the keys few if the quota has no room for a snapshot", async () => {
  const { world, ann, bob, share } = await start();
  await bob.type("b".repeat(200 * KB));
  await share();
  await ann.goOffline();
  for (let at = 0; at < 90; at++) await ann.type(line(`${at}`));
  await share();
  await eventually(async () => expect((await keysOf(ann.local)).length).toBeLessThan(70));
  expect((await freshText(world, { token: "bob" })) === ann.read()).toBe(true);
});

it("drops a paste that was in flight when the device went offline, without waiting", async () => {
  const { world, options, ann: first } = await start();
  await first.local.close();
  const ann = await deviceOf(world, { ...options, timeoutMs: 3_600_000 });
  await ann.sync();
  await ann.type("x".repeat(200 * KB));
  await ann.goOffline();
  for (let at = 0; at < 3; at++) ann.text.delete(0, 60 * KB);
  await ann.local.close();
  await expectDrained((await world.device(options)).local);
  expect(await freshText(world, { token: "bob" })).toHaveLength(20 * KB);
});

it("drops an earlier release's snapshot of other users' text", async () => {
  const { ann, bob, share } = await start();
  await bob.type("b".repeat(150 * KB));
  await share();
  const deletes = (await keysOf(ann.local)).map((key) => [key, remove] as const);
  await ann.local.updateMany([[NOTE + "0".repeat(20), Y.encodeStateAsUpdate(ann.doc)], ...deletes]);
  await expectDrained(ann.local);
  await ann.type("a");
  await expectDrained(ann.local);
});

it("does not fill the user's quota with the text of others", async () => {
  const { ann, bob, share } = await start();
  await bob.type("b".repeat(55 * KB));
  await share();
  await ann.goOffline();
  for (let at = 0; at < 55; at++) await ann.type(line(`${at}`));
  await share();
  await eventually(async () => expect((await keysOf(ann.local)).length).toBeLessThan(30));
  await ann.local.update("a/other", "y".repeat(30 * KB));
  await expectDrained(ann.local);
});

it("frees a large deletion for writes that are not in the outbox", async () => {
  const { world, ann } = await start();
  await ann.type("x".repeat(70 * KB));
  await ann.sync();
  ann.text.delete(0, 69 * KB);
  await ann.sync();
  const written = (await world.client("ann")).update("a/file", new Uint8Array(70 * KB));
  await expect(written).resolves.toBeDefined();
});

it.each([true, false])("frees the sent parts of a discarded paste (open: %s)", async (isOpen) => {
  const { ann } = await start(300 * KB);
  await ann.type("x".repeat(500 * KB));
  await eventually(() =>
    expect(ann.local.status).toMatchObject({ pending: 1, error: { detail: "quota" } }),
  );
  if (!isOpen) await ann.provider.close();
  for (const { id } of await ann.local.pending()) await ann.local.discard(id);
  if (!isOpen) await noteOf(ann.local);
  await eventually(async () => expect(await keysOf(ann.local)).toEqual([]));
});

it("frees those parts although a change of another key was rejected", async () => {
  const rules = { ...WRITER, write: [NOTE], storageBytes: 300 * KB };
  const world = await startWorld({ accessFile: await accessFileOf({ ann: rules }) });
  const { local, type } = await deviceOf(world, { token: "ann" });
  await local.update("a/forbidden", 1);
  await type("x".repeat(500 * KB));
  await eventually(() =>
    expect(local.status).toMatchObject({ pending: 1, rejected: 1, error: { detail: "quota" } }),
  );
  for (const { id } of await local.pending()) await local.discard(id);
  await eventually(async () => expect(await keysOf(local)).toEqual([]));
});
