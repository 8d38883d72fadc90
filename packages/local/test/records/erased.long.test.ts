/** An edit that its user takes back is no edit. @see SPEC.md C-9 */
import { packValue } from "@vclock/protocol";
import { describe, expect, test, vi } from "vitest";
import { z } from "zod";
import { foundationOf } from "../../src/foundation/index.js";
import { collection } from "../../src/records.js";
import { Card, cardsOf, LAYOUTS, startBoard } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { eventually, open } from "../support/world.js";

const titleOf = (card: { title: string; $conflicts?: object } | undefined) => [
  card?.title,
  conflictsOf(card),
];

describe.each(LAYOUTS)("with %o, Ann types a letter and erases it", (layout) => {
  test.each(["before", "after"])("%s Bob renames the card: his title stays", async (when) => {
    const { ann, bob, sync } = await startBoard(layout);
    const draft = await ann.cards.draft("1");
    draft.set({ title: "breads" });
    if (when === "before") draft.set({ title: "bread" });
    await bob.cards.update("1", { title: "toast" }).then(sync);
    await eventually(() => expect(draft.record?.title).toBe("toast"));
    if (when === "after") draft.set({ title: "bread" });
    expect([draft.isDirty, draft.values.title]).toEqual([false, "toast"]);
    draft.set({ assignee: "ann" });
    await draft.save().then(sync);
    expect(titleOf(await bob.card())).toEqual(["toast", {}]);
  });

  test("while an autosave is offline: Bob's title stays", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const draft = await ann.cards.draft("1", { autosave: true });
    await part();
    await bob.cards.update("1", { title: "toast" });
    for (const title of ["breads", "breadst", "breads", "bread"]) {
      draft.set({ title });
      await draft.save();
      expect([draft.values.title, (await ann.card()).title]).toEqual([title, title]);
    }
    await sync();
    await eventually(() => expect(titleOf(draft.record)).toEqual(["toast", {}]));
  });

  test("while an autosave is offline, and types on: she has no conflict with herself", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const draft = await ann.cards.draft("1", { autosave: true });
    await part();
    for (const title of ["breads", "bread", "brea", "bread", "rye"]) draft.set({ title });
    await draft.save().then(sync);
    expect(titleOf(await bob.card())).toEqual(["rye", {}]);
  });

  test.each([false, true])(
    "after its save (has ended: %s): the erasure is stored",
    async (ends) => {
      const { ann, bob, sync } = await startBoard(layout);
      const draft = await ann.cards.draft("1", { autosave: true });
      draft.set({ title: "breads" });
      if (ends) await draft.save().then(sync);
      draft.set({ title: "bread" });
      await draft.save().then(sync);
      expect(titleOf(await bob.card())).toEqual(["bread", {}]);
    },
  );
});

test("an autosave stores nothing if the user takes back an invalid value at once", async () => {
  const local = await open();
  const schema = z.object({ title: z.string().min(1) });
  const notes = collection(local, "a/", { schema });
  await notes.insert({ id: "1", title: "a" });
  const draft = await notes.draft("1", { autosave: true });
  const renaming = notes.update("1", { title: "toast" });
  for (const title of ["", "a"]) draft.set({ title });
  await renaming;
  await eventually(() => expect(draft.isDirty).toBe(false));
  expect(titleOf(await notes.get("1"))).toEqual(["toast", {}]);
});

test("erasing a rejected letter ends its error", async () => {
  const { device } = await startBoard();
  const eve = await device("eve");
  await eve.sync();
  const draft = await eve.cards.draft("1", { autosave: true });
  draft.set({ title: "breads" });
  await eventually(() => expect(draft.errors.title).toBeDefined());
  await eventually(() => expect(draft.record?.title).toBe("bread"));
  draft.set({ title: "bread" });
  expect([draft.isDirty, draft.errors]).toEqual([false, {}]);
});

test("the erased letter in the note of a page that has unloaded hides no title", async () => {
  const local = await open();
  await cardsOf(local).insert({ id: "1", title: "toast" });
  const edits = [
    { field: "title", value: "bread", inFlight: [{ value: "breads" }] },
    { field: "assignee", value: "ann", inFlight: [] },
  ];
  const bytes = packValue({ id: "1", seen: { title: "bread", labels: [] }, edits });
  const unloadNotes = { list: () => [{ id: "0", bytes }], watch: vi.fn(), remove: vi.fn() };
  Object.assign(foundationOf(local), { unloadNotes });
  const cards = collection(local, "a/cards/", { schema: Card });
  await eventually(() => expect(unloadNotes.remove).toHaveBeenCalled());
  expect(await cards.get("1")).toEqual({ id: "1", title: "toast", assignee: "ann", labels: [] });
});
