/** Deleting a space. */
import { describe, expect, it } from "vitest";
import { openFiles } from "../../src/files.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually } from "../support/world.js";

const LOCK = "members/.deleted";

async function keysLeft(ports: readonly number[], { prefix }: { readonly prefix: string }) {
  const keys = await all((await clientOf(ports, BACKEND)).keys(prefix.slice(0, -1)));
  return keys.map(({ key }) => key.slice(prefix.length));
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a device that has loaded nothing deletes the keys, files and members, which frees all quotas", async () => {
    const issuer = await startIssuer({ storageBytes: 100_000 });
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports);
    await bob.now(space).setProfile({ name: "Bob" });
    const files = openFiles(bob.local);
    await files.save(space.filesPrefix, new Blob([new Uint8Array(40_000)]));
    for (let at = 0; at < 150; at++) await bob.local.update(`${space.prefix}k/${at}`, at);
    await Promise.all([bob.sync(), files.synced()]);
    await ann.goOffline();
    await ann.local.unfollow(space.prefix);
    await ann.local.follow(space.prefix);
    await ann.until(space, { state: "loading" });

    await ann.now(space).delete();
    expect(ann.spaces.all).toEqual([]);
    await ann.sync();
    await eventually(async () => expect(await keysLeft(ports, space)).toEqual([LOCK]));
    expect(await ann.local.rejected()).toEqual([]);
    await bob.until(space, { state: "denied", role: undefined });
    await bob.local.update("users/bob/k", "x".repeat(95_000));
    await bob.sync();
  });

  it("a deletion passes the edits and uploads that wait at the quota", async () => {
    const issuer = await startIssuer({ storageBytes: 30_000 });
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, space } = await share(issuer, ports);
    const client = await clientOf(ports, issuer.token("ann"));
    // This fills the quota, with a key that the copy does not have.
    for (let bytes = 29_000; ; bytes -= 50)
      if (await client.update(`${space.filesPrefix}f`, "x".repeat(bytes)).catch(() => false)) break;
    const files = openFiles(ann.local);
    await ann.local.update("users/ann/k", "x".repeat(20_000));
    await ann.local.update(`${space.prefix}k`, "x".repeat(50_000));
    await files.save(space.filesPrefix, new Blob([new Uint8Array(50_000)]));
    await eventually(() => expect(ann.local.status.error?.detail).toBe("quota"));

    await space.delete();
    await Promise.all([ann.sync(), files.synced()]);
    expect([await ann.local.rejected(), files.pending]).toEqual([[], []]);
    expect(await keysLeft(ports, space)).toEqual([LOCK]);
    expect(await client.get("users/ann/k")).toHaveLength(20_000);
  });
});

it("a step-down and leaving pass an edit that waits at the quota", async () => {
  const issuer = await startIssuer({ storageBytes: 30_000 });
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  const { ann, bob, space } = await share(issuer, ports, "admin");
  const client = await clientOf(ports, issuer.token("ann"));
  for (let bytes = 30_000; ; bytes -= 50)
    if (await client.update("users/ann/full", "x".repeat(bytes)).catch(() => false)) break;
  await ann.local.update("users/ann/k", "x".repeat(100));
  await eventually(() => expect(ann.local.status.error?.detail).toBe("quota"));
  await ann.now(space).stepDown();
  await ann.now(space).leave();
  await eventually(() => expect([...bob.now(space).members.keys()]).toEqual(["app:bob"]));
});

async function shared(role: "writer" | "admin", more = {}) {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile, ...more });
  const people = await share(issuer, ports, role);
  await people.ann.local.update(`${people.space.prefix}k`, 1);
  await people.ann.sync();
  return { issuer, ports, ...people };
}

it("after a step-down, an admin deletes the space", async () => {
  const { ports, ann, bob, space } = await shared("admin");
  await expect(bob.now(space).delete()).rejects.toThrow("Only the owner");
  await space.stepDown();
  await bob.until(space, { hasSteppedDown: true });
  await bob.now(space).delete();
  await bob.sync();
  expect(await keysLeft(ports, space)).toEqual([LOCK, "members/.stepped-down"]);
  await ann.until(space, { state: "denied", role: undefined });
});

it("a device that has missed the loss of the owner's rights deletes nothing", async () => {
  const { issuer, ports, ann, space } = await shared("admin");
  await ann.goOffline();
  const phone = await personOf("ann", issuer, ports);
  await phone.until(space, { state: "current" });
  await phone.now(space).stepDown();
  await phone.now(space).setRole("app:ann", "writer");
  await phone.sync();
  await space.delete();
  await ann.sync();
  expect(await ann.local.rejected()).toMatchObject([{ key: space.prefix + LOCK }]);
  await ann.until(space, { role: "writer", state: "current" });
  expect(await ann.local.get(`${space.prefix}k`)).toBe(1);
});

it("servers that cannot lock lose the members and keys, and the app is told", async () => {
  const { ports, ann, bob, space } = await shared("writer", { holdFormat: 5 });
  await space.delete();
  await ann.sync();
  const error = { code: "VC_OUTDATED_SERVER" };
  expect(await ann.local.rejected()).toMatchObject([{ key: space.prefix + LOCK, error }]);
  expect(ann.spaces.all).toEqual([]);
  expect(await keysLeft(ports, space)).toEqual(["members/app:bob"]);
  await bob.until(space, { state: "denied" });
});

it("an owner can take a space that a backend has deleted out of the list", async () => {
  const { ports, ann, space } = await shared("writer");
  await (await clientOf(ports, BACKEND)).update(space.prefix + LOCK, "app:ann");
  await ann.until(space, { state: "denied", role: undefined });
  await space.leave();
  await ann.sync();
  expect([ann.spaces.all, await ann.local.rejected()]).toEqual([[], []]);
});
