/** Today's records beside the real bundle of release 456d6ca8, whose rescues follow older rules. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, onTestFinished, test } from "vitest";
import { type LocalOptions, memoryStorage, openLocal } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { Card, MERGE, startBoard } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { loadRelease } from "../support/release.js";

const RYE = { id: "1", title: "rye", labels: ["food", "new"], details: { priority: 1 } };

async function start() {
  const board = await startBoard({ merge: MERGE });
  const apps = { released: await loadRelease("456d6ca8"), current: { openLocal, collection } };
  const open = async (
    app: keyof typeof apps,
    storage: LocalOptions["storage"] = memoryStorage(),
  ) => {
    const link = await TcpLink.open({ host: LOOPBACK, port: board.cluster.httpPorts()[0]! });
    onTestFinished(() => link.close());
    const servers = [`ws://${link.address}`];
    const local = await apps[app].openLocal({ servers, token: "cy", prefixes: ["a/"], storage });
    onTestFinished(() => local.close());
    const cards = apps[app].collection(local, "a/cards/", { schema: Card, merge: MERGE });
    const sync = async (): Promise<void> => {
      link.set("pass");
      for (let round = 0; round < 2; round++) await local.synced();
    };
    const goOffline = (): void => {
      link.set("reset");
      link.disconnect();
    };
    await sync();
    return { local, cards, sync, goOffline };
  };
  return { ...board, open };
}

test.each([
  ["released", "current", false],
  ["released", "current", true],
  ["current", "released", false],
  ["current", "released", true],
] as const)(
  "a %s app's edit survives a %s app's delete (forever: %s)",
  async (edits, deletes, forever) => {
    const { open } = await start();
    const [editor, deleter] = [await open(edits), await open(deletes)];
    editor.goOffline();
    await editor.cards.update("1", { title: "rye", labels: ["food", "new"] });
    await deleter.cards.delete("1", { forever });
    for (const each of [deleter, editor, deleter, editor]) await each.sync();
    for (const { cards, local } of [editor, deleter]) {
      const card = await cards.get("1");
      expect(card).toMatchObject(RYE);
      expect(conflictsOf(card)).toEqual(forever ? {} : { $deleted: [true] });
      expect([...(await local.lost()), ...(await local.rejected())]).toEqual([]);
    }
  },
);

test("an undo returns the title that a released app's rescue has left out", async () => {
  const { ann, open } = await start();
  const old = await open("released");
  old.goOffline();
  await ann.cards.update("1", { title: "oat" });
  await ann.sync();
  await old.cards.update("1", { title: "rye" });
  await ann.cards.delete("1");
  await ann.sync().then(old.sync).then(ann.sync);
  expect(conflictsOf(await ann.card())).toEqual({ $deleted: [true] });
  await ann.cards.restore("1");
  await ann.sync().then(old.sync);
  expect(conflictsOf(await old.cards.get("1"))).toEqual({ title: ["oat", "rye"] });
});

test.each([
  ["released", "current"],
  ["current", "released"],
] as const)("an edit that a %s app has stored is rescued by a %s one", async (first, second) => {
  const { ann, open } = await start();
  const storage = memoryStorage();
  const editor = await open(first, storage);
  editor.goOffline();
  await editor.cards.update("1", { title: "rye", labels: ["food", "new"] });
  await editor.local.close();
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(() => ann.local.close());
  const later = await open(second, storage);
  expect(await later.cards.get("1")).toEqual(RYE);
  expect(later.local.status.pending).toBe(0);
});
