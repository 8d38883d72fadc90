/** Where `update(record, fields)` cannot know what the user meant, it says so. @see SPEC.md C-2 */
import { expect, onTestFinished, test } from "vitest";
import { cardsOf, MERGE, warnings } from "../support/cards.js";
import { todosOf } from "../support/records.js";
import { open } from "../support/world.js";

test("a field that is passed as it was read keeps an earlier save, with a warning", async () => {
  const warned = warnings();
  const todos = todosOf(await open());
  const inserted = await todos.insert({ id: "1", title: "bread" });
  const [todo] = await new Promise<readonly (typeof inserted)[]>((resolve) =>
    onTestFinished(todos.subscribe(resolve)),
  );
  await todos.update(todo, { done: true });
  await todos.update(todo, { done: false, title: "rye" });
  expect(await todos.get("1")).toEqual({ id: "1", title: "rye", done: true });
  expect(warned).toEqual([expect.stringMatching(/field done as it was read.*draft/)]);
  await todos.update(todo, { done: false });
  expect(await todos.get("1")).toMatchObject({ done: false });
});

test.each([
  [{ labels: ["a"] }, { labels: ["b"] }],
  [{ details: { priority: 2 } }, { details: { priority: 1, due: new Date(0) } }],
])(
  "a merging field keeps the save %j that the next call lacks, with a warning",
  async (...saves) => {
    const warned = warnings();
    const cards = cardsOf(await open(), { merge: MERGE });
    const card = await cards.insert({ title: "bread", details: { priority: 1 } });
    for (const fields of saves) await cards.update(card, fields);
    expect(warned).toEqual([expect.stringMatching(/kept an earlier save.*draft/)]);
  },
);

test("a form that passes its earlier saves, in any order, gets no warning", async () => {
  const warned = warnings();
  const cards = cardsOf(await open(), { merge: MERGE });
  const card = await cards.insert({ title: "bread" });
  for (const labels of [["a"], ["b", "a"], ["b"]]) await cards.update(card, { labels });
  expect([(await cards.get(card.id))?.labels, warned]).toEqual([["b"], []]);
});
