/** Prefix indexes where they meet faults, limits and time (SPEC.md R-25). */
import { CausalContext, VersionVector } from "@vclock/clock";
import { digestOf, erasureNotice } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import { additionOf, updateOf } from "../../../test/support/changes.js";
import { Cluster } from "../../../test/support/cluster.js";
import {
  deviceOf,
  indexesAt,
  names,
  remove,
  restart,
  synced,
  write,
} from "../../../test/support/fleet.js";
import { changesRequest, Follower } from "../../../test/support/follower.js";
import { inspectCut } from "../../inspect.js";
import { DERIVED_FROM, Table, tableRange, textKey } from "../layout/keyspace.js";
import { encodeCut } from "../layout/records.js";
import { DAY_MS } from "./limits.js";

/** No prefix is small, and a build takes many steps. */
const TIGHT = { pullEntriesMax: 8, applyKeysMax: 4 };
const DERIVED = { from: DERIVED_FROM, to: Uint8Array.of(0xff) };
const WAIT = { waitMs: 5_000, timeoutMs: 9_000 };

function followed(servers = 1, tuning = {}) {
  const cluster = new Cluster(servers, { ...TIGHT, ...tuning });
  write(cluster, [...names("p/", 20), ...names("q/", 20)]);
  return { cluster, world: cluster.world, device: synced(cluster, "p/") };
}

function prefixesAt(cluster: Cluster, server = "s1"): string[] {
  return indexesAt(cluster, server).map(({ head }) => head.prefix);
}

function derivedText({ world }: Cluster, server = "s1"): string {
  return Buffer.concat([...world.disk(server).range(DERIVED)].flat()).toString("latin1");
}

function passDays({ world }: Cluster, days: number): void {
  world.pass(days * DAY_MS);
  world.heal(3);
}

it("each page's digest is that of its versions, with siblings, counters, TTLs and nested prefixes", () => {
  const { cluster, world } = followed(2);
  cluster.isolate("s2");
  for (const server of ["s1", "s2"]) {
    cluster.update(server, "p/3", server);
    cluster.update(server, "p/4", server);
    world.request(server, additionOf("p/count", 1));
  }
  world.heal(5);
  cluster.update("s2", "p/4", "resolved");
  world.request("s1", updateOf("p/lease", "v", { ttlMs: 600_000 }));
  remove(cluster, ["p/5"]);
  const listed = deviceOf(cluster, "p/", "q/")
    .catchUp("s1")
    .flatMap(({ changes }) => changes);
  const keys = [...new Map(listed.map((each) => [each.key, each])).values()];
  const pages = deviceOf(cluster, "p/1", "q/", "p/").catchUp("s1", { wantsDigest: true, limit: 2 });
  expect(pages.length).toBeGreaterThan(4);
  expect(pages.map(({ digest }) => digest)).toEqual(
    pages.map(({ next }, at) => digestOf(keys, pages[at - 1]?.next, next)),
  );
});

describe("while others write, a device that has caught up", () => {
  function returned() {
    const { cluster, world, device } = followed();
    const context = CausalContext.empty;
    for (const key of ["p/1", "p/2"]) cluster.update("s1", key, "sibling", { context });
    const listed = deviceOf(cluster, "p/")
      .catchUp("s1")
      .flatMap(({ changes }) => changes);
    const keys = [...new Map(listed.map((each) => [each.key, each])).values()];
    device.catchUp("s1");
    const { since: clock } = device;
    cluster.askUpdate("s1", "p/0", "refused");
    world.refuse("s1");
    world.heal();
    const [first] = cluster.read("s1", "p/1").versions;
    cluster.delete("s1", "p/1", { context: context.add(first!.dot) });
    cluster.update("s1", "p/3", "sibling", { context });
    for (let round = 0; round < 2; round++) write(cluster, ["p/2", "p/4", "p/new"]);
    remove(cluster, ["p/5"]);
    device.since = VersionVector.empty;
    return { cluster, device, keys, clock };
  }

  it("gets the digests of the cut that it has", () => {
    const { device, keys, clock } = returned();
    const pages = device.catchUp("s1", { wantsDigest: true, limit: 2 });
    expect(pages.length).toBeGreaterThan(2);
    expect(pages).toMatchObject(
      pages.map(({ next }, at) => ({ clock, digest: digestOf(keys, pages[at - 1]?.next, next) })),
    );
  });

  it("gets those of the present cut for a newer session, another prefix, or as another user", () => {
    const { cluster } = returned();
    const { clock } = cluster.status("s1");
    const device = { writer: "phone", prefixes: [] };
    for (const [more, user] of [[{ session: clock }], [{ prefix: "" }], [{}, "app:eve"]] as const) {
      const request = changesRequest({ prefix: "p/", device, wantsDigest: true, ...more });
      const client = cluster.world.request("s1", request, user);
      cluster.world.settle();
      expect(cluster.answered(client, "changesReply").clock).toEqual(clock);
    }
  });
});

