/** What following a prefix costs, in records that are read, and that it skips nothing. */
import { CausalContext } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { updateOf, writerOf } from "../../../test/support/changes.js";
import { Cluster } from "../../../test/support/cluster.js";
import { changesRequest, Follower } from "../../../test/support/follower.js";
import { names, write } from "../../../test/support/fleet.js";
import { recordsRead } from "../../../test/support/reads.js";
import { isWithin } from "@vclock/protocol/internal";

const PAGE = { limit: 8 };
const WAIT = { waitMs: 5_000, timeoutMs: 9_000 };

describe("beside 2,000 other keys", () => {
  it("a first sync of 40 keys, and a reconnect, read a few records for each", () => {
    const cluster = new Cluster(1);
    const follower = new Follower(cluster, "p/");
    const catchUp = (): unknown => follower.catchUp("s1", PAGE);
    write(cluster, [...names("a", 1_000), ...names("p/", 40), ...names("z", 1_000)]);
    expect(recordsRead(cluster, catchUp)).toBeLessThan(5 * 40);
    expect(follower.copy.size).toBe(40);
    write(cluster, [...names("a", 1_000), "p/new", ...names("z", 1_000)]);
    cluster.delete("s1", "p/0");
    expect(recordsRead(cluster, catchUp)).toBeLessThan(5 * 40);
    expect([follower.copy.has("p/0"), follower.copy.has("p/new")]).toEqual([false, true]);
  });

  it("a first sync of 5 keys reads few records, even if its pages may be large", () => {
    const cluster = new Cluster(1);
    const follower = new Follower(cluster, "p/");
    write(cluster, [...names("a", 1_000), ...names("p/", 5), ...names("z", 1_000)]);
    expect(recordsRead(cluster, () => follower.catchUp("s1"))).toBeLessThan(40);
    expect(follower.copy.size).toBe(5);
  });

  it("the first sync of a device with three prefixes reads a few records for each key", () => {
    const cluster = new Cluster(1);
    const follower = new Follower(cluster, "p/", { writer: "phone", prefixes: ["q/", "r/"] });
    const own = [...names("r/", 5), ...names("p/", 30), ...names("q/", 5)];
    write(cluster, [...names("a", 1_000), ...own, ...names("z", 1_000)]);
    expect(recordsRead(cluster, () => follower.catchUp("s1", PAGE))).toBeLessThan(6 * 40);
    expect([...follower.copy.keys()]).toEqual(own);
  });

  it("a reconnect to a large prefix reads a few records for each change", () => {
    const cluster = new Cluster(1);
    const follower = new Follower(cluster, "p/");
    write(cluster, [...names("a", 2_000), ...names("p/", 1_000)]);
    follower.catchUp("s1");
    write(cluster, [...names("a", 39), "p/new"]);
    expect(recordsRead(cluster, () => follower.catchUp("s1", PAGE))).toBeLessThan(5 * 40);
    expect(follower.copy.size).toBe(1_001);
  });
});

it("remembered deletes are read once, for all prefixes", () => {
  const cluster = new Cluster(3);
  cluster.isolate("s3");
  write(cluster, [...names("a", 500), "p", "q", "q-gone"]);
  for (const key of ["q-gone", ...names("a", 500)]) cluster.askDelete("s1", key);
  cluster.world.settle();
  expect(cluster.status("s1").rememberedDeletes).toBe(501);
  new Follower(cluster, "p").catchUp("s1", PAGE);
  const follower = new Follower(cluster, "q");
  follower.copy.set("q-gone", ["v"]);
  expect(recordsRead(cluster, () => follower.catchUp("s1", PAGE))).toBeLessThan(50);
  expect([...follower.copy.keys()]).toEqual(["q"]);
});

it("an update visits only the watches of its key, and reads no more for the others", () => {
  const cluster = new Cluster(1, { waitingRequestsMax: 40_000 });
  const { world } = cluster;
  const watch = (prefix: string): number => new Follower(cluster, prefix).ask("s1", WAIT);
  const update = (key: string): number => recordsRead(cluster, () => write(cluster, [key]));
  watch("user/0/");
  const besideOne = update("other/1");
  const others = names("user/", 500).map((name) => watch(`${name}/`));
  world.settle();
  expect(update("other/2")).toBe(besideOne);
  const woken = ["u", "user/7", "user/7/", "user/7/a"].map(watch);
  world.settle();
  expect(update("user/7/a")).toBeLessThan(besideOne + 20);
  const answered = [...others, ...woken].filter((client) => world.answer(client) !== undefined);
  expect(answered).toEqual([others[7], ...woken]);
});

it("an update is read once, and all that wait for it get the same objects", () => {
  const cluster = new Cluster(1);
  const clients = names("phone", 50).map((writer) =>
    new Follower(cluster, "p/", { writer, prefixes: [] }).ask("s1", { ...WAIT, bytesMax: 2_048 }),
  );
  cluster.world.settle();
  expect(recordsRead(cluster, () => write(cluster, ["p/a"]))).toBeLessThan(10);
  const replies = clients.map((client) => cluster.answered(client, "changesReply"));
  expect(replies[0]?.changes).toMatchObject([{ key: "p/a" }]);
  expect(new Set(replies.flatMap(({ changes }) => changes)).size).toBe(1);
  expect(new Set(replies.map(({ next }) => next)).size).toBe(1);
});

