/**
 * A short story for each promise to devices. The long tests in `faults`, `records` and `spaces`
 * have the variants.
 *
 * @see SPEC.md, Promises
 */
import { expect, it } from "vitest";
import { RIGHTS, startBoard, startBoardOnDisk } from "./support/cards.js";
import { startIssuer } from "./support/issuer.js";
import { share } from "./support/people.js";
import { clientOf, startCluster } from "./support/servers.js";
import { accessFileOf, all, eventually, openLinked, startWorld } from "./support/world.js";

it("a denied prefix and a rejected change are set aside, and the rest syncs (P-14)", async () => {
  const accessFile = await accessFileOf({ ann: { ...RIGHTS, write: ["a/open/"] }, bob: RIGHTS });
  const world = await startWorld({ accessFile });
  const bob = await world.client("bob");
  await bob.update("a/news", "down");
  const options = { token: "ann", prefixes: ["a/", "b/"] };
  const { local, link } = await world.device(options, { online: false });
  await local.update("a/locked", "refused");
  await local.update("a/open/1", "up");
  link.set("pass");
  await eventually(async () => {
    expect(Object.fromEntries(local.prefixes)).toEqual({ "a/": "current", "b/": "denied" });
    expect(local.status).toMatchObject({ pending: 0, rejected: 1 });
  });
  expect([await local.get("a/news"), await bob.get("a/open/1")]).toEqual(["down", "up"]);
  expect(await local.rejected()).toMatchObject([
    { key: "a/locked", error: { detail: "no-permission" } },
  ]);
});

it("a device keeps what the servers have lost, and can send it again (P-15)", async () => {
  const cluster = await startCluster();
  const { local, sync, goOffline } = await openLinked(cluster.ports[0], {});
  await cluster.backUp();
  await local.update("a/note", "only copy");
  await sync().then(goOffline);
  await cluster.restore();
  await sync();
  expect(await local.lost()).toMatchObject([{ key: "a/note", value: "only copy" }]);
  await local.resend();
  await sync();
  expect(await (await clientOf(cluster.ports)).get("a/note")).toBe("only copy");
});

/** Ann owns a space, and Bob has joined it. */
async function startTeam() {
  const issuer = await startIssuer();
  const cluster = await startCluster(1, { accessFile: issuer.accessFile });
  const team = await share(issuer, cluster.ports);
  const secret = `${team.space.prefix}secret`;
  const readAs = async (sub: string): Promise<unknown> =>
    (await clientOf(cluster.ports, issuer.token(sub))).get(secret);
  return { ...team, cluster, secret, readAs };
}

it("a removed member does not read a later write (P-16)", async () => {
  const { ann, bob, space, secret, readAs } = await startTeam();
  await space.remove("app:bob");
  await ann.local.update(secret, "for members");
  await ann.sync();
  await expect(readAs("bob")).rejects.toMatchObject({ detail: "removed" });
  await bob.until(space, { state: "denied" });
  expect(await all(bob.local.entries(space.prefix))).toEqual([]);
});

it("a removal that a restore has undone is sent again before later writes (P-16)", async () => {
  const { ann, bob, space, cluster, secret, readAs } = await startTeam();
  await bob.local.close();
  await cluster.backUp();
  await space.remove("app:bob");
  // The second sync takes the removal out of the outbox, so that only the copy has it.
  await ann.sync().then(ann.sync).then(ann.goOffline);
  await ann.local.update(secret, "for members");
  await cluster.restore();
  ann.link.set("pass");
  await eventually(async () => expect(await readAs("ann")).toBe("for members"));
  await expect(readAs("bob")).rejects.toMatchObject({ detail: "removed" });
});

const RYE = { id: "1", title: "rye", labels: ["food"], details: { priority: 1 } };

it("an offline edit brings back the whole record that another user has purged (P-17)", async () => {
  const { ann, bob, backend } = await startBoard();
  await bob.goOffline();
  await bob.cards.update("1", { title: "rye" });
  await ann.cards.delete("1", { forever: true });
  await ann.sync().then(bob.sync);
  expect(await (await backend()).get("1")).toEqual(RYE);
});

it("a lost edit comes back as a whole record, although that was purged since (P-17)", async () => {
  const { cluster, ann, bob, backend } = await startBoardOnDisk();
  await ann.local.close();
  await cluster.backUp();
  await bob.cards.update("1", { title: "rye" });
  await bob.sync();
  await cluster.restore();
  await bob.sync();
  // From now on, only Bob's spares have the other fields.
  await (await backend()).delete("1", { forever: true });
  await bob.sync();
  await bob.local.resend();
  await bob.sync();
  expect(await (await backend()).get("1")).toEqual(RYE);
});
