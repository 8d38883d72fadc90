/** @see SPEC.md C-9 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import { cardsOf, LAYOUTS, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { eventually, open } from "../support/world.js";

describe.each(LAYOUTS)("with %o", (layout) => {
  test.each(["one field", "the whole form"])(
    "an autosave of %s keeps another user's edit",
    async (how) => {
      const { ann, bob, sync } = await startBoard(layout);
      const draft = await ann.cards.draft("1");
      const form = how === "one field" ? {} : { ...draft.values, assignee: undefined };
      warnings();
      for (let count = 0; count < 70; count++) {
        draft.set({ ...form, title: `rye ${count}` });
        expect(draft.values.title).toBe(`rye ${count}`);
        const saving = draft.save();
        if (count % 3 === 0) await saving.then(ann.sync);
        if (count === 30)
          await bob
            .sync()
            .then(() => bob.cards.update("1", { assignee: "bob" }))
            .then(sync);
      }
      await draft.save();
      await sync();
      expect(draft).toMatchObject({ isDirty: false, values: { title: "rye 69", assignee: "bob" } });
      expect(await bob.card()).toEqual({ id: "1", ...draft.values });
    },
  );

  test("an edit replaces what the user has seen, and no more", async () => {
    const { ann, bob, sync } = await startBoard(layout);
    const draft = await ann.cards.draft("1");
    const edit = (title: string) => bob.cards.update("1", { title }).then(sync);
    await edit("seen");
    await eventually(() => expect(draft.values.title).toBe("seen"));
    draft.set({ title: "mine" });
    await draft.save().then(sync);
    expect(conflictsOf(await bob.card())).toEqual({});
    draft.set({ title: "typing" });
    await edit("unseen");
    expect(draft.values.title).toBe("typing");
    await draft.save();
    expect(conflictsOf(draft.record)).toEqual({ title: ["typing", "unseen"] });
  });

  test("a save that fails keeps the edits, and reset drops them", async () => {
    const cards = cardsOf(await open(), layout);
    await cards.insert({ id: "1", title: "bread" });
    const draft = await cards.draft("1");
    draft.set({ title: 5 as never });
    await expect(draft.save()).rejects.toMatchObject({ code: "VC_INVALID_VALUE" });
    expect(draft).toMatchObject({ isDirty: true, values: { title: 5 } });
    draft.reset();
    expect(draft).toMatchObject({ isDirty: false, values: { title: "bread" } });
    await expect(cards.draft("2")).rejects.toMatchObject({ code: "VC_NO_RECORD" });
  });

  test("a late save brings back a record that another user has deleted, but not its own user", async () => {
    const { ann, bob, sync } = await startBoard(layout);
    const draft = await ann.cards.draft("1");
    draft.set({ title: "rye" });
    await bob.cards.delete("1", { forever: true }).then(sync);
    await eventually(() => expect(draft.record).toBeUndefined());
    await draft.save();
    expect(await ann.card()).toEqual({
      id: "1",
      title: "rye",
      labels: ["food"],
      details: { priority: 1 },
    });
    draft.set({ title: "late" });
    await ann.cards.delete("1");
    draft.close();
    await expect(draft.save()).rejects.toMatchObject({ code: "VC_NO_RECORD" });
  });

  test("a delete with the page's record removes what its draft has saved", async () => {
    const cards = cardsOf(await open(), layout);
    const card = await cards.insert({ id: "1", title: "bread" });
    const draft = await cards.draft("1");
    draft.set({ title: "rye" });
    await draft.save();
    await cards.delete(card);
    expect(await cards.get("1")).toBeUndefined();
  });

  test("a backend's draft saves again and again", async () => {
    const { backend } = await startBoard({ ...layout, merge: { labels: "set" } });
    const cards = await backend();
    const draft = await cards.draft("1");
    for (const labels of [["a"], ["a", "b"], ["b"]]) {
      draft.set({ labels, title: labels.join() });
      await draft.save();
    }
    expect(await cards.get("1")).toEqual({
      id: "1",
      title: "b",
      labels: ["b"],
      details: { priority: 1 },
    });
  });
});

test("a draft that passes all its values can set back another user's edit, as a conflict", async () => {
  warnings();
  const { ann, bob } = await startBoard();
  const draft = await ann.cards.draft("1");
  await bob.cards.update("1", { title: "rye" });
  await eventually(() => expect(draft.values.title).toBe("rye"));
  draft.set({ ...draft.values, title: "bread" });
  await draft.save();
  expect(conflictsOf(draft.record)).toEqual({ title: ["bread", "rye"] });
});

test("a draft keeps its valid values when another user stores an invalid one", async () => {
  const { ann, bob } = await startBoard();
  const draft = await ann.cards.draft("1");
  await bob.local.update("a/cards/{1}/labels", null);
  await eventually(() => expect(draft.record).toBeUndefined());
  expect(draft.values.labels).toEqual(["food"]);
});

test("a draft stores two fields again after another user has changed both", async () => {
  const warned = warnings();
  const { ann, bob } = await startBoard();
  const draft = await ann.cards.draft("1");
  const take = { assignee: "ann", title: "doing" };
  draft.set(take);
  await draft.save().then(ann.sync).then(bob.sync);
  await bob.cards.update("1", { assignee: "bob", title: "todo" });
  await eventually(() => expect(draft.values.assignee).toBe("bob"));
  draft.set(take);
  await draft.save();
  expect(await ann.card()).toMatchObject(take);
  expect(warned).not.toEqual([]);
});

test("an edit replaces a value that the app has read from the draft's record", async () => {
  const { ann, bob } = await startBoard();
  const draft = await ann.cards.draft("1");
  await bob.cards.update("1", { title: "oat" });
  await eventually(() => expect(draft.record?.title).toBe("oat"));
  draft.set({ title: "oats" });
  await draft.save();
  const card = await ann.card();
  expect([card.title, conflictsOf(card)]).toEqual(["oats", {}]);
});

test("an autosave keeps the spaces that the user types, although the schema trims them", async () => {
  const notes = collection(await open(), "a/", { schema: z.object({ title: z.string().trim() }) });
  await notes.insert({ id: "1", title: "" });
  const draft = await notes.draft("1");
  for (const key of "rye bread") {
    draft.set({ title: draft.values.title + key });
    await draft.save();
  }
  expect([draft.values.title, (await notes.get("1"))?.title]).toEqual(["rye bread", "rye bread"]);
});

test("a draft removes another user's value together with a change of another field", async () => {
  warnings();
  const { ann, bob } = await startBoard();
  const draft = await ann.cards.draft("1");
  await bob.cards.update("1", { assignee: "bob" });
  await eventually(() => expect(draft.values.assignee).toBe("bob"));
  draft.set({ assignee: undefined, updatedAt: 1 });
  await draft.save();
  expect((await ann.card()).assignee).toBeUndefined();
});

test.each(LAYOUTS)(
  "with %o, a page deletes a record after its draft has removed a field",
  async (layout) => {
    const { ann } = await startBoard(layout);
    const card = await ann.card();
    const draft = await ann.cards.draft("1");
    draft.set({ details: undefined });
    await draft.save();
    await ann.cards.delete(card);
    expect(await ann.cards.get("1")).toBeUndefined();
  },
);

test.each(LAYOUTS)("with %o, a draft saves a purged record as it shows it", async (layout) => {
  const { ann, bob, sync } = await startBoard(layout);
  const draft = await ann.cards.draft("1");
  draft.set({ title: "rye" });
  await bob.cards.update("1", { assignee: "bob" });
  await eventually(() => expect(draft.values.assignee).toBe("bob"));
  await bob.cards.delete("1", { forever: true });
  await sync();
  await draft.save();
  expect(await ann.card()).toMatchObject({ title: "rye", assignee: "bob" });
});
