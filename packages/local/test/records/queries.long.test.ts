/** Lists and subscriptions. */
import { expect, onTestFinished, test } from "vitest";
import type { z } from "zod";
import { memoryStorage } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { Card, cardsOf } from "../support/cards.js";
import { all, eventually, open } from "../support/world.js";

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
  await expect(idsOf({ orderBy: "title", after: "1" })).rejects.toThrow(/after/);
  const shown: string[] = [];
  onTestFinished(
    cards.subscribe(([first]) => shown.push(first.id), { orderBy: "title", limit: 1 }),
  );
  await eventually(() => expect(shown).toEqual(["2"]));
  await cards.update("1", { assignee: "ann" });
  await cards.update("2", { title: "c" });
  await eventually(() => expect(shown).toEqual(["2", "1"]));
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
