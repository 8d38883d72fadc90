/** The changes that build on a rejected insert. @see SPEC.md D-7 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { type Local, memoryStorage } from "../../src/index.js";
import { collection, transact } from "../../src/records.js";
import { Card, LAYOUTS, MERGE, RIGHTS, startBoard } from "../support/cards.js";
import { all, eventually } from "../support/world.js";

const logOf = (local: Local) => collection(local, "a/log/", { schema: Card });
const rejectedIn = async (local: Local) => JSON.stringify(await local.rejected());

describe.each(LAYOUTS)("with %o", (layout) => {
  /** Offline, Dan has inserted the card "2" together with a record that he may not write. */
  async function start() {
    const rights = { dan: { ...RIGHTS, write: ["a/cards/"] } };
    const board = await startBoard({ ...layout, merge: MERGE }, rights);
    const storage = memoryStorage();
    const dan = await board.device("dan", { storage });
    await dan.sync();
    await dan.goOffline();
    await transact((tx) => {
      tx.insert(dan.cards, { id: "2", title: "milk" });
      tx.insert(logOf(dan.local), { title: "added" });
    });
    const keysOfBob = async (id: string) => {
      await board.bob.sync();
      return (await all(board.bob.local.entries(`a/cards/{${id}}`))).map(({ key }) => key);
    };
    return { ...board, dan, storage, keysOfBob };
  }

  test("edits are rejected with their insert, even after a reload", async () => {
    const { dan, bob, device, storage, keysOfBob } = await start();
    // This one has a new key, so it is in the same push as the insert.
    await dan.cards.update("2", { assignee: "cy" });
    await dan.cards.update("2", { title: "oat milk", labels: ["vegan"] });
    await transact((tx) => {
      tx.update(dan.cards, "2", { updatedAt: 1 });
      tx.insert(dan.cards, { id: "3", title: "eggs" });
    });
    await dan.cards.update("3", { title: "six eggs" });
    await dan.cards.update("1", { title: "rye" });
    await dan.local.close();

    const { local, cards, sync } = await device("dan", { storage });
    await sync();
    expect([await keysOfBob("2"), await keysOfBob("3")]).toEqual([[], []]);
    expect((await bob.card()).title).toBe("rye");
    for (const text of ['"cy"', "oat milk", "vegan", "six eggs"])
      expect(await rejectedIn(local)).toContain(text);
    for (const { error } of await local.rejected()) expect(error.code).toBe("VC_NOT_ALLOWED");

    await cards.insert({ id: "2", title: "again" });
    await cards.update("2", { assignee: "bob" });
    await sync();
    await bob.sync();
    expect(await bob.cards.get("2")).toMatchObject({ title: "again", assignee: "bob" });
  });

  test.each([true, false])("a delete with forever: %s leaves nothing", async (forever) => {
    const { dan, keysOfBob } = await start();
    await dan.cards.delete("2", { forever });
    await dan.sync();
    expect(await keysOfBob("2")).toEqual([]);
  });

  test.each([true, false])("a new insert is not lost after forever: %s", async (forever) => {
    const { dan, bob } = await start();
    await dan.cards.delete("2", { forever });
    await dan.cards.insert({ id: "2", title: "again" });
    await dan.cards.update("2", { assignee: "bob" });
    await dan.sync();
    await bob.sync();
    // The outbox joins the changes of one key, so that they look like an edit.
    const kept = layout.oneKey
      ? (await dan.local.rejected()).at(-1)?.value
      : await bob.cards.get("2");
    expect(kept).toMatchObject({ title: "again", assignee: "bob" });
  });

  test.each(["after", "during"])("a save %s the rejection stores a whole record", async (when) => {
    const { dan, bob } = await start();
    const untilRejected = async (): Promise<boolean> => {
      // This call also waits for the save, so it cannot be awaited here.
      void dan.sync();
      await eventually(() => expect(dan.local.status.rejected).toBeGreaterThan(0));
      return true;
    };
    const schema = Card.extend({ assignee: z.string().refine(untilRejected).optional() });
    const cards = collection(dan.local, "a/cards/", { schema, ...layout });
    const card = (await cards.get("2"))!;
    if (when === "after") await dan.sync();
    await cards.update(card, { assignee: "cy" });
    await dan.sync();
    await bob.sync();
    expect(await bob.cards.get("2")).toMatchObject({ title: "milk", assignee: "cy" });
  });
});
