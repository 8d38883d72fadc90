/** Which spaces a device downloads, and in which order. @see SPEC.md D-20, A-7 */
import { describe, expect, it } from "vitest";
import { openFiles } from "../../src/files.js";
import { z } from "zod";
import { memoryStorage } from "../../src/index.js";
import { acrossSpaces, collection } from "../../src/records.js";
import { addMembers, openSpaces } from "../../src/spaces.js";
import { contentOf, fill } from "../support/device.js";
import { BACKEND, startIssuer } from "../support/issuer.js";
import { personOf, share } from "../support/people.js";
import { clientOf, SETUPS, startCluster } from "../support/servers.js";
import { all, eventually } from "../support/world.js";

const prefixOf = (at: number) => `spaces/{app:ann/s${String(at).padStart(3, "0")}}/`;
const prefixesOf = (spaces: readonly { prefix: string }[]) => spaces.map(({ prefix }) => prefix);

/** Ann has so many spaces. */
async function account(count: number, start: (typeof SETUPS)[number]["start"]) {
  const issuer = await startIssuer();
  const { ports } = await start({ accessFile: issuer.accessFile });
  const backend = await clientOf(ports, BACKEND);
  const prefixes = Array.from({ length: count }, (_, at) => prefixOf(at));
  const add = (space: string, label: string) =>
    addMembers(backend, {
      space,
      label,
      members: { "app:ann": "owner" },
      list: "users/{sub}/spaces/",
    });
  const addAll = () => Promise.all(prefixes.map((space, at) => add(space, `Site ${at}`)));
  const ann = (options = {}) => personOf("ann", issuer, ports, options);
  return { backend, prefixes, addAll, ann };
}

const inCluster = (options: object) => startCluster(1, options);

describe.each(SETUPS)("in $name", ({ start }) => {
  it("the space that the app reads comes first, and stays current while a large one loads", async () => {
    const { backend, prefixes, addAll, ann } = await account(12, start);
    const [large, open] = [prefixOf(0), prefixOf(11)];
    await fill(backend, large, 600, 5_000);
    await backend.update(`${open}k`, "first");
    const { local, link, spaces, until, find, sync } = await ann();
    await sync();
    // At this speed, the large space would take minutes.
    link.limit(30_000);
    await addAll();
    await eventually(() => expect(spaces.all).toHaveLength(prefixes.length));
    await eventually(() => expect(local.status.progress?.bytes).toBeGreaterThan(0));

    local.subscribe(open, () => {});
    await until({ prefix: open }, { state: "current" });
    expect(await local.get(`${open}k`)).toBe("first");
    await backend.update(`${open}k`, "second");
    await local.update(`${open}own`, 1);
    await eventually(async () => expect(await local.get(`${open}k`)).toBe("second"));
    await eventually(() => expect(local.status.pending).toBe(0));
    expect(find({ prefix: large })?.state).toBe("loading");
    expect(await all(local.entries(large))).toEqual([]);

    // These keys have arrived already, or are about to.
    await backend.update(`${large}0`, "changed");
    await backend.delete(`${large}1`);
    link.disconnect();
    link.limit(Infinity);
    await sync();
    expect(spaces.all.every(({ state }) => state === "current")).toBe(true);
    expect(await contentOf(local, large)).toEqual(await contentOf(backend, large));
  });
});

it("a reload keeps the spaces that have arrived, and a broken link also a part of the next", async () => {
  const { backend, prefixes, addAll, ann } = await account(9, inCluster);
  const [first, large] = [prefixOf(0), prefixOf(8)];
  await fill(backend, first, 50, 5_000);
  await fill(backend, large, 400, 5_000);
  await addAll();
  const storage = memoryStorage();
  const before = await ann({ storage });
  before.link.limit(300_000);
  await before.until({ prefix: first }, { state: "current" });
  await before.local.close();

  const { local, link, spaces, sync } = await ann({ storage });
  link.limit(500_000);
  const states = spaces.all.map(({ state }) => state);
  expect(states).toEqual(prefixes.map((each) => (each === large ? "loading" : "current")));
  await eventually(() => expect(local.status.progress?.bytes).toBeGreaterThan(1_000_000));
  link.disconnect();
  link.limit(Infinity);
  await sync();
  expect(await contentOf(local, large)).toEqual(await contentOf(backend, large));
  expect(link.bytes.toClient).toBeLessThan(1.4 * 400 * 5_000);
});

