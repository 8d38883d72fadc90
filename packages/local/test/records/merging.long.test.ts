/** Sets, nested fields and times that merge. @see SPEC.md C-7 */
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import {
  Card,
  cardsOf,
  LAYOUTS,
  MERGE,
  openOldApp,
  startBoard,
  startBoardOnDisk,
} from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { all, open } from "../support/world.js";

describe.each(LAYOUTS)("with %o", (layout) => {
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
      // Members are in the order of their times, and these are closer than times are exact.
      labels: expect.toBeOneOf([
        ["urgent", "cheap"],
        ["cheap", "urgent"],
      ]),
      details: { priority: 2, due },
    };
    for (const cards of [ann.cards, await backend(), cardsOf(bob.local)])
      expect(await cards.get("1")).toEqual(merged);
    await ann.cards.delete("1");
    await sync();
    await bob.cards.restore("1");
    await sync();
    expect(await ann.card()).toMatchObject(merged);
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

  test("merged changes stay when an edit outlives a delete", async () => {
    const { ann, bob, sync, part } = await startBoard({ ...layout, merge: MERGE });
    const merged = { labels: ["food", "new"], details: { priority: 9 } };
    await bob.cards.update("1", merged);
    await sync().then(part);
    await ann.cards.delete("1");
    await bob.cards.update("1", { title: "rye" });
    await sync();
    expect(await bob.card()).toMatchObject({ title: "rye", ...merged });
  });

  test("an object stays whole if one user removes it while another edits it", async () => {
    const { ann, bob, sync, part } = await startBoard({ ...layout, merge: MERGE });
    const details = { priority: 1, due: new Date(5) };
    await part();
    await ann.cards.update("1", { details: undefined });
    await bob.cards.update("1", { details });
    await sync();
    expect(await ann.card()).toMatchObject({ details });
  });

  test("concurrent edits of an object that is the schema's default merge", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const style = z.object({ color: z.string(), size: z.number() });
    const schema = Card.extend({ style: style.default({ color: "grey", size: 1 }) });
    const [one, other] = [ann, bob].map(({ local }) =>
      collection(local, "a/cards/", { schema, merge: { style: "fields" }, ...layout }),
    );
    await part();
    await one.update("1", { style: { color: "red", size: 1 } });
    await other.update("1", { style: { color: "grey", size: 2 } });
    await sync();
    const card = await one.get("1");
    expect([card?.style, conflictsOf(card)]).toEqual([{ color: "red", size: 2 }, {}]);
  });

  test("an app of c9607f31 still edits fields that merge, and none of its edits is hidden", async () => {
    const { cluster, ann } = await startBoard({ ...layout, merge: MERGE });
    await ann.cards.update("1", { labels: ["food", "new"], details: { priority: 2 } });
    await ann.sync();
    const { cards: old, sync } = await openOldApp(cluster, "bob", { schema: Card.strict() });
    await old.update("1", { title: "rye", labels: ["old"], details: { priority: 3 } });
    await sync().then(ann.sync);
    const card = await ann.card();
    expect(card).toMatchObject({ title: "rye", labels: ["old", "new"], details: { priority: 3 } });
    expect(card.$conflicts?.details).toHaveLength(2);
    await ann.cards.update("1", { title: "oat", assignee: "ann" });
    await ann.sync().then(sync);
    for (const cards of [old, ann.cards])
      expect(await cards.get("1")).toMatchObject({ title: "oat", assignee: "ann" });
  });

  test("an app of c9607f31 shows a record whose merging object was added later", async () => {
    const { cluster, ann } = await startBoard({ ...layout, merge: MERGE });
    await ann.cards.insert({ id: "2", title: "milk" });
    await ann.cards.update("2", { details: { priority: 3 } });
    await ann.sync();
    const old = await openOldApp(cluster, "bob", layout);
    expect(await old.cards.get("2")).toMatchObject({ title: "milk", details: { priority: 3 } });
  });
});

describe("a record that was one key before a merging change", () => {
  const options = { oneKey: true, merge: MERGE };

  test("has no conflict after two concurrent votes and a later edit", async () => {
    const { ann, bob, sync, part } = await startBoard(options);
    await part();
    await ann.cards.update("1", { labels: ["food", "ann"], updatedAt: 1 });
    await bob.cards.update("1", { labels: ["food", "bob"], updatedAt: 2 });
    await sync();
    expect(conflictsOf(await ann.card())).toEqual({});
    await ann.cards.update(await ann.card(), { title: "rye", updatedAt: 3 });
    await sync();
    const card = await bob.card();
    expect([card.title, card.updatedAt, conflictsOf(card)]).toEqual(["rye", 3, {}]);
  });

  async function startBesideOldApp() {
    const { cluster, ann } = await startBoard(options);
    await ann.cards.update("1", { labels: ["food", "new"], assignee: "ann" });
    await ann.sync();
    return { ann, old: await openOldApp(cluster, "bob", { oneKey: true }) };
  }

  test("lists a concurrent edit of an app of c9607f31 as a conflict, and can still lose a field", async () => {
    const { ann, old } = await startBesideOldApp();
    await ann.goOffline();
    await old.cards.update("1", { title: "old" });
    await ann.cards.update("1", { title: "new" });
    await old.sync().then(ann.sync);
    expect(conflictsOf(await ann.card())).toEqual({ title: ["new", "old"] });
    await ann.cards.update("1", { assignee: undefined });
    expect((await ann.card()).assignee).toBeUndefined();
  });

  test("can lose a member after an app of c9607f31 has undone a delete", async () => {
    const { ann, old } = await startBesideOldApp();
    await old.cards.delete("1");
    await old.cards.restore("1");
    await old.sync().then(ann.sync);
    await ann.cards.update("1", { labels: ["food"] });
    expect((await ann.card()).labels).toEqual(["food"]);
  });
});

