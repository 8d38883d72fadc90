/** Deletes, undo, rescues and restores of the servers. @see SPEC.md C-3 to C-6 */
import { describe, expect, test } from "vitest";
import { memoryStorage } from "../../src/index.js";
import { transact } from "../../src/records.js";
import {
  cardsOf,
  LAYOUTS,
  MERGE,
  openOldApp,
  RIGHTS,
  startBoard,
  startBoardOnDisk,
} from "../support/cards.js";
import { conflictsOf, racing } from "../support/records.js";
import { clientOf } from "../support/servers.js";
import { all, eventually, open, writeAccessFile } from "../support/world.js";

const CARD = { id: "1", title: "bread", labels: ["food"], details: { priority: 1 } };
const RYE = { ...CARD, title: "rye" };

describe.each(LAYOUTS)("with %o", (layout) => {
  test.each(["ann", "bob"] as const)(
    "an edit outlives the undo period if %s syncs last",
    async (last) => {
      const board = await startBoard({ ...layout, undoMs: 1_500 });
      const { ann, bob, part, backend } = board;
      await part();
      await ann.cards.delete("1");
      await bob.cards.update("1", { title: "rye" });
      const first = last === "ann" ? bob : ann;
      await first.sync();
      await first.local.close();
      await board[last].sync();
      const card = await board[last].card();
      expect(conflictsOf(card)).toEqual({ $deleted: [true] });
      expect(bob.cards.versionOf(card, "title")?.user).toBe("bob");
      const cards = await backend();
      // Only an editor whose save was still pending knows that it has replaced the old title.
      const conflicts = last === "ann" && !layout.oneKey ? { title: ["bread", "rye"] } : {};
      await eventually(async () => {
        const kept = await cards.get("1");
        expect([kept, conflictsOf(kept)]).toEqual([expect.objectContaining(RYE), conflicts]);
      });
    },
  );

  test.each(["purge", "forever", "expiry"])(
    "an offline edit outlives a delete with %s",
    async (how) => {
      const { ann, bob, device } = await startBoard({ ...layout, undoMs: 300 });
      const storage = memoryStorage();
      const cy = await device("cy", { storage });
      await cy.sync();
      await cy.goOffline();
      await cy.cards.update("1", { title: "rye" });
      await cy.local.close();
      await ann.cards.delete("1", { forever: how === "forever" });
      if (how === "purge") await ann.cards.purge();
      await ann.sync();
      await eventually(async () => expect(await all(bob.local.entries("a/"))).toEqual([]));
      // This app does not open the collection.
      const later = await device("cy", { storage });
      await later.sync();
      await bob.sync();
      expect(await bob.card()).toEqual(RYE);
      expect([later.events, await later.local.lost()]).toEqual([[], []]);
    },
  );

  test("an undo of an unsent delete changes nothing", async () => {
    const { ann, bob, sync, part, conflict } = await startBoard(layout);
    await conflict();
    const before = await ann.card();
    await part();
    await bob.cards.update("1", { title: "rye" });
    await ann.cards.delete("1");
    await ann.cards.restore("1");
    expect(await ann.card()).toEqual(before);
    expect(ann.local.status.pending).toBe(0);
    await sync();
    const card = await ann.card();
    expect(card.title).toBe("rye");
    expect(conflictsOf(card)).toMatchObject({ assignee: ["ann", "bob"] });
  });

  test("an undo keeps an earlier unsent edit, and the rest of a transaction", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    await part();
    await ann.cards.update("1", { title: "rye" });
    await transact((transaction) => {
      transaction.delete(ann.cards, "1");
      transaction.insert(ann.cards, { id: "2", title: "milk" });
    });
    await ann.cards.restore("1");
    await sync();
    expect(await all(bob.cards.list())).toEqual([RYE, { id: "2", title: "milk", labels: [] }]);
  });

  test.each(["device", "backend"])(
    "an undo by a %s returns all values, and hides no edit",
    async (by) => {
      const { ann, bob, sync, conflict, backend } = await startBoard(layout);
      await conflict();
      const { assignee } = await ann.card();
      await bob.goOffline();
      await bob.cards.update("1", { title: "rye" });
      const cards = by === "device" ? ann.cards : await backend();
      await cards.delete("1");
      await ann.sync();
      await cards.restore("1");
      expect(await cards.get("1")).toMatchObject({ ...CARD, assignee });
      await sync();
      const card = await ann.card();
      expect(card).toMatchObject({ ...RYE, assignee });
      expect(conflictsOf(card)).toEqual({ assignee: ["ann", "bob"], title: ["bread", "rye"] });
    },
  );

  test("an undo reads all deletes", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    await part();
    for (const [{ cards }, title] of [
      [ann, "rye"],
      [bob, "oat"],
    ] as const) {
      await cards.update("1", { title });
      await cards.delete("1");
    }
    await sync();
    await ann.cards.restore("1");
    await sync();
    expect(conflictsOf(await bob.card())).toEqual({ title: ["oat", "rye"] });
  });

  test.each([false, true])(
    "a delete (forever: %s) keeps an edit that it has not seen",
    async (forever) => {
      const { ann, bob, sync } = await startBoard(layout);
      const seen = await ann.card();
      await bob.cards.update("1", { title: "rye" });
      await sync();
      await ann.cards.delete(seen, { forever });
      await sync();
      const card = await bob.card();
      expect([card.title, conflictsOf(card)]).toEqual(["rye", { $deleted: [true] }]);
      await bob.cards.delete(card);
      expect(await bob.cards.get("1")).toBeUndefined();
    },
  );

  test("inserting and deleting a record again and again piles up no pending changes", async () => {
    const local = await open();
    const cards = cardsOf(local, layout);
    const mostPendingIn = async (rounds: number): Promise<number> => {
      let most = 0;
      for (let round = 0; round < rounds; round++) {
        await cards.insert({ id: "1", title: "liked" });
        await cards.delete("1");
        most = Math.max(most, local.status.pending);
      }
      return most;
    };
    const pending = await mostPendingIn(10);
    expect(await mostPendingIn(20)).toBeLessThanOrEqual(pending);
  });

  test("a list has the deleted records", async () => {
    const { ann, bob, sync } = await startBoard(layout);
    await ann.cards.insert({ id: "2", title: "milk" });
    await ann.cards.delete("1");
    await sync();
    const $deleted = {
      user: "ann",
      writtenAt: expect.any(Date),
      expiresAt: expect.any(Date),
      pending: false,
    };
    const trash = await all(bob.cards.list({ deleted: true }));
    expect(trash).toEqual([{ ...CARD, $deleted }]);
    await bob.cards.restore(trash[0]);
    expect([await all(bob.cards.list({ deleted: true })), await bob.card()]).toEqual([[], CARD]);
  });

  test("after a restore of the servers, resend repeats no delete", async () => {
    const { cluster, ann } = await startBoardOnDisk(layout);
    await cluster.backUp();
    await ann.cards.delete("1");
    await ann.sync();
    await cluster.restore();
    await ann.sync();
    expect([await ann.local.lost(), await ann.local.resend()]).toEqual([[], 0]);
    await ann.sync();
    expect(await ann.card()).toEqual(CARD);
  });

  test("resend adds what the user's edit needs of other users, and no more", async () => {
    const { cluster, ann, bob, sync } = await startBoardOnDisk(layout);
    await cluster.backUp();
    await ann.cards.insertMany([
      { id: "2", title: "milk" },
      { id: "3", title: "vandalism" },
    ]);
    await ann.cards.update("1", { title: "vandalism" });
    await sync();
    await bob.cards.update("2", { assignee: "bob" });
    await sync();
    await ann.local.close();
    await cluster.restore();
    await bob.sync();
    await bob.local.resend();
    await bob.sync();
    const milk = { id: "2", title: "milk", labels: [], assignee: "bob" };
    expect(await all(bob.cards.list())).toEqual([CARD, milk]);
  });

  test("an app of c9607f31 reads and undoes today's deletes, and the other way round", async () => {
    const { cluster, ann } = await startBoard(layout);
    const old = await openOldApp(cluster, "bob", layout);
    for (const [deleter, restorer] of [
      [ann, old],
      [old, ann],
    ]) {
      await deleter.cards.delete("1");
      await deleter.sync().then(restorer.sync);
      await restorer.cards.restore("1");
      await restorer.sync().then(deleter.sync);
      expect([await old.cards.get("1"), await ann.card()]).toEqual([CARD, CARD]);
    }
  });
});