it("a first listing gets only the deletes that come after its first page", () => {
  const { cluster, world } = followed();
  remove(cluster, ["p/19"]);
  const device = deviceOf(cluster, "p/");
  const begun = device.take(world.answer(device.ask("s1")))?.clock;
  remove(cluster, ["p/0"]);
  const pages = device.catchUp("s1", { begun });
  const deleted = pages.flatMap(({ changes }) =>
    changes.filter((each) => each.versions.length === 0),
  );
  expect(deleted).toEqual([{ key: "p/0", versions: [] }]);
  expect(pages.at(-1)?.floor).toEqual(begun);
});

it("a backend gets no gap from a restart, or from the deletes of other collections", () => {
  const cluster = new Cluster(1, { rememberedDeletesMax: 1 });
  const more = { pattern: "users/*/items/" };
  const notes = names("users/ann/notes/{1}/", 200);
  write(cluster, ["users/ann/items/{1}", ...notes]);
  const backend = new Follower(cluster, "users/");
  backend.catchUp("s1", more);
  expect(backend.copy.size).toBe(1);
  remove(cluster, ["users/ann/items/{1}", ...notes]);
  restart(cluster);
  backend.catchUp("s1", more);
  expect([backend.hasGap, backend.copy.size]).toEqual([false, 0]);
});

it.each([
  ["the beginning", [false, false]],
  ["now", [true, false]],
])("a job that polls from %s gets these gaps from two restarts: %j", (start, expected) => {
  const cluster = new Cluster(1);
  write(cluster, names("p/", 2));
  const job = new Follower(cluster, "p/");
  if (start === "now") job.since = cluster.status("s1").clock;
  job.catchUp("s1");
  const gaps = names("p/", 2).map((key) => {
    remove(cluster, [key]);
    restart(cluster);
    const { since } = job;
    return job.catchUp("s1").some(({ floor }) => !since.dominates(floor));
  });
  expect(gaps).toEqual(expected);
});

it("a backend that starts to name its pattern gets the deletes that were kept before", () => {
  const cluster = new Cluster(1);
  write(cluster, ["users/ann/items/{1}"]);
  const backend = new Follower(cluster, "users/");
  backend.catchUp("s1", WAIT);
  remove(cluster, ["users/ann/items/{1}"]);
  restart(cluster);
  backend.catchUp("s1", { pattern: "users/*/items/" });
  expect([backend.hasGap, backend.copy.size]).toEqual([false, 0]);
});

it("devices that are woken together do not share a floor", () => {
  const { cluster, world, device } = followed(1, { rememberedDeletesMax: 0 });
  write(cluster, ["r/0"]);
  const withGap = synced(cluster, "p/", "r/");
  remove(cluster, ["r/0"]);
  restart(cluster);
  const clients = [device, withGap, device].map((each) =>
    each.ask("s1", { ...WAIT, unmerged: false }),
  );
  world.pass(1);
  write(cluster, ["p/0"]);
  const replies = clients.map((client) => cluster.answered(client, "changesReply"));
  expect(replies.map(({ floor }) => floor.size)).toEqual([0, 1, 0]);
});

