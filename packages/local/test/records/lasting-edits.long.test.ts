/** Edits that meet a download, a rejection, or a crowd. @see SPEC.md C-2, C-7 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { collection, transact } from "../../src/records.js";
import { cardsOf, LAYOUTS, MERGE, RIGHTS, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { openLinked, startWorld } from "../support/world.js";

const LOADING = { code: "VC_CATCHING_UP", applied: "no" };

describe.each(LAYOUTS)("a record on the screen whose prefix was dropped, with %o", (layout) => {
  async function drop(options: object = {}) {
    const board = await startBoard({ ...layout, ...options });
    const cy = await board.device("cy", { prefixes: ["a/own/"] });
    await cy.local.follow("a/cards/");
    await cy.sync().then(cy.goOffline);
    const [card, draft] = [await cy.card(), await cy.cards.draft("1")];
    await cy.local.unfollow("a/cards/");
    return { ...board, cy, card, draft };
  }

  test("cannot be deleted until it is back", async () => {
    const { cy, card } = await drop();
    await expect(cy.cards.delete(card)).rejects.toMatchObject({ code: "VC_INVALID_KEY" });
    await cy.local.follow("a/cards/");
    for (const target of [card, { ...card }, "1"]) {
      await expect(cy.cards.delete(target)).rejects.toMatchObject(LOADING);
      await expect(transact((tx) => tx.delete(cy.cards, target))).rejects.toMatchObject(LOADING);
    }
    await cy.sync();
    await cy.cards.delete(card);
    expect(await cy.card()).toBeUndefined();
  });

  test("keeps its edits in the draft, and brings back no removed value", async () => {
    const { ann, cy, card, draft } = await drop();
    await ann.cards.update("1", { details: undefined });
    await ann.sync();
    await cy.local.follow("a/cards/");
    await expect(cy.cards.update(card, { title: "rye" })).rejects.toMatchObject(LOADING);
    await expect(cy.cards.resolve(card, { title: "rye" })).rejects.toMatchObject(LOADING);
    await expect(cy.cards.update("1", { title: "rye" })).rejects.toThrow("downloading");
    await expect(cy.cards.restore("1")).rejects.toThrow("downloading");
    draft.set({ title: "rye" });
    await expect(draft.save()).rejects.toMatchObject(LOADING);
    await cy.sync();
    await draft.save();
    await cy.sync().then(ann.sync);
    expect(await ann.card()).toEqual({ id: "1", title: "rye", labels: ["food"] });
  });

  test("does not keep the user from making new records", async () => {
    const { cy } = await drop({ defaults: { me: { title: "light" } } });
    await cy.local.follow("a/cards/");
    await cy.cards.update("me", { title: "dark" });
    const card = await cy.cards.insert({ title: "milk" });
    await cy.cards.update(card, { title: "oat milk" });
    await cy.cards.delete(card);
    await cy.cards.restore(card.id);
    await cy.sync();
    expect((await cy.cards.get(card.id))?.title).toBe("oat milk");
  });
});

test("a delete of an id that the first download has not brought yet warns", async () => {
  const { cluster } = await startBoard();
  const warned = warnings();
  const cy = await openLinked(cluster.ports[0], { token: "cy" }, false);
  await cardsOf(cy.local).delete("1");
  expect(warned).toEqual([expect.stringContaining("not downloaded")]);
});

test("a save after a rejection keeps an unseen value under the field's other name", async () => {
  const { ann, device } = await startBoard({}, { cy: { ...RIGHTS, write: ["a/cards/"] } });
  const cy = await device("cy");
  const schema = z.object({ name: z.string() });
  const cards = collection(cy.local, "a/cards/", { schema, storedAs: { name: "title" } });
  const locked = collection(cy.local, "a/locked/", { schema });
  await cy.sync();
  const first = (await cards.get("1"))!;
  await ann.local.update("a/cards/{1}/name", "toast");
  await ann.local.delete("a/cards/{1}/title");
  await ann.sync().then(cy.sync).then(cy.goOffline);
  await transact((tx) => {
    tx.update(cards, first, { name: "rye" });
    tx.insert(locked, { name: "refused" });
  });
  const form = (await cards.get("1"))!;
  expect(form.name).toBe("rye");
  await cy.sync();
  await cards.update(form, { name: "oa" });
  await cards.update(form, { name: "oat" });
  await cy.sync();
  expect(conflictsOf(await cards.get("1"))).toEqual({ name: ["oat", "toast"] });
});

test.each(["update", "upsert"])(
  "70 offline users each %s a record with a field whose latest value wins",
  { timeout: 240_000 },
  async (call) => {
    const world = await startWorld();
    const users = await Promise.all(Array.from({ length: 70 }, () => world.device()));
    const backend = cardsOf(await world.client(), { merge: MERGE });
    if (call === "update") await backend.insert({ id: "1", title: "poll" });
    await Promise.all(users.map((user) => user.sync().then(user.goOffline)));
    for (const [at, { local }] of users.entries()) {
      const labels = call === "update" ? [`${at}`] : [];
      const fields = { id: "1", title: "poll", labels, updatedAt: at };
      await cardsOf(local, { merge: MERGE }).upsert(fields);
    }
    await Promise.all(users.map((user) => user.sync()));
    expect(users.filter(({ local }) => local.status.rejected > 0)).toHaveLength(0);
    const card = await backend.get("1");
    expect([card?.labels.length, conflictsOf(card)]).toEqual([call === "update" ? 70 : 0, {}]);
  },
);