test.each([false, true])(
  "a backend rescues a record after its own edit or delete (forever: %s)",
  async (forever) => {
    for (const isEditor of [true, false]) {
      const { cluster, ann, bob, backend } = await startBoard();
      await Promise.all([ann.local.close(), bob.local.close()]);
      const other = await backend();
      const edit = (cards: typeof other) => cards.update("1", { title: "rye" });
      const remove = (cards: typeof other) => cards.delete("1", { forever });
      const client = await clientOf(cluster.ports, "bob");
      await (isEditor ? edit : remove)(
        cardsOf(racing(client, () => (isEditor ? remove : edit)(other))),
      );
      expect(await other.get("1")).toMatchObject(RYE);
      expect((await client.read("a/cards/{1}")).versions).toContainEqual(
        expect.objectContaining({ value: true }),
      );
    }
  },
);

test("a reader rescues a record that apps of c9607f31 have left half deleted", async () => {
  const { cluster, ann, bob } = await startBoard();
  await ann.local.close();
  const old = await openOldApp(cluster, "cy", { undoMs: 3_000 });
  const seen = (await old.cards.get("1"))!;
  await old.cards.update("1", { title: "rye" });
  await old.cards.delete(seen);
  await old.sync().then(bob.sync);
  expect(conflictsOf(await bob.card())).toEqual({ $deleted: [true] });
  await eventually(async () => expect(await old.cards.get("1")).toEqual(RYE));
});

