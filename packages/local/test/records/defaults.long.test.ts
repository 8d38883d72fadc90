/** Records and fields that have a value before anybody stores one. @see SPEC.md C-8 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { collection } from "../../src/records.js";
import { cardsOf, LAYOUTS, MERGE, startBoard } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { all, open } from "../support/world.js";

describe.each(LAYOUTS)("with %o", (layout) => {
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

  test("removing a required field brings back its default", async () => {
    const cards = cardsOf(await open(), { ...layout, defaults: { me: { title: "light" } } });
    await cards.update("me", { title: "dark" });
    await cards.update("me", { title: undefined });
    expect(await cards.get("me")).toEqual({ id: "me", title: "light", labels: [] });
  });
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

test("a choice that equals the default is stored", async () => {
  const { ann, bob, sync, part } = await startBoard({ defaults: { me: { title: "light" } } });
  await part();
  await ann.cards.update("me", { title: "dark" });
  await bob.cards.upsert({ id: "me", title: "light" });
  await sync();
  expect(conflictsOf(await ann.cards.get("me"))).toEqual({ title: ["dark", "light"] });
});

test("a later release can change a nested default that the user has replaced", async () => {
  const local = await open();
  const withDefault = (priority: number) =>
    cardsOf(local, { merge: MERGE, defaults: { me: { title: "light", details: { priority } } } });
  await withDefault(1).update("me", { details: { priority: 5 } });
  const card = await withDefault(2).get("me");
  expect([card?.details, conflictsOf(card)]).toEqual([{ priority: 5 }, {}]);
});

test("an edit of the defaults hides nothing of a record that was inserted as one key", async () => {
  const { ann, bob, sync, part } = await startBoard({
    oneKey: true,
    defaults: { me: { title: "light" } },
  });
  await part();
  await cardsOf(ann.local, { oneKey: true }).insert({ id: "me", title: "light", assignee: "ann" });
  await bob.cards.update("me", { title: "blue" });
  await ann.cards.update("me", { title: "dark" });
  await sync();
  expect(conflictsOf(await ann.cards.get("me"))).toEqual({ title: ["blue", "dark"] });
  await ann.cards.update("me", { assignee: undefined });
  expect(await ann.cards.get("me")).not.toHaveProperty("assignee");
});
