import { describe, expect, it } from "vitest";
import { finish, pause, simulateTime } from "../../test/support/simulated-time.js";
import type { StoreClient } from "./client.js";
import { runLoad } from "./run-load.js";
import { STANDARD_LOAD } from "./workload.js";

simulateTime();

const load = { ...STANDARD_LOAD, connections: 4, keys: 10, warmUpMs: 10, measureMs: 30 };

/** A store in this process that counts what is done to it. */
class FakeStore {
  open = 0;
  reads = 0;
  writes = 0;
  failsEvery = Number.POSITIVE_INFINITY;
  hasValues = true;

  readonly connect = async (): Promise<StoreClient> => {
    this.open += 1;
    const write = async (): Promise<true> => {
      await pause(1);
      this.writes += 1;
      if (this.writes % this.failsEvery === 0) {
        throw Object.assign(new Error("no"), { code: "VC_TIMEOUT" });
      }
      return true;
    };
    return {
      write,
      read: async () => {
        await pause(1);
        this.reads += 1;
        return this.hasValues ? "seen" : undefined;
      },
      close: async () => void (this.open -= 1),
    };
  };
}

describe("runLoad", () => {
  it("measures reads and updates, but not the warm-up, and closes its connections", async () => {
    const store = new FakeStore();
    const result = await finish(runLoad(store.connect, load));
    // 4 connections, 1 ms an operation, 30 of 40 ms.
    expect(result.operations).toBe(120);
    // Three connections continue until the fourth has its last reply.
    expect(store.reads + store.writes).toBe(163);
    expect(result).toMatchObject({ errors: {}, absent: 0 });
    expect(result.latencyMs.p50).toBeLessThanOrEqual(result.latencyMs.max);
    expect(store.open).toBe(0);
  });

  it("counts errors by their code, and not as operations", async () => {
    const store = new FakeStore();
    store.failsEvery = 4;
    const updates = { ...load, connections: 1, readShare: 0, warmUpMs: 0 };
    const result = await finish(runLoad(store.connect, updates));
    expect(result.errors).toEqual({ VC_TIMEOUT: Math.floor(store.writes / 4) });
    expect(result.operations).toBe(store.writes - Math.floor(store.writes / 4));
  });

  it("fails with the error if no operation succeeds", async () => {
    const store = new FakeStore();
    store.failsEvery = 1;
    await expect(finish(runLoad(store.connect, { ...load, readShare: 0 }))).rejects.toThrow("no");
    expect(store.open).toBe(0);
  });

  it("counts reads that find nothing", async () => {
    const store = new FakeStore();
    store.hasValues = false;
    const { absent, operations } = await finish(runLoad(store.connect, { ...load, readShare: 1 }));
    expect(absent).toBe(operations);
  });

  it("keeps as many operations in flight on each connection as the depth says", async () => {
    const { operations } = await finish(runLoad(new FakeStore().connect, { ...load, depth: 3 }));
    expect(operations).toBe(3 * 120);
  });
});
