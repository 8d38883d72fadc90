/** Presence with real servers. `presence-machine.long.test.ts` has its timing. */
import { partOf } from "@vclock/protocol";
import { natsVersion } from "@vclock/toolkit/nats";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { DeviceFoundation } from "../src/foundation/device-foundation.js";
import { foundationOf, getChannel } from "../src/foundation/index.js";
import { memoryStorage } from "../src/index.js";
import { openPresence } from "../src/presence.js";
import { PRESENCE, seenBy, SPACE, startTeam } from "./support/presence.js";
import { clientOf, SETUPS, startCluster, startSite } from "./support/servers.js";
import { all, eventually, open } from "./support/world.js";

const oneServer = (options: object) => startCluster(1, options);

describe.each(SETUPS)("presence in $name", { timeout: 120_000 }, ({ start }) => {
  it("shows members to each other, readers too, until they close", async () => {
    const { deviceOf } = await startTeam(start);
    const [ann, cy] = [await deviceOf("ann"), await deviceOf("cy", 1)];
    const ofAnn = openPresence(ann.local, SPACE);
    const ofCy = openPresence(cy.local, SPACE);
    ofCy.set({ page: 1 });
    await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:cy", { page: 1 }]]));
    expect(seenBy(ofCy)).toEqual([]);

    ofAnn.set("here");
    ofCy.set({ page: 2 });
    await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:cy", { page: 2 }]]));
    const late = openPresence((await deviceOf("bob")).local, SPACE);
    await eventually(() => expect(late.others).toHaveLength(2));

    await ofAnn.close();
    await cy.local.close();
    await eventually(() => expect(seenBy(late)).toEqual([]));
    expect([ofCy.others, ofCy.error, late.error]).toEqual([[], undefined, undefined]);
    expect(() => ofCy.set(1)).toThrow("closed");
  });

  it("continues after a restart of the servers, and after a time offline", async () => {
    const { deviceOf, servers } = await startTeam(start);
    const [ann, bob] = [await deviceOf("ann"), await deviceOf("bob", 1)];
    const [ofAnn, ofBob] = [openPresence(ann.local, SPACE), openPresence(bob.local, SPACE)];
    ofAnn.set(1);
    await eventually(() => expect(seenBy(ofBob)).toEqual([["app:ann", 1]]));
    await servers.restart();
    ofAnn.set(2);
    await eventually(() => expect(seenBy(ofBob)).toEqual([["app:ann", 2]]));

    bob.setOnline(false);
    await eventually(() => expect([ofBob.others, ofBob.error?.code]).toEqual([[], "VC_NO_SERVER"]));
    ofBob.set("offline");
    expect(bob.local.status.pending).toBe(0);
    bob.setOnline(true);
    await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:bob", "offline"]]));
    await eventually(() => expect([ofBob.others.length, ofBob.error]).toEqual([1, undefined]));
  });

  it("hides a removed member, who sees nothing that follows the removal", async () => {
    const { deviceOf } = await startTeam(start);
    const [ann, bob] = [await deviceOf("ann"), await deviceOf("bob", 1)];
    const [ofAnn, ofBob] = [openPresence(ann.local, SPACE), openPresence(bob.local, SPACE)];
    const seen = new Set<unknown>();
    ofBob.subscribe(() => ofBob.others.forEach(({ state }) => seen.add(state)));
    ofAnn.set("before");
    ofBob.set("bob");
    await eventually(() => expect([ofAnn.others.length, seen.size]).toEqual([1, 1]));
    void ann.local.update(`${SPACE}members/app:bob`, "none");
    ofAnn.set("after");
    await eventually(() => expect(ofBob.error?.detail).toBe("no-permission"));
    expect([ofAnn.others, ofBob.others, [...seen]]).toEqual([[], [], ["before"]]);
    const ofCy = openPresence((await deviceOf("cy")).local, SPACE);
    await eventually(() => expect(seenBy(ofCy)).toEqual([["app:ann", "after"]]));
  });
});

