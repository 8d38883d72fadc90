/** The members of a space, after a restore. Most tests do not carry them over. @see SPEC.md A-11 */
import { presencePrefix } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import { openFiles } from "../../src/files.js";
import { openPresence } from "../../src/presence.js";
import { openSpaces, type MemberRole } from "../../src/spaces.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { clientOf, startCluster } from "../support/servers.js";
import { all, eventually, openLinked } from "../support/world.js";

/** Ann owns a space, with a link for each role. */
async function startTeam(size = 1) {
  const issuer = await startIssuer();
  const cluster = await startCluster(size, { accessFile: issuer.accessFile });
  const devices: Awaited<ReturnType<typeof openLinked>>[] = [];
  const deviceOf = async (sub: string, afterReset: "keep" | "resend" = "resend") => {
    const options = { token: issuer.token(sub), prefixes: [`users/${sub}/`], timeoutMs: 5_000 };
    const port = cluster.ports[devices.length % size];
    const device = await openLinked(port, { ...options, afterReset });
    const spaces = await openSpaces(device.local, { list: `users/${sub}/spaces/` });
    devices.push(device);
    return { ...device, spaces, space: () => spaces.all[0] };
  };
  const ann = await deviceOf("ann");
  const { prefix } = await ann.spaces.create();
  const invite = (role: MemberRole): Promise<string> => ann.space().invite({ role });
  const links = {
    reader: await invite("reader"),
    writer: await invite("writer"),
    admin: await invite("admin"),
  };
  await ann.sync();
  const sdkOf = (sub: string) => clientOf(cluster.ports, issuer.token(sub));
  return {
    ann,
    prefix,
    links,
    cluster,
    deviceOf,
    sdkOf,
    backend: () => clientOf(cluster.ports, BACKEND),
    /** What the servers have at a path of the space. */
    stored: async (path: string) => (await sdkOf("ann")).get(prefix + path),
    count: async (path: string) => (await all((await sdkOf("ann")).entries(prefix + path))).length,
    async join(sub: string, role: MemberRole, afterReset?: "keep") {
      const device = await deviceOf(sub, afterReset);
      await device.spaces.join(links[role]);
      await device.sync();
      return device;
    },
    /** All devices see the present state, and go offline. */
    async disconnect() {
      for (const { sync } of [...devices, ...devices]) await sync();
      await Promise.all(devices.map(({ goOffline }) => goOffline()));
    },
  };
}

const waitsFor = (detail: string) => ({ online: true, rejected: 0, error: { detail } });

describe.each([
  { how: "restore", size: 1 },
  { how: "restore", size: 3 },
  { how: "rollBack", size: 1 },
] as const)("after $how of $size", ({ how, size }) => {
  it("a removal in a space that the device has dropped is sent again before new edits", async () => {
    const team = await startTeam(size);
    const { ann, prefix } = team;
    await team.join("bob", "writer");
    await ann.sync();
    await team.cluster.backUp();
    await ann.space().remove("app:bob");
    await ann.sync();
    ann.spaces.close();
    const spaces = await openSpaces(ann.local, { list: "users/ann/spaces/", sync: "opened" });
    await spaces.drop(prefix);
    await team.disconnect();
    await team.cluster[how]();
    await ann.sync();
    await spaces.open(prefix);
    await ann.local.update(`${prefix}secret`, 1);
    await ann.sync();
    expect([await team.stored("members/app:bob"), await team.stored("secret")]).toEqual([
      "none",
      1,
    ]);
  });

  it("a member who had left does not delay another writer", async () => {
    const team = await startTeam(size);
    const bob = await team.join("bob", "writer");
    const carl = await team.join("carl", "writer");
    await team.cluster.backUp();
    await bob.space().leave();
    await team.disconnect();
    for (let at = 0; at < 20; at++) await carl.local.update(`${team.prefix}edits/${at}`, at);
    await team.cluster[how]();
    await carl.sync();
    expect(await team.count("edits/")).toBe(20);
    expect(await carl.local.rejected()).toEqual([]);
    await team.ann.sync();
    expect(await team.stored("members/app:bob")).toBe("none");
  });

  it("a member who had joined returns with his records when an admin confirms him", async () => {
    const team = await startTeam(size);
    const { ann, prefix } = team;
    await team.cluster.backUp();
    const bob = await team.join("bob", "writer");
    for (let at = 0; at < 10; at++) await bob.local.update(`${prefix}records/${at}`, at);
    await team.disconnect();
    await bob.local.update(`${prefix}records/pending`, 1);
    await team.cluster[how]();
    bob.link.set("pass");
    await ann.sync();
    await eventually(() => expect(bob.local.status).toMatchObject(waitsFor("lost-role")));
    expect(await bob.local.get(`${prefix}records/9`)).toBe(9);
    expect(await team.stored("members/app:bob")).toBeUndefined();
    expect(await ann.space().lostMembers()).toMatchObject([{ user: "app:bob", role: "writer" }]);

    await ann.space().setRole("app:bob", "writer");
    expect(await ann.space().lostMembers()).toEqual([]);
    await ann.sync();
    await bob.sync();
    expect(await team.count("records/")).toBe(11);
    expect(bob.local.status).toMatchObject({ rejected: 0, error: undefined });
    await bob.local.destroy();
  });

  it("a removal, a demotion and a withdrawn link stay", async () => {
    const team = await startTeam(size);
    const { ann, prefix } = team;
    await team.join("bob", "writer");
    await team.join("carl", "admin");
    await ann.sync();
    await team.cluster.backUp();
    await ann.space().remove("app:bob");
    await ann.space().setRole("app:carl", "reader");
    for (const { id } of await ann.space().invitations()) await ann.space().withdraw(id);
    await team.disconnect();
    await ann.local.update(`${prefix}secret`, 1);
    await team.cluster[how]();
    await ann.sync();
    expect(await team.stored("members/app:bob")).toBe("none");
    expect(await team.stored("members/app:carl")).toBe("reader");
    expect(await team.count("invitations/")).toBe(0);
    expect(await team.stored("secret")).toBe(1);
    expect([await ann.local.lost(), await ann.local.rejected()]).toEqual([[], []]);
  });
});