describe('with sync: "opened"', () => {
  it("the device has only the spaces that it opens, and the labels of all", async () => {
    const { backend, prefixes, addAll, ann } = await account(300, inCluster);
    const [open, other] = [prefixOf(280), prefixOf(3)];
    for (const space of [open, other]) await backend.update(`${space}k`, 1);
    await addAll();
    const storage = memoryStorage();
    const first = await ann({ storage, sync: "opened" });
    // As after a link to a page of the app, on a new device.
    expect(await first.spaces.open(open)).toMatchObject({ prefix: open, label: "Site 280" });
    await first.sync();
    await first.local.close();

    const { local, spaces, sync, until } = await ann({ storage, sync: "opened" });
    expect(spaces.all).toMatchObject([{ prefix: open, state: "current", role: "owner" }]);
    expect(prefixesOf(spaces.off)).toEqual(prefixes.filter((each) => each !== open));
    expect(spaces.off[3]).toEqual({ prefix: other, label: "Site 3" });
    expect(await local.get(`${open}k`)).toBe(1);
    await expect(local.update(`${other}k`, 2)).rejects.toMatchObject({
      code: "VC_INVALID_KEY",
      hint: expect.stringContaining("spaces.open()"),
    });

    await spaces.drop(open);
    await sync();
    expect([spaces.all.length, spaces.off.length, local.prefixes.size]).toEqual([0, 300, 1]);
    await backend.update(`${open}k`, 3);
    await spaces.open(open);
    await until({ prefix: open }, { state: "current" });
    expect(await local.get(`${open}k`)).toBe(3);

    await local.unfollow(open);
    await eventually(() => expect(spaces.off).toHaveLength(300));
    await local.close();
    expect((await ann({ storage, sync: "opened" })).spaces.all).toEqual([]);
  });

  it("the space that was opened longest ago makes room, unless it has unsaved work or kept files", async () => {
    const { prefixes, addAll, ann } = await account(101, inCluster);
    await addAll();
    const { local, spaces, sync, goOffline } = await ann({ sync: "opened" });
    for (const space of prefixes.slice(0, 100)) await spaces.open(space);
    await sync();
    await goOffline();
    await local.update(`${prefixOf(0)}k`, 1);
    await spaces.open(prefixOf(1));
    await expect(spaces.drop(prefixOf(0))).rejects.toMatchObject({ detail: "changes-pending" });
    await openFiles(local).keep(prefixOf(2));

    await spaces.open(prefixOf(100));
    await eventually(() => expect(prefixesOf(spaces.off)).toEqual([prefixOf(3)]));
    await sync();
    await spaces.drop(prefixOf(0));
    expect(prefixesOf(spaces.off)).toEqual([prefixOf(0), prefixOf(3)]);
  });

  it("a label reaches the user's other devices, but no other member, and goes when they leave", async () => {
    const issuer = await startIssuer();
    const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
    const { ann, bob, space } = await share(issuer, ports);
    const phone = await personOf("bob", issuer, ports, { sync: "opened" });
    await bob.now(space).setLabel("Harbour");
    await bob.until(space, { label: "Harbour" });
    await bob.sync();
    await bob.now(space).setLabel("Harbour");
    expect(bob.local.status.pending).toBe(0);
    await eventually(() =>
      expect(phone.spaces.off).toEqual([{ prefix: space.prefix, label: "Harbour" }]),
    );
    await ann.sync();
    expect(ann.now(space).label).toBeUndefined();

    await bob.now(space).leave();
    await eventually(() => expect(phone.spaces.off).toEqual([]));
    await bob.sync();
    expect(await all(bob.local.entries("users/bob/"))).toHaveLength(1);
  });
});