describe("a build", () => {
  it("goes on after a crash, beside writes on both sides of its cursor", () => {
    const { cluster, world } = followed();
    deviceOf(cluster, "q/").ask("s1");
    world.commit("s1");
    expect(indexesAt(cluster)[1]?.head).toMatchObject({ stage: "building", cursor: "q/11" });
    for (const key of ["q/0", "q/9"]) cluster.askUpdate("s1", key, "new");
    for (const key of ["q/1", "q/8"]) cluster.askDelete("s1", key);
    world.commit("s1");
    world.commit("s1");
    restart(cluster);
    expect(indexesAt(cluster)[1]?.head).toMatchObject({ stage: "complete", versions: 18 });
    expect(synced(cluster, "q/").copy.size).toBe(18);
  });

  it("finds the version of a damaged key", () => {
    const { cluster, world } = followed();
    const puts = [[textKey(Table.containers, "q/3"), Uint8Array.of(0xc1)] as const];
    restart(cluster, () => world.disk("s1").commit({ puts, deletes: [] }));
    deviceOf(cluster, "q/").ask("s1");
    world.settle();
    expect(indexesAt(cluster)[1]?.head).toMatchObject({ stage: "complete", versions: 20 });
  });

  it("that takes long does not let a device time out", () => {
    const { cluster, world } = followed();
    const client = deviceOf(cluster, "q/").ask("s1");
    world.commit("s1");
    expect(world.answer(client)).toBeUndefined();
    world.nowMs += 600;
    world.commit("s1");
    expect(cluster.answered(client, "changesReply").next).not.toEqual(VersionVector.empty);
  });

  it("that a full disk refuses is not needed for a pull, and is tried again later", () => {
    const { cluster, world } = followed();
    const client = deviceOf(cluster, "q/").ask("s1");
    world.refuse("s1");
    expect(world.answer(client)?.type).toBe("changesReply");
    expect(synced(cluster, "q/").copy.size).toBe(20);
    expect(prefixesAt(cluster)).toEqual(["p/"]);
    world.pass(1_000);
    passDays(cluster, 1);
    synced(cluster, "q/");
    expect(prefixesAt(cluster)).toEqual(["p/", "q/"]);
  });
});

describe("an index is built again", () => {
  it.each([0, 5_000])("after a clean-up, %i ms after the disk was full", (laterMs) => {
    const { cluster, world, device } = followed();
    write(cluster, names("p/", 100));
    synced(cluster, "q/");
    cluster.askUpdate("s1", "r", "refused");
    world.refuse("s1");
    world.pass(laterMs);
    remove(cluster, names("p/", 90));
    world.heal(3);
    expect(prefixesAt(cluster)).toEqual(["q/"]);
    restart(cluster);
    device.catchUp("s1");
    expect(device.hasGap).toBe(true);
    expect(indexesAt(cluster)[0]?.head).toMatchObject({ prefix: "p/", versions: 10 });
  });

  it("after an earlier release has written", () => {
    const { cluster, world, device } = followed();
    const disk = world.disk("s1");
    const stale = [...disk.range(DERIVED)];
    write(cluster, ["p/new"]);
    remove(cluster, ["p/0"]);
    restart(cluster, () => {
      const cut = encodeCut({ ...inspectCut(disk)!, firstIndex: undefined });
      disk.commit({ puts: [...stale, [textKey(Table.meta, "cut"), cut]], deletes: [] });
    });
    expect(derivedText(cluster)).toBe("");
    device.catchUp("s1");
    expect([device.copy.has("p/new"), device.hasGap]).toEqual([true, true]);
  });

  const tables = ["prefixHeads", "prefixVersions", "prefixDeletes"] as const;
  it.each(tables.flatMap((table) => [[table, 0] as const, [table, 1] as const]))(
    "after damage in %s, and %i writes",
    (table, writes) => {
      const { cluster, world, device } = followed();
      remove(cluster, ["p/0"]);
      write(cluster, ["p/new"]);
      const disk = world.disk("s1");
      const puts = [...disk.range(tableRange(Table[table]))].map(
        ([key]) => [key, Uint8Array.of(0xc1)] as const,
      );
      restart(cluster, () => disk.commit({ puts, deletes: [] }));
      write(cluster, names("p/more", writes));
      device.catchUp("s1");
      expect([device.copy.has("p/new"), device.hasGap]).toEqual([true, true]);
      expect(indexesAt(cluster)).toMatchObject([{ head: { id: 1, versions: 20 + writes } }]);
    },
  );

  it("after a transfer that has skipped deletes", () => {
    const { cluster, world, device } = followed(2, { rememberedDeletesMax: 1 });
    cluster.isolate("s1");
    for (const key of names("p/", 3)) cluster.delete("s2", key);
    world.heal();
    device.catchUp("s1");
    expect(device.hasGap).toBe(true);
    expect(indexesAt(cluster)).toMatchObject([{ head: { id: 1, versions: 17 } }]);
  });
});

