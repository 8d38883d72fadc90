/** Sorting and paging, in lists and subscriptions. */
import { describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { memoryStorage } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { Card, cardsOf } from "../support/cards.js";
import { all, eventually, open, startWorld } from "../support/world.js";

test("orderBy sorts lists and subscriptions", async () => {
  const cards = cardsOf(await open());
  await cards.insertMany([
    { id: "1", title: "b", updatedAt: 10 },
    { id: "2", title: "a" },
    { id: "3", title: "b", updatedAt: 9 },
  ]);
  const idsOf = async (query: object) =>
    (await all(cards.list(query))).map(({ id }) => id).join("");
  expect(await idsOf({ orderBy: "updatedAt" })).toBe("312");
  expect(await idsOf({ orderBy: "updatedAt", reverse: true })).toBe("132");
  expect(
    await idsOf({
      orderBy: (card: z.output<typeof Card>) => [card.title, card.updatedAt],
      limit: 2,
    }),
  ).toBe("23");
  await expect(idsOf({ orderBy: "title", after: "1" })).rejects.toThrow(/after does not work/);
  const shown: string[] = [];
  onTestFinished(
    cards.subscribe(([first]) => shown.push(first.id), { orderBy: "title", limit: 1 }),
  );
  await eventually(() => expect(shown).toEqual(["2"]));
  await cards.update("1", { assignee: "ann" });
  await cards.update("2", { title: "c" });
  await eventually(() => expect(shown).toEqual(["2", "1"]));
});

test("an orderBy that throws for one record is reported, and the others stay current", async () => {
  const errors: unknown[] = [];
  const ofRunner = process.listeners("unhandledRejection");
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", (e) => errors.push(e));
  onTestFinished(() => {
    process.removeAllListeners("unhandledRejection");
    for (const listener of ofRunner) process.on("unhandledRejection", listener);
  });
  const cards = cardsOf(await open());
  await cards.insertMany(["1", "2"].map((id) => ({ id, title: id, assignee: "ann" })));
  let shown: string[] = [];
  const orderBy = (card: z.output<typeof Card>) => card.assignee!.length;
  onTestFinished(cards.subscribe((list) => (shown = list.map(({ title }) => title)), { orderBy }));
  await eventually(() => expect(shown).toEqual(["1", "2"]));
  await transact((tx) => {
    tx.update(cards, "1", { assignee: undefined });
    tx.update(cards, "2", { title: "new" });
  });
  await eventually(() => expect([shown, errors]).toEqual([["new"], [expect.any(TypeError)]]));
});

describe.each(["a copy", "a client"])("through %s", (store) => {
  const cardsWith = async (...titles: string[]) => {
    const source = store === "a copy" ? await open() : await (await startWorld()).client();
    const cards = collection(source, "a/cards/", { schema: Card });
    await cards.insertMany(titles.map((title, at) => ({ id: String(at), title })));
    return cards;
  };

  test("the next page starts where the last ended, even if that record has moved or gone", async () => {
    const cards = await cardsWith("c", "a", "b", "b", "b", "d", "e");
    const pageAfter = (startAfter?: { id: string }) =>
      all(cards.list({ orderBy: "title", limit: 2, startAfter }));
    const first = await pageAfter();
    await cards.update(first[1], { title: "z" });
    const second = await pageAfter(first[1]);
    await cards.delete(second[1], { forever: true });
    // A backend gets its position back as JSON.
    const third = await pageAfter(JSON.parse(JSON.stringify(second[1])) as { id: string });
    expect(
      [first, second, third]
        .flat()
        .map(({ id }) => id)
        .join(""),
    ).toBe("123405");
    expect(await all(cards.list({ startAfter: third[1] }))).toMatchObject([{ id: "6" }]);
  });

  test("strings sort by their code units, unless the query has a locale", async () => {
    const cards = await cardsWith("Zoe", "Émile", "anna", "Öl");
    const sorted = async (query: object) =>
      (await all(cards.list({ orderBy: "title", ...query }))).map(({ title }) => title).join(" ");
    expect(await sorted({})).toBe("Zoe anna Émile Öl");
    expect(await sorted({ locale: "de" })).toBe("anna Émile Öl Zoe");
    const orderBy = (card: z.output<typeof Card>) => [1, card.title];
    expect(await sorted({ locale: "sv", orderBy, reverse: true })).toBe("Öl Zoe Émile anna");
  });
});

test.each([
  [{ locale: "de" }, /only with orderBy/],
  [{ orderBy: "title", locale: "de_DE" }, /language tag/],
  [{ orderBy: "title", locale: true }, /language tag/],
  [{ startAfter: "1" }, /whole last record/],
  [{ orderBy: "title", startAfter: { id: "1" } }, /whole last record/],
  [{ after: "1", startAfter: { id: "1" } }, /either/],
])("the query %j is refused", async (query, message) => {
  await expect(all(cardsOf(await open()).list(query as object))).rejects.toThrow(message);
});

test("a device that only lists many collections does not store all their prefixes", async () => {
  const storage = memoryStorage();
  const local = await open({ storage });
  for (let at = 0; at < 100; at++)
    await all(collection(local, `a/boards/${at}/`, { schema: Card }).list());
  await collection(local, "a/edited/", { schema: Card }).insert({ title: "bread" });
  const stored = Buffer.concat(await storage.read(0)).toString();
  expect(stored).toContain("a/boards/0/");
  expect(stored).not.toContain("a/boards/99/");
});

describe.each([false, true])("pages with reverse: %s", (reverse) => {
  type Task = { id: string; due?: unknown };
  const viaJson = (task: Task) => JSON.parse(JSON.stringify(task)) as Task;
  const DATES = [3, 1, 2].map((ms) => new Date(ms));

  /** Reads one record at a time, and returns the ids in rising order. */
  async function readAll(dues: unknown[], orderBy: unknown, carry = (task: Task) => task) {
    const schema = z.object({ due: z.unknown() });
    const tasks = collection(await open(), "a/tasks/", { schema });
    await tasks.insertMany(dues.map((due, at) => ({ id: String(at), due })));
    const ids: string[] = [];
    for (let startAfter: Task | undefined; ids.length <= dues.length;) {
      const [task] = await all(tasks.list({ orderBy, reverse, limit: 1, startAfter } as object));
      if (task === undefined) break;
      ids.push(task.id);
      startAfter = carry(task);
    }
    return (reverse ? ids.reverse() : ids).join("");
  }
  const byDate = ({ due }: Task) => new Date(due as string);

  test("an invalid date comes last, as a missing value does", async () => {
    const dues = ["2003", "", "2001", "", "2002"];
    for (const orderBy of [byDate, (task: Task) => [1, byDate(task)]])
      expect(await readAll(dues, orderBy)).toBe(reverse ? "13240" : "24013");
  });

  test("dates have an order among other objects", async () => {
    expect(await readAll([new Date(2), ["a"], {}, new Date(1)], "due")).toBe("2130");
  });

  test.each([
    [DATES, "due"],
    [DATES, ({ due }: Task) => Number(due)],
    [DATES.map((date) => [1, date]), "due"],
    [[-Infinity, 1, Infinity], "due"],
  ])("a start that JSON has moved is refused: %j by %s", async (dues, orderBy) => {
    await expect(readAll(dues, orderBy, viaJson)).rejects.toThrow(/startAfter.*due/);
  });

  test("a start from JSON works if it still has its place", async () => {
    const revive = (task: Task) => ({ id: task.id, due: byDate(viaJson(task)) });
    const strings = DATES.map((date) => date.toJSON());
    expect(await readAll(DATES, byDate, viaJson)).toBe("120");
    expect(await readAll(DATES, "due", revive)).toBe("120");
    expect(await readAll(DATES, "id", viaJson)).toBe("012");
    expect(await readAll(strings, "due", viaJson)).toBe("120");
  });
});