test("resend of a nested edit brings back the whole object", async () => {
  const { cluster, ann, bob, sync } = await startBoardOnDisk({ merge: MERGE });
  const details = { priority: 1, due: new Date(5) };
  await ann.cards.insert({ id: "2", title: "milk" });
  await sync().then(cluster.backUp);
  await ann.cards.update("2", { details: { priority: 1 } });
  await sync();
  await bob.cards.update("2", { details });
  await bob.sync();
  await ann.local.close();
  await cluster.restore().then(bob.sync);
  await bob.local.resend();
  await bob.sync();
  expect(await bob.cards.get("2")).toMatchObject({ details });
});

test("one edit can add or remove more members than one request has keys", async () => {
  const cards = cardsOf(await open(), { merge: MERGE });
  await cards.insert({ id: "1", title: "poll" });
  for (const length of [1_001, 0]) {
    await cards.update("1", { labels: Array.from({ length }, (_, at) => `user ${at}`) });
    expect((await cards.get("1"))?.labels).toHaveLength(length);
  }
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

describe.each(LAYOUTS)("with %o, fields that merge", (layout) => {
  test("keep the user's saves that the passed record does not show yet", async () => {
    const cards = cardsOf(await open(), { ...layout, merge: MERGE });
    let card = await cards.insert({ title: "", details: { priority: 1 } });
    onTestFinished(cards.subscribe(([record]) => (card = record)));
    const labels = ["a", "b", "c", "d", "e", "f"];
    for (const label of labels) await cards.update(card, { labels: [...card.labels, label] });
    const seen = (await cards.get(card.id))!;
    await cards.update(seen, { details: { ...seen.details, priority: 2 } });
    await cards.update(seen, { details: { ...seen.details!, due: new Date(0) } });
    const saved = (await cards.get(card.id))!;
    expect([saved.labels.sort(), saved.details]).toEqual([
      labels,
      { priority: 2, due: new Date(0) },
    ]);
  });

  test("let a form take back a member that it has added", async () => {
    const cards = cardsOf(await open(), { ...layout, merge: MERGE });
    const form = await cards.insert({ title: "" });
    for (const labels of [["a"], ["a", "b"], ["b"]]) await cards.update(form, { labels });
    expect((await cards.get(form.id))?.labels).toEqual(["b"]);
  });

  test("do not hide the values of a concurrent insert", async () => {
    const { ann, bob, sync, part } = await startBoard({ ...layout, merge: MERGE });
    const fields = { id: "2", title: "", labels: ["a"], details: { priority: 1 } };
    await part();
    await ann.cards.upsert(fields);
    await ann.cards.update("2", { labels: [], details: { priority: 2 } });
    await bob.cards.upsert(fields);
    await sync();
    const card = await ann.cards.get("2");
    expect([card?.labels, card?.$conflicts?.details?.length]).toEqual([["a"], 2]);
  });

  test("merge a value that upgrade has converted", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    await collection(ann.local, "a/cards/", { schema: Card.extend({ labels: z.any() }) }).update(
      "1",
      { labels: "a,b" },
    );
    await sync().then(part);
    const upgrade = ({ labels, ...rest }: Record<string, unknown>) => ({
      ...rest,
      labels: typeof labels === "string" ? labels.split(",") : labels,
    });
    const [one, other] = [ann, bob].map(({ local }) => cardsOf(local, { upgrade, merge: MERGE }));
    await one.update("1", { labels: ["a", "b", "c"] });
    await other.update("1", { labels: ["a"] });
    await sync();
    expect((await one.get("1"))?.labels).toEqual(["a", "c"]);
  });
});

describe.each(LAYOUTS)("with %o, a field that merges", (layout) => {
  test("keeps earlier clicks after a double click", async () => {
    const cards = cardsOf(await open(), { ...layout, merge: MERGE });
    const card = await cards.insert({ title: "" });
    for (const label of ["a", "b", "b"])
      await cards.update(card, { labels: [...card.labels, label] });
    expect((await cards.get(card.id))?.labels).toEqual(["a", "b"]);
  });

  test("does not bring back the loser of a conflict with a removal", async () => {
    const { ann, bob, part, sync } = await startBoard({ ...layout, merge: MERGE });
    const { id } = await ann.cards.insert({ title: "" });
    await sync().then(part);
    await ann.cards.update(id, { assignee: "ann" });
    await bob.cards.update(id, { assignee: "bob" });
    await sync();
    for (const assignee of ["cy", undefined]) await ann.cards.update(id, { assignee });
    await ann.cards.update(id, { labels: ["a"] });
    const card = await ann.cards.get(id);
    expect([card?.assignee, card?.labels]).toEqual([undefined, ["a"]]);
  });

  test("does not hide another user's equal first value", async () => {
    const { ann, bob, part, sync } = await startBoard({ ...layout, merge: MERGE });
    const { id } = await ann.cards.insert({ title: "" });
    await sync().then(part);
    for (const priority of [1, 2]) await ann.cards.update(id, { details: { priority } });
    await bob.cards.update(id, { details: { priority: 1 } });
    await sync();
    expect((await bob.cards.get(id))?.$conflicts?.details).toHaveLength(2);
  });
});
