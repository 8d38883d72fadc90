/** Followers that are woken together, and requests that stand. @see SPEC.md R-24 */
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { expect, it } from "vitest";
import { Cluster } from "../../../test/support/cluster.js";
import { changesRequest } from "../../../test/support/follower.js";
import { valueOf } from "../../../test/support/values.js";

const WAIT_MS = 5_000;

function setUp(cluster = new Cluster(1)) {
  const { world } = cluster;
  cluster.update("s1", "first", "v");
  let client = 1_000_000;
  const follow = (prefix: string, more: Partial<ChangesRequest> = {}, mayStand = true) => {
    const own = ++client;
    const request = changesRequest({
      id: own,
      prefix,
      device: { writer: `w${own}`, prefixes: [] },
      since: cluster.status("s1").clock,
      unmerged: false,
      waitMs: WAIT_MS,
      timeoutMs: 2 * WAIT_MS,
      ...more,
    });
    world.step("s1", [{ type: "request", client: own, request, mayStand }]);
    world.settle();
    const replies = () =>
      world.answers.filter((each) => each.client === own).map(({ reply }) => reply as ChangesReply);
    const keys = () => replies().map(({ changes }) => changes.map(({ key }) => key));
    return { client: own, request, replies, keys };
  };
  return { cluster, world, follow, waiting: () => cluster.status("s1").waitingRequests };
}

it("each follower gets the reply that it would get alone, and equal ones share it", () => {
  const { cluster, world, follow } = setUp();
  const device = { writer: "both", prefixes: ["b/"] };
  const followers = [
    follow("a/", { bytesMax: 100 }),
    follow("a/"),
    follow("a/", { device }),
    follow("a/", { bytesMax: 100 }),
    follow("a/", { wantsDigest: true }),
    follow("a/", { device: undefined }),
    follow("a"),
  ];
  cluster.update("s1", "a/1", "v".repeat(200));
  for (const { request, replies } of followers) {
    const alone = world.request("s1", request);
    world.settle();
    expect(replies()).toEqual([world.answer(alone)]);
  }
  const changesOf = (at: number) => followers[at]?.replies()[0]?.changes;
  expect(changesOf(2)).toBe(changesOf(1));
  expect(changesOf(6)).toBe(changesOf(1));
});

it("a request stands until its time is up, or its client is gone", () => {
  const { cluster, world, follow, waiting } = setUp();
  const [staying, leaving, plain] = [follow("a/"), follow("a/"), follow("a/", {}, false)];
  for (const key of ["a/1", "b/1", "a/2"]) cluster.update("s1", key, "v");
  world.step("s1", [{ type: "clientGone", client: leaving.client }]);
  cluster.update("s1", "a/3", "v");
  expect(waiting()).toBe(1);
  world.pass(WAIT_MS);
  expect(plain.keys()).toEqual([["a/1"]]);
  expect(leaving.keys()).toEqual([["a/1"], ["a/2"]]);
  expect(staying.keys()).toEqual([["a/1"], ["a/2"], ["a/3"], []]);
  expect(waiting()).toBe(0);
});

it("the other keys of a batch do not delay a shared reply", () => {
  const { cluster, world, follow } = setUp();
  const followers = Array.from({ length: 100 }, () => follow("a/"));
  const change = { value: valueOf("v"), context: undefined, ttlMs: undefined };
  const others = Array.from({ length: 900 }, (_, at) => ({ key: `b/${at}`, ...change }));
  const terms = { id: 1, session: undefined, returnVersions: false, timeoutMs: WAIT_MS };
  const update = { type: "update", key: "a/1", consistency: "one", others } as const;
  world.request("s1", { ...update, ...change, ...terms });
  world.commit("s1");
  expect(followers.map(({ keys }) => keys())).toEqual(followers.map(() => [["a/1"]]));
  expect(cluster.status("s1").waitingRequests).toBe(100);
});

it("a request that stands does not start over when its server takes a new id", () => {
  const { cluster, world, follow } = setUp(new Cluster(3, { confirmMs: 100 }));
  world.crash("s1");
  world.start("s1");
  world.connect("s1", "s2");
  world.settle();
  const standing = follow("a/");
  cluster.update("s2", "a/1", "v");
  world.settle();
  expect(standing.keys()).toEqual([["a/1"]]);
  world.pass(100);
  cluster.askUpdate("s1", "b/1", "v");
  world.settle();
  expect(world.ends).toMatchObject([{ end: { type: "new-id" } }]);
  expect(standing.keys()).toEqual([["a/1"]]);
});
