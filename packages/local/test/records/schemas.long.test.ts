/** What schemas check, strip and rename, and apps whose schemas differ. @see SPEC.md C-8 */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import { type Local } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { Card, cardsOf, LAYOUTS, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { all, open } from "../support/world.js";

const stored = async (local: Local) =>
  JSON.stringify((await all(local.entries("a/"))).map(({ versions }) => versions));

describe.each(LAYOUTS)("with %o", (layout) => {
  test("a newer app's fields stay at any depth, in updates and in resolve", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    const step = z.object({ id: z.number(), text: z.string() });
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
      { id: 1, text: "a", owner: "ann" },
      { id: 2, text: "b", owner: "bob" },
    ];
    await current.insert({
      id: "1",
      title: "",
      color: "red",
      details: { priority: 1, sprint: 7 },
      steps,
    });
    await old.update("1", {
      steps: [
        { id: 2, text: "b" },
        { id: 1, text: "edited" },
      ],
    });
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
      steps: [steps[1], { id: 1, text: "edited", owner: "ann" }],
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
});

test("a field cannot have the stored name of a renamed one", async () => {
  const schema = z.object({ title: z.string(), text: z.string().optional() });
  const notes = collection(await open(), "a/", { schema, storedAs: { title: "text" } });
  await expect(notes.insert({ title: "bread", text: "rye" })).rejects.toThrow(/would share a key/);
  expect(await all(notes.list())).toEqual([]);
});

test("a schema can turn an empty input into undefined", async () => {
  const note = z
    .string()
    .optional()
    .transform((text) => (text === "" ? undefined : text));
  const notes = collection(await open(), "a/", { schema: z.object({ title: z.string(), note }) });
  await notes.insert({ id: "1", title: "bread", note: "" });
  expect(await notes.get("1")).toEqual({ id: "1", title: "bread" });
});

test("items that a schema sorts keep their own fields", async () => {
  const items = z
    .array(z.object({ name: z.string(), done: z.boolean().optional() }))
    .transform((given) => [...given].sort((a, b) => a.name.localeCompare(b.name)));
  const lists = collection(await open(), "a/", { schema: z.object({ items }) });
  const [a, b, c] = [{ name: "a" }, { name: "b", done: true }, { name: "c" }];
  await lists.insert({ id: "1", items: [b, a] });
  await lists.update((await lists.get("1"))!, { items: [a, b, c] });
  expect((await lists.get("1"))?.items).toEqual([a, b, c]);
});

test.each([{}, { details: "fields" }] as const)(
  "an edit replaces a nested field that upgrade converts, with merge %o",
  async (merge) => {
    const local = await open();
    const Old = z.object({ details: z.object({ urgent: z.boolean() }) });
    await collection(local, "a/", { schema: Old }).insert({ id: "1", details: { urgent: true } });
    const upgrade = (fields: Record<string, unknown>) => {
      const details = fields.details as object;
      return "urgent" in details ? { ...fields, details: { ...details, priority: 9 } } : fields;
    };
    const schema = z.object({ details: z.object({ priority: z.number() }) });
    const cards = collection(local, "a/", { schema, upgrade, merge });
    await cards.update("1", { details: { priority: 5 } });
    expect((await cards.get("1"))?.details).toEqual({ priority: 5 });
  },
);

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

  test("keeps a newer app's nested fields in a repair", async () => {
    const { ann } = await startBoard();
    const owner = z.object({ name: z.string() });
    const old = collection(ann.local, "a/spans/", { schema: schema.safeExtend({ owner }) });
    const Newer = z.object({ ...schema.shape, owner: owner.extend({ team: z.string() }) });
    const newer = collection(ann.local, "a/spans/", { schema: Newer });
    await newer.insert({ id: "1", start: 8, end: 5, owner: { name: "ann", team: "red" } });
    await old.update("1", { end: 9, owner: { name: "bob" } });
    expect(await newer.get("1")).toMatchObject({ end: 9, owner: { name: "bob", team: "red" } });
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

  test("holds up no other collection when it never ends", async () => {
    const local = await open();
    const cards = cardsOf(local);
    await cards.insert({ id: "1", title: "bread" });
    vi.useFakeTimers({ toFake: ["setTimeout", "Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const schema = schemaWith(() => new Promise(() => {}));
    const notes = collection(local, "a/notes/", { schema });
    const fail = () => expect(notes.insert({ text: "a" })).rejects.toThrow(/did not finish/);
    const first = fail();
    await vi.advanceTimersByTimeAsync(2_000);
    const second = fail();
    await vi.advanceTimersByTimeAsync(8_000);
    await first;
    // The second run is still open.
    const [card, saving] = [await cards.get("1"), cards.update("1", { title: "rye" })];
    await Promise.all([vi.advanceTimersByTimeAsync(2_000), second, saving]);
    vi.useRealTimers();
    expect([card?.title, (await cards.get("1"))?.title]).toEqual(["bread", "rye"]);
  });

  test("checks only some records of insertMany at a time, so that they share no deadline", async () => {
    let [running, most] = [0, 0];
    const schema = schemaWith(async () => {
      most = Math.max(most, ++running);
      await new Promise((resolve) => setImmediate(resolve));
      running--;
    });
    const notes = collection(await open(), "a/", { schema });
    const many = Array.from({ length: 300 }, () => ({ text: "a" }));
    expect(await notes.insertMany(many)).toMatchObject(many);
    expect(most).toBeLessThan(many.length);
  });
});
