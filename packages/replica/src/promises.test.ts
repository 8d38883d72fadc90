/** Short stories for promises that no single module keeps. @see SPEC.md, Promises */
import { expect, it } from "vitest";
import { Cluster } from "../test/support/cluster.js";
import { Follower } from "../test/support/follower.js";
import { inspect } from "./inspect.js";

it("a server that has missed a forgotten delete does not bring the value back (P-3)", () => {
  const cluster = new Cluster(3, { rememberedDeletesMax: 1 });
  const { world } = cluster;
  const keys = ["a", "b", "c"];
  for (const key of keys) cluster.update("s1", key, "old", { consistency: "all" });
  cluster.isolate("s3");
  for (const key of keys) cluster.delete("s1", key);
  expect(cluster.status("s1").rememberedDeletes).toBe(1);
  world.heal();
  for (const name of world.names) expect(cluster.keys(name).keys, name).toEqual([]);
});

it("an update at quorum survives a crash of all servers, and the loss of one disk (P-6)", () => {
  const cluster = new Cluster(3);
  const { world } = cluster;
  const client = cluster.askUpdate("s1", "k", "v", { consistency: "quorum" });
  // The servers crash at the first moment at which the client has its reply.
  world.commit("s1");
  for (const name of ["s2", "s3"]) {
    if (world.answer(client) !== undefined) break;
    for (const flight of world.flights.splice(0)) world.deliver(flight);
    world.commit(name);
    for (const flight of world.flights.splice(0)) world.deliver(flight);
  }
  cluster.answered(client, "writeReply");
  for (const name of world.names) world.crash(name);
  world.loseDisk("s1");
  world.heal();
  for (const name of world.names) expect(cluster.values(name, "k"), name).toEqual(["v"]);
});

it("each side of a partition accepts updates, and all servers agree afterwards (P-7)", () => {
  const cluster = new Cluster(3);
  const { world } = cluster;
  for (const name of world.names) cluster.isolate(name);
  for (const name of world.names) {
    cluster.update(name, "k", name);
    expect(cluster.values(name, "k")).toEqual([name]);
  }
  world.heal();
  for (const name of world.names) expect(cluster.values(name, "k"), name).toEqual(world.names);
});

it("updates, deletes and lost disks leave no metadata in keys and contexts (P-9)", () => {
  const cluster = new Cluster(3);
  const { world } = cluster;
  for (const name of world.names) {
    cluster.update(name, "k", name, { consistency: "all" });
    cluster.update(name, "deleted", name, { consistency: "all" });
    cluster.delete(name, "deleted", { consistency: "all" });
    world.loseDisk(name);
    world.heal();
  }
  cluster.update("s1", "k", "last", { consistency: "all" });
  world.heal();
  for (const name of world.names) {
    expect(inspect(world.disk(name))).toMatchObject({ cut: { keys: 1, deletes: 0 } });
    const { versions, clock } = cluster.read(name, "k");
    expect(versions).toHaveLength(1);
    expect([...clock].map(([node]) => node)).toEqual([world.node("s1")]);
  }
});

it("a follower gets all changes from changing servers, or learns of a gap (P-10)", () => {
  const cluster = new Cluster(3, { keysPageMax: 2 });
  const { world } = cluster;
  const follower = new Follower(cluster);
  for (const key of ["a", "b", "c"]) cluster.update("s1", key, "1");
  follower.catchUp("s2");
  cluster.update("s2", "a", "2");
  cluster.delete("s3", "b");
  follower.catchUp("s1");
  expect(Object.fromEntries(follower.copy)).toEqual({ a: ["2"], c: ["1"] });
  expect(follower.hasGap).toBe(false);

  // After a restart, a server knows nothing of the deletes that all members had.
  cluster.delete("s3", "c");
  world.heal();
  world.crash("s3");
  world.heal();
  follower.catchUp("s3");
  expect(follower.hasGap).toBe(true);
});
