/** Yjs documents on several devices, with a real server. */
import { randomBytes } from "node:crypto";
import { describe, expect, it } from "vitest";
import * as Y from "yjs";
import { memoryStorage } from "../src/index.js";
import { syncDoc } from "../src/yjs.js";
import { deviceOf, freshText, keysOf, line, NOTE, noteOf, READER, WRITER } from "./support/text.js";
import { accessFileOf, eventually, open, startWorld, writeAccessFile } from "./support/world.js";

describe("a Yjs document", { timeout: 120_000 }, () => {
  it("keeps offline edits over a restart in few keys, and merges them with others", async () => {
    const [world, storage] = [await startWorld(), memoryStorage()];
    const first = await deviceOf(world, { storage }, false);
    for (let at = 0; at < 200; at++) await first.type("a");
    expect(first.local.status.pending).toBeLessThan(5);
    await first.local.close();
    const [ann, bob] = [await deviceOf(world, { storage }, false), await deviceOf(world)];
    expect(ann.read()).toBe("a".repeat(200));
    await bob.type("b");
    await ann.sync();
    await eventually(() => expect([ann.read().length, bob.read()]).toEqual([201, ann.read()]));
  });

  it.each([true, false])("has its last edits when the copy closes (destroyed: %s)", async (is) => {
    const storage = memoryStorage();
    const local = await open({ storage });
    const { doc } = await noteOf(local);
    doc.getText().insert(0, "a");
    await Promise.resolve();
    doc.getText().insert(1, "b");
    if (is) doc.destroy();
    await local.close();
    expect((await noteOf(await open({ storage }))).read()).toBe("ab");
  });

  it("stores what it had before it was connected, but only once", async () => {
    const [local, doc] = [await open(), new Y.Doc()];
    doc.getText().insert(0, "draft");
    for (const _ of [1, 2]) await (await noteOf(local, doc)).provider.close();
    expect([(await noteOf(local)).read(), (await keysOf(local)).length]).toEqual(["draft", 1]);
    expect(() => syncDoc(local, "a/note", doc)).toThrow("slash");
    expect(() => syncDoc(local, "b/", doc)).toThrow("outside");
  });

  it("loses nothing when three devices compact at once", async () => {
    const world = await startWorld();
    const devices = await Promise.all([1, 2, 3].map(() => deviceOf(world)));
    const names: string[] = [];
    for (let round = 0; round < 4; round++) {
      await Promise.all(devices.map(({ goOffline }) => goOffline()));
      for (const [who, { type }] of devices.entries())
        for (let at = 0; at < 60; at++)
          await type(line(names[names.push(`${who}.${round}.${at}`) - 1] ?? ""));
      await Promise.all(devices.map(({ sync }) => sync()));
    }
    for (const _ of [1, 2]) await Promise.all(devices.map(({ sync }) => sync()));
    const lines = (await freshText(world)).split(/(?<=\n)/);
    expect(lines.sort()).toEqual(names.map(line).sort());
    expect((await keysOf(devices[0].local)).length).toBeLessThan(names.length / 3);
  });

  it("splits long updates and snapshots, and deletes only after a snapshot has arrived", async () => {
    // The updates fit, but no snapshot beside them.
    const accessFile = await accessFileOf({ ann: { ...WRITER, storageBytes: 4_000_000 } });
    const world = await startWorld({ accessFile });
    const ann = await deviceOf(world, { token: "ann" });
    const typeOn = async (): Promise<string[]> => {
      for (let at = 0; at < 260; at++) await ann.type(line(`${at}`));
      await ann.sync();
      expect((await freshText(world, { token: "ann" })) === ann.read()).toBe(true);
      return keysOf(ann.local);
    };
    await ann.type(randomBytes(1_700_000).toString("hex"));
    await ann.sync();
    const pasted = await keysOf(ann.local);
    ann.text.delete(0, 2_000_000);
    const refused = await typeOn();
    expect(refused.filter((key) => key.includes("."))).toEqual(pasted);
    expect(refused.length).toBeLessThan(100);
    expect(ann.events).toEqual([]);

    await writeAccessFile(accessFile, { ann: WRITER });
    const probe = await world.client("ann");
    await eventually(() => probe.update("a/probe", new Uint8Array(900_000)));
    expect((await typeOn()).filter((key) => pasted.includes(key))).toEqual([]);
  });

  it("removes the parts of a snapshot whose tab has ended", async () => {
    const world = await startWorld();
    const ann = await deviceOf(world);
    const part = `${NOTE}snapshot${"0".repeat(12)}.0.5`;
    await (await world.client()).update(part, new Uint8Array(100));
    await ann.goOffline();
    for (let at = 0; at < 60; at++) await ann.type(line(`${at}`));
    await ann.sync();
    await eventually(async () => expect(await keysOf(ann.local)).not.toContain(part));
    await ann.sync();
    expect(await freshText(world)).toBe(ann.read());
  });

  it("leaves out garbage, and never deletes it", async () => {
    const world = await startWorld();
    const [ann, client] = [await deviceOf(world), await world.client()];
    await ann.type("kept");
    const whole = Y.encodeStateAsUpdate(ann.doc);
    const garbage = [
      null,
      "text",
      new Uint8Array(),
      whole.slice(0, -3),
      Uint8Array.of(255, 255, 7),
    ];
    const keys = garbage.map((_, at) => NOTE + String(at).repeat(20));
    await client.updateMany(garbage.map((value, at) => [keys[at], value]));
    const others = [`${NOTE}title`, `${NOTE}${"7".repeat(20)}.0.2`, `${NOTE}${"8".repeat(20)}.5.0`];
    await client.updateMany(others.map((key) => [key, 1]));
    for (let at = 0; at < 60; at++) await ann.type(line(`${at}`));
    await eventually(async () => expect((await keysOf(ann.local)).length).toBeLessThan(50));
    await ann.sync();
    expect(ann.provider.status).toEqual({ error: undefined, skipped: 6 });
    expect(await keysOf(ann.local)).toEqual(expect.arrayContaining([...keys, ...others]));
    expect(await freshText(world)).toBe(ann.read());
  });

  it("reports rejected edits, does not compact for a reader, and retries after a restart", async () => {
    const accessFile = await accessFileOf({ ann: WRITER, bob: READER });
    const [world, storage] = [await startWorld({ accessFile }), memoryStorage()];
    const [client, doc] = [await world.client("ann"), new Y.Doc()];
    const updates: [string, Uint8Array][] = [];
    doc.on("update", (bytes) =>
      updates.push([NOTE + `${updates.length}`.padStart(20, "0"), bytes]),
    );
    for (let at = 0; at < 100; at++) doc.getText().insert(0, "a");
    await client.updateMany(updates);
    const bob = await deviceOf(world, { token: "bob", storage });
    await eventually(() => expect(bob.read()).toHaveLength(100));
    const details: unknown[] = [];
    bob.provider.onStatus(({ error }) => details.push(error?.detail));
    await bob.type("b");
    await bob.sync();
    await eventually(() => expect(details).toEqual(["no-permission"]));
    await bob.sync();
    expect(await bob.local.rejected()).toHaveLength(1);
    await bob.local.close();

    await writeAccessFile(accessFile, { ann: WRITER, bob: WRITER });
    const probe = await world.client("bob");
    await eventually(() => probe.update("a/probe", 1));
    const again = await deviceOf(world, { token: "bob", storage });
    expect(again.read()).toHaveLength(100);
    await again.provider.retry();
    await again.sync();
    expect([again.provider.status.error, again.local.status.rejected]).toEqual([undefined, 0]);
    expect(await freshText(world, { token: "ann" })).toBe(`${"a".repeat(100)}b`);
  });

  it("fills the gap that a discarded edit leaves", async () => {
    const accessFile = await accessFileOf({ bob: READER });
    const world = await startWorld({ accessFile });
    const bob = await deviceOf(world, { token: "bob" });
    await bob.type(line("rejected"));
    await eventually(() => expect(bob.provider.status.error).toBeDefined());
    await writeAccessFile(accessFile, { bob: WRITER });
    const probe = await world.client("bob");
    await eventually(() => probe.update("a/probe", 1));
    for (const { id } of await bob.local.rejected()) await bob.local.discard(id);
    await eventually(() => expect(bob.provider.status.error).toBeUndefined());
    await bob.type(line("accepted"));
    await bob.sync();
    expect(await freshText(world, { token: "bob" })).toBe(bob.read());
  });
});
