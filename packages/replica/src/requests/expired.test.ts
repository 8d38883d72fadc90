/**
 * SPEC.md R-13: values that have expired and are not deleted yet, wrong clocks, and backlogs of
 * deletes.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { type ChangesRequest, packValue, unpackValue, ValueTag } from "@vclock/protocol";
import { describe, expect, it, vi } from "vitest";
import { additionOf, numbers, readAll, readOf, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { inspectContainer } from "../inspect.js";
import { Table } from "../state/layout/keyspace.js";

const TTL_MS = 10_000;
const HOUR_MS = 3_600_000;
const EXPIRING = { ttlMs: TTL_MS };

type Update = ReturnType<typeof updateOf>;

function ask(cluster: Cluster, server: string, request: Update) {
  const client = cluster.world.request(server, { ...request, returnVersions: true });
  cluster.world.settle();
  return cluster.answered(client, "writeReply");
}

function pass({ world }: Cluster, ms: number): void {
  for (let passedMs = 0; passedMs < ms; passedMs += 250) {
    world.pass(250);
    world.settle();
  }
}

/**
 * s1 takes the updates, and stops just before they expire. So nothing is deleted for another TTL.
 */
function orphaned(updates: readonly Update[], cluster = new Cluster(3)): Cluster {
  for (const update of updates) ask(cluster, "s1", update);
  pass(cluster, TTL_MS - 250);
  cluster.world.crash("s1");
  return cluster;
}

function stored({ world }: Cluster, server: string, key: string): number {
  return inspectContainer(world.disk(server), key).length;
}

function changesSince(since: VersionVector, waitMs = 0): ChangesRequest {
  const fixed = { id: 1, prefix: "", session: undefined, limit: 100, timeoutMs: waitMs + 1_000 };
  return { type: "changes", ...fixed, since, waitMs };
}

