/** No edit that is made through TanStack DB is silently lost. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { type Local, memoryStorage } from "../src/index.js";
import { collection, type CollectionOptions } from "../src/records.js";
import { collectionOptions, commit } from "../src/tanstack.js";
import { conflictsOf } from "./support/records.js";
import { VERSIONS } from "./support/tanstack.js";
import {
  accessFileOf,
  all,
  eventually,
  open,
  startWorld,
  writeAccessFile,
} from "./support/world.js";

const Card = z.object({
  title: z.string(),
  assignee: z.string().optional(),
  due: z.date().optional(),
  start: z.number().optional(),
  end: z.number().optional(),
  labels: z.array(z.string()).optional(),
  details: z
    .object({ priority: z.number(), size: z.number().optional(), at: z.date().optional() })
    .optional(),
});
type Card = z.output<typeof Card>;
type Options = Partial<CollectionOptions<Card>>;

const SETUPS = VERSIONS.flatMap(({ version, db }) =>
  [false, true].map((oneKey) => ({ version, db, oneKey })),
);
const cardsFrom = (count: number) =>
  Array.from({ length: count }, (_, at) => ({
    id: `${at}`,
    title: "card",
    assignee: "ann",
    start: 1,
    end: 2,
  }));

function silencedWarnings() {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return warn;
}

describe.each(SETUPS)("with the $version version, oneKey $oneKey", ({ version, db, oneKey }) => {
  async function appOf(local: Local, options: Options = {}) {
    const cards = collection(local, "a/cards/", { schema: Card, oneKey, ...options });
    const errors: unknown[] = [];
    const onError = (error: unknown) => errors.push(error);
    const rows = db.createCollection(collectionOptions(cards, { onError }));
    await rows.preload();
    const edit = (change: (card: Card) => unknown) =>
      rows.update("1", (card) => void change(card)).isPersisted.promise;
    return { local, cards, rows, errors, edit };
  }

  test("a letter that a transaction types and erases hides no other title", async () => {
    const { cards, rows } = await appOf(await open());
    await rows.insert({ id: "1", title: "bread" }).isPersisted.promise;
    const transaction = db.createTransaction({ mutationFn: commit, autoCommit: false });
    for (const fields of [{ title: "breads" }, { title: "bread" }, { assignee: "ann" }])
      transaction.mutate(() => rows.update("1", (card) => void Object.assign(card, fields)));
    await cards.update("1", { title: "toast" });
    await transaction.commit();
    expect(await cards.get("1")).toEqual({ id: "1", title: "toast", assignee: "ann" });
  });

  async function alone(card: Card, options?: Options) {
    const app = await appOf(await open(), options);
    await app.rows.insert({ id: "1", ...card }).isPersisted.promise;
    return app;
  }

  /** Two devices that both have the card, and are offline. */
  async function apart(card: Card, options?: Options) {
    const world = await startWorld();
    const devices = [await world.device(), await world.device()];
    const [ann, bob] = await Promise.all(devices.map(({ local }) => appOf(local, options)));
    const sync = async (): Promise<void> => {
      for (const each of [...devices, ...devices]) await each.sync();
    };
    await ann.rows.insert({ id: "1", ...card }).isPersisted.promise;
    await sync();
    await eventually(() => expect(bob.rows.size).toBe(1));
    for (const each of devices) await each.goOffline();
    return { ann, bob, sync };
  }

  test("a row is plain data", async () => {
    const { rows, cards } = await alone({ title: "card", due: new Date(5) });
    const saving = rows.update("1", (card) => void (card.title = "new"));
    for (const row of [
      rows.get("1")!,
      await saving.isPersisted.promise.then(() => rows.get("1")!),
    ]) {
      expect(Object.getOwnPropertySymbols(row)).toEqual([]);
      expect(structuredClone(row)).toStrictEqual(row);
    }
    await cards.update(rows.get("1")!, { ...rows.get("1"), assignee: "bob" });
    await rows.insert({ ...rows.get("1")!, id: "2" }).isPersisted.promise;
    expect(await cards.get("1")).toEqual({
      id: "1",
      title: "new",
      due: new Date(5),
      assignee: "bob",
    });
    expect(await cards.get("2")).toMatchObject({ title: "new", due: new Date(5) });
  });

  test("one call inserts, updates or deletes more rows than one update holds", async () => {
    const { rows, cards, errors } = await appOf(await open());
    const count = oneKey ? 1_100 : 200;
    const ids = cardsFrom(count).map(({ id }) => id);
    const last = ids.at(-1)!;
    rows.insert(cardsFrom(count));
    await rows.update(last, (card) => void (card.title = "last")).isPersisted.promise;
    await eventually(() => expect(rows.get("0")?.$synced).toBe(true));
    expect(await cards.get(last)).toEqual({ ...cardsFrom(count).at(-1), title: "last" });
    const fields = { title: "x", assignee: "bob", start: 3, end: 4, labels: [] };
    await rows.update(ids, (each) => each.forEach((card) => Object.assign(card, fields)))
      .isPersisted.promise;
    expect(await all(cards.list({ where: ({ end }) => end === 4 }))).toHaveLength(count);
    await rows.delete(ids).isPersisted.promise;
    expect([rows.size, await all(cards.list()), errors]).toEqual([0, [], []]);
    await cards.restore(last);
    await eventually(() => expect(rows.toArray).toMatchObject([{ id: last, ...fields }]));
  });

  test("one call for a few rows is one update", async () => {
    const { rows, local } = await appOf(await open());
    await rows.insert(cardsFrom(2)).isPersisted.promise;
    await local.discard((await local.pending())[0].id);
    await eventually(() => expect(rows.size).toBe(0));
  });

  test("one invalid row among many stores none", async () => {
    const { rows, cards } = await appOf(await open());
    const inserting = rows.insert([...cardsFrom(1_100), { id: "x", title: 5 as never }]);
    await expect(inserting.isPersisted.promise).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    expect([rows.size, await all(cards.list())]).toEqual([0, []]);
  });

  test("a transaction that is too large says so, in records", async () => {
    const { rows, cards, errors } = await appOf(await open());
    const { isPersisted } = db
      .createTransaction({ mutationFn: commit })
      .mutate(() => rows.insert(cardsFrom(1_100)));
    await expect(isPersisted.promise).rejects.toThrow(/1,?100 records/);
    expect(errors).toMatchObject([{ code: "VC_TOO_LARGE" }]);
    expect([rows.size, await all(cards.list())]).toEqual([0, []]);
  });

  test("a failure prints a warning, if the app does not ask for it", async () => {
    const warn = silencedWarnings();
    const { cards } = await alone({ title: "card" });
    const rows = db.createCollection(collectionOptions(cards));
    await rows.preload();
    const { isPersisted } = rows.update("1", (card) => void (card.title = 5 as never));
    await isPersisted.promise.catch(() => {});
    expect(warn.mock.calls.join()).toMatch(/undone.*does not fit the schema/);
    expect(rows.get("1")?.title).toBe("card");
  });

  test("an insert that is not preceded by a read stays in the rows", async () => {
    const { cards } = await alone({ title: "card" });
    const rows = db.createCollection(collectionOptions(cards));
    await rows.insert({ id: "2", title: "new" }).isPersisted.promise;
    expect(rows.toArray).toMatchObject([{ id: "1" }, { id: "2", $synced: true }]);
  });

  test("a field that is removed shows its default", async () => {
    const { local } = await alone({ title: "card" });
    const schema = Card.extend({ assignee: z.string().default("nobody") });
    const { rows, edit } = await appOf(local, { schema });
    await edit((card) => delete card.assignee);
    expect(rows.get("1")).toMatchObject({ assignee: "nobody", $synced: true });
  });

  test("a default record can be edited, and deleting it resets it", async () => {
    const { rows, edit } = await appOf(await open(), { defaults: { "1": { title: "default" } } });
    await edit((card) => (card.title = "own"));
    expect(rows.get("1")).toMatchObject({ title: "own", $synced: true });
    await rows.delete("1").isPersisted.promise;
    expect(rows.get("1")).toMatchObject({ title: "default", $synced: true });
  });

  test("a mutation that stores nothing leaves no optimistic row", async () => {
    const card = { title: "card", labels: ["a", "b"] };
    const { rows, edit } = await alone(card, { merge: { labels: "set" } });
    await edit(({ labels }) => labels?.reverse());
    expect(rows.get("1")).toMatchObject({ ...rows.utils.recordOf("1"), $synced: true });
  });

  test("a date that is changed in place is stored", async () => {
    const details = { priority: 1, at: new Date(1) };
    const { cards, rows, edit } = await alone({ title: "card", due: new Date(1), details });
    await edit((card) => card.due?.setTime(2));
    await edit((card) => card.details?.at?.setTime(3));
    const expected = { due: new Date(2), details: { priority: 1, at: new Date(3) } };
    expect(await cards.get("1")).toEqual({ id: "1", title: "card", ...expected });
    await rows.update(["1"], { metadata: {} }, ([card]) => {
      card.due?.setTime(4);
      card.due = new Date(card.due!);
      card.title = "later";
    }).isPersisted.promise;
    expect(await cards.get("1")).toMatchObject({ title: "later", due: new Date(4) });
  });

  test("a form that changes the date of its record in place does not change the row", async () => {
    const { cards, rows } = await alone({ title: "card", due: new Date(1) });
    const record = rows.utils.recordOf("1")!;
    record.due?.setTime(2);
    expect(rows.get("1")?.due).toEqual(new Date(1));
    await cards.update(record, { due: record.due });
    await eventually(() => expect(rows.get("1")?.due).toEqual(new Date(2)));
  });

  test("nested fields that the schema does not know stay, and new ones are not stored", async () => {
    const { local, rows, edit } = await appOf(await open());
    const schema = Card.extend({ details: z.looseObject({ priority: z.number() }) });
    const newer = collection(local, "a/cards/", { schema, oneKey });
    await newer.insert({ id: "1", title: "card", details: { priority: 1, sprint: 7 } });
    await eventually(() => expect(rows.size).toBe(1));
    await edit((card) => (card.details!.priority = 2));
    await edit((card) => Object.assign(card.details!, { email: "a@b.c" })).catch(() => {});
    expect((await newer.get("1"))?.details).toEqual({ priority: 2, sprint: 7 });
    expect(rows.get("1")?.details).toEqual({ priority: 2 });
  });

  test("a field that starts with $ is refused", async () => {
    const { edit, errors } = await alone({ title: "card" });
    await expect(edit((card) => Object.assign(card, { $price: 1 }))).rejects.toThrow("$price");
    expect(errors).toHaveLength(1);
  });

  test("sets and objects merge", async () => {
    const card = { title: "card", labels: ["old"], details: { priority: 1 } };
    const { ann, bob, sync } = await apart(card, { merge: { labels: "set", details: "fields" } });
    await ann.edit(({ labels }) => labels?.push("red"));
    await ann.edit(({ details }) => (details!.priority = 2));
    await bob.edit((card) => (card.labels = ["blue"]));
    await bob.edit(({ details }) => (details!.size = 3));
    await sync();
    for (const { rows } of [ann, bob])
      await eventually(() => {
        const { labels = [], details, $conflicts } = rows.get("1")!;
        expect(labels.toSorted()).toEqual(["blue", "red"]);
        expect([details, $conflicts]).toEqual([{ priority: 2, size: 3 }, undefined]);
      });
  });

  test("fast edits of a set keep a member that arrives under them", async () => {
    const { cards, rows } = await alone(
      { title: "card", labels: [] },
      { merge: { labels: "set" } },
    );
    const saves = [
      cards.update("1", { labels: ["other"] }),
      ...[["a"], ["a", "b"], ["b"]].map(
        (labels) => rows.update("1", (card) => void (card.labels = labels)).isPersisted.promise,
      ),
    ];
    await Promise.all(saves);
    expect((await cards.get("1"))?.labels?.toSorted()).toEqual(["b", "other"]);
  });

  test("fast edits of several fields end as the user has left them", async () => {
    for (const ticks of [0, 5, 20, 60, 200]) {
      const { cards, rows } = await appOf(await open());
      let last = rows.insert({ id: "1", title: "" });
      const expected: Card = { title: "" };
      for (let at = 0; at < 12; at++) {
        const edits = [
          { title: `${at % 2}` },
          { due: new Date(at % 2) },
          { assignee: at % 2 ? undefined : "bob" },
        ];
        Object.assign(expected, edits[at % 3]);
        last = rows.update("1", (card) => void Object.assign(card, edits[at % 3]));
        if (at === 5) {
          rows.delete("1");
          rows.insert({ id: "1", ...expected });
        }
        for (let tick = 0; tick < ticks * (at % 4); tick++) await Promise.resolve();
      }
      await last.isPersisted.promise;
      expect(await cards.get("1")).toEqual({ id: "1", ...expected });
      await eventually(() =>
        expect(rows.get("1")).toMatchObject({ title: expected.title, $synced: true }),
      );
    }
  });

  test("closing while the rows load ends the wait for them", async () => {
    const { local, cards } = await appOf(await open());
    await cards.insertMany(cardsFrom(300));
    const rows = db.createCollection(collectionOptions(cards));
    await Promise.allSettled([rows.preload(), local.close()]);
    await Promise.allSettled([db.createCollection(collectionOptions(cards)).preload()]);
  });

  test("a field that is removed after a conflict is gone", async () => {
    const { ann, bob, sync } = await apart({ title: "card" });
    await ann.edit((card) => (card.assignee = "ann"));
    await bob.edit((card) => (card.assignee = "bob"));
    await sync();
    await eventually(() =>
      expect(conflictsOf(ann.rows.get("1"))).toEqual({ assignee: ["ann", "bob"] }),
    );
    await ann.edit((card) => (card.assignee = "cy"));
    await ann.edit((card) => delete card.assignee);
    await sync();
    expect((await bob.cards.get("1"))?.assignee).toBeUndefined();
    expect(ann.rows.get("1")?.assignee).toBeUndefined();
  });

  test("an edit that does not fit one that has arrived is refused", async () => {
    const schema = Card.refine(({ start = 0, end = 0 }) => start < end);
    const { cards, rows, errors } = await alone({ title: "card", start: 1, end: 10 }, { schema });
    const transaction = db.createTransaction({ mutationFn: commit, autoCommit: false });
    transaction.isPersisted.promise.catch(() => {});
    transaction.mutate(() => rows.update("1", (card) => void (card.end = 5)));
    await cards.update("1", { start: 8 });
    await expect(transaction.commit()).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    expect(errors).toHaveLength(1);
    await eventually(() => expect(rows.get("1")).toMatchObject({ start: 8, end: 10 }));
  });

  test("a row that is deleted while another user edits it stays", async () => {
    const { ann, bob, sync } = await apart({ title: "card", assignee: "ann" });
    await ann.rows.delete("1").isPersisted.promise;
    await bob.edit((card) => (card.title = "edited"));
    await sync();
    await ann.cards.purge();
    await sync();
    for (const { rows } of [ann, bob])
      await eventually(() =>
        expect(rows.get("1")).toMatchObject({ title: "edited", assignee: "ann" }),
      );
  });

  test("a delete that is undone offline does not hide another user's edit", async () => {
    const { ann, bob, sync } = await apart({ title: "card" });
    await bob.edit((card) => (card.title = "edited"));
    await ann.rows.delete("1").isPersisted.promise;
    await ann.cards.restore("1");
    await eventually(() => expect(ann.rows.get("1")?.title).toBe("card"));
    await sync();
    await eventually(() => expect(ann.rows.get("1")?.title).toBe("edited"));
    expect(conflictsOf(ann.rows.get("1"))).toEqual({});
  });

  test("a save that the servers have rejected can be made again", async () => {
    const reader = { read: ["a/"], watch: ["a/"] };
    const writer = { ...reader, write: ["a/"], list: ["a/"] };
    const accessFile = await accessFileOf({ ann: reader, bob: writer });
    const world = await startWorld({ accessFile });
    const bob = collection(await world.client("bob"), "a/cards/", { schema: Card, oneKey });
    await bob.insert({ id: "1", title: "card" });
    const { local, sync } = await world.device({ token: "ann" });
    await sync();
    const { rows, edit } = await appOf(local);
    await edit((card) => (card.title = "new"));
    await eventually(() =>
      expect([local.status.rejected, rows.get("1")?.title]).toEqual([1, "card"]),
    );
    await writeAccessFile(accessFile, { ann: writer, bob: writer, cy: {} });
    // A token that the server does not know makes it read the file at once.
    await world.client("cy");
    await edit((card) => (card.title = "new"));
    await sync();
    expect(await bob.get("1")).toEqual({ id: "1", title: "new" });
  });

  test("a row that is deleted, inserted again and edited does not conflict with itself", async () => {
    const { cards, rows } = await appOf(await open());
    await rows.insert({ id: "1", title: "old" }).isPersisted.promise;
    const mutations = [
      rows.delete("1"),
      rows.insert({ id: "1", title: "again" }),
      rows.update("1", (card) => void (card.title = "new")),
    ];
    await Promise.all(mutations.map(({ isPersisted }) => isPersisted.promise));
    expect(await cards.get("1")).toEqual({ id: "1", title: "new" });
  });

  test.each(["edit", "delete"])(
    "the %s of a row whose insert is pending keeps a title that the user has not seen",
    async (action) => {
      const world = await startWorld();
      const ann = await world.device();
      const { cards, rows } = await appOf(ann.local);
      const bobs = collection(await world.client(), cards.prefix, { schema: Card, oneKey });
      const inserting = rows.insert({ id: "1", title: "bread" });
      const later = db.createTransaction({ mutationFn: commit, autoCommit: false });
      later.mutate(() => {
        if (action === "delete") rows.delete("1");
        else rows.update("1", (card) => void (card.title = "rye"));
      });
      await inserting.isPersisted.promise;
      await ann.sync();
      await bobs.update("1", { title: "toast" });
      await ann.sync();
      await later.commit();
      const card = await cards.get("1");
      if (action === "delete") expect(card?.title).toBe("toast");
      else expect(conflictsOf(card)).toEqual({ title: ["rye", "toast"] });
    },
  );

  test("changes of a row whose insert fails leave the record that has its id", async () => {
    const { cards, rows, errors } = await appOf(await open());
    const other = cards.insert({ id: "1", title: "toast" });
    const changes = [
      rows.insert({ id: "1", title: "bread" }),
      rows.update("1", (card) => void (card.title = "rye")),
      rows.delete("1"),
    ];
    await Promise.allSettled([other, ...changes.map(({ isPersisted }) => isPersisted.promise)]);
    expect(await cards.get("1")).toEqual({ id: "1", title: "toast" });
    expect(errors).toMatchObject([{ name: "RecordExistsError" }, { name: "NoRecordError" }]);
  });

  test("a row that was inserted again can get the title of the deleted one", async () => {
    const { cards, rows } = await alone({ title: "old" });
    // While this is pending, TanStack holds back the rows that it is given.
    let finish = () => {};
    const slow = new Promise<void>((resolve) => (finish = resolve));
    const other = db.createTransaction({ mutationFn: () => slow });
    other.mutate(() => rows.insert({ id: "2", title: "other" }));
    rows.delete("1");
    rows.insert({ id: "1", title: "again" });
    await eventually(() => expect(rows.utils.recordOf("1")?.title).toBe("again"));
    const { isPersisted } = rows.update("1", (card) => void (card.title = "old"));
    finish();
    await isPersisted.promise;
    expect(await cards.get("1")).toEqual({ id: "1", title: "old" });
  });

  // The lowest version refuses a delete and an insert of one row in one transaction.
  if (version !== "lowest")
    test("a row that is replaced after a failed delete keeps the edits that it lacks", async () => {
      const { local, cards, rows } = await alone({ title: "old", start: 1 });
      const schema = Card.extend({ floor: z.number().optional() });
      const newer = collection(local, "a/cards/", { schema, oneKey });
      await newer.update("1", { floor: 3, start: 2 });
      await eventually(() => expect(rows.get("1")?.start).toBe(2));
      const failing = db.createTransaction({ mutationFn: commit }).mutate(() => {
        rows.delete("1");
        rows.insert({ id: "2", title: 5 as never });
      });
      await expect(failing.isPersisted.promise).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });

      const replacing = db.createTransaction({ mutationFn: commit, autoCommit: false });
      replacing.mutate(() => {
        rows.delete("1");
        rows.insert({ id: "1", title: "new" });
      });
      await cards.update("1", { assignee: "bob" });
      await replacing.commit();
      expect(await newer.get("1")).toEqual({ id: "1", title: "new", assignee: "bob", floor: 3 });
    });

  test.each([0, 3, 30, 300])(
    "closing after %i steps stores a mutation, and reports a later one",
    async (steps) => {
      const storage = memoryStorage();
      const { local, rows, errors } = await appOf(await open({ storage }));
      const count = oneKey ? 1_100 : 250;
      const { isPersisted } = rows.insert(cardsFrom(count));
      for (let step = 0; step < steps; step++) await Promise.resolve();
      await Promise.all([local.close(), isPersisted.promise]);
      expect(errors).toEqual([]);
      expect((await appOf(await open({ storage }))).rows.size).toBe(count);
      const late = rows.insert({ id: "late", title: "card" }).isPersisted.promise;
      await expect(late).rejects.toMatchObject({ code: "VC_CLOSED" });
      expect(errors).toHaveLength(1);
    },
  );
});