it("after a full disk, many indexes outlast updates, and go all at once for a clean-up", () => {
  const { cluster, world } = followed();
  const homes = names("users/", 40).map((user) => `${user}/`);
  synced(cluster, "p/", ...homes);
  cluster.askUpdate("s1", "r", "refused");
  world.refuse("s1");
  world.pass(5_000);
  world.settle();
  write(cluster, homes);
  expect(prefixesAt(cluster)).toHaveLength(41);
  remove(cluster, homes);
  expect(prefixesAt(cluster)).toEqual([]);
});

describe("limits", () => {
  it("deletes go after 30 days, and an unused index after 90", () => {
    const { cluster, device } = followed();
    synced(cluster, "q/");
    remove(cluster, ["p/0"]);
    passDays(cluster, 20);
    remove(cluster, ["p/1"]);
    passDays(cluster, 11);
    expect(indexesAt(cluster)[0]?.deletes).toMatchObject([{ key: "p/1" }]);
    restart(cluster);
    device.catchUp("s1");
    expect(device.hasGap).toBe(true);
    passDays(cluster, 60);
    expect(prefixesAt(cluster)).toEqual(["p/"]);
    passDays(cluster, 31);
    expect(derivedText(cluster)).toBe("");
  });

  it("an index keeps deletes for a quarter of its versions", () => {
    const { cluster } = followed(1, { rememberedDeletesMax: 1 });
    for (const key of names("p/", 8)) cluster.delete("s1", key);
    expect(indexesAt(cluster)[0]?.deletes.map(({ key }) => key)).toEqual(["p/5", "p/6", "p/7"]);
  });

  it.each([
    ["watch", "backend", WAIT],
    ["watch", "device", WAIT],
    ["poll", "backend", {}],
    ["poll", "device", {}],
  ])("a %s keeps its many deletes beside a device, if the %s comes first", (_, first, more) => {
    const cluster = new Cluster(1, { rememberedDeletesMax: 1 });
    write(cluster, names("p/", 40));
    const backend = new Follower(cluster, "p/");
    const starts = [() => backend.catchUp("s1", more), () => synced(cluster, "p/")];
    for (const start of first === "backend" ? starts : starts.toReversed()) start();
    restart(cluster);
    remove(cluster, names("p/", 30));
    restart(cluster);
    backend.catchUp("s1");
    expect([backend.hasGap, backend.copy.size]).toEqual([false, 10]);
  });

  it("exports neither push out the index of a watch, nor take its room", () => {
    const cluster = new Cluster(1);
    const follow = (prefix: string, more = {}): void => {
      cluster.world.request("s1", changesRequest({ prefix, ...more }), "app:ann");
      cluster.world.settle();
    };
    follow("a/b/c/");
    follow("a/b/c/", WAIT);
    for (const prefix of ["a", "a/b", ...names("jobs/", 70)]) follow(`${prefix}/`);
    follow("orders/", WAIT);
    const watched = indexesAt(cluster).filter(({ head }) => head.isWatched);
    expect(watched.map(({ head }) => head.prefix)).toEqual(["a/b/c/", "orders/"]);
    expect(prefixesAt(cluster)).toHaveLength(64 + 2);
  });

  const DEVICE = { device: { writer: "phone", prefixes: [] } };
  it.each([
    ["device", "toSorted", DEVICE],
    ["device", "toReversed", DEVICE],
    ["watch", "toSorted", WAIT],
    ["watch", "toReversed", WAIT],
  ] as const)("exports that need the versions leave a %s its index (%s)", (_, order, more) => {
    const { cluster, world } = followed();
    write(cluster, names("a/b/c/", 10));
    for (const prefix of ["a/", "a/b/", "a/b/c/"][order]()) {
      const request = changesRequest({ prefix, ...(prefix === "a/b/c/" && more) });
      world.request("s1", request, "app:ann");
      world.settle();
      restart(cluster);
    }
    expect(indexesAt(cluster).map(({ head }) => head.versions)).toEqual([10, 10, 10, 20]);
  });

  it("a user's watches take neither the index of their device, nor that of a pattern", () => {
    const cluster = new Cluster(1);
    const follow = (user: string, more: object): void => {
      cluster.world.request("s1", changesRequest(more), user);
      cluster.world.settle();
    };
    for (const prefix of ["", "ann/"]) follow("app:ann", { prefix, ...WAIT });
    follow("app:ann", { prefix: "ann/todos/", device: { writer: "phone", prefixes: [] } });
    for (const prefix of names("jobs/", 70)) follow("backend", { prefix: `${prefix}/`, ...WAIT });
    follow("backend", { prefix: "spaces/", pattern: "spaces/*/items/" });
    expect(prefixesAt(cluster)).toHaveLength(3 + 64 + 1);
  });

  it.each(["toSorted", "toReversed"] as const)(
    "a key is in eight indexes at most (%s)",
    (order) => {
      const cluster = new Cluster(1, TIGHT);
      write(cluster, ["a".repeat(20)]);
      const nested = Array.from({ length: 12 }, (_, length) => "a".repeat(length));
      for (const prefix of nested[order]()) expect(synced(cluster, prefix).copy.size).toBe(1);
      expect(prefixesAt(cluster)).toEqual(nested.slice(0, 8));
    },
  );

  it("an end user gets 1,024 indexes, and unused ones make room", () => {
    const cluster = new Cluster(1);
    const follow = (user: string, prefixes: string[]): void => {
      const device = { writer: user, prefixes };
      cluster.world.request("s1", changesRequest({ prefix: `${user}/`, device }), user);
      cluster.world.settle();
    };
    for (const round of names("", 5))
      follow(
        "app:ann",
        names(`${round}/`, 250).map((each) => `${each}/`),
      );
    follow("app:bob", []);
    expect(prefixesAt(cluster)).toHaveLength(1_025);
    passDays(cluster, 3);
    expect(prefixesAt(cluster)).toHaveLength(Math.floor(0.9 * 1_024) + 1);
    expect(prefixesAt(cluster)).toContain("app:bob/");
  });

  it("an end user can neither multiply the kept deletes, nor push out the index of others", () => {
    const cluster = new Cluster(1);
    const prefix = "public/catalogue/";
    synced(cluster, prefix);
    for (let length = prefix.length - 1; length >= 0; length--) {
      const request = changesRequest({
        prefix: prefix.slice(0, length),
        pattern: `p/*/${length}/`,
      });
      cluster.world.request("s1", request, "app:eve");
      cluster.world.settle();
    }
    expect(prefixesAt(cluster)).toEqual(["", "p", prefix]);
  });

  it("an end user pins 16 cuts", () => {
    const { cluster, world } = followed();
    const { clock } = cluster.status("s1");
    const askAll = (more: object) =>
      names("phone", 20).map((writer) => {
        const request = changesRequest({ prefix: "p/", device: { writer, prefixes: [] }, ...more });
        return cluster.answered(world.request("s1", request, "app:eve"), "changesReply");
      });
    askAll({ since: clock });
    write(cluster, ["p/0"]);
    expect(askAll({ wantsDigest: true }).filter((each) => each.clock.equals(clock))).toHaveLength(
      16,
    );
  });

  it("presence and receipts get none", () => {
    const cluster = new Cluster(1);
    synced(cluster, "spaces/{app:ann/1}+presence/");
    expect(derivedText(cluster)).toBe("");
  });
});