describe("a value that has expired while its server is down", () => {
  it("is hidden from every kind of read, and stays on the disk (P-11)", () => {
    const cluster = orphaned([updateOf("k", "v", EXPIRING), updateOf("stays", "v")]);
    const { world } = cluster;
    expect(cluster.values("s2", "k")).toEqual(["v"]);
    pass(cluster, 250);
    expect(cluster.read("s2", "k", { consistency: "quorum" }).versions).toEqual([]);
    expect(cluster.readNow("s3", "k")?.versions).toEqual([]);
    expect(readAll(cluster, "s2", ["stays", "k"]).others).toEqual([{ key: "k", versions: [] }]);
    expect(cluster.keys("s2").keys).toEqual([{ key: "stays", siblings: 1 }]);
    const page = world.request("s2", { ...readOf([""]), page: { after: undefined, limit: 1 } });
    const changes = world.request("s2", changesSince(VersionVector.empty));
    world.settle();
    expect(cluster.answered(page, "readReply").others).toMatchObject([{ key: "stays" }]);
    expect(cluster.answered(changes, "changesReply").changes[0]).toEqual({
      key: "k",
      versions: [],
    });
    expect(stored(cluster, "s2", "k")).toBe(1);
  });

  it("counts towards what a page reads, and the next page starts after it", () => {
    const updates = ["a", "b", "c"].map((key) => updateOf(key, "v", EXPIRING));
    const cluster = orphaned(updates, new Cluster(3, { keysPageMax: 2 }));
    pass(cluster, 250);
    const page = { after: undefined, limit: 10 };
    const client = cluster.world.request("s2", { ...readOf([""]), page });
    cluster.world.settle();
    expect(cluster.answered(client, "readReply")).toMatchObject({ others: [], after: "b" });
    expect(cluster.keys("s2")).toMatchObject({ keys: [], after: "b" });
  });

  it("is no conflict with a sibling, and does not count towards the limit", () => {
    const cluster = orphaned([updateOf("k", "old", EXPIRING)], new Cluster(3, { siblingsMax: 1 }));
    pass(cluster, 250);
    const written = ask(cluster, "s2", updateOf("k", "new", { context: CausalContext.empty }));
    expect(written.siblings).toBe(1);
    expect(cluster.values("s3", "k")).toEqual(["new"]);
    expect(cluster.keys("s3").keys).toEqual([{ key: "k", siblings: 1 }]);
  });

  it("is neither merged nor folded", () => {
    const cluster = new Cluster(3, { siblingsMax: 2 });
    cluster.world.crash("s2");
    cluster.world.start("s2", cluster.world.names, { mergeRules: { k: "union" } });
    cluster.world.heal(3);
    const item = (name: string, more = {}): Update => {
      const value = { tag: ValueTag.msgpack, bytes: packValue([name]) };
      return updateOf("k", "", { value, context: CausalContext.empty, ...more });
    };
    orphaned([item("expired", EXPIRING)], cluster);
    pass(cluster, 250);
    for (const name of ["a", "b", "c"]) ask(cluster, "s2", item(name));
    const shown = cluster.read("s2", "k").versions.map(({ value }) => unpackValue(value.bytes));
    expect(shown).toEqual([["a", "b", "c"]]);
    // The expired value, the fold, and the last update.
    expect(stored(cluster, "s2", "k")).toBe(3);
  });

  it("is a counter that the next increment starts over, for a whole TTL", () => {
    const cluster = orphaned([additionOf("n", 5, EXPIRING)]);
    ask(cluster, "s3", additionOf("n", 2));
    pass(cluster, 1_000);
    expect(numbers(cluster, "s2", "n")).toEqual([]);
    const { versions } = ask(cluster, "s2", additionOf("n", 1, { ttlMs: 3 * TTL_MS }));
    expect(versions).toMatchObject([{ ttlMs: 3 * TTL_MS }]);
    pass(cluster, 2 * TTL_MS);
    expect(numbers(cluster, "s3", "n")).toEqual([1]);
  });

  it("is no number that a counter starts from", () => {
    const value = { tag: ValueTag.msgpack, bytes: packValue(10) };
    const cluster = orphaned([updateOf("n", "", { value, ...EXPIRING })]);
    pass(cluster, 250);
    ask(cluster, "s2", additionOf("n", 1));
    pass(cluster, 2 * TTL_MS);
    expect(numbers(cluster, "s2", "n")).toEqual([1]);
  });

  it.each(["s2", "s3"])("reaches a follower at %s within a second, and once", (server) => {
    const cluster = orphaned([updateOf("k", "v", EXPIRING)]);
    const { world } = cluster;
    const first = world.request(server, changesSince(cluster.status(server).clock, 5_000));
    pass(cluster, 1_000);
    const { changes, next } = cluster.answered(first, "changesReply");
    expect(changes).toEqual([{ key: "k", versions: [] }]);
    const second = world.request(server, changesSince(next, 2_000));
    pass(cluster, 2_250);
    expect(cluster.answered(second, "changesReply").changes).toEqual([]);
    expect(stored(cluster, server, "k")).toBe(1);
  });

  it("causes no operation while no client follows", () => {
    const cluster = orphaned([updateOf("k", "v", EXPIRING)]);
    const { clock } = cluster.status("s2");
    pass(cluster, 3_000);
    expect(cluster.status("s2").clock).toEqual(clock);
  });
});

it("the reply to an increment has the sum, even if the counter expired while the disk wrote", () => {
  const cluster = new Cluster(1);
  const addition = { ...additionOf("n", 3, { ttlMs: 1 }), returnVersions: true };
  const client = cluster.world.request("s1", addition);
  cluster.world.nowMs += 10;
  cluster.world.settle();
  expect(cluster.answered(client, "writeReply").versions).toMatchObject([{ ttlMs: 0 }]);
});