it("a device gets long pages, one step answers only one of those, and a write goes first", () => {
  const cluster = new Cluster(1);
  const { world } = cluster;
  write(cluster, names("p/", 4_100));
  new Follower(cluster, "p/", { writer: "first", prefixes: [] }).catchUp("s1");
  const clients = Array.from({ length: 10 }, (_, at) => 100_000 + at);
  const inputs = clients.map((client) => {
    const device = { writer: `phone${client}`, prefixes: [] };
    const request = changesRequest({ prefix: "p/", limit: 5_000, device });
    return { type: "request", client, request } as const;
  });
  const answered = (): number => clients.filter((client) => world.answer(client)).length;
  world.step("s1", inputs);
  expect(answered()).toBe(1);
  expect(cluster.answered(100_000, "changesReply").changes).toHaveLength(4_000);
  const writer = cluster.askUpdate("s1", "other", "v");
  world.commit("s1");
  expect([world.answer(writer)?.type, answered()]).toEqual(["writeReply", 1]);
  for (let step = 1; step < 10; step++) world.pass(1);
  expect(answered()).toBe(10);
});

it("skips nothing, whether the changes are still in memory or not", () => {
  const cluster = new Cluster(1);
  new Follower(cluster, "quiet/").ask("s1", WAIT);
  const followers = Array.from({ length: 30 }, (_, round) => {
    const follower = new Follower(cluster, "p/");
    follower.since = cluster.status("s1").clock;
    write(cluster, names(`p/${round}/`, 100));
    return follower;
  });
  for (const follower of followers) follower.catchUp("s1");
  expect(followers.map(({ copy }) => copy.size)).toEqual(
    followers.map((_, at) => 3_000 - 100 * at),
  );
});

it.each(["p/a", "q/a"])("a device that waits is woken by %s, and by no other key", (key) => {
  const cluster = new Cluster(1);
  const client = new Follower(cluster, "p/", { writer: "phone", prefixes: ["q/"] }).ask("s1", WAIT);
  write(cluster, ["other"]);
  expect(cluster.world.answer(client)).toBeUndefined();
  write(cluster, [key]);
  expect(cluster.world.answer(client)).toMatchObject({ changes: [{ key }], receipts: [] });
});

describe("beside the receipts of 200 devices", () => {
  const LAST = "\u{10FFFF}".repeat(3);

  /** The first device has two receipts. */
  function withReceipts(): Cluster {
    const cluster = new Cluster(2);
    cluster.world.capabilities = ["full", "receipts"];
    cluster.isolate("s1");
    cluster.world.heal(3);
    const writers = [...names("d", 200).map((id) => ({ id, number: 1 })), { id: "d0", number: 2 }];
    for (const each of writers) {
      const writer = writerOf({ ...each, isRepeat: false, handled: CausalContext.empty });
      cluster.world.request("s1", { ...updateOf("k", "v"), context: undefined, writer });
    }
    write(cluster, [LAST]);
    return cluster;
  }

  it("a listing reads only the first of them, and a watch shows none", () => {
    const cluster = withReceipts();
    expect(recordsRead(cluster, () => cluster.keys("s1"))).toBeLessThan(5);
    expect(cluster.keys("s1").keys.map(({ key }) => key)).toEqual(["k", LAST]);
    const follower = new Follower(cluster);
    follower.catchUp("s1");
    expect([...follower.copy.keys()]).toEqual(["k", LAST]);
  });

  it("a device that follows all keys gets only its own", () => {
    const replies = new Follower(withReceipts(), "", { writer: "d0", prefixes: [] }).catchUp("s2");
    expect(replies).toMatchObject([
      { changes: [{}, {}], receipts: [{ number: 1 }, { number: 2 }] },
    ]);
  });

  it("the counts leave them out, even after a restart and at a new server", () => {
    const cluster = withReceipts();
    const { world } = cluster;
    for (const fault of [() => {}, () => world.crash("s1"), () => world.loseDisk("s2")]) {
      fault();
      world.heal();
      for (const name of world.names)
        expect(cluster.status(name)).toMatchObject({ keys: 2, conflicts: 0 });
    }
  });
});

it.each(Array.from({ length: 10 }, (_, seed) => seed + 1))(
  "keys that change in the middle of a build are not skipped (seed %i)",
  (seed) => {
    let state = Math.imul(seed, 2_654_435_761) >>> 0;
    const random = (n: number): number => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return Math.floor((state / 2 ** 32) * n);
    };
    const cluster = new Cluster(3, { pullEntriesMax: 1 + random(3) });
    if (seed % 2 === 0) cluster.isolate("s3");
    const keys = [...names("a", 30), ...names("p", 6), ...names("q", 3)];
    const followed = [["p"], ["p"], ["q"], ["p1"], ["q", "p1"], ["p", "p1", "a2"]];
    const followers = followed.map(([first, ...prefixes]) => ({
      all: [first as string, ...prefixes],
      at: new Follower(cluster, first, prefixes.length > 0 ? { writer: "w", prefixes } : undefined),
    }));
    write(cluster, keys);
    for (let step = 0; step < 80; step++) {
      const [server, key] = [`s${1 + random(2)}`, keys[random(keys.length)] as string];
      if (random(3) === 0) cluster.askDelete(server, key);
      else cluster.askUpdate(server, key, `v${step}`);
      const { all, at } = followers[random(followers.length)] as (typeof followers)[number];
      cluster.world.settle();
      const client = at.ask(server);
      cluster.world.settle();
      const reply = at.take(cluster.world.answer(client));
      if (step > 70) at.catchUp(server);
      else if (reply?.next.equals(reply.clock) !== true) continue;
      const present = keys.filter(
        (each) => isWithin(all, each) && cluster.values(server, each).length > 0,
      );
      expect(at.copy).toEqual(new Map(present.map((each) => [each, cluster.values(server, each)])));
    }
  },
);