it("a lost removal does not keep a reader from signing out", async () => {
  const team = await startTeam();
  await team.join("bob", "writer");
  const rita = await team.join("rita", "reader");
  await team.ann.sync();
  await team.cluster.backUp();
  await team.ann.space().remove("app:bob");
  await team.disconnect();
  await team.cluster.restore();
  await rita.sync();
  expect(rita.local.status).toMatchObject({ rejected: 0, error: undefined });
  await rita.local.destroy();
});

describe("a writer who may not send a lost removal", () => {
  /** Ann has removed Bob, and the servers have lost that. Her device is offline. */
  async function startWait() {
    const team = await startTeam();
    await team.join("bob", "writer");
    const carl = await team.join("carl", "writer");
    await team.ann.sync();
    await team.cluster.backUp();
    await team.ann.space().remove("app:bob");
    await team.disconnect();
    await carl.local.update(`${team.prefix}secret`, 1);
    await carl.local.update("users/carl/own", 1);
    await team.cluster.restore();
    carl.link.set("pass");
    const waiting = { ...waitsFor("lost-removal"), pending: 1 };
    await eventually(() => expect(carl.local.status).toMatchObject(waiting));
    return { ...team, carl };
  }

  it("keeps only the edits of that space pending, until an admin's device sends it", async () => {
    const { ann, carl, prefix, links, deviceOf, sdkOf, stored } = await startWait();
    expect(await (await sdkOf("carl")).get("users/carl/own")).toBe(1);
    expect(await carl.local.pending()).toMatchObject([
      { key: `${prefix}secret`, error: { message: expect.stringContaining("app:bob") } },
    ]);
    // Neither Bob's own join nor a cleanup of lost() ends the wait.
    await (await deviceOf("bob")).spaces.join(links.admin);
    await eventually(() => expect(carl.space().members.get("app:bob")).toBe("admin"));
    for (const { id } of await carl.local.lost()) await carl.local.discard(id);
    expect(await carl.space().lostMembers()).toMatchObject([{ user: "app:bob", role: "none" }]);
    await ann.sync();
    await carl.sync();
    expect([await stored("members/app:bob"), await stored("secret")]).toEqual(["none", 1]);
  });

  it("goes on after a new decision, which a late device does not overrule", async () => {
    const { ann, carl, prefix, sdkOf, stored } = await startWait();
    await (await sdkOf("ann")).update(`${prefix}members/app:bob`, "writer");
    await carl.sync();
    await ann.sync();
    expect([await stored("members/app:bob"), await stored("secret")]).toEqual(["writer", 1]);
  });

  it("goes on when the app discards the removal", async () => {
    const { carl, stored } = await startWait();
    for (const { id } of await carl.space().lostMembers()) await carl.local.discard(id);
    await carl.sync();
    expect([await stored("secret"), carl.local.status.error]).toEqual([1, undefined]);
  });

  it("can leave, and then finds the edits among the rejected ones", async () => {
    const { carl, stored } = await startWait();
    await carl.space().leave();
    await carl.sync();
    expect(await carl.local.rejected()).toMatchObject([{ error: { detail: "lost-removal" } }]);
    expect([await stored("members/app:carl"), await stored("secret")]).toEqual(["none", undefined]);
  });

  it("holds uploads and presence too", async () => {
    const { ann, carl, prefix, sdkOf } = await startWait();
    const ofPresence = presencePrefix(prefix);
    openPresence(carl.local, prefix).set({ page: "secret" });
    const { filesPrefix } = carl.space();
    const files = openFiles(carl.local);
    await files.save(filesPrefix, new Blob(["secret"]));
    await carl.local.update("users/carl/own", 2);
    await eventually(() => expect(carl.local.status.pending).toBe(1));
    for (const area of [filesPrefix, ofPresence])
      expect(await all((await sdkOf("bob")).entries(area))).toEqual([]);
    await ann.sync();
    await files.synced();
    const sdk = await sdkOf("ann");
    for (const area of [filesPrefix, ofPresence])
      await eventually(async () => expect(await all(sdk.entries(area))).not.toEqual([]));
  });
});

