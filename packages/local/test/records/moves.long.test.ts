/** An older app moves a record that has a newer field and a conflict. @see SPEC.md C-8 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { collection, insertCopy } from "../../src/records.js";
import { Card, LAYOUTS, MERGE, startBoard, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { open } from "../support/world.js";

const NewCard = Card.extend({
  colour: z.string().optional(),
  details: z.object({ priority: z.number(), sprint: z.number().optional() }),
});

describe.each([...LAYOUTS, { merge: MERGE }, { storedAs: { assignee: "who" } }])(
  "with %o",
  (options) => {
    async function start() {
      const board = await startBoard(options);
      const newer = (prefix: string) =>
        collection(board.bob.local, prefix, { schema: NewCard, ...options });
      const target = collection(board.ann.local, "a/other/cards/", { schema: Card, ...options });
      const edit = (fields: object) => newer("a/cards/").update("1", fields).then(board.sync);
      return { ...board, newer, target, edit, warned: warnings() };
    }

    test("insertCopy keeps newer fields at any depth, and conflicts", async () => {
      const { ann, sync, conflict, newer, target, edit, warned } = await start();
      await edit({ colour: "red", labels: ["new"], details: { priority: 1, sprint: 7 } });
      await conflict();
      const card = await ann.card();
      await insertCopy(target, card, { details: { priority: 2 } });
      await ann.cards.delete(card);
      await sync();
      const { $conflicts, ...moved } = (await newer(target.prefix).get("1"))!;
      const details = { priority: 2, sprint: 7 };
      const { assignee } = card;
      expect(moved).toEqual({
        id: "1",
        title: "bread",
        colour: "red",
        labels: ["new"],
        details,
        assignee,
      });
      expect([conflictsOf({ $conflicts }), warned]).toEqual([{ assignee: ["ann", "bob"] }, []]);
      await target.resolve((await target.get("1"))!, { assignee: "cy" });
      expect(conflictsOf(await target.get("1"))).toEqual({});
    });

    test.each(["a newer field", "a conflict", "nothing"])(
      "insert and delete lose %s",
      async (loss) => {
        const { ann, conflict, target, edit, warned } = await start();
        if (loss === "a newer field") await edit({ details: { priority: 1, sprint: 7 } });
        if (loss === "a conflict") await conflict();
        const { id, ...fields } = await ann.card();
        const calls = [() => ann.cards.delete(id), () => target.insert(fields)];
        for (const call of loss === "a conflict" ? calls : calls.toReversed()) await call();
        expect(warned).toEqual(loss === "nothing" ? [] : [expect.stringContaining("insertCopy")]);
      },
    );
  },
);

test("insertCopy checks its arguments, and takes another id", async () => {
  const cards = collection(await open(), "a/", { schema: Card });
  const card = await cards.insert({ title: "bread" });
  await expect(insertCopy(cards, card)).rejects.toMatchObject({ code: "VC_RECORD_EXISTS" });
  await expect(insertCopy(cards, { ...card })).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  await expect(insertCopy(cards, card, { id: "2", titel: "" } as never)).rejects.toThrow("titel");
  await insertCopy(cards, card, { id: "2" });
  expect(await cards.get("2")).toEqual({ ...card, id: "2" });
});

test("a new record warns of a file that only another space can read", async () => {
  const warned = warnings();
  const local = await open({ prefixes: ["spaces/{app:ann/new}/"] });
  const items = collection(local, "spaces/{app:ann/new}/items/", { schema: z.looseObject({}) });
  const photoIn = (space: string) => {
    const key = `spaces/{app:ann/${space}}+files/{${"a".repeat(20)}}`;
    return { key, size: 1, type: "image/png", hash: "0".repeat(64) };
  };
  await items.insert({ photos: [photoIn("new")] });
  expect(warned).toEqual([]);
  await items.insert({ photos: [photoIn("old")] });
  expect(warned).toEqual([expect.stringContaining("file of another space")]);
});

test("insertCopy keeps a shown value that the servers have rejected since", async () => {
  const eve = await (await startBoard()).device("eve");
  await eve.sync().then(eve.goOffline);
  await eve.cards.update("1", { assignee: "eve" });
  const card = await eve.card();
  await eve.sync().then(eve.goOffline);
  await insertCopy(eve.cards, card, { id: "2" });
  expect(await eve.cards.get("2")).toEqual({ ...card, id: "2" });
});
