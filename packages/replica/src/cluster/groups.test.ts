/** SPEC.md R-14: several keys change together. */
import type { ReadReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { groupOf, readAll, readOf, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { StoreReadError } from "../errors.js";
import { decodeText, valueOf } from "../../test/support/values.js";
import type { Flight } from "../../test/support/world.js";

function textsOf(cluster: Cluster, server: string, keys: string[]): string[] {
  const { versions, others = [] } = readAll(cluster, server, keys);
  return [versions, ...others.map((other) => other.versions)].map((each) =>
    each.map(({ value }) => decodeText(value)).join("|"),
  );
}

describe("several changes in one request", () => {
  it("get dots one after the other, are answered each, and supersede what their contexts cover", () => {
    const cluster = new Cluster(3);
    cluster.update("s1", "b", "old");
    const client = cluster.world.request(
      "s1",
      groupOf({ a: "1", b: undefined, c: "3", d: undefined }),
    );
    cluster.world.settle();
    const reply = cluster.answered(client, "writeReply");
    const node = cluster.world.node("s1");
    expect(reply.dot).toEqual({ node, counter: 2 });
    expect(reply.others?.map(({ dot, siblings }) => [dot?.counter, siblings])).toEqual([
      [3, 0],
      [4, 1],
      [undefined, 0],
    ]);
    for (const server of cluster.world.names)
      expect(textsOf(cluster, server, ["a", "b", "c"]), server).toEqual(["1", "", "3"]);
  });

  it("arrive together, however small the messages are and however late others come (P-12)", () => {
    const cluster = new Cluster(3, { operationsPerMessageMax: 2 });
    const { world } = cluster;
    // A change that the group depends on reaches s3 last.
    cluster.isolate("s3");
    cluster.update("s2", "first", "x");
    world.connect("s1", "s3");
    world.request("s1", updateOf("alone", "0"));
    world.request("s1", groupOf({ a: "1", b: "1", c: "1", d: "1" }));
    const seen = new Set<string>();
    for (let step = 0; step < 400; step++) {
      const flight = world.flights.shift();
      if (flight !== undefined) world.deliver(flight);
      for (const name of world.names) if (world.hasBatch(name)) world.commit(name);
      for (const name of world.names) seen.add(textsOf(cluster, name, ["a", "b", "c", "d"]).join());
      if (step % 20 === 19) world.pass(world.tuning.heartbeatMs);
    }
    expect([...seen].sort()).toEqual([",,,", "1,1,1,1"]);
  });

  it("are all refused if one of them is not possible", () => {
    const cluster = new Cluster(1, { valueBytesMax: 4 });
    const refused = (request: Parameters<Cluster["world"]["request"]>[1]): unknown => {
      const client = cluster.world.request("s1", request);
      cluster.world.settle();
      return cluster.world.answer(client);
    };
    expect(refused(groupOf({ a: "1", b: "far too long" }))).toMatchObject({
      code: "too-large",
      applied: "no",
      message: expect.stringContaining("b: "),
    });
    const twice = { key: "a", value: valueOf("2"), context: undefined, ttlMs: undefined };
    expect(refused(updateOf("a", "1", { others: [twice] }))).toMatchObject({ code: "bad-request" });
    expect(textsOf(cluster, "s1", ["a", "b"])).toEqual(["", ""]);
  });

  it("are not held in part by a queue that is too small for all", () => {
    const cluster = new Cluster(3, { waitingOperationsMax: 2 });
    const { world } = cluster;
    const deliver = (isMeant: (flight: Flight) => boolean): void => {
      const meant = world.flights.filter(isMeant);
      world.flights = world.flights.filter((flight) => !isMeant(flight));
      for (const flight of meant) world.deliver(flight);
      for (const name of world.names) world.commit(name);
    };
    cluster.askUpdate("s2", "first", "x");
    world.commit("s2");
    deliver(({ to }) => to === "s1");
    world.request("s1", groupOf({ a: "1", b: "1", c: "1" }));
    world.commit("s1");
    deliver(({ from, to }) => from === "s1" && to === "s3");
    deliver(({ from, to }) => from === "s2" && to === "s3");
    expect(textsOf(cluster, "s3", ["first", "a", "b", "c"])).toEqual(["x", "", "", ""]);
    world.heal();
    expect(textsOf(cluster, "s3", ["a", "b", "c"])).toEqual(["1", "1", "1"]);
  });

  it("may begin with a delete, and tell what is left of each key", () => {
    const cluster = new Cluster(1);
    cluster.update("s1", "a", "old");
    const { value: _, ...group } = groupOf({ a: "ignored", b: "2" });
    const request = { ...group, type: "delete", returnVersions: true } as const;
    const client = cluster.world.request("s1", request);
    cluster.world.settle();
    const reply = cluster.answered(client, "writeReply");
    expect(reply).toMatchObject({ siblings: 0, versions: [] });
    expect(reply.others?.[0]?.versions?.map(({ value }) => decodeText(value))).toEqual(["2"]);
    expect(textsOf(cluster, "s1", ["a", "b"])).toEqual(["", "2"]);
  });

  it("do not tell of an update that is not on disk yet if there was nothing to delete", () => {
    const cluster = new Cluster(1);
    cluster.askUpdate("s1", "other", "x");
    const { value: _, ...group } = groupOf({ a: "ignored", b: undefined });
    const client = cluster.world.request("s1", { ...group, type: "delete" });
    const reply = cluster.answered(client, "writeReply");
    const dot = { node: cluster.world.node("s1"), counter: 1 };
    expect([reply, ...(reply.others ?? [])].map(({ context }) => context.covers(dot))).toEqual([
      false,
      false,
    ]);
  });

  it("do not happen in part if the store can be read only once", () => {
    const cluster = new Cluster(1, { recentBytesMax: 0 });
    const disk = cluster.world.disk("s1");
    let reads = 0;
    const get = disk.get.bind(disk);
    disk.get = (key) => {
      if (String.fromCharCode(...key) === "cb" && ++reads > 1) throw new StoreReadError("no luck");
      return get(key);
    };
    cluster.world.request("s1", groupOf({ a: "1", b: "1" }));
    cluster.world.settle();
    disk.get = get;
    expect(textsOf(cluster, "s1", ["a", "b"])).toEqual(["1", "1"]);
  });
});

it("a page has the keys with a prefix, and their values from one cut", () => {
  const cluster = new Cluster(1);
  cluster.world.request("s1", groupOf({ "a/1": "1", "a/2": "2", "a/3": "3", b: "4" }));
  cluster.world.settle();
  const pageAfter = (after: string | undefined): ReadReply => {
    const { others: _, ...read } = readOf(["a/"]);
    // While a batch is out, the page waits.
    cluster.askUpdate("s1", "a/2", "new");
    const client = cluster.world.request("s1", { ...read, page: { after, limit: 2 } });
    cluster.world.settle();
    return cluster.answered(client, "readReply");
  };
  const keysOf = ({ others = [], after }: ReadReply): unknown => {
    return [others.map(({ key, versions }) => [key, decodeText(versions[0]!.value)]), after];
  };
  expect(keysOf(pageAfter(undefined))).toEqual([
    [
      ["a/1", "1"],
      ["a/2", "new"],
    ],
    "a/2",
  ]);
  expect(keysOf(pageAfter("a/2"))).toEqual([[["a/3", "3"]], undefined]);
});
