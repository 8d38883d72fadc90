/** Copies of records in the place of records, as stores and JSON make them. @see SPEC.md C-2 */
import { describe, expect, test } from "vitest";
import { cardsOf, LAYOUTS, MERGE, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { all, open } from "../support/world.js";

describe.each(LAYOUTS)("with %o", (layout) => {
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

  test("a copy from JSON can edit and delete a record that has a date", async () => {
    const cards = cardsOf(await open(), layout);
    const copyOf = async (id: string) => JSON.parse(JSON.stringify(await cards.get(id)));
    const details = { priority: 1, due: new Date(5) };
    for (const id of ["1", "2"]) await cards.insert({ id, title: "bread", details });
    await cards.update(await copyOf("1"), { details: { priority: 2 } });
    await cards.delete(await copyOf("2"));
    expect(await all(cards.list())).toEqual([
      { id: "1", title: "bread", labels: [], details: { priority: 2 } },
    ]);
  });

  test("a copy with the app's own properties deletes its record", async () => {
    const cards = cardsOf(await open(), layout);
    const row = { ...(await cards.insert({ id: "1", title: "bread" })), isSelected: true };
    await cards.delete(row);
    expect(await cards.get("1")).toBeUndefined();
  });

  test("a copy that is refreshed in place can save an earlier value again", async () => {
    const cards = cardsOf(await open(), layout);
    const copy = { ...(await cards.insert({ id: "1", title: "bread" })) };
    await cards.update(copy, { assignee: "ann" });
    await cards.update("1", { assignee: "bob" });
    Object.assign(copy, await cards.get("1"));
    await cards.update(copy, { assignee: "ann" });
    expect(await cards.get("1")).toEqual({ ...copy, assignee: "ann" });
  });

  test("a stale copy that is saved whole is refused, and brings back no member of a set", async () => {
    const cards = cardsOf(await open(), { ...layout, merge: MERGE });
    await cards.insert({ id: "1", title: "bread", labels: ["food"] });
    await cards.update("1", { labels: ["food", "new"] });
    const copy = { ...(await cards.get("1"))! };
    await cards.update("1", { labels: ["food"] });
    await expect(cards.update(copy, { ...copy, title: "rye" })).rejects.toMatchObject({
      name: "InvalidOptionError",
    });
    expect(await cards.get("1")).toEqual({ id: "1", title: "bread", labels: ["food"] });
  });

  test("a nested edit through a stale copy does not conflict with a value that was replaced before", async () => {
    const cards = cardsOf(await open(), { ...layout, merge: MERGE });
    await cards.insert({ id: "1", title: "bread", details: { priority: 1 } });
    await cards.update("1", { details: { priority: 2 } });
    const copy = { ...(await cards.get("1"))! };
    const due = new Date(5);
    await cards.update("1", { details: { priority: 2, due } });
    await cards.update(copy, { details: { priority: 3 } });
    expect(await cards.get("1")).toEqual({ ...copy, details: { priority: 3, due } });
  });
});

test.each(LAYOUTS)("with %o, typing through copies that lag makes no conflict", async (layout) => {
  const cards = cardsOf(await open(), layout);
  const first = { ...(await cards.insert({ title: "" })) };
  await cards.update(first, { title: "r" });
  const second = { ...(await cards.get(first.id))! };
  await cards.update(first, { title: "ry" });
  await cards.update(second, { title: "rye" });
  expect(await cards.get(first.id)).toEqual({ ...first, title: "rye" });
});
