/**
 * A value that the disk has lost costs one key, for as long as no other server is there that has
 * it.
 */
import { describe, expect, it } from "vitest";
import { Cluster } from "../../../test/support/cluster.js";

/**
 * Both servers have k; then s1 cannot read it any more, and starts again without having used it.
 */
function damaged(servers = 2, value = "v"): Cluster {
  const cluster = new Cluster(servers);
  cluster.update("s1", "other", "v", { consistency: "all" });
  cluster.update("s1", "k", value, { consistency: "all" });
  restartDamaged(cluster);
  return cluster;
}

function restartDamaged({ world }: Cluster): void {
  world.crash("s1");
  world.disk("s1").damage("k");
  world.start("s1");
  world.settle();
}

describe("a damaged value", () => {
  it("fails the reads of its key only, and comes back from another server", () => {
    const cluster = damaged();
    expect(cluster.tryRead("s1", "k", { consistency: "one" })).toMatchObject({
      code: "store-failed",
      applied: "no",
    });
    expect(cluster.values("s1", "other")).toEqual(["v"]);
    cluster.world.heal();
    expect(cluster.values("s1", "k")).toEqual(["v"]);
    expect(cluster.world.ends).toEqual([]);
    expect(cluster.world.events.get("damaged value replaced")).toBe(1);
  });

  it("is looked for again by the next run of the process", () => {
    const cluster = damaged();
    cluster.tryRead("s1", "k", { consistency: "one" });
    cluster.world.crash("s1");
    cluster.world.start("s1");
    cluster.world.settle();
    expect(cluster.tryRead("s1", "k", { consistency: "one" })).toHaveProperty(
      "code",
      "store-failed",
    );
    cluster.world.heal();
    expect(cluster.values("s1", "k")).toEqual(["v"]);
  });

  it("does not stop the server when the key is updated elsewhere, and is then of no more interest", () => {
    const cluster = damaged();
    cluster.world.heal();
    cluster.update("s2", "k", "next", { consistency: "all" });
    expect(cluster.values("s1", "k")).toEqual(["next"]);
  });

  it("can be replaced by an update and a delete where there is no other server", () => {
    const cluster = damaged(1);
    expect(cluster.tryRead("s1", "k")).toHaveProperty("code", "store-failed");
    expect(cluster.update("s1", "k", "next").siblings).toBe(1);
    expect(cluster.values("s1", "k")).toEqual(["next"]);
    restartDamaged(cluster);
    cluster.delete("s1", "k");
    expect(cluster.values("s1", "k")).toEqual([]);
  });

  it("is listed, with its siblings", () => {
    const cluster = damaged(1);
    expect(cluster.keys("s1").keys).toEqual([
      { key: "k", siblings: 1 },
      { key: "other", siblings: 1 },
    ]);
  });

  it("does not look deleted to a server that joins meanwhile", () => {
    const cluster = damaged(3);
    const { world } = cluster;
    world.loseDisk("s3");
    world.start("s3");
    world.connect("s1", "s3");
    for (let i = 0; i < 8; i++) {
      world.settle();
      world.pass(world.tuning.heartbeatMs);
    }
    world.heal();
    for (const name of world.names) expect(cluster.values(name, "k"), name).toEqual(["v"]);
  });

  it("is given up, with a warning, when every other server is there and has never had it", () => {
    const cluster = new Cluster(2);
    const { world } = cluster;
    cluster.isolate("s1");
    cluster.update("s1", "k", "only here", { consistency: "one" });
    restartDamaged(cluster);
    world.heal();
    cluster.tryRead("s1", "k", { consistency: "one" });
    world.heal();
    expect(world.events.get("a damaged value is lost: no other server has it")).toBe(1);
    for (const name of world.names) expect(cluster.values(name, "k"), name).toEqual([]);
    cluster.update("s1", "k", "new", { consistency: "all" });
    expect(cluster.values("s2", "k")).toEqual(["new"]);
  });
});
