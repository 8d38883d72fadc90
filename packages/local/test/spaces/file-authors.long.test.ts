/** The write rule for the files of a space, on real servers. @see SPEC.md A-8 */
import { randomBytes } from "node:crypto";
import { remove } from "@vclock/sdk";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describe, expect, it, onTestFinished } from "vitest";
import { openFiles } from "../../src/files.js";
import { memoryStorage } from "../../src/index.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { share } from "../support/people.js";
import { loadRelease } from "../support/release.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually } from "../support/world.js";

const CHUNK = 256 * 1024;
const RULE = { write: "author" };
const DENIED = { code: "VC_NOT_ALLOWED" };

const blobOf = (bytes: number): Blob => new Blob([randomBytes(bytes)]);

/** Ann owns the space, and Bob is a writer. */
async function startTeam(
  more: object = {},
  start: (typeof SETUPS)[number]["start"] = (options) => startCluster(1, options),
) {
  const issuer = await startIssuer({ rules: { "+files/": RULE }, ...more });
  const servers = await start({ accessFile: issuer.accessFile });
  const { ann, bob, space } = await share(issuer, servers.ports);
  const backend = await clientOf(servers.ports, BACKEND);
  const stored = async (): Promise<string[]> =>
    (await all(backend.keys(space.filesPrefix))).map(({ key }) => key.split("/").at(-1) as string);
  const files = { anns: openFiles(ann.local), bobs: openFiles(bob.local) };
  return { issuer, servers, ann, bob, space, stored, ...files };
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a writer cannot delete another's file, and sees why", async () => {
    const { bob, space, anns, bobs } = await startTeam({}, start);
    const photo = await anns.save(space.filesPrefix, blobOf(CHUNK + 1));
    await anns.synced();
    await bobs.delete(photo);
    await bobs.synced();
    const message = expect.stringContaining('"+files/" allows only the author, app:ann');
    const error = { ...DENIED, message };
    expect(bobs.pending).toMatchObject([{ type: "delete", isFailed: true, error }]);
    expect(bobs.authorOf(photo)).toBe("app:ann");
    expect(bob.local.status.unsaved).toMatchObject({ failed: 1 });
    expect((await bobs.get(photo)).type).toBe("ready");
    await bob.goOffline();
    expect((await bobs.get(photo)).type).toBe("ready");
    await bobs.discard(photo);
    expect([bobs.pending, (await bobs.get(photo)).type]).toEqual([[], "ready"]);
  });

  it("the author and an admin delete a file", async () => {
    const { space, anns, bobs, stored } = await startTeam({}, start);
    for (const deleter of [bobs, anns]) {
      const photo = await bobs.save(`${space.filesPrefix}{17~app:ann}/`, blobOf(CHUNK + 1));
      await bobs.synced();
      await deleter.delete(photo);
      await deleter.synced();
      expect([deleter.pending, await deleter.get(photo)]).toEqual([[], { type: "deleted" }]);
    }
    await eventually(async () => expect(await stored()).toEqual(["index", "index"]));
  });
});

it("no other user changes a part of a file, and an admin only deletes", async () => {
  const { issuer, servers, space, anns, bobs } = await startTeam();
  const ofAnn = await anns.save(space.filesPrefix, blobOf(10));
  const ofBob = await bobs.save(space.filesPrefix, blobOf(10));
  await Promise.all([anns.synced(), bobs.synced()]);
  const writer = await clientOf(servers.ports, issuer.token("bob"));
  const admin = await clientOf(servers.ports, issuer.token("ann"));
  for (const name of ["0", "1", "index", "again"]) {
    const key = `${ofAnn.key}/${name}`;
    const other = `${ofBob.key}/again`;
    await expect(writer.update(key, null)).rejects.toMatchObject(DENIED);
    await expect(writer.update(key, "x", { ttlMs: 1_000 })).rejects.toMatchObject(DENIED);
    await expect(writer.counter(key).add(1)).rejects.toMatchObject(DENIED);
    await expect(writer.delete(key)).rejects.toMatchObject(DENIED);
    const many = writer.updateMany([
      [other, 1],
      [key, remove],
    ]);
    await expect(many).rejects.toMatchObject(DENIED);
    await expect(admin.update(`${ofBob.key}/${name}`, [1])).rejects.toMatchObject(DENIED);
  }
  await expect(admin.update(`${ofBob.key}/0`, null)).rejects.toMatchObject(DENIED);
  expect([(await bobs.get(ofAnn)).type, (await anns.get(ofBob)).type]).toEqual(["ready", "ready"]);
});

it("an upload above the quota releases its chunks, and deleting the space removes all files", async () => {
  const { ann, space, bobs, stored } = await startTeam({ storageBytes: 2.5 * CHUNK });
  await bobs.save(space.filesPrefix, blobOf(10));
  await bobs.synced();
  const large = await bobs.save(space.filesPrefix, blobOf(3 * CHUNK));
  await eventually(() => expect(bobs.pending[0]?.error?.detail).toBe("quota"));
  await eventually(async () => expect(await stored()).toEqual(["0", "index"]));
  await bobs.delete(large);
  await bobs.synced();
  await ann.now(space).delete();
  await ann.sync();
  await eventually(async () => expect(await stored()).toEqual([]));
});

it("a rule that lets readers add files does not let them delete those without an author", async () => {
  const rules = { "+files/": { ...RULE, role: "reader" } };
  const { issuer, servers, ann, bob, space, bobs } = await startTeam({ rules });
  await ann.now(space).setRole("app:bob", "reader");
  await bob.until(space, { role: "reader" });
  await bobs.save(space.filesPrefix, blobOf(10));
  await bobs.synced();
  expect(bobs.pending).toEqual([]);
  const reader = await clientOf(servers.ports, issuer.token("bob"));
  const key = `${space.filesPrefix}{${"a".repeat(20)}}/0`;
  await expect(reader.delete(key)).rejects.toMatchObject(DENIED);
});

it("a released app still adds and shows files, and cannot delete another's", async () => {
  const issuer = await startIssuer({ rules: { "+files/": RULE } });
  const cluster = await startCluster(1, { accessFile: issuer.accessFile, admin: { port: 0 } });
  const { ann, space } = await share(issuer, cluster.ports);
  const anns = openFiles(ann.local);
  const photo = await anns.save(space.filesPrefix, blobOf(10));
  await anns.synced();
  const release = await loadRelease("c9607f31");
  const servers = [`ws://${LOOPBACK}:${cluster.httpPorts()[0]}`];
  const options = { servers, token: issuer.token("bob"), storage: memoryStorage() };
  const local = await release.openLocal({ ...options, prefixes: [space.prefix] });
  onTestFinished(() => local.close());
  const olds = release.openFiles(local);
  expect((await olds.get(photo)).type).toBe("ready");
  const own = await olds.save(space.filesPrefix, blobOf(10));
  await olds.delete(photo);
  await olds.synced();
  expect(olds.pending).toMatchObject([{ type: "delete", isFailed: true, error: DENIED }]);
  expect([(await anns.get(own)).type, anns.authorOf(own)]).toEqual(["ready", undefined]);
});