describe("presence", { timeout: 120_000 }, () => {
  it("waits while a removal is pending", async () => {
    const { deviceOf } = await startTeam(oneServer);
    const [ann, bob] = [await deviceOf("ann"), await deviceOf("bob")];
    const [ofAnn, ofBob] = [openPresence(ann.local, SPACE), openPresence(bob.local, SPACE)];
    ofAnn.set("before");
    await eventually(() => expect(ofBob.others).toHaveLength(1));
    // The outbox stops, as in a tab that does not sync, but the channel works.
    const { engine } = foundationOf(ann.local) as DeviceFoundation;
    engine.lead(false);
    await ann.local.update(`${SPACE}members/app:bob`, "none");
    const checks = vi.spyOn(foundationOf(ann.local), "awaitsRemoval");
    ofAnn.set("after");
    await eventually(() => expect(checks.mock.calls.length).toBeGreaterThan(3));
    expect(seenBy(ofBob)).toEqual([["app:ann", "before"]]);
    engine.lead(true);
    const ofCy = openPresence((await deviceOf("cy")).local, SPACE);
    await eventually(() => expect(seenBy(ofCy)).toEqual([["app:ann", "after"]]));
  });

  it("moves to another server, and continues after a restore", async () => {
    const { deviceOf, servers } = await startTeam((options) => startCluster(3, options));
    await servers.backUp();
    const [ann, bob] = [await deviceOf("ann"), await deviceOf("bob", 1)];
    const [ofAnn, ofBob] = [openPresence(ann.local, SPACE), openPresence(bob.local, SPACE)];
    const steps = [async () => {}, () => servers.stop(["s1"]), () => servers.restore()];
    for (const [at, step] of steps.entries()) {
      await step();
      ofAnn.set(at);
      ofBob.set(at);
      await eventually(() => expect(seenBy(ofBob)).toEqual([["app:ann", at]]));
      await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:bob", at]]));
    }
  });

  it("stores nothing on any device, and deletes no key", async () => {
    const { deviceOf, backend } = await startTeam(oneServer);
    const storage = memoryStorage();
    const [ann, bob] = [await deviceOf("ann", 0, { storage }), await deviceOf("bob")];
    await ann.local.synced();
    const appends = vi.spyOn(storage, "append");
    const [ofAnn, ofBob] = [openPresence(ann.local, SPACE), openPresence(bob.local, SPACE)];
    for (let at = 0; at < 5; at++) {
      for (const presence of [ofAnn, ofBob]) presence.set(at);
      await eventually(() =>
        expect([ofAnn, ofBob].map(({ others }) => others[0]?.state)).toEqual([at, at]),
      );
    }
    await ofBob.close();
    expect(appends).not.toHaveBeenCalled();
    expect((await backend.read(`${PRESENCE}app:bob/0`)).type).toBe("value");
  });

  it("gives eight devices of a user a slot each, and the ninth the next free one", async () => {
    const { deviceOf, token, servers } = await startTeam(oneServer);
    const ofAnn = openPresence((await deviceOf("ann")).local, SPACE);
    const devices = await Promise.all(Array.from({ length: 9 }, () => deviceOf("bob")));
    const [ninth, ...eight] = devices.map(({ local }) => openPresence(local, SPACE));
    for (const [at, presence] of eight.entries()) presence.set(at);
    const keys = async () => all((await clientOf(servers.ports, token("ann"))).keys(PRESENCE));
    await eventually(async () => expect(await keys()).toHaveLength(8));
    await eventually(() =>
      expect([ofAnn, ninth].map(({ others }) => others.length)).toEqual([8, 8]),
    );
    ninth.set("ninth");
    await eventually(() => expect(ninth.error?.message).toContain("8 other tabs"));
    await eight[0].close();
    await eventually(() => expect(seenBy(ofAnn)).toContainEqual(["app:bob", "ninth"]));
    expect(ofAnn.others).toHaveLength(8);
  });

  it("shares one slot among the presences of a tab, and keeps unchanged peers", async () => {
    const { deviceOf, backend } = await startTeam(oneServer);
    const ofAnn = openPresence((await deviceOf("ann")).local, SPACE);
    const { local } = await deviceOf("bob");
    void openPresence(local, SPACE).close();
    const [first, second] = [openPresence(local, SPACE), openPresence(local, SPACE)];
    first.set({ n: 1 });
    second.set({ n: 2 });
    await eventually(() => expect(ofAnn.others).toHaveLength(2));
    const [kept] = ofAnn.others;
    await second.close();
    await eventually(() => expect(ofAnn.others).toHaveLength(1));
    expect(ofAnn.others[0]).toBe(kept);
    expect((await backend.read(`${PRESENCE}app:bob/1`)).type).toBe("absent");
  });

  it("skips values that are no announcements", async () => {
    const { deviceOf, token, servers } = await startTeam(oneServer);
    const ofAnn = openPresence((await deviceOf("ann")).local, SPACE);
    const cy = await clientOf(servers.ports, token("cy"));
    const withStates = (states: unknown) => ({ tab: "t", serial: 1, states });
    const garbage = [null, 7, Uint8Array.of(1), withStates([7]), withStates([[1, "", "{"]])];
    for (const [slot, value] of garbage.entries())
      await cy.update(`${PRESENCE}app:cy/${slot}`, value);
    await cy.update(`${PRESENCE}app:cy/7`, {
      ...withStates([[1, "", "7"]]),
      tab: "u",
      user: "app:bob",
    });
    await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:cy", 7]]));
  });

  it("tells a stranger why, and starts when they become a member", async () => {
    const { deviceOf, backend } = await startTeam(oneServer);
    const ofAnn = openPresence((await deviceOf("ann")).local, SPACE);
    const ofDee = openPresence((await deviceOf("dee")).local, SPACE);
    ofDee.set("hello");
    await eventually(() => expect(ofDee.error?.detail).toBe("no-permission"));
    await backend.update(`${SPACE}members/app:dee`, "reader");
    await eventually(() => expect(seenBy(ofAnn)).toEqual([["app:dee", "hello"]]));
  });

  it("says so if the server is too old for it", async () => {
    const { local } = await (await startTeam(oneServer)).deviceOf("bob");
    await local.synced();
    // To an earlier release, the prefix is one that no end user has a permission for.
    const channel = getChannel(foundationOf(local));
    const request = channel.request.bind(channel);
    vi.spyOn(channel, "request").mockImplementation((asked, options) =>
      request(asked.type === "changes" ? { ...asked, prefix: "other/" } : asked, options),
    );
    const presence = openPresence(local, SPACE);
    await eventually(() => expect(presence.error?.code).toBe("VC_OUTDATED_SERVER"));
  });

  it("refuses bad input, and closes without a server", async () => {
    const local = await open({ prefixes: [SPACE] });
    for (const space of ["a/", `${SPACE}note/`, PRESENCE, undefined as never])
      expect(() => openPresence(local, space)).toThrow("prefix of a space");
    const presence = openPresence(local, SPACE);
    onTestFinished(() => presence.close());
    expect(() => presence.set("x".repeat(2_048))).toThrow("2048 bytes");
    for (const state of [1n, () => {}]) expect(() => presence.set(state)).toThrow("must be JSON");
    presence.set("x".repeat(1_900));
    await local.close();
    expect(() => openPresence(local, SPACE)).toThrow("closed");
  });
});

