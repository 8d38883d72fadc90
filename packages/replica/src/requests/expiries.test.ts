/** SPEC.md R-13: values that expire. */
import { describe, expect, it, vi } from "vitest";
import { additionOf, numbers, readAll, updateOf } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { decodeText } from "../../test/support/values.js";
import { inspect, inspectContainer } from "../inspect.js";
import { view } from "../values/view.js";

const TTL_MS = 5_000;

function write(cluster: Cluster, server: string, key: string, ttlMs = TTL_MS): void {
  const client = cluster.world.request(server, updateOf(key, "v", { ttlMs }));
  cluster.world.settle();
  cluster.answered(client, "writeReply");
}

/** The values on a server's disk: a read would hide those that have expired. */
function stored({ world }: Cluster, server: string, key: string): string[] {
  return view(inspectContainer(world.disk(server), key), 0).map(({ value }) => decodeText(value));
}

/** In steps in which no server seems silent. */
function pass({ world }: Cluster, ms: number): void {
  for (let passedMs = 0; passedMs < ms; passedMs += 250) {
    world.pass(250);
    world.settle();
  }
}

describe("a value that expires", () => {
  it("is not read from the store until shortly before", () => {
    const cluster = new Cluster(1);
    write(cluster, "s1", "k", 60_000);
    const disk = cluster.world.disk("s1");
    const range = disk.range.bind(disk);
    const spy = vi.spyOn(disk, "range");
    pass(cluster, 3_000);
    expect(spy).toHaveBeenCalled();
    for (const [asked] of spy.mock.calls) expect([...range(asked)]).toEqual([]);
  });

  it("is deleted everywhere when it expires, and not before (P-11)", () => {
    const cluster = new Cluster(3);
    write(cluster, "s1", "k");
    pass(cluster, TTL_MS - 500);
    expect(readAll(cluster, "s2", ["k"]).versions).toMatchObject([{ ttlMs: 500 }]);
    expect(cluster.read("s2", "k").versions).toHaveLength(1);
    pass(cluster, 1_000);
    for (const server of cluster.world.names) expect(stored(cluster, server, "k")).toEqual([]);
    cluster.world.heal();
    for (const server of cluster.world.names)
      expect(inspect(cluster.world.disk(server))).toMatchObject({ cut: { keys: 0, deletes: 0 } });
  });

  it("stays if it was replaced, and a concurrent update survives", () => {
    const cluster = new Cluster(2);
    write(cluster, "s1", "k");
    cluster.update("s2", "k", "for good");
    write(cluster, "s1", "other");
    cluster.isolate("s1");
    cluster.update("s2", "other", "concurrent");
    pass(cluster, 2 * TTL_MS);
    cluster.world.heal();
    expect(stored(cluster, "s1", "k")).toEqual(["for good"]);
    expect(cluster.values("s1", "other")).toEqual(["concurrent"]);
  });

  it("is deleted by its server after a restart, also under a new id", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    write(cluster, "s1", "k");
    world.crash("s1");
    world.start("s1", world.names, { storeWentBack: true });
    world.heal(3);
    expect(stored(cluster, "s1", "k")).toEqual(["v"]);
    pass(cluster, 2 * TTL_MS);
    expect(stored(cluster, "s2", "k")).toEqual([]);
  });

  it("is deleted by another server when its own has been away for as long as it was to stay", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    write(cluster, "s1", "k", 60_000);
    pass(cluster, 50_000);
    world.crash("s1");
    pass(cluster, 50_000);
    expect(stored(cluster, "s2", "k")).toEqual(["v"]);
    pass(cluster, 25_000);
    expect(stored(cluster, "s2", "k")).toEqual([]);
    expect(stored(cluster, "s3", "k")).toEqual([]);
  });

  it("stays for about twice its time, however short it is, if its own server has stopped", () => {
    const cluster = new Cluster(3);
    write(cluster, "s1", "k");
    cluster.world.crash("s1");
    pass(cluster, TTL_MS - 500);
    expect(stored(cluster, "s2", "k")).toEqual(["v"]);
    pass(cluster, 2_000);
    expect(stored(cluster, "s2", "k")).toEqual([]);
  });

  it("does not care about the clocks of other servers", () => {
    const cluster = new Cluster(2);
    const { world } = cluster;
    world.crash("s2");
    world.start("s2", world.names, { epochMs: 10 ** 12 });
    world.heal(3);
    write(cluster, "s1", "k");
    pass(cluster, TTL_MS - 500);
    expect(stored(cluster, "s2", "k")).toEqual(["v"]);
    world.crash("s1");
    pass(cluster, 2_000);
    expect(stored(cluster, "s2", "k")).toEqual(["v"]);
  });

  it("does not wait for the next look when another value's time was up as it was written", () => {
    const cluster = new Cluster(1);
    write(cluster, "s1", "first", 1_000);
    cluster.world.nowMs += 1_000;
    write(cluster, "s1", "second", 1_000);
    pass(cluster, 1_250);
    expect(cluster.status("s1").keys).toBe(0);
  });

  it("goes in time if the disk refuses an update that would have replaced it", () => {
    const cluster = new Cluster(1);
    const { world } = cluster;
    write(cluster, "s1", "k");
    world.nowMs += TTL_MS;
    cluster.askUpdate("s1", "k", "next");
    world.refuse("s1");
    pass(cluster, 2_000);
    expect(cluster.status("s1").keys).toBe(0);
  });

  it("does not go early at a server with a fast clock that hears of its own only through others", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    world.crash("s2");
    world.start("s2", world.names, { epochMs: 10 ** 9 });
    world.heal(3);
    world.disconnect("s1", "s2");
    pass(cluster, 60_000);
    write(cluster, "s1", "k", 30_000);
    pass(cluster, 25_000);
    expect(stored(cluster, "s2", "k")).toEqual(["v"]);
    pass(cluster, 10_000);
    expect(stored(cluster, "s2", "k")).toEqual([]);
  });

  it("is deleted by a restarted server although another is away and no client writes", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    write(cluster, "s1", "k");
    world.crash("s3");
    world.crash("s1");
    world.start("s1");
    for (let passedMs = 0; passedMs < 2 * TTL_MS; passedMs += 250) {
      if (!world.isConnected("s1", "s2")) world.connect("s1", "s2");
      pass(cluster, 250);
    }
    expect(stored(cluster, "s1", "k")).toEqual([]);
    expect(stored(cluster, "s2", "k")).toEqual([]);
  });

  it("is deleted, too, if it was damaged when its time was up", () => {
    const cluster = new Cluster(2);
    const { world } = cluster;
    write(cluster, "s1", "k");
    world.crash("s1");
    world.crash("s2");
    world.disk("s1").damage("k");
    pass(cluster, 2 * TTL_MS);
    world.start("s1");
    world.heal();
    pass(cluster, 11_000);
    expect(stored(cluster, "s1", "k")).toEqual([]);
  });

  it("may stay for longer than any clock can tell", () => {
    const cluster = new Cluster(1);
    // The sum of both times is no number that can be held exactly.
    cluster.world.nowMs += 2;
    write(cluster, "s1", "k", Number.MAX_SAFE_INTEGER);
    const [version] = readAll(cluster, "s1", ["k"]).versions;
    expect(Number.isSafeInteger(version?.ttlMs)).toBe(true);
  });

  it("may be a counter, which keeps the time of its first addition", () => {
    const cluster = new Cluster(1);
    const add = (): void => {
      cluster.world.request("s1", additionOf("n", 1, { ttlMs: TTL_MS }));
      cluster.world.settle();
    };
    add();
    pass(cluster, TTL_MS - 500);
    add();
    pass(cluster, 1_000);
    expect(stored(cluster, "s1", "n")).toEqual([]);
  });

  it("may be a counter that several servers add to: all of it goes with its first addition", () => {
    const cluster = new Cluster(2);
    const add = (server: string): void => {
      cluster.world.request(server, additionOf("n", 1, { ttlMs: TTL_MS }));
      cluster.world.settle();
    };
    add("s1");
    pass(cluster, TTL_MS - 1_000);
    add("s2");
    expect(readAll(cluster, "s2", ["n"]).versions).toMatchObject([{ ttlMs: 1_000 }]);
    pass(cluster, 1_500);
    expect(stored(cluster, "s2", "n")).toEqual([]);
  });

  it.each(["s1", "s2"])(
    "is not a counter that began without a time, with an addition at %s",
    (server) => {
      const cluster = new Cluster(2);
      cluster.world.request("s1", additionOf("n", 1));
      cluster.world.settle();
      cluster.world.request(server, additionOf("n", 1, { ttlMs: TTL_MS }));
      cluster.world.settle();
      pass(cluster, 2 * TTL_MS);
      expect(numbers(cluster, "s1", "n")).toEqual([2]);
    },
  );

  it("may be a number that a counter began at", () => {
    const cluster = new Cluster(1);
    const ten = { tag: 1, bytes: Uint8Array.of(10) };
    cluster.world.request("s1", updateOf("n", "", { value: ten, ttlMs: TTL_MS }));
    cluster.world.request("s1", additionOf("n", 1));
    cluster.world.settle();
    expect(numbers(cluster, "s1", "n")).toEqual([11]);
    pass(cluster, 2 * TTL_MS);
    expect(stored(cluster, "s1", "n")).toEqual([]);
  });

  it("is no counter that another server has begun without a time: it stays, with all additions", () => {
    const cluster = new Cluster(3);
    const { world } = cluster;
    cluster.isolate("s3");
    world.request("s1", additionOf("n", 200));
    world.request("s3", additionOf("n", 1, { ttlMs: TTL_MS }));
    world.heal();
    pass(cluster, 2 * TTL_MS);
    for (const server of world.names) expect(numbers(cluster, server, "n")).toEqual([201]);
    expect(readAll(cluster, "s3", ["n"]).versions[0]?.ttlMs).toBeUndefined();
  });

  it("takes with it what other servers added to the same counter, with a time or without", () => {
    const cluster = new Cluster(2);
    for (const [server, ttlMs] of [
      ["s1", TTL_MS],
      ["s2", undefined],
      ["s2", 10 * TTL_MS],
    ] as const) {
      cluster.world.request(server, additionOf("n", 1, ttlMs === undefined ? {} : { ttlMs }));
      cluster.world.settle();
    }
    expect(numbers(cluster, "s2", "n")).toEqual([3]);
    pass(cluster, TTL_MS + 500);
    expect(stored(cluster, "s2", "n")).toEqual([]);
  });

  it("is one of many that expire at once, in several batches", () => {
    const cluster = new Cluster(1);
    for (let i = 0; i < 2_500; i++)
      cluster.world.request("s1", updateOf(`k${i}`, "v", { ttlMs: TTL_MS }));
    cluster.world.settle();
    expect(cluster.status("s1").keys).toBe(2_500);
    pass(cluster, TTL_MS + 500);
    expect(cluster.status("s1").keys).toBe(0);
  });
});

