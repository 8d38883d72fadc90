/** What an edit stores, and what it replaces. @see SPEC.md C-2, C-7, C-8 */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { type Local, memoryStorage } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { Card, cardsOf, LAYOUTS, RIGHTS, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { loadRelease } from "../support/release.js";
import { all, eventually, open, writeAccessFile } from "../support/world.js";

const MERGE = { labels: "set", details: "fields", updatedAt: "latest" } as const;
const stored = async (local: Local) =>
  JSON.stringify((await all(local.entries("a/"))).map(({ versions }) => versions));

describe.each(LAYOUTS)("with %o", (layout) => {
  test.each(["the same record", "a record read while it was pending", "a draft"])(
    "a rejected save is stored when it is made again with %s",
    async (how) => {
      const { cluster, accessFile, device } = await startBoard({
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
    const { cluster, ann } = await startBoard(layout);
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

  test("a newer app's fields stay at any depth, in updates and in resolve", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const step = z.object({ text: z.string() });
    const Old = Card.extend({ steps: z.array(step).optional() });
    const New = Card.extend({
      details: z.object({ priority: z.number(), sprint: z.number() }),
      steps: z.array(step.extend({ owner: z.string().optional() })),
      color: z.string(),
    });
    const [old, also] = [ann, bob].map(({ local }) =>
      collection(local, "a/x/", { schema: Old, ...layout }),
    );
    const current = collection(ann.local, "a/x/", { schema: New, ...layout });
    const steps = [
      { text: "a", owner: "ann" },
      { text: "b", owner: "bob" },
    ];
    await current.insert({
      id: "1",
      title: "",
      color: "red",
      details: { priority: 1, sprint: 7 },
      steps,
    });
    await old.update("1", { steps: [{ text: "b" }, { text: "edited" }] });
    await sync().then(part);
    await old.update("1", { details: { priority: 2 } });
    await also.update("1", { details: { priority: 3 } });
    await sync();
    await old.resolve((await old.get("1"))!, { details: { priority: 4 } });
    expect(await current.get("1")).toEqual({
      id: "1",
      title: "",
      labels: [],
      color: "red",
      details: { priority: 4, sprint: 7 },
      steps: [steps[1], { text: "edited", owner: "ann" }],
    });
  });

  test("an old app's resolve leaves the values that it cannot see in conflict", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const New = Card.extend({
      details: z.object({ priority: z.number(), sprint: z.number().optional() }),
    });
    const [one, other] = [ann, bob].map(({ local }) =>
      collection(local, "a/cards/", { schema: New }),
    );
    await part();
    await one.update("1", { details: { priority: 2, sprint: 1 } });
    await other.update("1", { details: { priority: 3, sprint: 2 } });
    await sync();
    await ann.cards.resolve(await ann.card(), { details: { priority: 2 } });
    expect(conflictsOf(await ann.card())).toEqual({});
    const values = (await one.get("1"))?.$conflicts?.details?.map(({ value }) => value);
    expect(values).toEqual([
      { priority: 2, sprint: 1 },
      { priority: 2, sprint: 2 },
    ]);
  });

  test("a renamed field is one field for old and new apps", async () => {
    const local = await open();
    const old = collection(local, "a/", { schema: z.object({ text: z.string() }), ...layout });
    const schema = z.object({ title: z.string() });
    const current = collection(local, "a/", { schema, storedAs: { title: "text" }, ...layout });
    await current.insert({ id: "1", title: "bread" });
    const seen = (await current.get("1"))!;
    await old.update("1", { text: "rye" });
    expect(await current.get("1")).toEqual({ id: "1", title: "rye" });
    await current.update(seen, { title: "oat" });
    expect(conflictsOf(await old.get("1"))).toEqual({ text: ["oat", "rye"] });
    expect(conflictsOf(await current.get("1"))).toEqual({ title: ["oat", "rye"] });
  });

  test("storedAs keeps what an app has written under the new name", async () => {
    const local = await open();
    const schema = z.object({ title: z.string() });
    const upgrade = ({ text, ...rest }: Record<string, unknown>) => ({ title: text, ...rest });
    await collection(local, "a/", { schema: z.object({ text: z.string() }), ...layout }).insert({
      id: "1",
      text: "old",
    });
    await collection(local, "a/", { schema, upgrade }).update("1", { title: "new" });
    const cards = collection(local, "a/", { schema, storedAs: { title: "text" } });
    const card = (await cards.get("1"))!;
    expect(conflictsOf(card)).toEqual({ title: ["new", "old"] });
    await cards.resolve(card, { title: "both" });
    expect(await cards.get("1")).toEqual({ id: "1", title: "both" });
  });

  test("nested defaults are stored, and what the schema strips is not", async () => {
    const warned = warnings();
    const local = await open();
    const user = z.object({ name: z.string(), key: z.number().default(Math.random) });
    const cards = collection(local, "a/", {
      schema: z.object({ users: z.array(user) }),
      ...layout,
    });
    const ann = { name: "ann", email: "secret" };
    const card = await cards.insert({ id: "1", users: [ann] });
    expect(await cards.get("1")).toEqual(card);
    await cards.update("1", { users: [...card.users, { ...ann, name: "bob" }] });
    expect(await cards.get("1")).toEqual(await cards.get("1"));
    expect(await stored(local)).not.toContain("secret");
    expect(warned).toEqual([expect.stringContaining("strips a part of the field users")]);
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
      await Promise.all([ann.sync(), bob.sync()]);
    }
    await sync();
    expect([ann.local.status.rejected, bob.local.status.rejected]).toEqual([0, 0]);
    const isMerged = merge === MERGE;
    expect("$conflicts" in (await ann.card())).toBe(!isMerged);
    if (!isMerged) expect(warned).toContainEqual(expect.stringContaining("replace the oldest"));
  });

  test("fields that merge keep their values, and concurrent changes of both users", async () => {
    const { ann, bob, sync, part, backend } = await startBoard({ ...layout, merge: MERGE });
    const due = new Date(5);
    await part();
    await ann.cards.update("1", { labels: ["food", "urgent"], details: { priority: 2 } });
    await bob.cards.update("1", { labels: ["cheap"], details: { priority: 1, due } });
    await sync();
    const merged = {
      id: "1",
      title: "bread",
      labels: ["urgent", "cheap"],
      details: { priority: 2, due },
    };
    for (const cards of [ann.cards, await backend(), cardsOf(bob.local)])
      expect(await cards.get("1")).toEqual(merged);
    await ann.cards.delete("1");
    await sync();
    await bob.cards.restore("1");
    await sync();
    expect(await ann.card()).toMatchObject({
      ...merged,
      labels: expect.arrayContaining(merged.labels),
    });
    await ann.cards.update("1", { labels: ["food"], details: undefined });
    expect(await ann.card()).toEqual({ id: "1", title: "bread", labels: ["food"] });
  });

  test("edits of one nested field conflict", async () => {
    const { ann, bob, sync, part } = await startBoard({ ...layout, merge: MERGE });
    await part();
    await ann.cards.update("1", { details: { priority: 2 } });
    await bob.cards.update("1", { details: { priority: 3 } });
    await sync();
    const card = await ann.card();
    const choices = card.$conflicts?.details?.map(({ value, user }) => [user, value?.priority]);
    expect(choices?.sort()).toEqual([
      ["ann", 2],
      ["bob", 3],
    ]);
    await ann.cards.resolve(card, { details: card.details });
    expect(await ann.card()).toEqual({ ...card, $conflicts: undefined });
  });

  test("a vote outlives a delete", async () => {
    const { ann, bob, sync, part } = await startBoard({ ...layout, merge: MERGE });
    await part();
    await ann.cards.delete("1", { forever: true });
    await bob.cards.update("1", { labels: ["food", "bob"] });
    await sync();
    expect(await ann.card()).toEqual({
      id: "1",
      title: "bread",
      labels: ["food", "bob"],
      details: { priority: 1 },
    });
  });

  test("an app of c9607f31 still edits fields that merge, and none of its edits is hidden", async () => {
    const { cluster, ann } = await startBoard({ ...layout, merge: MERGE });
    await ann.cards.update("1", { labels: ["food", "new"], details: { priority: 2 } });
    await ann.sync();
    const release = await loadRelease();
    const servers = [`ws://${LOOPBACK}:${cluster.httpPorts()[0]}`];
    const local = await release.openLocal({
      servers,
      token: "bob",
      prefixes: ["a/"],
      storage: memoryStorage(),
    });
    onTestFinished(() => local.close());
    await local.synced();
    const old = release.collection(local, "a/cards/", { schema: Card.strict() });
    await old.update("1", { title: "rye", labels: ["old"], details: { priority: 3 } });
    await local.synced().then(ann.sync);
    const card = await ann.card();
    expect(card).toMatchObject({ title: "rye", labels: ["old", "new"], details: { priority: 3 } });
    expect(card.$conflicts?.details).toHaveLength(2);
    await ann.cards.update("1", { title: "oat", assignee: "ann" });
    await ann.sync().then(() => local.synced());
    for (const cards of [old, ann.cards])
      expect(await cards.get("1")).toMatchObject({ title: "oat", assignee: "ann" });
  });

  test("defaults never hide a choice", async () => {
    const { ann, bob, sync, part } = await startBoard();
    const schema = z.object({ theme: z.string(), size: z.number() });
    const defaults = { me: { theme: "light", size: 12 } };
    const [one, other] = [ann, bob].map(({ local }) =>
      collection(local, "a/settings/", { schema, defaults, ...layout }),
    );
    await part();
    await one.update("me", { theme: "dark" });
    const [form] = await all(other.list());
    await other.update(form, { ...form, size: 14 });
    await sync();
    expect(await all(one.list())).toEqual([{ id: "me", theme: "dark", size: 14 }]);
    await one.delete("me");
    await one.update("me", { size: 9 });
    expect(await one.get("me")).toEqual({ id: "me", theme: "light", size: 9 });
  });

  test("a copy of a record works in its place", async () => {
    const warned = warnings();
    const { ann, bob, sync } = await startBoard(layout);
    const copy = structuredClone(await ann.card());
    await ann.local.update("a/snapshot", await ann.card());
    await bob.cards.update("1", { title: "rye" });
    await sync();
    for (const assignee of ["a", "an"]) await ann.cards.update(copy, { assignee });
    expect([await ann.card(), warned]).toEqual([{ ...copy, title: "rye", assignee: "an" }, []]);
    await ann.cards.delete(copy);
    expect(conflictsOf(await ann.card())).toEqual({ $deleted: [true] });
    const changed = { ...(await ann.card()), title: "oat" };
    await ann.cards.update(changed, changed);
    expect(conflictsOf(await ann.card())).toMatchObject({ title: ["oat", "rye"] });
    expect(warned).toEqual([expect.stringContaining("cannot know who changed title")]);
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

describe("a schema that relates two fields", () => {
  const schema = z
    .object({ start: z.number(), end: z.number(), note: z.string().optional() })
    .refine(({ start, end }) => start < end);
  async function startSpans() {
    const { ann, bob, sync, part } = await startBoard();
    const [one, other] = [ann, bob].map(({ local }) =>
      collection(local, "a/spans/", { schema, onInvalid: () => {} }),
    );
    await one.insert({ id: "1", start: 1, end: 10 });
    await sync();
    return { one, other, sync, part, seen: (await other.get("1"))! };
  }

  test("refuses an edit that does not fit one that has arrived", async () => {
    const { one, other, sync, seen } = await startSpans();
    await one.update("1", { start: 8 });
    await sync();
    await expect(other.update(seen, { end: 5 })).rejects.toMatchObject({
      code: "VC_INVALID_VALUE",
    });
  });

  test("lists concurrent edits that do not fit as a conflict, for a repair", async () => {
    const { one, other, sync, part, seen } = await startSpans();
    await part();
    await one.update("1", { start: 8 });
    await other.update(seen, { end: 5 });
    await sync();
    await other.update(seen, { note: "an open form still saves" });
    const [record] = await all(other.conflicts());
    expect(record).toMatchObject({ start: 8, end: 5, $invalid: expect.stringContaining("schema") });
    expect(await all(other.list({ includeInvalid: true }))).toEqual([record]);
    await other.resolve(record, { end: 9 });
    expect(await other.get("1")).toMatchObject({ start: 8, end: 9 });
  });

  test("lists a value in conflict that does not fit the shown ones", async () => {
    const { one, other, sync, part } = await startSpans();
    await part();
    await one.update("1", { start: 8 });
    await sync().then(part);
    await other.update({ id: "1", start: 1, end: 10 }, { start: 2, end: 5 });
    expect(conflictsOf(await other.get("1"))).toEqual({ start: [2, 8] });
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

test("the stored forms of parts and deletes never change", async () => {
  const local = await open();
  const cards = cardsOf(local, { merge: MERGE });
  const keys = async () =>
    Object.fromEntries(
      (await all(local.entries<unknown>("a/"))).map((entry) => [
        entry.key.slice(11),
        "value" in entry && entry.value,
      ]),
    );
  await cards.insert({ id: "1", title: "x", labels: ["a"], details: { priority: 1 } });
  await cards.update("1", { labels: ["b"], details: { priority: 2 } });
  const fields = {
    '$fields["details","priority"]': { value: 2, was: [1] },
    '$set["labels","a"]': false,
    '$set["labels","b"]': true,
    details: { priority: 1 },
    labels: ["a"],
    title: "x",
  };
  const entries = Object.entries(fields);
  expect(await keys()).toEqual({
    "": true,
    ...Object.fromEntries(entries.map(([name, value]) => [`/${name}`, value])),
  });
  await cards.delete("1");
  const $values = entries.map(([field]) => ({ field, atMs: expect.any(Number), isPending: true }));
  expect(await keys()).toEqual({ "": { $deleted: fields, $format: 2, $values } });
});

test("an upsert on a new device stores no default over a choice", async () => {
  const { ann, device } = await startBoard();
  const cy = await device("cy");
  await cy.goOffline();
  await ann.cards.insert({ id: "2", title: "milk", labels: ["mine"] });
  await cy.cards.upsert({ id: "2", title: "milk" });
  await ann.sync().then(cy.sync);
  expect(await cy.cards.get("2")).toEqual({ id: "2", title: "milk", labels: ["mine"] });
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

test("orderBy sorts lists and subscriptions", async () => {
  const cards = cardsOf(await open());
  await cards.insertMany([
    { id: "1", title: "b", updatedAt: 10 },
    { id: "2", title: "a" },
    { id: "3", title: "b", updatedAt: 9 },
  ]);
  const idsOf = async (query: object) =>
    (await all(cards.list(query))).map(({ id }) => id).join("");
  expect(await idsOf({ orderBy: "updatedAt" })).toBe("312");
  expect(await idsOf({ orderBy: "updatedAt", reverse: true })).toBe("132");
  expect(
    await idsOf({
      orderBy: (card: z.output<typeof Card>) => [card.title, card.updatedAt],
      limit: 2,
    }),
  ).toBe("23");
  await expect(idsOf({ orderBy: "title", after: "1" })).rejects.toThrow(/after/);
  const shown: string[] = [];
  onTestFinished(
    cards.subscribe(([first]) => shown.push(first.id), { orderBy: "title", limit: 1 }),
  );
  await eventually(() => expect(shown).toEqual(["2"]));
  await cards.update("1", { assignee: "ann" });
  await cards.update("2", { title: "c" });
  await eventually(() => expect(shown).toEqual(["2", "1"]));
});

describe("an asynchronous schema", () => {
  const schemaWith = (check: () => Promise<unknown>) =>
    z.object({ text: z.string() }).refine(() => check().then(() => true));

  test.each([false, true])(
    "can list a collection of the same transaction (later: %s)",
    async (isLater) => {
      const local = await open();
      const cards = cardsOf(local);
      const schema = schemaWith(() =>
        isLater ? Promise.resolve().then(() => all(cards.list())) : all(cards.list()),
      );
      const notes = collection(local, "a/notes/", { schema });
      await transact((transaction) => {
        transaction.insert(notes, { text: "a" });
        transaction.insert(cards, { title: "b" });
      });
      expect(await all(notes.list())).toHaveLength(1);
    },
  );

  test("cannot list its own collection", async () => {
    const notes = collection(await open(), "a/", {
      schema: schemaWith((): Promise<unknown> => all(notes.list())),
    });
    await expect(notes.insert({ text: "a" })).rejects.toThrow(/cannot list its own collection/);
  });

  test("fails if it never ends, and the copy can close", async () => {
    const local = await open();
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const notes = collection(local, "a/", { schema: schemaWith(() => new Promise(() => {})) });
    const failed = expect(notes.insert({ text: "a" })).rejects.toThrow(/did not finish/);
    await vi.advanceTimersByTimeAsync(10_000);
    vi.useRealTimers();
    await failed.then(() => local.close());
  });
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
  for (const [call, expected] of calls) {
    for (let turns = 0; turns < 120; turns += 7) {
      const storage = memoryStorage();
      const local = await open({ storage });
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
      const titles = (await all(cardsOf(await open({ storage })).list())).map(({ title }) => title);
      expect([await ending, titles.join()]).toEqual(
        (await ending) === "resolved" ? ["resolved", expected] : ["VC_CLOSED", "old"],
      );
    }
  }
});