describe.each(SETUPS)("presence in 50 spaces of $name", { timeout: 120_000 }, ({ start }) => {
  const spaces = Array.from({ length: 50 }, (_, at) => `spaces/{app:ann/s${at}}/`);

  async function meet() {
    const { deviceOf, backend } = await startTeam(start, { requestsPerSecond: 50 });
    await Promise.all(spaces.map((space) => backend.update(`${space}members/app:bob`, "reader")));
    const [ann, bob] = [await deviceOf("ann"), await deviceOf("bob", 1)];
    await Promise.all([ann.local.synced(), bob.local.synced()]);
    const requests = vi.spyOn(getChannel(foundationOf(bob.local)), "request");
    const ofAnn = spaces.map((space) => openPresence(ann.local, space));
    const ofBob = spaces.map((space) => openPresence(bob.local, space));
    /** Ann sets a state in each space, and Bob sees it in all from `first` on. */
    const show = async (text: string, first = 0): Promise<void> => {
      for (const [at, presence] of ofAnn.entries()) presence.set(`${text} ${at}`);
      const expected = spaces.map((_, at) => [["app:ann", `${text} ${at}`]]);
      await eventually(() => expect(ofBob.map(seenBy).slice(first)).toEqual(expected.slice(first)));
    };
    await show("hello");
    return { backend, ofBob, requests, show };
  }

  it("needs fewer requests than there are spaces", async () => {
    const { requests } = await meet();
    expect(requests.mock.calls.length).toBeLessThan(spaces.length);
  });

  it("continues in the others after a removal from one", async () => {
    const { backend, ofBob, show } = await meet();
    const failed = new Set<number>();
    for (const [at, each] of ofBob.entries()) each.subscribe(() => each.error && failed.add(at));
    await backend.update(`${spaces[0]}members/app:bob`, "none");
    await show("again", 1);
    await eventually(() => expect(ofBob[0]?.error?.detail).toBe("no-permission"));
    expect([...failed]).toEqual([0]);
  });
});

it.skipIf(natsVersion === undefined)(
  "a worker that is down ends presence only in its spaces",
  async () => {
    const { deviceOf, servers } = await startTeam(startSite);
    const spaces = Array.from({ length: 12 }, (_, at) => `spaces/{app:ann/s${at}}/`);
    const [phone, laptop] = [await deviceOf("ann"), await deviceOf("ann")];
    const writers = spaces.map((space) => openPresence(phone.local, space));
    const readers = spaces.map((space) => openPresence(laptop.local, space));
    const seen = () => readers.map(({ others }) => others[0]?.state);
    for (const each of writers) each.set(1);
    await eventually(() => expect(seen()).toEqual(spaces.map(() => 1)));
    await servers.stopWorker(1);
    for (const each of writers) each.set(2);
    const expected = spaces.map((space) => (partOf(space, 4) < 2 ? 2 : undefined));
    await eventually(() => expect(seen()).toEqual(expected));
  },
  120_000,
);
