/** A full disk rejects new values and still takes what frees room, or what other servers send. */
import { describe, expect, it } from "vitest";
import { Cluster } from "../../test/support/cluster.js";

/** s1 of two has k, and its disk has just refused an update of another key. */
function full(): Cluster {
  const cluster = new Cluster(2);
  cluster.update("s1", "k", "v", { consistency: "all" });
  cluster.askUpdate("s1", "other", "v");
  cluster.world.refuse("s1");
  return cluster;
}

describe("a server whose disk is full", () => {
  it("rejects new values at once, and answers reads", () => {
    const cluster = full();
    const client = cluster.askUpdate("s1", "other", "v");
    expect(cluster.world.answer(client)).toMatchObject({ code: "store-full", applied: "no" });
    expect(cluster.values("s1", "k")).toEqual(["v"]);
    expect(cluster.status("s1").storeFull).toBe(true);
  });

  it("deletes, and takes what others send, in batches that may use the store's reserve", () => {
    const cluster = full();
    const { world } = cluster;
    world.pass(50);
    // The store still has no ordinary room.
    expect(world.batch("s1")).not.toHaveProperty("reserve");
    world.refuse("s1");
    const client = cluster.askDelete("s1", "k", { consistency: "one" });
    expect(world.batch("s1")).toHaveProperty("reserve", true);
    while (world.hasBatch("s1")) world.commit("s1");
    expect(cluster.answered(client, "writeReply").dot).toBeDefined();
    cluster.askUpdate("s2", "theirs", "v");
    world.settle();
    expect(cluster.values("s1", "theirs")).toEqual(["v"]);
    expect(cluster.status("s1").storeFull).toBe(true);
  });

  it("stays full until the store takes a batch without the reserve, which it tries by itself", () => {
    const cluster = full();
    const { world } = cluster;
    world.pass(50);
    world.refuse("s1");
    world.pass(500);
    world.settle();
    expect(cluster.status("s1").storeFull).toBe(true);
    world.pass(500);
    world.settle();
    expect(cluster.status("s1").storeFull).toBe(false);
    expect(cluster.update("s1", "other", "v").siblings).toBe(1);
  });

  it("stays full if only probes fit: the store refuses what follows", () => {
    const cluster = full();
    const { world } = cluster;
    world.pass(50);
    world.commit("s1");
    expect(cluster.status("s1").storeFull).toBe(false);
    cluster.askUpdate("s1", "other", "v");
    world.refuse("s1");
    world.pass(2_900);
    world.settle();
    expect(cluster.status("s1").storeFull).toBe(true);
    world.pass(100);
    world.settle();
    expect(cluster.status("s1").storeFull).toBe(false);
  });

  describe("and has no room for what another server has", () => {
    /**
     * Lets time pass, in which s1 has room for probes only.
     * @returns whether it was full all the time
     */
    function cramped(cluster: Cluster, milliseconds: number): boolean {
      const { world } = cluster;
      let wasFull = true;
      for (let passed = 0; passed < milliseconds; passed += 50) {
        world.pass(50);
        for (const flight of world.flights.splice(0)) world.deliver(flight);
        while (world.hasBatch("s2")) world.commit("s2");
        if (world.hasBatch("s1")) {
          if (world.batch("s1")!.puts.length > 1) world.refuse("s1");
          else world.commit("s1");
        }
        wasFull &&= cluster.status("s1").storeFull;
      }
      return wasFull;
    }

    function stuck(): Cluster {
      const cluster = full();
      cluster.askUpdate("s2", "theirs", "v", { consistency: "one" });
      cramped(cluster, 3_000);
      return cluster;
    }

    it("stays full all the time, and catches up once there is room", () => {
      const cluster = stuck();
      expect(cramped(cluster, 20_000)).toBe(true);
      for (let second = 0; second < 4; second++) {
        cluster.world.pass(1_000);
        cluster.world.settle();
      }
      expect(cluster.status("s1").storeFull).toBe(false);
      expect(cluster.values("s1", "theirs")).toEqual(["v"]);
    });

    it("rejects at once what needs those updates, so that the client asks another server", () => {
      const cluster = stuck();
      const { world } = cluster;
      const rejected = {
        code: "unavailable",
        applied: "no",
        message: expect.stringContaining("is full"),
      };
      expect(
        world.answer(cluster.askRead("s1", "theirs", { consistency: "quorum" })),
      ).toMatchObject(rejected);
      expect(
        world.answer(cluster.askDelete("s1", "theirs", { consistency: "quorum" })),
      ).toMatchObject(rejected);
      expect(world.answer(cluster.askRead("s1", "k", { consistency: "one" }))).toMatchObject({
        type: "readReply",
      });
    });
  });

  it("loses nothing that came while it asked for room in vain", () => {
    const cluster = full();
    const { world } = cluster;
    world.pass(50);
    const client = cluster.askDelete("s1", "k");
    world.refuse("s1");
    world.commit("s1");
    expect(cluster.answered(client, "writeReply").siblings).toBe(0);
  });
});
