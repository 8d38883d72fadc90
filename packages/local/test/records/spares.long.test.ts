/** What a device keeps of a record while the fate of its changes is open. @see SPEC.md C-6, D-10 */
import { expect, test } from "vitest";
import { collection, transact } from "../../src/records.js";
import {
  Card,
  LAYOUTS,
  openOldApp,
  RIGHTS,
  startBoard,
  startBoardOnDisk,
} from "../support/cards.js";
import { clientOf } from "../support/servers.js";
import { eventually, writeAccessFile } from "../support/world.js";

const POOR = { ...RIGHTS, write: ["a/cards/", "a/big"], storageBytes: 20_000 };

/** The user `poor` makes some changes, which wait at the quota while the servers are restored. */
async function startPoor() {
  const board = await startBoardOnDisk({}, { poor: POOR });
  const poor = await board.device("poor");
  await poor.sync();
  await board.cluster.backUp();
  const waitInRestore = async (change: () => Promise<unknown>): Promise<void> => {
    await poor.sync().then(poor.goOffline);
    await poor.local.update("a/big", "x".repeat(30_000));
    await change();
    await board.cluster.restore();
    poor.link.set("pass");
    await eventually(async () => {
      expect(poor.events).toMatchObject([{ type: "reset" }]);
      expect((await poor.local.pending())[0].error).toBeDefined();
    });
  };
  const discard = async (key: string): Promise<void> => {
    const { id } = (await poor.local.pending()).find((each) => each.key === key)!;
    await poor.local.discard(id);
  };
  return { ...board, poor, waitInRestore, discard };
}

test.each(LAYOUTS)("with %o, a lost insert is listed if its delete is rejected", async (layout) => {
  const { cluster, accessFile, ann } = await startBoardOnDisk(layout);
  await cluster.backUp();
  await ann.cards.insert({ id: "2", title: "milk" });
  await ann.sync().then(ann.goOffline);
  await ann.cards.delete("2", { forever: true });
  await writeAccessFile(accessFile, { ann: { read: ["a/"], watch: ["a/"] } });
  await cluster.restore();
  await ann.sync();
  expect(JSON.stringify(await ann.local.lost())).toContain("milk");
});

test("a lost edit is listed if the edit that replaces it is discarded", async () => {
  const { poor, waitInRestore, discard } = await startPoor();
  await poor.cards.update("1", { title: "rye" });
  await waitInRestore(() => poor.cards.update("1", { title: "oat" }));
  expect(await poor.local.lost()).toEqual([]);
  await discard("a/cards/{1}/title");
  expect(await poor.local.lost()).toMatchObject([{ value: "rye", isOwn: true }]);
});

test("a resend does not bring a rejected edit to the servers", async () => {
  const { poor, waitInRestore, discard, backend } = await startPoor();
  const locked = collection(poor.local, "a/locked/", { schema: Card });
  await poor.cards.insert({ id: "2", title: "milk" });
  await waitInRestore(() =>
    transact((transaction) => {
      transaction.update(poor.cards, "2", { title: "oat" });
      transaction.insert(locked, { id: "9", title: "not allowed" });
    }),
  );
  await poor.local.resend();
  expect((await poor.local.pending()).filter(({ value }) => value === "oat")).toHaveLength(1);
  await discard("a/big");
  await poor.sync();
  expect(await (await backend()).get("2")).toEqual({ id: "2", title: "milk", labels: [] });
});

test("a reader whose delete was rejected can sign out, although the record lacks its head", async () => {
  const { cluster, ann, bob, device } = await startBoard();
  const eve = await device("eve");
  await eve.sync().then(eve.goOffline);
  await eve.cards.delete("1");
  await Promise.all([ann.local.close(), bob.local.close()]);
  const old = await openOldApp(cluster, "cy");
  const seen = (await old.cards.get("1"))!;
  await old.cards.update("1", { title: "rye" });
  await old.cards.delete(seen);
  await old.sync().then(eve.sync);
  for (const { id } of await eve.local.rejected()) await eve.local.discard(id);
  await expect(eve.local.destroy()).resolves.toBeUndefined();
});

test("a rescue above the quota holds up nothing, and stays in lost()", async () => {
  const { cluster, ann, device, backend } = await startBoard({}, { poor: POOR });
  const poor = await device("poor");
  const assignee = "x".repeat(12_000);
  await ann.cards.update("1", { assignee });
  await poor.local.update("a/big", assignee);
  await ann.sync().then(poor.sync).then(poor.goOffline);
  await poor.cards.update("1", { title: "rye" });
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(poor.sync);
  await ann.local.close();
  expect(poor.events).toMatchObject([{ type: "lost", error: { detail: "quota" } }]);
  expect(poor.local.status).toMatchObject({ pending: 0, rejected: 0, error: undefined });
  await expect(poor.local.destroy()).rejects.toMatchObject({ detail: "changes-pending" });

  // The values keep their ids when the record changes.
  const lost = await poor.local.lost();
  expect(lost).toContainEqual(expect.objectContaining({ value: assignee, isOwn: true }));
  await (await clientOf(cluster.ports, "cy")).update("a/cards/{1}/updatedAt", 1);
  await poor.sync();
  expect(await poor.local.lost()).toEqual(lost);

  await poor.local.delete("a/big");
  await poor.local.resend();
  await poor.sync();
  expect(await (await backend()).get("1")).toMatchObject({ title: "rye", assignee });
  expect(await poor.local.lost()).toEqual([]);
});

test("a stale form does not write a purged record again with a discarded value", async () => {
  const { ann, bob } = await startBoard();
  await bob.goOffline();
  await bob.cards.update("1", { assignee: "bob" });
  const form = await bob.card();
  await bob.local.discard((await bob.local.pending())[0].id);
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(bob.sync);
  await bob.cards.update(form, { title: "rye" });
  expect(await bob.card()).toEqual({
    id: "1",
    title: "rye",
    labels: ["food"],
    details: { priority: 1 },
  });
});
