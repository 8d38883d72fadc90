/** How users get into a space. */
import { describe, expect, it, vi } from "vitest";
import { foundationOf } from "../../src/foundation/index.js";
import { addMembers } from "../../src/spaces.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually } from "../support/world.js";

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a link raises a reader, and brings back a user who left, on all their devices", async () => {
    const issuer = await startIssuer();
    const { ports } = await start({ accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports, "reader");
    const phone = await personOf("bob", issuer, ports);
    const link = await space.invite({ role: "writer" });
    await ann.local.update(`${space.prefix}k`, 1);
    await ann.sync();
    expect(await bob.spaces.join(link)).toMatchObject({ role: "writer" });
    await phone.until(space, { role: "writer" });

    await bob.now(space).leave();
    await eventually(() => expect(phone.spaces.all).toEqual([]));
    await bob.spaces.join(link);
    for (const device of [bob, phone]) {
      await device.until(space, { role: "writer", state: "current" });
      expect(await device.local.get(`${space.prefix}k`)).toBe(1);
    }
  });

  it("a backend adds members, whose devices then show the space", async () => {
    const issuer = await startIssuer();
    const { ports } = await start({ accessFile: issuer.accessFile });
    const ann = await personOf("ann", issuer, ports);
    const bob = await personOf("bob", issuer, ports);
    const backend = await clientOf(ports, BACKEND);
    const space = { prefix: "spaces/{app:ann/acme}/" };
    const list = "users/{sub}/spaces/";
    const add = (members: object, more = {}) =>
      addMembers(backend, { space: space.prefix, members, list, ...more } as never);
    const wrong = [
      () => add({ "app:eve": "reader", "app:bob": "Admin" }),
      () => add({ bob: "admin" }),
      () => add({ "app:bob": "owner" }),
      () => add({ "app:ann": "reader" }),
      () => add({ "app:bob": "admin" }, { list: "users/bob/spaces/" }),
      () => add({ "app:bob": "admin" }, { space: "spaces/acme/" }),
      () => add({ "app:bob": "admin" }, { owner: "app:ann" }),
      () => add(["app:bob"]),
      () => add({ "app:bob": "admin" }, { space: "space/{app:ann/acme}/" }),
      () => add({ "app:bob": "admin" }, { prefix: "teams/" }),
      () => add({ "app:ann": "owner", "ap:bob": "admin" }),
    ];
    for (const call of wrong)
      await expect(call()).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
    expect(await all(backend.keys("spaces/"))).toEqual([]);

    await add({ "app:ann": "owner", "app:bob": "admin" });
    await ann.until(space, { role: "owner", state: "current" });
    await bob.until(space, { role: "admin", state: "current" });
    await ann.now(space).delete();
    await ann.sync();
    await expect(add({ "app:eve": "reader" })).rejects.toThrow("was deleted");
  });
});

it("a device that was denied asks again at once when the user joins on another", async () => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  const { ann, bob, space, link } = await share(issuer, ports);
  await space.remove("app:bob");
  await bob.until(space, { state: "denied" });
  const retry = vi.spyOn(foundationOf(bob.local), "retry");
  await space.setRole("app:bob", "writer");
  await ann.sync();
  await (await personOf("bob", issuer, ports)).spaces.join(link);
  await bob.until(space, { state: "current" });
  await eventually(() => expect(retry).toHaveBeenCalled());
});

describe("an aborted join", () => {
  async function invited() {
    const issuer = await startIssuer();
    const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
    const ann = await personOf("ann", issuer, ports);
    const bob = await personOf("bob", issuer, ports);
    const space = await ann.spaces.create();
    const link = await space.invite({ role: "writer" });
    await Promise.all([ann.sync(), bob.sync()]);
    const abortJoin = async (): Promise<void> => {
      const wait = new AbortController();
      const joining = bob.spaces.join(link, { signal: wait.signal });
      const key = `${space.prefix}join`;
      await eventually(async () =>
        expect(await bob.local.pending()).toContainEqual(expect.objectContaining({ key })),
      );
      wait.abort();
      await expect(joining).rejects.toMatchObject({ code: "VC_ABORTED" });
    };
    bob.link.set("hold");
    return { bob, space, abortJoin };
  }

  it("leaves the outbox if it was not sent", async () => {
    const { bob, abortJoin } = await invited();
    await bob.local.update("users/bob/note", "tea");
    await abortJoin();
    await eventually(async () =>
      expect(await bob.local.pending()).toMatchObject([{ key: "users/bob/note" }]),
    );
  });

  it("puts the space into the list if the servers still accept it", async () => {
    const { bob, space, abortJoin } = await invited();
    await abortJoin();
    await bob.sync();
    await bob.until(space, { role: "writer", state: "current" });
  });
});

