/** Step-downs, profiles and pending removals. */
import { describe, expect, it } from "vitest";
import { startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { eventually } from "../support/world.js";

const PICTURE = "data:image/png;base64,iVBORw0KGgo=";

async function shared(role: "reader" | "writer" | "admin", more = {}) {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile, ...more });
  return { issuer, ports, ...(await share(issuer, ports, role)) };
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("the owner hands a space over and leaves, and is then like any other user", async () => {
    const issuer = await startIssuer();
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports);
    await expect(space.stepDown()).rejects.toThrow("only if there is another admin");
    await expect(bob.now(space).stepDown()).rejects.toThrow("Only the owner");
    await ann.goOffline();
    await space.setRole("app:bob", "admin");
    await space.stepDown();
    const admins = new Map([
      ["app:ann", "admin"],
      ["app:bob", "admin"],
    ] as const);
    await ann.until(space, { hasSteppedDown: true, role: "admin", members: admins });
    await space.leave();
    await ann.sync();
    expect([ann.spaces.all, await ann.local.rejected()]).toEqual([[], []]);
    await bob.until(space, { owner: "app:ann", members: new Map([["app:bob", "admin"]]) });

    const link = await bob.now(space).invite({ role: "reader" });
    await bob.sync();
    expect(await ann.spaces.join(link)).toMatchObject({ role: "reader", state: "current" });
    await expect(ann.now(space).delete()).rejects.toThrow("Only the admins");
    await bob.sync();
    await bob.now(space).remove("app:ann");
    const phone = await personOf("ann", issuer, ports);
    for (const device of [ann, phone])
      await device.until(space, { state: "denied", role: undefined, members: new Map() });
    await expect(ann.spaces.join(link)).rejects.toThrow("app:ann was removed");
    await ann.now(space).leave();
    await eventually(() => expect(phone.spaces.all).toEqual([]));
  });

  it("each member has a profile, even a reader", async () => {
    const issuer = await startIssuer();
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports, "reader");
    await space.setProfile({ name: "Ann", picture: "https://img.example/a (1).png" });
    await bob.now(space).setProfile({ name: " Bob ", picture: PICTURE });
    const profiles = new Map([
      ["app:ann", { name: "Ann", picture: "https://img.example/a%20%281%29.png" }],
      ["app:bob", { name: "Bob", picture: PICTURE }],
    ]);
    for (const device of [ann, bob]) await device.until(space, { profiles });
    expect([...ann.now(space).members.keys()]).toEqual(["app:ann", "app:bob"]);
    await bob.sync();
    await bob.goOffline();
    await bob.now(space).setProfile({ name: "Bob", picture: PICTURE });
    expect(await bob.local.pending()).toEqual([]);
  });
});

it("shows only the valid part of a profile, and refuses to write any other", async () => {
  const { issuer, ports, ann, space } = await shared("reader");
  const bob = await clientOf(ports, issuer.token("bob"));
  const cases = [
    [{ name: "B\n\u202eob", role: "admin" }, { name: "B  ob" }],
    ["Bob", undefined],
    [{ name: "x".repeat(5_000) }, { name: "x".repeat(100) }],
    [{ name: { toString: 1 } }, undefined],
    [{ name: "1", picture: "javascript:alert(1)" }, { name: "1" }],
    [{ name: "2", picture: "data:image/svg+xml;base64,AA==" }, { name: "2" }],
    [{ name: "3", picture: 5 }, { name: "3" }],
    [null, undefined],
  ] as const;
  for (const [value, shown] of cases) {
    await bob.update(`${space.prefix}members/app:bob/profile`, value);
    await eventually(() => expect(ann.now(space).profiles.get("app:bob")).toEqual(shown));
  }
  const wrong = [
    undefined,
    { name: " " },
    { name: "x".repeat(101) },
    { name: "Ann", picture: "http://img.example/a.png" },
    { name: "Ann", picture: PICTURE + "A".repeat(16_000) },
    { name: "Ann", email: "ann@example.com" },
  ];
  for (const profile of wrong)
    await expect(space.setProfile(profile as never)).rejects.toMatchObject({
      code: "VC_INVALID_OPTION",
    });
  await space.setProfile({ name: "€".repeat(100), picture: PICTURE.padEnd(16_000, "A") });
  await ann.sync();
  expect(await ann.local.rejected()).toEqual([]);
});

it("the last admin cannot leave the other members alone", async () => {
  const { ann, bob, space } = await shared("admin");
  await space.stepDown();
  await space.setRole("app:ann", "writer");
  await ann.sync();
  await eventually(() => expect(bob.now(space).members.get("app:ann")).toBe("writer"));
  const last = bob.now(space);
  const calls = [
    () => last.leave(),
    () => last.remove("app:bob"),
    () => last.setRole("app:bob", "reader"),
  ];
  for (const call of calls) await expect(call()).rejects.toThrow("would have no admin");
  await last.remove("app:ann");
  await last.leave();
  await bob.sync();
  expect(await bob.local.rejected()).toEqual([]);
});

it("an owner whose step-down is refused keeps the space, although she has left it", async () => {
  const { ann, space } = await shared("admin", { holdFormat: 5 });
  await ann.goOffline();
  await space.stepDown();
  await space.leave();
  await ann.sync();
  await ann.until(space, { role: "owner", state: "current", hasSteppedDown: false });
  expect((await ann.local.rejected())[0]?.key).toBe(`${space.prefix}members/.stepped-down`);
});

it("a removal is listed as pending until the servers confirm it", async () => {
  const { ann, space } = await shared("writer");
  await ann.goOffline();
  await space.remove("app:bob");
  const members = new Map([["app:ann", "owner"]] as const);
  await ann.until(space, { pendingRemovals: ["app:bob"], members });
  await ann.sync();
  await ann.until(space, { pendingRemovals: [], members });
});