it("notices remove an erased name at every server, even one that is away, or crashes", () => {
  const cluster = new Cluster(2, TIGHT);
  const { world } = cluster;
  world.capabilities = ["full", "receipts"];
  cluster.isolate("s2");
  world.heal(3);
  const keys = [...names("users/ann/", 10), "team/members/app:ann", "team/members/app:bob"];
  write(cluster, keys);
  for (const server of world.names)
    for (const prefix of ["users/ann/", "team/", ""])
      world.request(
        server,
        changesRequest({ prefix, device: { writer: "w", prefixes: [] } }),
        "app:ann",
      );
  world.heal(3);
  cluster.isolate("s2");
  remove(cluster, keys);
  expect(derivedText(cluster)).toContain("ann");
  const notices = ["app:ann/", "users/ann/"].map((name) => erasureNotice(name, 0, 1));
  write(cluster, notices);
  for (const key of notices) cluster.askDelete("s1", key);
  for (let batch = 0; batch < 3; batch++) world.commit("s1");
  restart(cluster);
  world.heal();
  for (const server of world.names) {
    expect(derivedText(cluster, server)).not.toContain("ann");
    const kept = { deletes: [{ key: "team/members/app:bob" }] };
    expect(indexesAt(cluster, server)).toMatchObject([kept, kept]);
  }
});
