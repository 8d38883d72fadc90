/** Records and fields that have a value before anybody stores one. @see SPEC.md C-8 */
import { randomBytes } from "node:crypto";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { collection, transact } from "../../src/records.js";
import { cardsOf, LAYOUTS, MERGE, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { clientOf } from "../support/servers.js";
import { all, open, openLinked } from "../support/world.js";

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

test("a choice that equals the default of an unsent upsert is stored", async () => {
  const { ann, bob, sync, part } = await startBoard();
  await part();
  await ann.cards.insert({ id: "2", title: "milk", labels: ["mine"] });
  await bob.cards.upsert({ id: "2", title: "milk" });
  await bob.cards.update("2", { labels: [] });
  await sync();
  expect(conflictsOf(await ann.cards.get("2"))).toEqual({ labels: [[], ["mine"]] });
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

describe("an upsert of a new record", () => {
  const schema = z.object({
    title: z.string(),
    theme: z.string().default("light"),
    createdAt: z.date().default(() => new Date()),
  });

  test.each(LAYOUTS)("stores its defaults once, with %o", async (layout) => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const notes = collection(await open(), "a/", { schema, ...layout });
    const createdAt = new Date();
    await notes.upsert({ id: "1", title: "bread" });
    vi.setSystemTime(Date.now() + 1_000);
    expect(await notes.get("1")).toEqual({ id: "1", title: "bread", theme: "light", createdAt });
  });

  test.each(["has synced before", "is new"])(
    "on a device that %s hides no value of the servers",
    async (kind) => {
      const { ann, cluster } = await startBoard();
      const cy = await openLinked(cluster.ports[0], { token: "cy" }, kind !== "is new");
      if (kind !== "is new") await cy.sync().then(cy.goOffline);
      const [anns, cys] = [ann, cy].map(({ local }) => collection(local, "a/notes/", { schema }));
      const note = { id: "1", title: "bread", theme: "dark", createdAt: new Date(5) };
      await anns.insert(note);
      // A first sync of several pages leaves time for a push.
      for (let at = 0; at < 6; at++) await ann.local.update(`a/large/${at}`, randomBytes(500_000));
      await ann.sync();
      for (const id of ["1", "2"]) await cys.upsert({ id, title: "bread" });
      const fresh = await cys.get("2");
      await cy.sync().then(ann.sync);
      for (const notes of [anns, cys]) expect(await all(notes.list())).toEqual([note, fresh]);
    },
  );
});

describe("the default of an upsert", () => {
  const schema = z.object({ theme: z.string().default("light") });

  test("waits for a prefix that the copy has just begun to follow", async () => {
    const { ann, cluster } = await startBoard();
    await collection(ann.local, "a/new/", { schema }).insert({ id: "1", theme: "dark" });
    for (let at = 0; at < 6; at++) await ann.local.update(`a/new/-${at}`, randomBytes(500_000));
    await ann.sync();
    const cy = await openLinked(cluster.ports[0], { token: "cy", prefixes: ["a/cards/"] });
    await cy.sync();
    await cy.local.follow("a/new/");
    const settings = collection(cy.local, "a/new/", { schema });
    await settings.upsert({ id: "1" });
    await cy.sync();
    expect(await settings.get("1")).toEqual({ id: "1", theme: "dark" });
  });

  test.each(["device", "backend"])("by a %s conflicts with no later choice", async (by) => {
    const { ann, bob, sync, cluster } = await startBoard();
    const first = by === "device" ? ann.local : await clientOf(cluster.ports, "ann");
    const [anns, bobs] = [first, bob.local].map((each) => collection(each, "a/new/", { schema }));
    await bob.goOffline();
    await anns.upsert({ id: "1" });
    await anns.upsert({ id: "2", theme: "light" });
    for (const id of ["1", "2"]) await bobs.upsert({ id, theme: "dark" });
    await sync();
    for (const settings of [anns, bobs]) {
      expect(await settings.get("1")).toEqual({ id: "1", theme: "dark" });
      expect(conflictsOf(await settings.get("2"))).toEqual({ theme: ["dark", "light"] });
    }
    await bobs.update("1", { theme: "blue" });
    expect(await bobs.get("1")).toEqual({ id: "1", theme: "blue" });
  });

  test("takes the place of a value that its user has deleted for good", async () => {
    const { ann, bob, sync } = await startBoard();
    const [anns, bobs] = [ann, bob].map(({ local }) => collection(local, "a/new/", { schema }));
    await anns.insert({ id: "1", theme: "dark" });
    await sync().then(ann.goOffline);
    await anns.delete("1", { forever: true });
    await anns.upsert({ id: "1" });
    await sync();
    expect(await bobs.get("1")).toEqual({ id: "1", theme: "light" });
  });
});

describe("a schema's default for id", () => {
  const notesWith = async (id: z.ZodType<string>) =>
    collection(await open(), "a/", { schema: z.object({ id, title: z.string() }) });

  test("gives a new record its id", async () => {
    const notes = await notesWith(z.string().default(() => `note-${Math.random()}`));
    const inserted = await notes.insert({ title: "a" });
    const other = await transact((tx) => tx.insert(notes, { title: "b" }));
    await notes.insert({ id: "own", title: "c" });
    expect([inserted.id, other].map((id) => id.slice(0, 5))).toEqual(["note-", "note-"]);
    expect(await notes.get(inserted.id)).toEqual(inserted);
    expect(await notes.get("own")).toEqual({ id: "own", title: "c" });
  });

  test.each(["", "new"])("warns if it is always %j, and inserts still work", async (id) => {
    const warned = warnings();
    const notes = await notesWith(z.string().default(id));
    await notes.insertMany([{ title: "a" }, { title: "b" }]);
    expect(await all(notes.list())).toHaveLength(2);
    expect(warned).toEqual([expect.stringContaining("the schema's id is not used")]);
  });
});
