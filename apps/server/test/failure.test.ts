import { rm } from "node:fs/promises";
import {
  MemoryStore,
  Replica,
  StoreFullError,
  StoreWriteError,
  InvariantError,
} from "@vclock/replica";
import { afterEach, describe, expect, it, vi } from "vitest";
import { TooManyLivesError } from "../src/errors/errors.js";
import { startMember, TestCluster } from "./support/cluster.js";
import { dialAs, GREET, say, serverHello } from "./support/fake-peer.js";
import { RawConnection } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

afterEach(() => void vi.restoreAllMocks());

it("a server whose folder is deleted stops, instead of acknowledging what is gone with it", async () => {
  const started = await TestCluster.start(1, { onDisk: true });
  const server = started.server("s1");
  const client = await started.client("s1");
  await client.update("k", "v");
  await rm(started.dataDir("s1") ?? "", { recursive: true });
  client.update("k", "lost").catch(() => undefined);
  expect(await server.closed).toMatchObject({
    type: "failed",
    error: { code: "VC_SERVER_DATA", message: expect.stringMatching(/was deleted/) as unknown },
  });
});

describe("a disk without room", () => {
  it("fails updates, lets reads go on, and is used again when there is room", async () => {
    const client = await (await TestCluster.start(1)).client("s1");
    await client.update("before", "v");
    const write = vi
      .spyOn(MemoryStore.prototype, "write")
      .mockRejectedValue(new StoreFullError("no room"));
    expect(await client.update("k", "v")).toMatchObject({
      type: "errorReply",
      code: "store-full",
      applied: "no",
    });
    expect(await client.texts("before")).toEqual(["v"]);
    expect((await client.status()).status.storeFull).toBe(true);
    write.mockRestore();
    await waitFor(
      "an update to go through",
      async () => (await client.update("k", "v")).type === "writeReply",
    );
    expect((await client.status()).status.storeFull).toBe(false);
  });
});

describe("what must not happen", () => {
  it.each([
    ["a batch of which nobody knows what is on disk", new StoreWriteError("input/output error")],
    ["an error that nobody thought of", new TypeError("x is undefined")],
  ])("%s ends the server at once", async (_what, error) => {
    const one = await TestCluster.start(1);
    const server = one.server("s1");
    const client = await one.client("s1");
    vi.spyOn(MemoryStore.prototype, "write").mockRejectedValue(error);
    client.postUpdate("k", "v", { consistency: "one" });
    expect(await server.closed).toEqual({ type: "failed", error });
    await client.raw.untilClosed();
    // Nothing is acknowledged that may not be on disk.
    expect(client.raw.frames).toEqual([]);
    await expect(RawConnection.to(server.port)).rejects.toThrow("ECONNREFUSED");
    expect(server.status().phase).toBe("stopped");
    await server.stop();
  });

  it("an invariant that does not hold ends the server at once", async () => {
    const one = await TestCluster.start(1);
    const client = await one.client("s1");
    const error = new InvariantError("broken");
    vi.spyOn(Replica.prototype, "step").mockImplementation(() => {
      throw error;
    });
    expect(await one.server("s1").closed).toEqual({ type: "failed", error });
    await client.raw.untilClosed();
  });

  it("one new incarnation after another ends the server, before the disk is full of what was set aside", async () => {
    const server = await startMember("s2");
    for (let incarnation = 0; incarnation < 4; incarnation++) {
      const { node } = server;
      const { raw } = await dialAs(server.port, serverHello("s1"));
      say(raw, { ...GREET, known: { counter: 7, run: "a-run-before-this", retired: false } });
      await raw.untilClosed();
      if (incarnation < 3) await waitFor("the next incarnation", () => server.node !== node);
    }
    expect(await server.closed).toMatchObject({
      type: "failed",
      error: expect.any(TooManyLivesError),
    });
  });
});
