/** SPEC.md R-8: a run issues nothing under an id that the others have not confirmed. */
import { describe, expect, it } from "vitest";
import { inspect } from "../../inspect.js";
import { Cluster } from "../../../test/support/cluster.js";
import { valueOf } from "../../../test/support/values.js";
import { World } from "../../../test/support/world.js";

const CONFIRM_MS = 1_000;

/** s1, s2 and s3 have k; s1 has started again on its disk, and has met nobody. */
function startedAgain(): Cluster {
  const cluster = new Cluster(3, { confirmMs: CONFIRM_MS });
  cluster.update("s1", "k", "one", { consistency: "all" });
  again(cluster);
  return cluster;
}

function again({ world }: Cluster): void {
  world.crash("s1");
  world.start("s1");
  world.settle();
}

/** A write that has the time to wait until the id is confirmed, or given up. */
function askPatiently(cluster: Cluster, value = "two"): number {
  return cluster.askUpdate("s1", "k", value, { timeoutMs: 10 * CONFIRM_MS });
}

/** Lets the time go by in which the others are to confirm the id. */
function waitInVain({ world }: Cluster): void {
  for (let passedMs = 0; passedMs < CONFIRM_MS; passedMs += 25) {
    world.settle();
    world.pass(25);
  }
  world.settle();
}

describe("a server that starts again", () => {
  it("writes as soon as all the others have greeted it, under the id that it had", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    const node = world.node("s1");
    const client = cluster.askUpdate("s1", "k", "two");
    world.settle();
    expect(world.answer(client)).toBeUndefined();
    world.connect("s1", "s2");
    world.settle();
    expect(world.answer(client)).toBeUndefined();
    world.connect("s1", "s3");
    world.settle();
    expect(cluster.answered(client, "writeReply").dot).toEqual({ node, counter: 2 });
    expect(world.ends).toEqual([]);
  });

  it("has been confirmed by those that have left since", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    world.connect("s1", "s2");
    world.settle();
    world.disconnect("s1", "s2");
    world.connect("s1", "s3");
    world.settle();
    world.disconnect("s1", "s3");
    waitInVain(cluster);
    expect(cluster.update("s1", "k", "two").dot?.counter).toBe(2);
    expect(world.ends).toEqual([]);
  });

  it("reads meanwhile, but deletes nothing either", () => {
    const cluster = startedAgain();
    expect(cluster.values("s1", "k")).toEqual(["one"]);
    const client = cluster.askDelete("s1", "k");
    cluster.world.settle();
    expect(cluster.world.answer(client)).toBeUndefined();
  });

  it("tells a writer that cannot wait so long for whom it waits, and that nothing was changed", () => {
    const cluster = startedAgain();
    cluster.world.connect("s1", "s2");
    const reply = cluster.tryUpdate("s1", "k", "two", { timeoutMs: 100 });
    expect(reply).toMatchObject({ code: "unavailable", applied: "no" });
    expect(reply).toHaveProperty("message", expect.stringMatching(/before s3 confirmed/));
    cluster.world.heal();
    expect(cluster.values("s1", "k")).toEqual(["one"]);
  });
});