test("a rejected edit does not bring a record back", async () => {
  const { ann, device } = await startBoard();
  const eve = await device("eve");
  await eve.sync();
  await eve.goOffline();
  await eve.cards.update("1", { title: "rye" });
  await ann.cards.delete("1", { forever: true });
  await ann.sync();
  await eve.sync();
  expect(await eve.local.rejected()).toMatchObject([{ key: "a/cards/{1}/title" }]);
  expect([await eve.local.lost(), await all(eve.local.entries("a/"))]).toEqual([[], []]);
});

test.each([false, true])(
  "a lost edit is resent with its record, which was deleted since (forever: %s)",
  async (forever) => {
    const { cluster, ann, bob, sync } = await startBoardOnDisk();
    await cluster.backUp();
    await bob.cards.update("1", { title: "rye" });
    await bob.sync();
    await cluster.restore();
    await sync();
    await bob.goOffline();
    await ann.cards.update("1", { assignee: "ann" });
    await ann.cards.delete("1", { forever });
    await sync();
    await bob.local.resend();
    await sync();
    expect(await ann.card()).toMatchObject(forever ? RYE : { ...RYE, assignee: "ann" });
    expect(await bob.local.lost()).toEqual([]);
  },
);

test("a stale form writes a purged record again with a value of it that was rejected", async () => {
  const { ann, device } = await startBoard();
  const eve = await device("eve");
  await eve.sync().then(eve.goOffline);
  await eve.cards.update("1", { title: "rye" });
  const card = await eve.card();
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(eve.sync).then(eve.goOffline);
  await eve.cards.update(card, { assignee: "eve" });
  expect(await eve.card()).toEqual({ ...RYE, assignee: "eve" });
});

describe.each([...LAYOUTS, { merge: MERGE }])("with %o, after a rejected undo", (options) => {
  test.each([
    { title: "rye" },
    { assignee: undefined },
    { labels: ["urgent"] },
    { details: { priority: 3 } },
    { details: undefined },
  ])("a form that it has filled saves %o without a conflict", async (save) => {
    const { ann, device } = await startBoard(options);
    const saved = { assignee: "cy", labels: ["food", "urgent"], details: { priority: 2 } };
    await ann.cards.update("1", saved);
    await ann.cards.delete("1").then(ann.sync);
    const eve = await device("eve");
    await eve.sync().then(eve.goOffline);
    await eve.cards.restore("1");
    const form = await eve.card();
    await eve.sync().then(eve.goOffline);
    expect(await eve.card()).toBeUndefined();
    await eve.cards.update(form, save);
    const { $conflicts, ...card } = await eve.card();
    expect(card).toEqual({ ...CARD, ...saved, ...save });
    expect(conflictsOf({ $conflicts })).toEqual({ $deleted: [true] });
  });
});

