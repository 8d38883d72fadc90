/**
 * SPEC.md R-16: a key whose siblings a rule merges takes any number of updates that have not seen
 * each other.
 */
import { CausalContext } from "@vclock/clock";
import { packValue, unpackValue, type Value, ValueTag, type WriteReply } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { additionOf, groupOf, numbers, readOf, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { picker } from "../../test/support/picker.js";
import type { Tuning } from "../config.js";
import type { MergeRule } from "../values/merge-rules.js";

const context = CausalContext.empty;

function clusterWith(rule: MergeRule, count: number, tuning: Partial<Tuning>): Cluster {
  const cluster = new Cluster(count, tuning);
  const { world } = cluster;
  for (const name of world.names) {
    world.crash(name);
    world.start(name, world.names, { mergeRules: { "": rule } });
  }
  world.heal();
  return cluster;
}

const packed = (value: unknown): Value => ({ tag: ValueTag.msgpack, bytes: packValue(value) });

/** Writes a value beside those that the key has. */
function add(cluster: Cluster, server: string, value: unknown, more: object = {}): WriteReply {
  const request = updateOf("k", "", { value: packed(value), context, ...more });
  const client = cluster.world.request(server, request);
  cluster.world.settle();
  return cluster.answered(client, "writeReply");
}

/** What is stored, as `vc read --versions` shows it. */
function siblings(cluster: Cluster, server = "s1"): { value: unknown; ttlMs: unknown }[] {
  const client = cluster.world.request(server, { ...readOf(["k"]), unmerged: true });
  const { versions } = cluster.answered(client, "readReply");
  return versions.map(({ value, ttlMs }) => ({ value: unpackValue(value.bytes), ttlMs }));
}

describe("siblings with more than 250,000 items, names and field values", () => {
  const fields = (start: string, value: unknown) =>
    Object.fromEntries(Array.from({ length: 130 }, (_, i) => [`${start}${i}`, value]));
  const long = Array.from({ length: 1_000 }, (_, i) => i);

  it("are folded by the next update", () => {
    const cluster = clusterWith("fields", 1, {});
    for (const value of [fields("a", long), { b: 1 }, fields("a", long)]) add(cluster, "s1", value);
    expect(siblings(cluster)).toHaveLength(3);
    add(cluster, "s1", { c: 1 });
    expect(siblings(cluster)).toHaveLength(2);
  });

  it("take no further sibling if their merged value is too large", () => {
    const cluster = clusterWith("fields", 1, { valueBytesMax: 400_000 });
    for (const start of ["a", "b"]) add(cluster, "s1", fields(start, long));
    const client = cluster.world.request("s1", updateOf("k", "", { value: packed({}), context }));
    cluster.world.settle();
    expect(cluster.answered(client, "errorReply")).toMatchObject({ code: "too-large" });
  });

  it("stay if the rule does not fit them", () => {
    const cluster = clusterWith("union", 1, {});
    for (const start of ["a", "b", "c"]) add(cluster, "s1", fields(start, long));
    expect(siblings(cluster)).toHaveLength(3);
  });
});

describe("one update too many", () => {
  it("puts the merged value in the place of the siblings, beside its own", () => {
    const cluster = clusterWith("largest", 2, { siblingsMax: 3 });
    for (const score of [4, 9, 2]) add(cluster, "s1", score);
    expect(add(cluster, "s1", 5).siblings).toBe(1);
    expect(siblings(cluster).map(({ value }) => value)).toEqual([5, 9]);
    expect(siblings(cluster, "s2")).toEqual(siblings(cluster));
    expect(cluster.status("s2")).toMatchObject({ keys: 1, conflicts: 0 });
  });

  it("returns a context without the values that its writer has not seen", () => {
    const cluster = clusterWith("largest", 1, { siblingsMax: 2 });
    for (const score of [9, 2]) add(cluster, "s1", score);
    const reply = add(cluster, "s1", 5);
    add(cluster, "s1", 4, { context: reply.context });
    expect(siblings(cluster).map(({ value }) => value)).toEqual([9, 4]);
  });

  it("merges only what it does not replace", () => {
    const cluster = clusterWith("largest", 2, { siblingsMax: 2 });
    cluster.isolate("s2");
    const { context: seen } = add(cluster, "s1", 9);
    add(cluster, "s1", 1);
    for (const score of [2, 3]) add(cluster, "s2", score);
    cluster.world.heal();
    add(cluster, "s1", 0, { context: seen });
    expect(siblings(cluster).map(({ value }) => value)).toEqual([0, 3]);
  });

  it.each([
    ["the last of them", [1_000, 5_000], 5_000],
    ["none, if one of them stays", [1_000, undefined], undefined],
  ])("leaves a value that expires with %s", (_, times, ttlMs) => {
    const cluster = clusterWith("largest", 1, { siblingsMax: 2 });
    for (const time of times) add(cluster, "s1", 9, { ttlMs: time });
    add(cluster, "s1", 1);
    expect(siblings(cluster)).toContainEqual({ value: 9, ttlMs });
  });

  it("is possible in a change of several keys", () => {
    const cluster = clusterWith("largest", 2, { siblingsMax: 2 });
    for (const score of [9, 2]) add(cluster, "s1", score);
    const { others } = groupOf({ a: "1", b: "2" }, context);
    expect(add(cluster, "s1", 5, { others })).toMatchObject({ others: [{ siblings: 1 }] });
    expect(numbers(cluster, "s2", "k")).toEqual([9]);
  });
});

describe("an update is rejected", () => {
  it.each<[string, MergeRule, readonly unknown[], object]>([
    ["if the rule does not fit the siblings", "union", [[1], 2], { code: "too-many-siblings" }],
    [
      "if they are too large together",
      "union",
      [["abcd"], ["efgh"]],
      { code: "too-large", message: "merged value too large: 11 bytes, at most 8 are allowed" },
    ],
  ])("%s", (_, rule, values, error) => {
    const cluster = clusterWith(rule, 1, { siblingsMax: 2, valueBytesMax: 8 });
    for (const value of values) add(cluster, "s1", value);
    const before = siblings(cluster);
    const reply = cluster.tryUpdate("s1", "k", "x", { context });
    expect(reply).toMatchObject({ ...error, applied: "no" });
    expect(siblings(cluster)).toEqual(before);
  });

  it("if one of the siblings is a counter, to which others may be adding", () => {
    const cluster = clusterWith("largest", 1, { siblingsMax: 2 });
    cluster.world.request("s1", additionOf("k", 1));
    cluster.world.settle();
    add(cluster, "s1", 9);
    const reply = cluster.tryUpdate("s1", "k", "x", { context });
    expect(reply).toMatchObject({ code: "too-many-siblings", applied: "no" });
  });
});

it("nothing is lost, whatever servers merge at the same time", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const pick = picker(seed);
    const cluster = clusterWith("union", 3, { siblingsMax: 2 + pick(3) });
    const { world } = cluster;
    const items = Array.from({ length: 40 }, (_, i) => i);
    for (const item of items) {
      if (pick(5) === 0) cluster.isolate(`s${1 + pick(3)}`);
      if (pick(5) === 0) world.connectAll();
      add(cluster, `s${1 + pick(3)}`, [item]);
    }
    world.heal();
    for (const name of world.names)
      expect(numbers(cluster, name, "k"), `${name}, seed ${seed}`).toEqual([items]);
  }
});
