/** Opening and closing a document: what a visit loads, stores and compacts. */
import { describe, expect, it } from "vitest";
import * as Y from "yjs";
import { type Local, memoryStorage, openLocal } from "../src/index.js";
import { syncDoc } from "../src/yjs.js";
import { deviceOf, freshText, keysOf, line, NOTE, noteOf, READER, WRITER } from "./support/text.js";
import { accessFileOf, eventually, open, startWorld } from "./support/world.js";

function docWith(content: string): Y.Doc {
  const doc = new Y.Doc();
  doc.getText().insert(0, content);
  return doc;
}

async function visit(local: Local, added: string): Promise<void> {
  const { type, provider } = await noteOf(local);
  await type(added);
  await provider.close();
}

describe("a reader", () => {
  /** Two users have made overlapping text bold, which leaves redundant marks. */
  async function withFormatting() {
    const world = await startWorld({
      accessFile: await accessFileOf({ ann: WRITER, roy: READER }),
    });
    const devices = [];
    for (const _ of [1, 2]) devices.push(await deviceOf(world, { token: "ann" }));
    await devices[0].type("one two three");
    for (const { sync } of devices) await sync();
    for (const [at, { text, provider, goOffline }] of devices.entries()) {
      await goOffline();
      text.format(0, 3 + 4 * at, { bold: true });
      await provider.close();
    }
    for (const { sync } of devices) await sync();
    const roy = await world.device({ token: "roy" });
    await roy.sync();
    return roy;
  }

  it("sends nothing, although Yjs would tidy the formatting", async () => {
    const { local, sync } = await withFormatting();
    const doc = new Y.Doc();
    // Yjs tidies only what it knows to be text.
    doc.getText();
    await (await noteOf(local, doc)).provider.close();
    await noteOf(local, doc);
    await sync();
    expect(await local.rejected()).toEqual([]);
    await local.destroy();
  });

  it("sends nothing if the document is connected twice, as under StrictMode", async () => {
    const { local, sync } = await withFormatting();
    const doc = new Y.Doc();
    void syncDoc(local, NOTE, doc).close();
    await Promise.all([noteOf(local, doc), noteOf(local, doc)]);
    await sync();
    expect(await local.rejected()).toEqual([]);
  });
});

it("stores the edit that an observer makes in reply to a loaded one", async () => {
  const [local, doc] = [await open(), new Y.Doc()];
  await visit(local, "a");
  doc.getText().observe(({ target }) => target.length === 1 && target.insert(1, "b"));
  await (await noteOf(local, doc)).provider.close();
  expect((await noteOf(local)).read()).toBe("ab");
});

describe("loaded", () => {
  it.each(["provider", "document", "copy"])("has the text if the %s closes first", async (what) => {
    const [local, doc] = [await open(), new Y.Doc()];
    await visit(local, "text");
    const provider = syncDoc(local, NOTE, doc);
    if (what === "document") doc.destroy();
    else void (what === "copy" ? local : provider).close();
    await provider.loaded;
    expect(doc.getText().toJSON()).toBe("text");
  });

  it("has the text of a document that is still closing", async () => {
    const local = await open();
    void syncDoc(local, NOTE, docWith("draft")).close();
    const note = await noteOf(local);
    expect(note.read()).toBe("draft");
    note.text.insert(5, "s");
    note.doc.destroy();
    expect((await noteOf(local)).read()).toBe("drafts");
  });

  it("ends the changes of a closed document", async () => {
    const [local, doc] = [await open(), new Y.Doc()];
    await syncDoc(local, NOTE, doc).close();
    await visit(local, "later");
    expect(doc.getText().toJSON()).toBe("");
  });
});

describe.each(["provider", "document", "copy"])("closing the %s", (what) => {
  async function start(doc = new Y.Doc()) {
    const storage = memoryStorage();
    const local = await open({ storage });
    const provider = syncDoc(local, NOTE, doc);
    const close = (): void =>
      what === "document" ? doc.destroy() : void (what === "copy" ? local : provider).close();
    const stored = async (): Promise<string> => {
      await local.close();
      return (await noteOf(await open({ storage }))).read();
    };
    return { local, provider, doc, text: doc.getText(), close, stored };
  }

  it.each([0, 1, 2, 4, 8, 16, 32, 64])("keeps what was typed %i microtasks ago", async (count) => {
    const { text, close, stored } = await start(docWith("filled"));
    text.insert(6, " and typed");
    for (let at = 0; at < count; at++) await Promise.resolve();
    close();
    expect(await stored()).toBe("filled and typed");
  });

  it.each(["an observer", "the transaction"])("in %s of an edit keeps it", async (where) => {
    const { provider, doc, text, close, stored } = await start(docWith("old"));
    await provider.loaded;
    if (where === "an observer") text.observe(close);
    doc.transact(() => {
      text.delete(0, 3);
      text.insert(0, "last");
      if (where === "the transaction") close();
    });
    expect(await stored()).toBe("last");
  });

  it("keeps the text while its pending updates are merged", async () => {
    const { provider, text, close, stored } = await start(docWith("x".repeat(20_000)));
    await provider.flush();
    text.delete(4, 19_996);
    close();
    expect(await stored()).toBe("xxxx");
  });
});

