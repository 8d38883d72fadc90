/** What an edit stores, and what it replaces. @see SPEC.md C-2 */
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { memoryStorage } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import {
  Card,
  cardsOf,
  LAYOUTS,
  MERGE,
  RIGHTS,
  startBoard,
  startBoardOnDisk,
  warnings,
} from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { all, deadAddress, eventually, open, writeAccessFile } from "../support/world.js";

describe.each(LAYOUTS)("with %o", (layout) => {
  test.each(["the same record", "a record read while it was pending", "a draft"])(
    "a rejected save is stored when it is made again with %s",
    async (how) => {
      const { cluster, accessFile, device } = await startBoardOnDisk({
        ...layout,
        merge: { labels: "set" },
      });
      const eve = await device("eve");
      await eve.sync().then(eve.goOffline);
      const fields = { title: "rye", labels: ["x"] };
      let card = await eve.card();
      const draft = await eve.cards.draft("1");
      draft.set(fields);
      const save = () => (how === "a draft" ? draft.save() : eve.cards.update(card, fields));
      await save();
      if (how.includes("pending")) card = await eve.card();
      await eve.sync();
      expect((await eve.card()).title).toBe("bread");
      await writeAccessFile(accessFile, { eve: RIGHTS });
      await cluster.restart();
      await save();
      await eve.sync();
      expect(await eve.card()).toMatchObject(fields);
      // Here the rejected save had also given the record a key for each field.
      if (!(layout.oneKey && how.includes("pending")))
        expect(conflictsOf(await eve.card())).toEqual({});
    },
  );

  test("a save that a restore has lost is stored when it is made again", async () => {
    const { cluster, ann } = await startBoardOnDisk(layout);
    const card = await ann.card();
    await ann.cards.update(card, { title: "oat" });
    await ann.sync().then(cluster.backUp);
    await ann.cards.update(card, { title: "rye" });
    await ann.sync().then(cluster.restore).then(ann.sync);
    await ann.cards.update(card, { title: "rye" });
    expect((await ann.card()).title).toBe("rye");
  });

  test("dates and bytes that are changed in place are stored", async () => {
    const schema = z.object({ due: z.date(), icon: z.instanceof(Uint8Array) });
    const cards = collection(await open(), "a/", { schema, ...layout });
    const inserted = await cards.insert({ id: "1", due: new Date(0), icon: Buffer.of(0) });
    for (const [at, card] of [inserted, inserted, undefined].entries()) {
      const record = card ?? (await cards.get("1"))!;
      record.due.setTime(at + 1);
      record.icon[0] = at + 1;
      await cards.update(record, record);
      expect(await cards.get("1")).toEqual({
        id: "1",
        due: new Date(at + 1),
        icon: Uint8Array.of(at + 1),
      });
    }
  });

  test("removing a field replaces all its values", async () => {
    const { ann, bob, sync, conflict } = await startBoard(layout);
    await conflict();
    const card = await ann.card();
    await ann.cards.update(card, { assignee: "cy" });
    await ann.cards.update(card, { assignee: undefined });
    await sync();
    expect((await bob.card()).assignee).toBeUndefined();
  });

  test.each([{}, MERGE])("overlapping edits are never rejected, with merge %o", async (merge) => {
    const warned = warnings();
    const { ann, bob, sync } = await startBoard({ ...layout, merge });
    for (let count = 0; count < 70; count++) {
      const [one, other] = [await ann.card(), await bob.card()];
      await ann.cards.update(one, { updatedAt: 2 * count });
      await bob.cards.update(other, { updatedAt: 2 * count + 1 });
      await Promise.all([ann.local.synced(), bob.local.synced()]);
    }
    await sync();
    expect([ann.local.status.rejected, bob.local.status.rejected]).toEqual([0, 0]);
    const isMerged = merge === MERGE;
    expect("$conflicts" in (await ann.card())).toBe(!isMerged);
    if (!isMerged) expect(warned).toContainEqual(expect.stringContaining("replace the oldest"));
  });

  test("upsert inserts or updates, and insertMany takes any number", async () => {
    const { ann, sync, backend } = await startBoard(layout);
    for (const [cards, id] of [
      [ann.cards, "2"],
      [await backend(), "3"],
    ] as const) {
      await cards.upsert({ id, title: "milk", assignee: "ann" });
      await cards.upsert({ id, title: "oat milk" });
      expect(await cards.get(id)).toEqual({ id, title: "oat milk", assignee: "ann", labels: [] });
      const many = Array.from({ length: 400 }, (_, at) => ({ title: String(at), assignee: id }));
      await expect(cards.insertMany([...many, { title: 5 as never }])).rejects.toThrow(/at title/);
      expect(await cards.insertMany(many)).toMatchObject(many);
    }
    await sync();
    expect(await all(ann.cards.list())).toHaveLength(803);
  });
});

test("a field in both the head and a key is a conflict, which resolve and a removal end", async () => {
  const local = await open();
  const cards = cardsOf(local, { oneKey: true });
  await cards.insert({ id: "1", title: "in the head", assignee: "ann" });
  await local.update("a/cards/{1}/title", "in a key");
  const card = (await cards.get("1"))!;
  expect(conflictsOf(card)).toEqual({ title: ["in a key", "in the head"] });
  await cards.resolve(card, { title: "both", assignee: undefined });
  expect(await cards.get("1")).toEqual({ id: "1", title: "both", labels: [] });
});

test("a save of a whole form that sets back another user's edit warns", async () => {
  const warned = warnings();
  const { ann, bob } = await startBoard();
  let card = await ann.card();
  onTestFinished(ann.cards.subscribe(([record]) => (card = record)));
  await eventually(() => expect(ann.cards.versionOf(card, "title")).toBeDefined());
  await bob.cards.update("1", { assignee: "bob" });
  await eventually(() => expect(card.assignee).toBe("bob"));
  await ann.cards.update(card, { title: "rye", assignee: undefined });
  expect(warned).toEqual([expect.stringMatching(/set back the field assignee.*draft/)]);
});