describe("an id that is not confirmed in time", () => {
  it("is given up for a write that waits, which is applied under a fresh one, and needs nobody for it", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    const former = world.node("s1");
    const client = askPatiently(cluster);
    waitInVain(cluster);
    expect(world.ends).toMatchObject([{ server: "s1", end: { type: "new-id" } }]);
    expect(world.node("s1")).not.toBe(former);
    expect(cluster.answered(client, "writeReply").dot).toEqual({
      node: world.node("s1"),
      counter: 1,
    });
    world.heal();
    for (const name of world.names) {
      expect(cluster.values(name, "k"), name).toEqual(["two"]);
      expect(inspect(world.disk(name))?.identity.closed.get(former), name).toBe(1);
    }
    expect(world.ends).toHaveLength(1);
  });

  it("has its dots not issued again, though its storage went back while the one that has them was away (P-1)", () => {
    const cluster = new Cluster(3, { confirmMs: CONFIRM_MS });
    const { world } = cluster;
    cluster.update("s1", "k", "one", { consistency: "all" });
    const backup = world.disk("s1").clone();
    world.disconnect("s2", "s3");
    cluster.askUpdate("s1", "k", "two");
    world.commit("s1");
    world.flights = world.flights.filter(({ to }) => to === "s2");
    world.settle();
    world.crash("s1");
    world.setDisk("s1", backup);
    world.start("s1");
    world.connect("s1", "s3");
    askPatiently(cluster, "two, of another history");
    waitInVain(cluster);
    expect(world.ends).toHaveLength(1);
    world.heal();
    for (const name of world.names)
      expect(cluster.values(name, "k").sort(), name).toEqual(["two", "two, of another history"]);
  });

  it("is given up by the next run, too, when this one ended before the fresh id was on disk", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    const former = world.node("s1");
    askPatiently(cluster);
    world.pass(CONFIRM_MS);
    expect(world.hasBatch("s1")).toBe(true);
    world.refuse("s1");
    expect(world.ends).toEqual([]);
    again(cluster);
    expect(world.node("s1")).toBe(former);
    askPatiently(cluster);
    waitInVain(cluster);
    expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
    world.heal();
    expect(cluster.values("s1", "k")).toEqual(["two"]);
  });

  it("is not given up without need: nobody wants to write", () => {
    const cluster = startedAgain();
    waitInVain(cluster);
    expect(cluster.world.ends).toEqual([]);
    const client = cluster.askUpdate("s1", "k", "two");
    cluster.world.settle();
    expect(cluster.world.ends).toMatchObject([{ end: { type: "new-id" } }]);
    expect(cluster.answered(client, "writeReply").dot?.counter).toBe(1);
  });

  it("is given up at once when nobody is missing but a member that was never there", () => {
    const world = new World(3, { confirmMs: CONFIRM_MS });
    for (const name of ["s1", "s2"]) world.start(name, ["s1", "s2"]);
    world.connect("s1", "s2");
    world.settle();
    expect(world.replica("s1").status(world.nowMs).phase).toBe("serving");
    world.crash("s1");
    world.start("s1");
    world.connect("s1", "s2");
    const client = world.request("s1", {
      type: "update",
      id: 1,
      key: "k",
      value: valueOf("one"),
      consistency: "quorum",
      context: undefined,
      session: undefined,
      returnVersions: false,
      timeoutMs: CONFIRM_MS,
    });
    world.settle();
    world.pass(world.tuning.heartbeatMs);
    world.settle();
    expect(world.ends).toMatchObject([{ server: "s1", end: { type: "new-id" } }]);
    world.connect("s1", "s2");
    world.settle();
    world.pass(world.tuning.heartbeatMs);
    world.settle();
    expect(world.answer(client)).toMatchObject({ type: "writeReply", siblings: 1 });
  });

  it("hears nothing more of what is said to it: the fresh one has not issued what others know of it", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    world.connect("s1", "s2");
    const late = world.flights.filter(({ to }) => to === "s1");
    world.flights = [];
    askPatiently(cluster);
    world.pass(CONFIRM_MS);
    expect(world.hasBatch("s1")).toBe(true);
    for (const flight of late) world.deliver(flight);
    expect(world.ends).toEqual([]);
    world.commit("s1");
    expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
    world.heal();
    expect(world.ends).toHaveLength(1);
    expect(cluster.values("s1", "k")).toEqual(["two"]);
  });

  it("is used until the fresh one is on disk, and retired there", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    const former = world.node("s1");
    world.connect("s1", "s2");
    world.settle();
    cluster.askUpdate("s2", "k", "theirs");
    world.commit("s2");
    for (const flight of world.flights.splice(0)) world.deliver(flight);
    askPatiently(cluster);
    world.pass(CONFIRM_MS);
    world.commit("s1");
    expect(world.ends).toEqual([]);
    expect(inspect(world.disk("s1"))?.identity.node).toBe(former);
    world.commit("s1");
    expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
    const identity = inspect(world.disk("s1"))?.identity;
    expect(identity?.node).not.toBe(former);
    expect(identity?.retired).toEqual(new Set([former]));
  });

  it("hands on reads and listings that wait, with the time they have left", () => {
    const cluster = startedAgain();
    const { world } = cluster;
    const read = cluster.askRead("s1", "k", { consistency: "quorum", timeoutMs: 4 * CONFIRM_MS });
    askPatiently(cluster);
    waitInVain(cluster);
    const [{ end } = { end: undefined }] = world.ends;
    expect(end?.requests?.map(({ request }) => request)).toMatchObject([
      { type: "read", timeoutMs: 3 * CONFIRM_MS },
      { type: "update" },
    ]);
    world.heal();
    expect(cluster.answered(read, "readReply").versions).toHaveLength(1);
  });
});

describe("a fresh id", () => {
  it("needs no confirmation: nobody can have anything of it", () => {
    const cluster = new Cluster(3, { confirmMs: CONFIRM_MS });
    const { world } = cluster;
    cluster.isolate("s1");
    expect(cluster.update("s1", "k", "v").dot?.counter).toBe(1);
    waitInVain(cluster);
    expect(world.ends).toEqual([]);
  });

  it("needs it when it starts again", () => {
    const cluster = startedAgain();
    waitInVain(cluster);
    cluster.update("s1", "k", "two");
    again(cluster);
    expect(cluster.tryUpdate("s1", "k", "three", { timeoutMs: 100 })).toMatchObject({
      applied: "no",
    });
  });
});

it("a server whose store has lost a batch takes a new id before anyone writes", () => {
  const { world } = new Cluster(3);
  const former = world.node("s2");
  world.crash("s2");
  world.start("s2", world.names, { storeWentBack: true });
  world.settle();
  expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
  expect(world.node("s2")).not.toBe(former);
});

const UPDATE = {
  type: "update",
  id: 1,
  key: "k",
  value: valueOf("v"),
  consistency: "one",
  context: undefined,
  session: undefined,
  returnVersions: false,
  timeoutMs: CONFIRM_MS,
} as const;

it("a write that arrives with the word that the fresh id is on disk is applied under it", () => {
  const { world } = new Cluster(1);
  world.crash("s1");
  world.start("s1", world.names, { storeWentBack: true });
  expect(world.hasBatch("s1")).toBe(true);
  const client = 1_000;
  world.commit("s1", [{ type: "request", client, request: UPDATE }]);
  expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
  world.settle();
  expect(world.answer(client)).toMatchObject({ dot: { node: world.node("s1"), counter: 1 } });
});

it("a server whose store has lost a batch issues nothing more under its id, alone in its cluster or not", () => {
  const { world } = new Cluster(1);
  const former = world.node("s1");
  world.crash("s1");
  world.start("s1", world.names, { storeWentBack: true });
  world.settle();
  const client = world.request("s1", UPDATE);
  world.settle();
  expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
  expect(world.answer(client)).toMatchObject({ dot: { node: world.node("s1"), counter: 1 } });
  expect(world.node("s1")).not.toBe(former);
});
