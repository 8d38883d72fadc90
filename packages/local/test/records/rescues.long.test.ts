/** Which values return when an edit meets a delete, and who writes them. @see SPEC.md C-5, C-6 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { remove } from "@vclock/sdk";
import { updateStamped } from "@vclock/sdk/internal";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { memoryStorage } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { Card, cardsOf, LAYOUTS, MERGE, RIGHTS, startBoard } from "../support/cards.js";
import { conflictsOf, racing } from "../support/records.js";
import { clientOf } from "../support/servers.js";
import { all } from "../support/world.js";

const HEAD = "a/cards/{1}";
const POOR = { poor: { ...RIGHTS, storageBytes: 20_000 } };
const DAY_MS = 86_400_000;

test("a rescue keeps the title that the editor has not seen, and an undo all of them", async () => {
  const { ann, bob, sync, backend } = await startBoard();
  await bob.goOffline();
  await (await backend()).update("1", { title: "Cat's" });
  await ann.sync();
  await bob.cards.update("1", { title: "Bob's" });
  await ann.cards.delete("1");
  await sync();
  expect(conflictsOf(await ann.card())).toEqual({ title: ["Bob's", "Cat's"], $deleted: [true] });
  await ann.cards.restore("1");
  await sync();
  expect(conflictsOf(await bob.card())).toEqual({ title: ["Bob's", "Cat's"] });
});

describe.each(LAYOUTS)("restore, after an edit has survived the delete, with %o", (layout) => {
  test.each([
    ["its id", {}],
    ["the kept record", {}],
    ["the deleted record", { title: ["bread", "rye"] }],
  ] as const)("gets %s", async (given, conflicts) => {
    const { ann, bob, sync, part } = await startBoard(layout);
    await part();
    const deleted = await ann.card();
    await ann.cards.delete("1");
    await bob.cards.update("1", { title: "rye" });
    await sync();
    const kept = await ann.card();
    expect(conflictsOf(kept)).toEqual({ $deleted: [true] });
    const targets = { "its id": "1", "the kept record": kept, "the deleted record": deleted };
    await ann.cards.restore(targets[given]);
    await sync();
    const restored = await bob.card();
    expect([restored.title, conflictsOf(restored)]).toEqual(["rye", conflicts]);
  });

  test("drops no edit that the editor cannot have seen", async () => {
    const { ann, bob, sync, part } = await startBoard(layout);
    await part();
    await ann.cards.update("1", { title: "toast" });
    await ann.cards.delete("1");
    await bob.cards.update("1", { title: "rye" });
    await sync();
    await ann.cards.restore("1");
    expect(conflictsOf(await ann.card())).toEqual({ title: ["rye", "toast"] });
  });
});

test("restore with an id is an undo if another device has inserted the same id", async () => {
  const { ann, bob, sync } = await startBoard();
  await bob.goOffline();
  await ann.cards.insert({ id: "2", title: "milk", assignee: "ann" }).then(ann.sync);
  await ann.cards.delete("2").then(ann.sync);
  await bob.cards.upsert({ id: "2", title: "milk" }).then(sync);
  await ann.cards.restore("2");
  expect(await ann.cards.get("2")).toEqual({ id: "2", title: "milk", assignee: "ann", labels: [] });
});

describe("a delete that arrives after the edit has synced", () => {
  test.each([1, 30])(
    "brings back nothing that %i saves replaced before a reload",
    async (saves) => {
      const { ann, device } = await startBoard({ merge: MERGE });
      await ann.cards.update("1", { assignee: "ann", labels: ["food", "urgent"] });
      await ann.sync().then(ann.goOffline);
      await ann.cards.delete("1");
      const storage = memoryStorage();
      const cy = await device("cy", { storage });
      await cy.sync();
      await cy.cards.update("1", { assignee: undefined, labels: ["food"] });
      for (let at = 1; at <= saves; at++)
        await cy.cards.update("1", { title: `${at}` }).then(cy.sync);
      const saved = await cy.card();
      await cy.local.close();
      await ann.sync();
      await (await device("cy", { storage })).sync().then(ann.sync);
      const { $conflicts, ...card } = await ann.card();
      expect([card, conflictsOf({ $conflicts })]).toEqual([saved, { $deleted: [true] }]);
    },
  );

  test("keeps a value that the deleter has set again", async () => {
    const { ann, bob, sync } = await startBoard();
    await ann.goOffline();
    await bob.cards.update("1", { title: "rye" }).then(bob.sync);
    for (const title of ["toast", "bread"]) await ann.cards.update("1", { title });
    await ann.cards.delete("1");
    await sync();
    expect(conflictsOf(await ann.card())).toEqual({ title: ["bread", "rye"], $deleted: [true] });
  });
});

test.each(["ann", "bob"] as const)(
  "a card stays deleted if its editor has deleted it too, and %s syncs first",
  async (first) => {
    const board = await startBoard();
    const { ann, bob, sync, part } = board;
    onTestFinished(ann.cards.subscribe(() => undefined));
    await part();
    await bob.cards.update("1", { assignee: "bob" });
    await bob.cards.delete("1");
    await ann.cards.delete("1");
    await board[first].sync();
    await bob.sync().then(sync);
    expect([await ann.card(), await bob.card()]).toEqual([undefined, undefined]);
  },
);

test("a device whose delete has kept the values leaves the rescue to the editor", async () => {
  const { cluster, ann } = await startBoard();
  await ann.cards.delete("1");
  await ann.sync();
  const bob = await clientOf(cluster.ports, "bob");
  await bob.update(`${HEAD}/assignee`, "bob");
  await ann.sync();
  expect(conflictsOf(await ann.card())).toEqual({ $deleted: [true] });
  expect((await bob.read(HEAD)).versions).toHaveLength(1);
});

describe.each([false, true])("a delete (forever: %s) meets a save", (forever) => {
  const before = { assignee: "cy", labels: ["food", "urgent"] };
  const save = { assignee: undefined, labels: [] };
  const saved = { id: "1", title: "bread", labels: [], details: { priority: 1 } };
  const conflicts = forever ? {} : { $deleted: [true] };

  test("that a device has made offline, and its removals hold", async () => {
    const { ann, bob, sync, part } = await startBoard({ merge: MERGE });
    await ann.cards.update("1", before);
    await sync().then(part);
    await bob.cards.update("1", save);
    await ann.cards.delete("1", { forever });
    await ann.sync().then(ann.goOffline).then(bob.sync).then(sync);
    const { $conflicts, ...card } = await ann.card();
    expect([card, conflictsOf({ $conflicts })]).toEqual([saved, conflicts]);
  });

  test("of a backend, and its removals hold", async () => {
    const { cluster, ann, bob, backend } = await startBoard({ merge: MERGE });
    await Promise.all([ann.local.close(), bob.local.close()]);
    const other = await backend();
    await other.update("1", before);
    const client = racing(await clientOf(cluster.ports, "bob"), () =>
      other.delete("1", { forever }),
    );
    await cardsOf(client, { merge: MERGE }).update("1", save);
    const { $conflicts, ...card } = (await other.get("1"))!;
    expect([card, conflictsOf({ $conflicts })]).toEqual([saved, conflicts]);
  });
});

test.each(["device", "backend"])(
  "an undo by a %s keeps the order of an old conflict",
  async (by) => {
    const { cluster, ann, backend } = await startBoard(
      {},
      { root: { ...RIGHTS, administer: true } },
    );
    const root = await clientOf(cluster.ports, "root");
    for (const [value, days] of [
      ["older", 101],
      ["newer", 100],
    ] as const) {
      const stamp = { writtenAtMs: Date.now() - days * DAY_MS, user: "cy" };
      await updateStamped(root, [[`${HEAD}/assignee`, value, { context: "none" }]], [stamp]);
    }
    await ann.sync();
    expect((await ann.card()).assignee).toBe("newer");
    const cards = by === "device" ? ann.cards : await backend();
    await cards.delete("1");
    await ann.sync();
    await cards.restore("1");
    await ann.sync();
    const card = await ann.card();
    expect([card.assignee, conflictsOf(card)]).toEqual(["newer", { assignee: ["newer", "older"] }]);
  },
);

test("a backend that reads leaves the editor a minute, however old the edit is", async () => {
  const { cluster, ann, bob } = await startBoard({}, { root: { ...RIGHTS, administer: true } });
  await ann.cards.delete("1");
  await ann.sync();
  await Promise.all([ann.local.close(), bob.local.close()]);
  const root = await clientOf(cluster.ports, "root");
  await root.update(`${HEAD}/title`, "rye");
  const cards = cardsOf(root);
  const isRescued = async (): Promise<boolean> => {
    await cards.get("1");
    // This read waits for a rescue that the first has begun.
    await cards.get("1");
    return (await root.read(HEAD)).versions.length > 1;
  };
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + DAY_MS });
  onTestFinished(() => void vi.useRealTimers());
  expect(await isRescued()).toBe(false);
  vi.setSystemTime(Date.now() + 60_000);
  expect(await isRescued()).toBe(true);
  expect(conflictsOf(await cards.get("1"))).toEqual({ title: ["bread", "rye"], $deleted: [true] });
});

test("a rescue that is still unsent ends when another user deletes the edit", async () => {
  const { cluster, ann, device } = await startBoard({}, POOR);
  const poor = await device("poor");
  await poor.sync().then(poor.goOffline);
  await poor.cards.update("1", { title: "rye" });
  // This waits at the quota, and the rescue behind it.
  await poor.local.update("a/big", "x".repeat(30_000));
  await ann.cards.delete("1");
  await ann.sync();
  poor.link.set("pass");
  await expect.poll(async () => (await ann.card())?.title).toBe("rye");
  await ann.cards.delete("1", { forever: true });
  await ann.sync();
  await expect.poll(() => poor.card()).toBeUndefined();
  for (const { id } of await poor.local.pending()) await poor.local.discard(id);
  await poor.sync();
  expect(await all((await clientOf(cluster.ports, "cy")).keys("a/"))).toEqual([]);
});

test("a rescue that fits the quota only in part has the shown values", async () => {
  const { ann, bob, sync, part, device } = await startBoard({}, POOR);
  await part();
  await ann.cards.update("1", { assignee: "older".padEnd(12_000) });
  await ann.sync();
  await bob.cards.update("1", { assignee: "newer".padEnd(12_000) });
  await sync();
  const { assignee } = await ann.card();
  const poor = await device("poor");
  await poor.sync().then(poor.goOffline);
  await poor.cards.update("1", { title: "rye" });
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(ann.goOffline).then(poor.sync).then(bob.sync);
  expect(await bob.card()).toMatchObject({ title: "rye", assignee });
});

test("an undo that waits at the quota leaves the record in the trash", async () => {
  const { ann, device, backend } = await startBoard({ oneKey: true }, POOR);
  await ann.cards.update("1", { assignee: "x".repeat(30_000) });
  await ann.cards.delete("1");
  await ann.sync();
  const poor = await device("poor");
  await poor.sync();
  await poor.cards.restore("1");
  // Deletes pass a change that waits, in their order.
  await poor.local.delete("a/last");
  const isDone = async (): Promise<boolean> => {
    const pending = await poor.local.pending();
    return pending[0].error !== undefined && pending.every(({ key }) => key !== "a/last");
  };
  await expect.poll(isDone).toBe(true);
  expect(await all((await backend()).list({ deleted: true }))).toMatchObject([{ id: "1" }]);
});

test("an edit outlives a delete for good that arrives while its schema runs", async () => {
  const { ann, bob, sync } = await startBoard();
  const deleteForGood = async (): Promise<void> => {
    await ann.cards.delete("1", { forever: true });
    await ann.sync();
    await expect.poll(() => bob.local.get(HEAD)).toBeUndefined();
  };
  let deleted: Promise<void> | undefined;
  const schema = Card.refine(async ({ title }) => {
    if (title === "rye") await (deleted ??= deleteForGood());
    return true;
  });
  await collection(bob.local, "a/cards/", { schema }).update("1", { title: "rye" });
  await sync();
  expect(await ann.card()).toEqual({
    id: "1",
    title: "rye",
    labels: ["food"],
    details: { priority: 1 },
  });
});

test("a backend rescues again if a delete for good comes between its requests", async () => {
  const { cluster, ann, bob, backend, conflict } = await startBoard();
  await conflict();
  await Promise.all([ann.local.close(), bob.local.close()]);
  const other = await backend();
  const deleteForGood = () => other.delete("1", { forever: true });
  const client = racing(await clientOf(cluster.ports, "bob"), deleteForGood);
  const writeBack = Reflect.get(client, "updateAged").bind(client);
  vi.spyOn(client, "updateAged").mockImplementationOnce((...args) =>
    writeBack(...args).finally(deleteForGood),
  );
  await cardsOf(client).update("1", { title: "rye" });
  expect(await all(other.invalid())).toEqual([]);
  expect(await other.get("1")).toMatchObject({ title: "rye", labels: ["food"] });
});

// The second request of a rescue can leave such a version: it has the time of the head.
test("a device rescues its value if a delete for good has removed only the sibling", async () => {
  const { cluster, ann, sync } = await startBoard();
  const cy = await clientOf(cluster.ports, "cy");
  await cy.update(`${HEAD}/title`, "toast", { context: "none" });
  await sync();
  const removals = (await all(cy.entries(HEAD))).map(({ key, versions }) => {
    const dots = versions.filter(({ value }) => value !== "bread").map(({ dot }) => dot);
    return [key, remove, { context: CausalContext.of(VersionVector.empty, dots) }] as const;
  });
  await cy.updateMany(removals, { atomic: true });
  await sync();
  expect(await ann.card()).toMatchObject({ title: "bread", labels: ["food"] });
});

test("the removals of a delete are no save, even if another delete has taken the head", async () => {
  const { ann, bob, backend } = await startBoard({ merge: MERGE });
  const cards = await backend();
  await ann.goOffline();
  await ann.cards.delete("1");
  await bob.cards.update("1", { details: { priority: 2 } });
  await bob.sync().then(bob.goOffline);
  await bob.cards.delete("1", { forever: true });
  await cards.update("1", { title: "rye" });
  await ann.sync().then(ann.goOffline).then(bob.sync);
  expect(await cards.get("1")).toMatchObject({ title: "rye", details: { priority: 1 } });
});