test("what cannot be stored is refused", async () => {
  const local = await open();
  const loose = collection(local, "a/", { schema: z.looseObject({}), merge: { tags: "set" } });
  const bad = [
    { $price: 1 },
    { [Symbol("x")]: 1 },
    { at: new Map() },
    { run: () => {} },
    { tags: [{}] },
  ];
  await loose.insert({ id: "1" });
  for (const fields of bad) {
    await expect(loose.insert(fields)).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    await expect(loose.update("1", fields)).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
  }
  for (const options of [
    { merge: { a: "sum" } },
    { storedAs: { a: "x", b: "x" } },
    { defaults: { me: 5 } },
  ])
    expect(() => collection(local, "a/", { schema: Card, ...(options as object) })).toThrow(
      /merge|storedAs|defaults/,
    );
  expect(await all(loose.list())).toEqual([{ id: "1" }]);
});

test("a transaction that is too large says so in records", async () => {
  const { ann, backend } = await startBoard();
  for (const cards of [ann.cards, await backend()]) {
    const inserting = transact((transaction) => {
      for (let at = 0; at < 400; at++) transaction.insert(cards, { title: "x" });
    });
    await expect(inserting).rejects.toThrow(
      "A transaction of 400 records is too large; about 333 such records fit",
    );
  }
});

test("a close in the middle of any call ends it, and keeps what has resolved", async () => {
  type Cards = ReturnType<typeof cardsOf>;
  const edit = async (cards: Cards) => {
    const draft = await cards.draft("1");
    draft.set({ title: "new" });
    await draft.save();
  };
  const calls: [(cards: Cards) => Promise<unknown>, string][] = [
    [(cards) => cards.update("1", { title: "new" }), "new"],
    [(cards) => cards.upsert({ id: "1", title: "new" }), "new"],
    [edit, "new"],
    [(cards) => cards.insertMany([{ id: "3", title: "new" }]), "old,new"],
    [(cards) => cards.delete("1"), ""],
    [(cards) => cards.restore("2"), "old,deleted"],
    [(cards) => cards.purge(), "old"],
    [(cards) => all(cards.list({ orderBy: "title" })), "old"],
  ];
  const servers = [await deadAddress()];
  for (const [call, expected] of calls) {
    for (let turns = 0; turns < 120; turns += 7) {
      const storage = memoryStorage();
      const local = await open({ servers, storage });
      const cards = cardsOf(local);
      await cards.insertMany([
        { id: "1", title: "old" },
        { id: "2", title: "deleted" },
      ]);
      await cards.delete("2");
      const ending = call(cards).then(
        () => "resolved",
        ({ code }) => code,
      );
      for (let turn = 0; turn < turns; turn++) await Promise.resolve();
      await local.close();
      const titles = (await all(cardsOf(await open({ servers, storage })).list())).map(
        ({ title }) => title,
      );
      expect([await ending, titles.join()]).toEqual(
        (await ending) === "resolved" ? ["resolved", expected] : ["VC_CLOSED", "old"],
      );
    }
  }
});

describe("a form shows a save that is in conflict with Ann's, and is then rejected", () => {
  async function saveAgain(options: object, [ofAnn, rejected, next]: object[]) {
    const { ann, device } = await startBoard(options);
    const eve = await device("eve");
    const { cards } = eve;
    await eve.sync();
    const first = (await cards.get("1"))!;
    await ann.cards.update("1", ofAnn).then(ann.sync);
    await eve.sync().then(eve.goOffline);
    await cards.update(first, rejected);
    const form = (await cards.get("1"))!;
    await eve.sync().then(eve.goOffline);
    await cards.update(form, next);
    return eve.card();
  }
  const due = (ms: number) => ({ details: { priority: 1, due: new Date(ms) } });

  test.each([...LAYOUTS, { merge: MERGE }])(
    "with %o, the next save keeps hers",
    async (options) => {
      const card = await saveAgain(options, [
        { title: "toast", details: { priority: 2 } },
        { title: "rye", details: { priority: 3 } },
        { title: "oat", details: { priority: 1 } },
      ]);
      const { title, details } = conflictsOf(card);
      expect([card.details, title]).toEqual([{ priority: 1 }, ["oat", "toast"]]);
      expect(new Set(details)).toEqual(new Set([{ priority: 1 }, { priority: 2 }]));
    },
  );

  test("the next save can remove a nested field", async () => {
    const card = await saveAgain({ merge: MERGE }, [due(1), due(2), { details: { priority: 1 } }]);
    expect(card.details).toEqual({ priority: 1 });
  });
});

test.each([...LAYOUTS, { merge: MERGE }, { merge: { details: "latest" } }])(
  "with %o, a form whose value was rejected keeps what its schema does not know",
  async (options) => {
    const { ann, device } = await startBoard(options);
    const due = new Date(1);
    await ann.cards.insert({ id: "2", title: "tea", details: { priority: 1, due } }).then(ann.sync);
    const eve = await device("eve");
    const schema = Card.extend({ details: z.object({ priority: z.number() }).optional() });
    const cards = cardsOf(eve.local, { ...options, schema });
    await eve.sync().then(eve.goOffline);
    await cards.update("2", { details: { priority: 2 } });
    const form = (await cards.get("2"))!;
    await eve.sync().then(eve.goOffline);
    await cards.update(form, { details: { priority: 3 } });
    const card = await eve.cards.get("2");
    expect([card?.details, conflictsOf(card)]).toEqual([{ priority: 3, due }, {}]);
  },
);
