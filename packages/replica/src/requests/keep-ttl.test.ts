/** SPEC.md R-13: updates that keep the key's TTL. */
import { CausalContext } from "@vclock/clock";
import type { ClientRequest } from "@vclock/protocol";
import { keepingTtl, RETRY_VALUE } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import { additionOf, keepingOf, readAll, readOf, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { Sites } from "../../test/support/sites.js";

const context = CausalContext.empty;

function write(cluster: Cluster, server: string, ...requests: ClientRequest[]): void {
  for (const request of requests) {
    const client = cluster.world.request(server, request);
    cluster.world.settle();
    cluster.answered(client, "writeReply");
  }
}

const ttls = (cluster: Cluster): unknown[] =>
  readAll(cluster, "s1", ["k"]).versions.map(({ ttlMs }) => ttlMs);

it("does not move the expiry, however often and wherever it is kept", () => {
  const cluster = new Cluster(3);
  write(cluster, "s1", updateOf("k", "v", { ttlMs: 10_100 }));
  for (let i = 0; i < 100; i++) {
    cluster.world.pass(100);
    write(cluster, `s${1 + (i % 3)}`, keepingOf("k", `v${i}`));
  }
  expect([cluster.values("s1", "k"), ttls(cluster)]).toEqual([["v99"], [100]]);
  cluster.world.heal(3);
  expect(cluster.values("s1", "k")).toEqual([]);
});

it("neither hastens nor delays the expiry at a server whose clock is fast", () => {
  const cluster = new Cluster(2);
  const { world } = cluster;
  world.step("s2", [{ type: "epoch", epochMs: 3_600_000, leadMs: 3_600_000 }]);
  // Right after a jump of its clock, a server deletes nothing early in any case.
  world.heal(40);
  write(cluster, "s1", updateOf("k", "v", { ttlMs: 5_000 }));
  for (let i = 0; i < 49; i++) {
    write(cluster, "s2", keepingOf("k", `v${i}`));
    world.pass(100);
    world.settle();
    expect(cluster.values("s1", "k")).toEqual([`v${i}`]);
  }
  world.heal(3);
  expect(cluster.values("s1", "k")).toEqual([]);
});

const expiring = (ttlMs?: number) => updateOf("k", "v", { ttlMs, context });

it.each([
  ["the longest TTL of siblings", [expiring(9_000), expiring(5_000)], 9_000],
  ["no TTL if a sibling has none", [expiring(9_000), expiring()], undefined],
  ["the TTL of a counter", [additionOf("k", 1, { ttlMs: 9_000 })], 9_000],
  ["its own TTL if the key is absent", [], 7_000],
])("takes %s", (_, before, ttlMs) => {
  const cluster = new Cluster(1);
  write(cluster, "s1", ...before, keepingOf("k", "new", { ttlMs: 7_000 }));
  expect(ttls(cluster)).toEqual([ttlMs]);
});

it("takes the TTL of a value that it does not supersede", () => {
  const cluster = new Cluster(1);
  write(cluster, "s1", expiring(9_000), keepingOf("k", "new", { context }));
  expect(ttls(cluster)).toEqual([9_000, 9_000]);
});

it("takes its own TTL if the value has expired, but is not deleted yet", () => {
  const cluster = new Cluster(2);
  cluster.world.heal(3);
  write(cluster, "s2", expiring(5_000));
  cluster.world.pass(4_900);
  cluster.world.settle();
  cluster.world.crash("s2");
  cluster.world.pass(200);
  write(cluster, "s1", keepingOf("k", "new", { ttlMs: 7_000 }));
  expect(ttls(cluster)).toEqual([7_000]);
});

it("stores no reserved value", () => {
  const cluster = new Cluster(1);
  for (const value of [RETRY_VALUE, keepingTtl(RETRY_VALUE)]) {
    const client = cluster.world.request("s1", updateOf("k", "", { value }));
    expect(cluster.world.answer(client)).toMatchObject({ code: "bad-request", applied: "no" });
  }
});

it("takes the TTL from the log at a worker that lags behind it", () => {
  const sites = new Sites({ eu: ["e1", "e2"] });
  sites.heal();
  sites.request("e1", updateOf("k", "v", { ttlMs: 600_000 }));
  while (sites.turn("e1"));
  sites.ask("e2", keepingOf("k", "new", { consistency: "quorum" }), "writeReply");
  expect(sites.values("e2", "k")).toEqual(["new"]);
  const { versions } = sites.ask("e2", readOf(["k"]), "readReply");
  expect(versions).toMatchObject([{ ttlMs: expect.closeTo(600_000, -5) }]);
});