it.each([true, false])("closing does not cut a retry short (copy alone: %s)", async (isAlone) => {
  const world = await startWorld({ accessFile: await accessFileOf({ roy: READER }) });
  const storage = memoryStorage();
  const roy = await deviceOf(world, { token: "roy", storage });
  await roy.type("rejected");
  await eventually(() => expect(roy.provider.status.error).toBeDefined());
  await roy.goOffline();
  const retried = roy.provider.retry();
  if (!isAlone) await roy.provider.close();
  await Promise.all([roy.local.close(), retried]);
  const local = await open({ storage });
  expect([(await noteOf(local)).read(), local.status.rejected]).toEqual(["rejected", 0]);
});

it("opens without making Yjs set updates aside, which takes quadratic time", async () => {
  const [local, docs] = [await open(), [new Y.Doc(), new Y.Doc()]];
  const updates: [string, Uint8Array][] = [];
  for (let at = 0; at < 90; at++) {
    const [doc, other] = at % 2 === 0 ? docs : [...docs].reverse();
    doc.once("update", (update) => {
      updates.push([NOTE + `${1_000 - at}`.padStart(20, "0"), update]);
      Y.applyUpdate(other, update);
    });
    doc.getText().insert(at, `${at % 10}`);
  }
  await local.updateMany(updates);
  const doc = new Y.Doc();
  let setAside: unknown = null;
  let uses = 0;
  Object.defineProperty(doc.store, "pendingStructs", {
    get() {
      if (setAside !== null) uses++;
      return setAside;
    },
    set(structs) {
      setAside = structs;
    },
  });
  expect((await noteOf(local, doc)).read()).toBe("0123456789".repeat(9));
  expect(uses).toBeLessThan(10);
});

describe("the keys stay few", { timeout: 120_000 }, () => {
  it("if each visit ends before its edit is sent", async () => {
    const [world, storage] = [await startWorld(), memoryStorage()];
    for (let at = 0; at < 70; at++) {
      const { local, sync } = await world.device({ storage }, { online: false });
      await visit(local, "a");
      await sync();
      await local.close();
    }
    expect((await keysOf(await open({ storage }))).length).toBeLessThan(50);
    expect(await freshText(world)).toBe("a".repeat(70));
  });

  it("if the edits were sent after a reload, and a later visit only reads", async () => {
    const [world, storage] = [await startWorld(), memoryStorage()];
    const offline = await open({ storage });
    for (let at = 0; at < 70; at++) await visit(offline, "a");
    await offline.close();
    const { local, sync } = await world.device({ storage });
    await sync();
    await noteOf(local);
    await eventually(async () => expect(await keysOf(local)).toHaveLength(1));
  });

  it.each(["short visits", "one long visit"])("in a copy without servers: %s", async (kind) => {
    const local = await openLocal({ storage: memoryStorage(), prefixes: ["a/"] });
    const note = kind === "short visits" ? undefined : await noteOf(local);
    for (let at = 0; at < 250; at++) await (note?.type(line("a")) ?? visit(local, line("a")));
    expect((await local.pending()).length).toBeLessThan(125);
    expect((await noteOf(local)).read() === line("a").repeat(250)).toBe(true);
    await local.close();
  });
});

it("opening a copy that is out of date does not bring back a deleted document", async () => {
  const world = await startWorld();
  const [storage, client] = [memoryStorage(), await world.client()];
  const offline = await open({ storage });
  for (let at = 0; at < 70; at++) await visit(offline, "a");
  await offline.close();
  const before = await world.device({ storage });
  await before.sync();
  const keys = await keysOf(before.local);
  await before.local.close();
  await Promise.all(keys.map((key) => client.delete(key)));
  const { local, sync } = await deviceOf(world, { storage });
  for (const _ of [1, 2]) await sync();
  expect(await keysOf(local)).toEqual([]);
});
