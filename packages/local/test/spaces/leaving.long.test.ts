/** What becomes of a device's pending work when its user leaves, or loses a role. */
import { describe, expect, it } from "vitest";
import { openFiles } from "../../src/files.js";
import { startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { SETUPS, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

const BLOB = new Blob([new Uint8Array(900_000)]);

describe.each(SETUPS)("in $name", ({ start }) => {
  it.each(["online", "offline"])("the team gets the files of a user who leaves %s", async (how) => {
    const issuer = await startIssuer();
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports);
    const files = openFiles(bob.local);
    const old = await files.save(space.filesPrefix, new Blob(["old"]));
    await files.synced();
    if (how === "offline") await bob.goOffline();
    await bob.local.update(`${space.prefix}title`, "Report");
    const file = await files.save(space.filesPrefix, BLOB);
    await bob.local.update(`${space.prefix}attachment`, file);
    await files.delete(old);
    await bob.now(space).leave();
    expect(bob.spaces.all).toEqual([]);
    await bob.sync();
    await ann.sync();
    expect(ann.now(space).members.has("app:bob")).toBe(false);
    expect(await openFiles(ann.local).get(file)).toMatchObject({ type: "ready" });
    expect(await openFiles(ann.local).get(old)).toEqual({ type: "deleted" });
    expect([files.pending, await bob.local.rejected()]).toEqual([[], []]);
  });
});

async function shared(role: "reader" | "writer" | "admin", more: object = {}) {
  const issuer = await startIssuer(more);
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  return { ...(await share(issuer, ports, role)), issuer, ports };
}

it("a join does not pass a leaving that waits for a file", async () => {
  const { ann, bob, space, link } = await shared("writer");
  const file = await openFiles(bob.local).save(space.filesPrefix, BLOB);
  await bob.now(space).leave();
  await bob.spaces.join(link);
  await bob.sync();
  await bob.until(space, { role: "writer", state: "current" });
  expect(await openFiles(ann.local).get(file)).toMatchObject({ type: "ready" });
});

it("an upload that fails does not keep the user in the space", async () => {
  const { ann, bob, space } = await shared("reader");
  await openFiles(bob.local).save(space.filesPrefix, BLOB);
  await bob.now(space).leave();
  await bob.sync();
  await ann.sync();
  expect(ann.now(space).members.has("app:bob")).toBe(false);
});

it("at the quota, leaving waits and says why, until the user gives up the file", async () => {
  const { ann, bob, space } = await shared("writer", { storageBytes: 100_000 });
  const files = openFiles(bob.local);
  const file = await files.save(space.filesPrefix, BLOB);
  await bob.now(space).leave();
  await eventually(() => expect(bob.local.status.error?.detail).toBe("quota"));
  await bob.local.update("users/bob/k", 1);
  await eventually(() => expect(bob.local.status.pending).toBe(2));
  await files.delete(file);
  await bob.sync();
  await ann.sync();
  expect(ann.now(space).members.has("app:bob")).toBe(false);
});

it("an edit that is rejected because of an earlier removal says so", async () => {
  const { ann, bob, space, link, issuer, ports } = await shared("admin");
  await (await personOf("cy", issuer, ports)).spaces.join(link);
  await bob.sync();
  await bob.goOffline();
  await bob.now(space).remove("app:cy");
  await bob.local.update(`${space.prefix}k`, 1);
  await ann.now(space).setRole("app:bob", "writer");
  await ann.sync();
  await bob.sync();
  expect((await bob.local.rejected()).map(({ error }) => error.message)).toEqual([
    expect.stringMatching(/^app:bob has the role writer/),
    expect.stringMatching(/^This change was not sent, because the earlier removal of app:cy/),
  ]);
});