describe("a server with values that expire does not run in circles", () => {
  function sleepMs({ world }: Cluster, name: string): number {
    return world.replica(name).step(world.nowMs, [{ type: "tick" }]).wakeAtMs - world.nowMs;
  }

  it("while it waits for others to confirm its id", () => {
    const cluster = new Cluster(2);
    write(cluster, "s1", "k", 1);
    cluster.world.crash("s1");
    cluster.world.crash("s2");
    cluster.world.start("s1");
    cluster.world.settle();
    expect(sleepMs(cluster, "s1")).toBeGreaterThan(0);
  });

  it("while it has no data yet", () => {
    const cluster = new Cluster(2);
    cluster.world.crash("s2");
    cluster.world.loseDisk("s1");
    cluster.world.start("s1");
    cluster.world.settle();
    expect(cluster.status("s1").phase).toBe("catching-up");
    expect(sleepMs(cluster, "s1")).toBeGreaterThan(0);
  });

  it("while the disk writes", () => {
    const cluster = new Cluster(1);
    cluster.world.request("s1", updateOf("k", "v", { ttlMs: 1 }));
    cluster.world.nowMs += 10;
    expect(sleepMs(cluster, "s1")).toBeGreaterThan(0);
  });

  it("when there are many whose server has not been away for long enough", () => {
    const cluster = new Cluster(2);
    for (let i = 0; i < 1_000; i++)
      cluster.world.request("s1", updateOf(`k${i}`, "v", { ttlMs: 60_000 }));
    cluster.world.settle();
    pass(cluster, 58_000);
    cluster.world.crash("s1");
    pass(cluster, 12_000);
    expect(cluster.status("s2").keys).toBe(1_000);
    expect(sleepMs(cluster, "s2")).toBeGreaterThan(0);
  });
});