it("an admin can turn a lost member away, which ends his wait", async () => {
  const team = await startTeam();
  await team.cluster.backUp();
  const bob = await team.join("bob", "writer");
  await team.disconnect();
  await bob.local.update(`${team.prefix}k`, 1);
  await team.cluster.restore();
  bob.link.set("pass");
  await team.ann.sync();
  await eventually(() => expect(bob.local.status).toMatchObject(waitsFor("lost-role")));
  await team.ann.space().remove("app:bob");
  await team.ann.sync();
  await bob.sync();
  expect(await bob.local.rejected()).toMatchObject([{ key: `${team.prefix}k` }]);
});

it("a lost member can open his link again, and his app then sends his work and his profile", async () => {
  const team = await startTeam();
  const profile = "members/app:bob/profile";
  await team.cluster.backUp();
  const bob = await team.join("bob", "writer", "keep");
  for (const path of ["work", profile]) await bob.local.update(team.prefix + path, 1);
  await team.disconnect();
  await team.cluster.restore();
  await bob.sync();
  await bob.spaces.join(team.links.writer);
  await bob.local.resend();
  await bob.sync();
  expect([await team.stored("work"), await team.stored(profile)]).toEqual([1, 1]);
  expect([await bob.local.lost(), await bob.local.rejected()]).toEqual([[], []]);
});

describe.each([false, true])("when the restore keeps the members: %s", (keepsMembers) => {
  it("a space stays handed over, although its creator's device has dropped it", async () => {
    const team = await startTeam();
    const bob = await team.join("bob", "admin");
    await team.ann.sync();
    await team.cluster.backUp();
    await team.ann.space().stepDown();
    await team.ann.space().leave();
    await team.disconnect();
    await team.cluster.restore({ keepsMembers });
    await team.ann.sync();
    await bob.sync();
    expect(bob.space().hasSteppedDown).toBe(true);
    expect([...bob.space().members.keys()]).toEqual(["app:bob"]);
    await team.ann.local.destroy();
  });

  it("a device does not lock a space again after an operator has lifted the lock", async () => {
    const team = await startTeam();
    await team.ann.local.update(`${team.prefix}k`, 1);
    await team.ann.sync();
    await team.cluster.backUp();
    await team.ann.space().delete();
    await team.disconnect();
    await team.cluster.restore({ keepsMembers });
    const backend = await team.backend();
    const lock = `${team.prefix}members/.deleted`;
    expect(await backend.get(lock)).toBe(keepsMembers ? "app:ann" : undefined);
    await backend.delete(lock);
    await team.ann.sync();
    await team.ann.sync();
    expect(await backend.get(lock)).toBeUndefined();
    expect(await backend.get(`${team.prefix}k`)).toBe(1);
    expect(await team.ann.local.lost()).toEqual([]);
    await team.ann.local.destroy();
  });
});

it("if the restore keeps the members, nothing waits, and a stale removal is not sent", async () => {
  const team = await startTeam();
  const { ann, prefix } = team;
  await team.join("bob", "writer");
  await team.join("dora", "writer");
  await team.cluster.backUp();
  const carl = await team.join("carl", "writer");
  await carl.local.update(`${prefix}confirmed`, 1);
  await ann.sync();
  for (const user of ["app:bob", "app:dora"]) await ann.space().remove(user);
  await team.disconnect();
  await (await team.backend()).update(`${prefix}members/app:dora`, "reader");
  await carl.local.update(`${prefix}pending`, 1);
  await team.cluster.restore({ keepsMembers: true });
  for (const device of [carl, ann]) {
    await device.sync();
    expect(await device.space().lostMembers()).toEqual([]);
  }
  const paths = ["confirmed", "pending", "members/app:bob", "members/app:dora"];
  expect(await Promise.all(paths.map(team.stored))).toEqual([1, 1, "none", "reader"]);
});