describe("a clock that jumps an hour ahead of the others", () => {
  const AHEAD = { type: "epoch", epochMs: HOUR_MS, leadMs: HOUR_MS } as const;

  it.each(["s1", "s2"])("at %s hides and deletes nothing early", (server) => {
    const cluster = new Cluster(3);
    ask(cluster, "s1", updateOf("k", "v", EXPIRING));
    ask(cluster, "s1", additionOf("n", 5, EXPIRING));
    pass(cluster, 1_000);
    cluster.world.step(server, [AHEAD]);
    pass(cluster, TTL_MS - 1_500);
    expect(readAll(cluster, server, ["k"]).versions).toMatchObject([{ ttlMs: 500 }]);
    ask(cluster, server, additionOf("n", 1));
    expect(numbers(cluster, "s3", "n")).toEqual([6]);
    pass(cluster, 1_500);
    expect([stored(cluster, "s3", "k"), stored(cluster, "s3", "n")]).toEqual([0, 0]);
  });

  it("still deletes on time what was written afterwards", () => {
    const cluster = new Cluster(2);
    cluster.world.step("s1", [AHEAD]);
    ask(cluster, "s1", updateOf("k", "v", EXPIRING));
    expect(readAll(cluster, "s2", ["k"]).versions).toMatchObject([{ ttlMs: TTL_MS }]);
    pass(cluster, TTL_MS);
    expect(stored(cluster, "s2", "k")).toBe(0);
  });
});

describe("a backlog of deletes", () => {
  const COUNT = 600;

  function backlog(): Cluster {
    const cluster = new Cluster(1);
    for (let i = 0; i < COUNT; i++) cluster.world.request("s1", updateOf(`k${i}`, "v", EXPIRING));
    cluster.world.settle();
    pass(cluster, TTL_MS - 250);
    cluster.world.pass(250);
    return cluster;
  }

  it("goes in small batches, and leaves the disk to requests for most of the time", () => {
    const cluster = backlog();
    const { world } = cluster;
    world.nowMs += 10;
    world.settle();
    expect(cluster.status("s1").keys).toBe(COUNT - 64);
    world.nowMs += 19;
    cluster.update("s1", "k0", "v");
    expect(cluster.status("s1").keys).toBe(COUNT - 64 + 1);
    pass(cluster, 250);
    expect(cluster.status("s1").keys).toBe(1);
  });

  it("does not read the index from its start for each round", () => {
    const cluster = backlog();
    const range = vi.spyOn(cluster.world.disk("s1"), "range");
    cluster.world.settle();
    const starts = range.mock.calls.filter(([{ from }]) => from[0] === Table.expiries);
    expect(starts.length).toBeGreaterThan(5);
    expect(new Set(starts.map(([{ from }]) => from.join())).size).toBe(starts.length);
  });

  it("is forgotten in small batches when a member returns", () => {
    const cluster = new Cluster(2);
    const { world } = cluster;
    for (let i = 0; i < COUNT; i++) world.request("s1", updateOf(`k${i}`, "v", { ttlMs: 1_000 }));
    world.settle();
    cluster.isolate("s2");
    pass(cluster, 1_000);
    expect(cluster.status("s1").rememberedDeletes).toBe(COUNT);
    const commit = world.commit.bind(world);
    const sizes: number[] = [];
    vi.spyOn(world, "commit").mockImplementation((name, inputs) => {
      if (name === "s1") sizes.push(world.batch(name)?.deletes.length ?? 0);
      commit(name, inputs);
    });
    world.heal(3);
    expect(cluster.status("s1").rememberedDeletes).toBe(0);
    expect(Math.max(...sizes)).toBe(256);
  });

  it("goes as fast as clients add keys", () => {
    const cluster = backlog();
    const { world } = cluster;
    for (let round = 0; round < 4; round++) {
      for (let i = 0; i < 200; i++) world.request("s1", updateOf(`new ${round} ${i}`, "v"));
      for (let step = 0; step < 2; step++) {
        world.nowMs += 10;
        if (world.hasBatch("s1")) world.commit("s1");
        else world.step("s1", [{ type: "tick" }]);
      }
    }
    expect(cluster.status("s1").keys).toBe(4 * 200);
  });
});