test("a resend that the servers refuse stays in lost()", async () => {
  const { cluster, accessFile, device } = await startBoardOnDisk();
  const cy = await device("cy");
  await cluster.backUp();
  await cy.local.update("a/note", "mine");
  await cy.sync();
  await writeAccessFile(accessFile, { cy: { read: ["a/"], watch: ["a/"] } });
  await cluster.restore();
  await cy.sync();
  expect(await cy.local.resend()).toBe(1);
  await cy.sync();
  expect(await cy.local.lost()).toMatchObject([{ key: "a/note", value: "mine", user: "cy" }]);
  expect(cy.local.status.rejected).toBe(0);
});

test("keys that only look like a record are not rescued, nor is a record that is deleted key by key", async () => {
  const { cluster, ann } = await startBoard();
  await ann.local.update("a/online/{ann}", true);
  await ann.local.update("a/online/{ann}/status", "busy");
  await ann.sync();
  const client = await clientOf(cluster.ports, "cy");
  for (const head of ["a/online/{ann}", "a/cards/{1}"]) {
    await client.delete(head);
    await ann.sync();
    expect(await client.get(head)).toBeUndefined();
  }
});

test("a record with more members than one request has keys can be deleted and restored", async () => {
  const cards = cardsOf(await open(), { merge: { labels: "set" } });
  const labels = Array.from({ length: 1_200 }, (_, at) => `user ${at}`);
  await cards.insert({ id: "1", title: "poll" });
  for (const count of [600, 1_200]) await cards.update("1", { labels: labels.slice(0, count) });
  await cards.delete("1");
  expect(await cards.get("1")).toBeUndefined();
  await cards.restore("1");
  expect(new Set((await cards.get("1"))?.labels)).toEqual(new Set(labels));
});

test("emptying the trash leaves a record that another user has restored", async () => {
  const { ann, bob, sync } = await startBoard();
  await ann.cards.delete("1");
  const [deleted] = await all(ann.cards.list({ deleted: true }));
  await sync();
  await bob.cards.restore("1");
  await sync();
  await ann.cards.delete(deleted, { forever: true });
  expect(await ann.card()).toEqual(CARD);
});

test("a resend above the quota holds up nothing", async () => {
  const users = { poor: { ...RIGHTS, storageBytes: 20_000 } };
  const { cluster, ann, device } = await startBoardOnDisk({}, users);
  const poor = await device("poor");
  await poor.local.update("a/ballast", "x".repeat(12_000));
  await poor.sync().then(cluster.backUp);
  await ann.cards.insert({ id: "2", title: "", assignee: "x".repeat(12_000) });
  await ann.sync().then(poor.sync);
  await poor.cards.update("2", { title: "mine" });
  await poor.sync().then(cluster.restore).then(poor.sync);
  await poor.local.resend();
  await poor.sync();
  expect(poor.events).toMatchObject([
    { type: "reset" },
    { type: "lost", error: { detail: "quota" } },
  ]);
  expect(await poor.local.lost()).toContainEqual(expect.objectContaining({ value: "mine" }));
});

test("a deleted card keeps its conflict if a form saves again after a rejection", async () => {
  const { ann, conflict, device } = await startBoard();
  await conflict();
  const eve = await device("eve");
  await eve.sync();
  const first = await eve.card();
  const other = first.assignee === "ann" ? "bob" : "ann";
  await ann.cards.delete("1").then(ann.sync);
  await eve.sync().then(eve.goOffline);
  await eve.cards.update(first, { assignee: "cy" });
  const form = await eve.card();
  await eve.sync().then(eve.goOffline);
  await eve.cards.update(form, { assignee: "eve" });
  expect(conflictsOf(await eve.card()).assignee).toContain(other);
});
