/** SPEC.md R-20: writers are paced while a member works through a large transfer. */
import { describe, expect, it } from "vitest";
import type { Tuning } from "../config.js";
import { Cluster } from "../../test/support/cluster.js";
import { moveOn, STAGED } from "../../test/support/transfers.js";

const STEP_MS = 50;
/** Long enough for the limit to reach its minimum. */
const RAMP_MS = 2_500;

/** Two servers, of which s2 asks for pacing as long as the test wants. */
class Asking extends Cluster {
  asks = true;
  isHeard = true;

  constructor(tuning: Partial<Tuning> = {}) {
    super(2, { pacedWritesPerSecondMin: 2, ...tuning });
    this.run(RAMP_MS);
  }

  run(ms: number): void {
    const { world } = this;
    for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
      world.pass(STEP_MS);
      for (const name of [...world.names, ...world.names]) world.commit(name);
      for (const flight of world.flights.splice(0)) {
        const { from, message } = flight;
        if (from === "s2" && !this.isHeard) continue;
        const asks = from === "s2" && message.type === "clock" && this.asks;
        world.deliver(asks ? { ...flight, message: { ...message, fetching: true } } : flight);
      }
    }
  }

  /** Sends updates to s1. @returns how many of them have succeeded, when it is called */
  write(count: number, timeoutMs = 60_000, value = "v"): () => number {
    const clients = Array.from({ length: count }, (_, at) =>
      this.askUpdate("s1", `k${at}`, value, { timeoutMs }),
    );
    return () => clients.filter((each) => this.world.answer(each)?.type === "writeReply").length;
  }

  /** Whether some of many updates are still waiting after a moment. */
  paces(): boolean {
    const written = this.write(20, 1_000);
    this.run(200);
    const isPaced = written() < 20;
    this.run(500);
    return isPaced;
  }
}

describe("while a member asks for pacing", () => {
  it("writes keep to the limit and to their order, and reads do not wait", () => {
    const cluster = new Asking();
    cluster.write(20);
    cluster.run(2_000);
    expect(cluster.keys("s1").keys.map(({ key }) => key)).toEqual(["k0", "k1", "k2", "k3", "k4"]);
    expect(cluster.world.answer(cluster.askRead("s1", "k0"))?.type).toBe("readReply");
  });

  it("a large value counts as several writes", () => {
    const cluster = new Asking();
    const written = cluster.write(5, 60_000, "v".repeat(20_000));
    cluster.run(2_000);
    expect(written()).toBe(1);
  });

  it("a write waits at most half of its timeout", () => {
    const cluster = new Asking();
    const written = cluster.write(20, 1_000);
    cluster.run(550);
    expect(written()).toBe(20);
  });

  it("writes leave room for other requests", () => {
    const cluster = new Asking({ waitingRequestsMax: 32 });
    cluster.write(30);
    cluster.run(100);
    expect(cluster.status("s1").waitingRequests).toBe(4);
  });
});

describe("pacing ends", () => {
  it.each<[string, (cluster: Asking) => void, number]>([
    ["stops asking", (cluster) => void (cluster.asks = false), 400],
    ["is disconnected", (cluster) => cluster.isolate("s2"), 50],
    ["falls silent", (cluster) => void (cluster.isHeard = false), 2_100],
  ])("when the member %s", (_, change, withinMs) => {
    const cluster = new Asking();
    const written = cluster.write(50);
    change(cluster);
    cluster.run(withinMs);
    expect(written()).toBe(50);
  });

  it("when the member has used its budget, until that is renewed", () => {
    const cluster = new Asking({ pacingMsMax: 1_000 });
    const written = cluster.write(50);
    cluster.run(1_100);
    expect(written()).toBe(50);
    expect(cluster.paces()).toBe(false);
    cluster.run(10_000);
    expect(cluster.paces()).toBe(true);
  });

  it.each([
    { hasFinished: true, what: "renews the budget of a member that had finished" },
    { hasFinished: false, what: "does not renew that of one that had not" },
  ])("and a restart $what", ({ hasFinished }) => {
    const cluster = new Asking({ pacingMsMax: 3_000 });
    cluster.write(50);
    cluster.run(3_100);
    cluster.asks = !hasFinished;
    cluster.run(6_000);
    cluster.world.crash("s2");
    cluster.world.start("s2");
    cluster.world.connectAll();
    cluster.asks = true;
    cluster.run(RAMP_MS);
    expect(cluster.paces()).toBe(hasFinished);
  });
});

describe("a member in a large transfer", () => {
  function fetching(capabilities: readonly string[]): Cluster {
    const cluster = new Cluster(2, STAGED);
    cluster.update("s1", "first", "v");
    cluster.isolate("s2");
    for (let at = 0; at < 20; at++) cluster.update("s1", `k${at}`, "v");
    cluster.world.capabilities = capabilities;
    cluster.world.connectAll();
    while ((cluster.status("s2").transfer?.keysReceived ?? 0) < 2) moveOn(cluster);
    return cluster;
  }

  /** Whether the next heartbeat of s2 asks for pacing. Its disk stands still meanwhile. */
  function asks({ world }: Cluster): boolean {
    world.flights = [];
    world.pass(world.tuning.heartbeatMs);
    return world.flights.some(({ message }) => message.type === "clock" && message.fetching);
  }

  it("asks for pacing until it is stuck", () => {
    const cluster = fetching(["stamps"]);
    expect(asks(cluster)).toBe(true);
    cluster.world.pass(2_000);
    expect(asks(cluster)).toBe(false);
  });

  it("does not ask a peer that would reject the field", () => {
    expect(asks(fetching([]))).toBe(false);
  });
});
