/** SPEC.md R-15: counters. */
import { CausalContext } from "@vclock/clock";
import { packValue, unpackValue, ValueTag } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { type AddOptions, additionOf, numbers, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import type { Flight } from "../../test/support/world.js";

function add(cluster: Cluster, server: string, amount: number, options: AddOptions = {}) {
  const client = cluster.world.request(server, additionOf("n", amount, options));
  cluster.world.settle();
  return cluster.world.answer(client);
}

describe("a counter", () => {
  it("is the sum of what all servers added, and no conflict", () => {
    const cluster = new Cluster(3);
    for (const [server, amount] of [
      ["s1", 5],
      ["s2", 7],
      ["s1", -2],
      ["s3", 1],
    ] as const)
      expect(add(cluster, server, amount)).toMatchObject({ type: "writeReply", siblings: 1 });
    for (const server of cluster.world.names) {
      expect(numbers(cluster, server, "n"), server).toEqual([11]);
      expect(cluster.status(server), server).toMatchObject({ keys: 1, conflicts: 0 });
      expect(cluster.keys(server).keys, server).toEqual([{ key: "n", siblings: 1 }]);
    }
  });

  it("is replaced by an update with the context of an addition", () => {
    const cluster = new Cluster(2);
    add(cluster, "s1", 5);
    const reply = add(cluster, "s2", 7);
    if (reply?.type !== "writeReply") throw new Error("no reply");
    cluster.update("s1", "n", "none", { context: reply.context });
    expect(cluster.values("s1", "n")).toEqual(["none"]);
  });

  it("is the first value in the reply to an addition, also beside a number that a client wrote", () => {
    const cluster = new Cluster(1);
    add(cluster, "s1", 5);
    const value = { tag: ValueTag.msgpack, bytes: packValue(100) };
    cluster.world.request("s1", updateOf("n", "", { value, context: CausalContext.empty }));
    const request = { ...additionOf("n", 1), returnVersions: true };
    const client = cluster.world.request("s1", request);
    cluster.world.settle();
    const reply = cluster.world.answer(client);
    if (reply?.type !== "writeReply") throw new Error("no reply");
    expect(reply.versions?.map(({ value }) => unpackValue(value.bytes))).toEqual([6, 100]);
  });

  it("loses nothing that was added on both sides of a partition (P-13)", () => {
    const cluster = new Cluster(3);
    cluster.isolate("s3");
    add(cluster, "s1", 10);
    add(cluster, "s3", 100);
    cluster.world.heal();
    for (const server of cluster.world.names) expect(numbers(cluster, server, "n")).toEqual([110]);
  });

  it.each([
    ["the same server", "s1", "s1"],
    ["another server", "s1", "s2"],
    ["another server, in the other order", "s2", "s1"],
  ])("counts an addition once that is sent again to %s", (_, first, second) => {
    const cluster = new Cluster(2);
    add(cluster, first, 5, { id: "the same" });
    add(cluster, second, 5, { id: "the same" });
    expect(numbers(cluster, "s1", "n")).toEqual([5]);
  });

  it("counts an addition once that only a dead server had, however many follow before that server is back (P-13)", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    const ask = (server: string, id?: string): void => {
      const addition = additionOf("n", 1, id === undefined ? {} : { id });
      const client = world.request(server, { ...addition, timeoutMs: 3_000 });
      for (let i = 0; i < 100 && world.answer(client) === undefined; i++) {
        world.settle();
        world.pass(25);
      }
      expect(world.answer(client)).toMatchObject({ type: "writeReply" });
    };
    for (const name of ["s2", "s3"]) world.crash(name);
    ask("s1", "the same");
    world.crash("s1");
    for (const name of ["s2", "s3"]) world.start(name);
    world.connectAll();
    ask("s2", "the same");
    for (let i = 0; i < 300; i++) ask("s2");
    world.heal();
    for (const server of world.names) expect(numbers(cluster, server, "n"), server).toEqual([301]);
  });

  it("counts an addition once that a dead server has, too, though one that died earlier is back", () => {
    const cluster = new Cluster(3, { newAdditionsMax: 12, awayAdditionsMax: 24 });
    const { world } = cluster;
    const addMany = (count: number): void => {
      for (let i = 0; i < count; i++) add(cluster, "s3", 1);
    };
    world.crash("s1");
    addMany(12);
    world.request("s2", additionOf("n", 1, { id: "the same" }));
    world.commit("s2");
    world.crash("s2");
    add(cluster, "s3", 1, { id: "the same" });
    addMany(26);
    world.start("s1");
    world.connectAll();
    for (let i = 0; i < 3; i++) {
      world.settle();
      world.pass(world.tuning.heartbeatMs);
    }
    addMany(1);
    world.heal();
    expect(numbers(cluster, "s3", "n")).toEqual([40]);
  });

  it("counts an addition once that a dead server has, too, though that one always lagged behind", () => {
    const cluster = new Cluster(2, { newAdditionsMax: 12, awayAdditionsMax: 24 });
    const { world } = cluster;
    const late: Flight[][] = [];
    for (let i = 0; i < 60; i++) {
      world.request("s1", additionOf("n", 1));
      world.commit("s1");
      late.push(world.flights.splice(0));
      for (const flight of late.length > 8 ? (late.shift() ?? []) : []) world.deliver(flight);
      world.commit("s2");
    }
    world.request("s2", additionOf("n", 1, { id: "the same" }));
    world.commit("s2");
    world.crash("s2");
    add(cluster, "s1", 1, { id: "the same" });
    for (let i = 0; i < 14; i++) add(cluster, "s1", 1);
    world.heal();
    expect(numbers(cluster, "s1", "n")).toEqual([75]);
  });

  it("knows its newest additions, though another server has many of the others, too", () => {
    const cluster = new Cluster(2);
    cluster.isolate("s1");
    for (let i = 0; i < 256; i++)
      for (const server of ["s1", "s2"]) add(cluster, server, 1, { id: `sent to both ${i}` });
    cluster.world.heal();
    for (let i = 0; i < 2; i++) add(cluster, "s1", 1, { id: "the same" });
    expect(numbers(cluster, "s1", "n")).toEqual([257]);
  });

  it("does not take another amount for the same addition", () => {
    const cluster = new Cluster(1);
    add(cluster, "s1", 5, { id: "the same" });
    expect(add(cluster, "s1", 6, { id: "the same" })).toMatchObject({ code: "bad-request" });
    expect(numbers(cluster, "s1", "n")).toEqual([5]);
  });

  it.each(["s1", "s2"])(
    "counts it once across a partition, and the next addition, at %s",
    (next) => {
      const cluster = new Cluster(2);
      cluster.isolate("s1");
      add(cluster, "s1", 5, { id: "the same" });
      add(cluster, "s2", 5, { id: "the same" });
      cluster.world.heal();
      expect(numbers(cluster, "s1", "n")).toEqual([5]);
      for (const [server, sum] of [
        [next, 6],
        ["s1", 7],
        ["s2", 8],
      ] as const) {
        add(cluster, server, 1);
        expect(numbers(cluster, "s1", "n")).toEqual([sum]);
        expect(numbers(cluster, "s2", "n")).toEqual([sum]);
      }
    },
  );

  it("goes on under the server's new id, and keeps what it has added", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    add(cluster, "s1", 5);
    world.crash("s1");
    world.loseDisk("s1");
    world.start("s1");
    world.heal();
    add(cluster, "s1", 1);
    world.heal();
    add(cluster, "s1", 1);
    for (const server of world.names) expect(numbers(cluster, server, "n"), server).toEqual([7]);
    expect(world.disk("s2")).toBeDefined();
  });

  it.each([
    ["a number", [10]],
    ["a number in a text", [0xa2, 0x31, 0x30]],
  ])("begins at %s that was written, and at 0 after a delete", (_, bytes) => {
    const cluster = new Cluster(2);
    const ten = { tag: 1, bytes: Uint8Array.from(bytes) };
    cluster.world.request("s1", { ...additionOf("n", 0), value: ten, add: undefined });
    cluster.world.settle();
    add(cluster, "s1", 5);
    add(cluster, "s2", 5);
    expect(numbers(cluster, "s1", "n")).toEqual([20]);
    cluster.delete("s1", "n");
    add(cluster, "s2", 3);
    expect(numbers(cluster, "s1", "n")).toEqual([3]);
  });

  it("begins once at a number to which two servers add during a partition", () => {
    const cluster = new Cluster(2);
    const ten = { tag: 1, bytes: Uint8Array.of(10) };
    cluster.world.request("s1", { ...additionOf("n", 0), value: ten, add: undefined });
    cluster.world.settle();
    cluster.isolate("s1");
    add(cluster, "s1", 5);
    add(cluster, "s2", 7);
    cluster.world.heal();
    expect(numbers(cluster, "s1", "n")).toEqual([22]);
    add(cluster, "s2", 1);
    add(cluster, "s1", 1);
    expect(numbers(cluster, "s2", "n")).toEqual([24]);
  });

  it("is in conflict with a number that a client wrote without having seen it", () => {
    const cluster = new Cluster(2);
    add(cluster, "s1", 5);
    const ten = { tag: 1, bytes: Uint8Array.of(10) };
    const context = CausalContext.empty;
    cluster.world.request("s2", { ...additionOf("n", 0), value: ten, context, add: undefined });
    cluster.world.settle();
    add(cluster, "s2", 1);
    expect(new Set(numbers(cluster, "s1", "n"))).toEqual(new Set([6, 10]));
  });

  it("does not take a text for a number, nor count beyond what a number holds exactly", () => {
    const cluster = new Cluster(1);
    cluster.update("s1", "n", "text");
    expect(add(cluster, "s1", 1)).toMatchObject({ code: "bad-request", applied: "no" });
    cluster.delete("s1", "n");
    add(cluster, "s1", Number.MAX_SAFE_INTEGER);
    expect(add(cluster, "s1", 1)).toMatchObject({ code: "too-large", applied: "no" });
    expect(numbers(cluster, "s1", "n")).toEqual([Number.MAX_SAFE_INTEGER]);
  });

  it("adds nothing to a part that it could not hold exactly", () => {
    const cluster = new Cluster(2);
    add(cluster, "s1", Number.MAX_SAFE_INTEGER);
    add(cluster, "s2", -Number.MAX_SAFE_INTEGER);
    expect(add(cluster, "s1", 2)).toMatchObject({ code: "too-large", applied: "no" });
    expect(add(cluster, "s2", 2)).toMatchObject({ type: "writeReply" });
    expect(numbers(cluster, "s1", "n")).toEqual([2]);
  });

  it("stands beside a value that is no msgpack, though its tag says so", () => {
    const cluster = new Cluster(2);
    cluster.isolate("s1");
    add(cluster, "s1", 1);
    const value = { tag: 1, bytes: Uint8Array.of(0xc1) };
    cluster.world.request("s2", { ...additionOf("n", 0), value, add: undefined });
    cluster.world.heal();
    expect(cluster.read("s1", "n").versions).toHaveLength(2);
    expect(cluster.status("s2")).toMatchObject({ keys: 1, conflicts: 1 });
  });

  it("can be deleted while it is damaged", () => {
    const cluster = new Cluster(2);
    add(cluster, "s1", 1);
    add(cluster, "s2", 1);
    cluster.world.crash("s1");
    cluster.world.disk("s1").damage("n");
    cluster.world.start("s1");
    cluster.delete("s2", "n");
    cluster.world.heal();
    expect(cluster.status("s1")).toMatchObject({ keys: 0, conflicts: 0 });
  });
});