it("a new device takes no list for complete before it has the user's spaces", async () => {
  const { addAll, ann } = await account(3, inCluster);
  await addAll();
  const options = { schema: z.object({ title: z.string() }) };
  const first = await ann();
  await first.spaces.open(prefixOf(1));
  await collection(first.local, `${prefixOf(1)}cards/`, options).insert({ title: "milk" });
  await first.sync();

  const { local, spaces } = await ann();
  const complete: number[][] = [];
  acrossSpaces(local, spaces, "cards/", options).subscribe((records, isComplete) => {
    if (isComplete) complete.push([spaces.all.length, records.length]);
  });
  await eventually(() => expect(complete).not.toEqual([]));
  expect(complete[0]).toEqual([3, 1]);
  expect(spaces.isLoading).toBe(false);
});

it("synced() on a new device waits for the spaces of the list that it brings", async () => {
  const { addAll, ann } = await account(3, inCluster);
  await addAll();
  const { spaces, sync } = await ann();
  await sync();
  expect(spaces.all.map(({ state }) => state)).toEqual(["current", "current", "current"]);
});

it("the spaces for which a copy has no room are off", async () => {
  const { addAll, ann } = await account(260, inCluster);
  await addAll();
  const { spaces, sync } = await ann();
  await eventually(() => expect([spaces.all.length, spaces.off.length]).toEqual([255, 5]));
  await sync();
  await eventually(() => expect(spaces.all.every(({ state }) => state === "current")).toBe(true));
});

it("refuses wrong calls", async () => {
  const { addAll, ann } = await account(1, inCluster);
  await addAll();
  const { local, spaces } = await ann();
  const space = await spaces.open(prefixOf(0));
  const wrong = [
    () => spaces.open("spaces/acme/"),
    () => spaces.open(space as never),
    () => spaces.drop(space.prefix),
    () => space.setLabel("x".repeat(201)),
    () => openSpaces(local, { list: "users/ann/spaces/", sync: "open" as never }),
  ];
  for (const call of wrong)
    await expect(call()).rejects.toMatchObject({ code: "VC_INVALID_OPTION" });
  await expect(spaces.open(prefixOf(1))).rejects.toMatchObject({ code: "VC_NOT_ALLOWED" });
  expect(local.prefixes.size).toBe(2);
});

describe("calls that do not wait for each other", () => {
  it("the last open or drop of a space wins", async () => {
    const { addAll, ann } = await account(1, inCluster);
    await addAll();
    const { local, spaces, sync } = await ann({ sync: "opened" });
    const space = prefixOf(0);
    const names = ["open", "drop"] as const;
    const pairs = names.flatMap((first) => names.map((second) => [first, second]));
    const triples = pairs.flatMap((pair) => names.map((third) => pair.concat(third)));
    for (const before of names) {
      for (const calls of [...pairs, ...triples]) {
        await spaces[before](space);
        await Promise.all(calls.map((name) => spaces[name](space)));
        await sync();
        const isOpen = calls.at(-1) === "open";
        const shown = [local.prefixes.has(space), spaces.all.length > 0, spaces.off.length === 0];
        expect(shown, `${before}, then ${calls.join()}`).toEqual([isOpen, isOpen, isOpen]);
      }
    }
  });

  it("the later of a join and a drop wins", async () => {
    const issuer = await startIssuer();
    const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
    const ann = await personOf("ann", issuer, ports, { sync: "opened" });
    const bob = await personOf("bob", issuer, ports, { sync: "opened" });
    const space = await ann.spaces.create();
    const link = await space.invite({ role: "writer" });
    await ann.sync();
    for (const { spaces, sync } of [ann, bob]) {
      await Promise.all([spaces.drop(space.prefix), spaces.join(link)]);
      await sync();
      expect(prefixesOf(spaces.all)).toEqual([space.prefix]);
      await Promise.all([spaces.join(link), spaces.drop(space.prefix)]);
      await sync();
      expect(prefixesOf(spaces.off)).toEqual([space.prefix]);
    }
  });

  it("a space that is being opened does not make room for another", async () => {
    const { prefixes, addAll, ann } = await account(101, inCluster);
    await addAll();
    const { spaces, sync } = await ann({ sync: "opened" });
    for (const space of prefixes.slice(0, 100)) await spaces.open(space);
    await Promise.all([spaces.open(prefixOf(0)), spaces.open(prefixOf(100))]);
    await sync();
    expect(prefixesOf(spaces.off)).toEqual([prefixOf(1)]);
  });
});
