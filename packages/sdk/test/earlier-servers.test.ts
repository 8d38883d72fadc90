/** Servers of earlier releases: what works as ever, and what needs an update. */
import { describe, expect, it } from "vitest";
import { remove, type Client } from "../src/index.js";
import { answer } from "./support/fake-server.js";
import { errorOf, startClient, startFake } from "./support/setup.js";

describe.each([0, 2] as const)(
  "a server that accepts credentials up to version %i",
  (credentials) => {
    it("takes plain requests as ever", async () => {
      const fake = await startFake({ credentials });
      const client = await startClient([fake]);
      await client.update("k", 1);
      await client.read("k", { unmerged: true });
      await client.updateMany([
        ["a", 1],
        ["b", remove],
      ]);
      for await (const _ of client.set("s"));
      for await (const _ of client.changes("", { once: true, unmerged: true }));
      const types = fake.requests.map((request) => request.type);
      expect(types).toEqual(["update", "read", "update", "delete", "keys", "changes"]);
      for (const request of fake.requests) {
        expect(request).not.toHaveProperty("others");
        expect(request).not.toHaveProperty("unmerged");
      }
    });

    it.each<[string, (client: Client) => Promise<unknown>]>([
      ["values that expire", (client) => client.update("k", 1, { ttlMs: 1000 })],
      ["keepTtl", (client) => client.update("k", 1, { keepTtl: true })],
      ["updates that can be retried", (client) => client.update("k", 1, { id: "a" })],
      [
        "updates that can be retried",
        (client) => client.updateMany([["a", 1] as const, ["b", 2] as const], { id: "a" }),
      ],
      ["counters", (client) => client.counter("k").add()],
      ["reads of several keys at once", (client) => client.readMany(["a", "b"])],
      [
        "changes of several keys at once",
        (client) => client.updateMany([["a", 1] as const, ["b", 2] as const], { atomic: true }),
      ],
    ])("gets no request for %s: the error names it", async (feature, call) => {
      const fake = await startFake({ credentials });
      const error = await errorOf(call(await startClient([fake, await startFake({ name: "s2" })])));
      expect(error).toMatchObject({ code: "VC_OUTDATED_SERVER", applied: "no", server: "s1" });
      expect(error.message).toBe(`s1 runs an earlier release, without ${feature}`);
      expect(fake.requests).toEqual([]);
    });
  },
);

describe("the version that a server knows", () => {
  it("is remembered when only the connection broke", async () => {
    const fake = await startFake({ credentials: 2 });
    const client = await startClient([fake]);
    expect(fake.connections).toBe(3);
    fake.hangUp();
    await client.read("k");
    expect(fake.connections).toBe(4);
  });

  it("is found out again after the server was updated", async () => {
    const old = await startFake({ credentials: 2 });
    const client = await startClient([old]);
    const { port } = old;
    await old.stop();
    const updated = await startFake({ port, run: "next", behaviour: answer });
    // A read is sent again if the client has not noticed yet that the old server is gone.
    await client.read("k");
    await client.update("k", 1, { ttlMs: 1000 });
    expect(updated.requests).toMatchObject([{ type: "read" }, { type: "update", ttlMs: 1000 }]);
  });
});