describe("with an edit that waits for room in the quota", () => {
  async function waiting(storedBytes: number) {
    const issuer = await startIssuer({ storageBytes: 30_000 });
    const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
    const ann = await personOf("ann", issuer, ports);
    const bob = await personOf("bob", issuer, ports);
    const space = await ann.spaces.create();
    const link = await space.invite({ role: "writer" });
    await ann.sync();
    const client = await clientOf(ports, issuer.token("bob"));
    // This stores as much as fits.
    for (let bytes = storedBytes; ; bytes -= 20)
      if (await client.update("users/bob/old", "x".repeat(bytes)).catch(() => false)) break;
    await bob.local.update("users/bob/new", "y".repeat(20_000));
    await eventually(() => expect(bob.local.status.error?.detail).toBe("quota"));
    return { bob, space, link };
  }

  it("join() passes it", async () => {
    const { bob, space, link } = await waiting(20_000);
    await bob.spaces.join(link, { signal: AbortSignal.timeout(20_000) });
    await bob.until(space, { role: "writer", state: "current" });
    expect(await bob.local.pending()).toContainEqual(
      expect.objectContaining({ key: "users/bob/new" }),
    );
  });

  it("join() says so if the membership does not fit either, and leaves nothing behind", async () => {
    const { bob, link } = await waiting(30_000);
    const joining = bob.spaces.join(link, { signal: AbortSignal.timeout(20_000) });
    await expect(joining).rejects.toMatchObject({ code: "VC_STORE_FULL", detail: "quota" });
    expect(await bob.local.pending()).toMatchObject([{ key: "users/bob/new" }]);
    expect([bob.spaces.all, await bob.local.rejected()]).toEqual([[], []]);
  });
});

it.each([
  ["https://app.example/#/invite", "https://app.example/#/invite?join="],
  ["https://app.example/#!/invite?from=ann", "https://app.example/#!/invite?from=ann&join="],
  ["https://app.example/#/invite?join=old&a=1", "https://app.example/#/invite?a=1&join="],
  ["https://app.example/?join=1#join=old", "https://app.example/?join=1#join="],
])("an invitation to %s starts with %s", async (url, start) => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  const ann = await personOf("ann", issuer, ports);
  const link = await (await ann.spaces.create()).invite({ role: "reader", url });
  expect(link.slice(0, start.length)).toBe(start);
  expect(link.slice(start.length)).toMatch(/^[\w-]+$/);
  await ann.sync();
  await (await personOf("bob", issuer, ports)).spaces.join(link);
});

it("join takes what a hash router hands over, and invitations name their maker", async () => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  const { ann, bob, space } = await share(issuer, ports, "admin");
  const makers = async ({ now }: typeof ann) =>
    new Set((await now(space).invitations()).map(({ createdBy }) => createdBy));
  const url = "https://app.example/?join=other#/invite?from=mail";
  const link = await bob.now(space).invite({ role: "writer", url });
  expect(await makers(bob)).toEqual(new Set(["app:ann", "app:bob"]));
  await bob.sync();
  await ann.sync();
  expect(await makers(ann)).toEqual(new Set(["app:ann", "app:bob"]));

  const cy = await personOf("cy", issuer, ports);
  const code = link.slice(link.lastIndexOf("=") + 1);
  for (const given of [link, `/invite?join=${code}`, `?a=1&join=${code}&b=2`, `join=${code}`, code])
    expect(await cy.spaces.join(given)).toMatchObject({ prefix: space.prefix });
  for (const given of ["/invite", "invite", code.slice(0, -2), null as never])
    await expect(cy.spaces.join(given)).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
});
