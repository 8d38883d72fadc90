import {
  type ChangesReply,
  CREDENTIALS_VERSION,
  FULL_CREDENTIALS_VERSION,
  type ReadReply,
} from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { TestAuthority } from "./support/certificates.js";
import { TestClient } from "./support/client.js";
import { startMember } from "./support/cluster.js";
import { clientOf, hasNats, keys, skipped, TestSite } from "./support/site.js";
import { get, metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

const [near = "", , , , far = ""] = keys;

describe.skipIf(!hasNats)(`workers of a site${skipped}`, () => {
  it("one worker answers updates and reads at every level, and starts again with its data", async () => {
    const site = await TestSite.start();
    const worker = await site.worker("w1");
    const client = await clientOf(worker);
    for (const consistency of ["one", "quorum", "all"] as const) {
      const written = await client.update(`at-${consistency}`, "value", { consistency });
      expect(written).toMatchObject({ type: "writeReply", server: "w1", siblings: 1 });
      expect(await client.texts(`at-${consistency}`, { consistency })).toEqual(["value"]);
    }
    await worker.stop();
    const again = await clientOf(await site.worker("w1"));
    expect(await again.texts("at-one")).toEqual(["value"]);
  });

  it("two workers with half of the parts each accept any client", async () => {
    const site = await TestSite.clustered();
    const workers = await Promise.all([site.worker("w1", "1/2"), site.worker("w2", "2/2")]);
    const [one, two] = (await Promise.all(workers.map(clientOf))) as [TestClient, TestClient];
    for (const [at, key] of keys.entries()) {
      const written = await (at % 2 === 0 ? one : two).update(key, `value ${at}`);
      expect(written).toMatchObject({ type: "writeReply", server: at < 4 ? "w1" : "w2" });
    }
    for (const client of [one, two]) {
      for (const [at, key] of keys.entries())
        expect(await client.texts(key)).toEqual([`value ${at}`]);
      const listed = await client.keys("key-");
      expect(listed.keys.map(({ key }) => key)).toEqual(keys.toSorted());
      expect(listed.after).toBeUndefined();
      const id = client.post({ ...reading, type: "read", key: near, others: [far] });
      const both = (await client.reply(id)) as ReadReply;
      expect(both).toMatchObject({
        type: "readReply",
        others: [{ key: far }],
        answered: ["w1", "w2"],
      });
    }
  });

  it("tells clients its parts, if they know this hello", async () => {
    const site = await TestSite.start();
    const { port } = await site.worker("w2", "2/2");
    const helloOf = async (version: number) => {
      const { hello } = await TestClient.to(port, undefined, undefined, null, version);
      return hello;
    };
    const parts = { count: 8, first: 4, last: 7 };
    expect(await helloOf(FULL_CREDENTIALS_VERSION)).toMatchObject({ name: "w2", parts });
    expect(await helloOf(CREDENTIALS_VERSION)).not.toHaveProperty("parts");
    expect((await TestClient.to(port)).hello).not.toHaveProperty("parts");
  });

  it("all workers may have the same certificate", async () => {
    const site = await TestSite.start();
    const authority = await TestAuthority.create();
    const tls = await authority.filesFor("workers");
    const { port } = await startMember("w1", { ...(await site.options("w1")), tls });
    const client = await TestClient.to(port, "vclock", { ca: authority.ca });
    expect(client.hello.name).toBe("w1");
  });

  it("says how far it is in the site's log", async () => {
    const site = await TestSite.start();
    const worker = await site.worker("w1", "1/2");
    const client = await clientOf(worker);
    await client.update(near, "value");
    const position = 2;
    const log = { name: "eu", site: worker.node, position, end: position, lag: 0, waiting: 0 };
    for (const path of ["/status", "/v1/status"]) {
      expect(await (await get(worker, path)).json()).toMatchObject({
        phase: "serving",
        site: { name: "eu", id: worker.node, parts: 8, first: 0, last: 3, logs: [log] },
      });
    }
    expect(await metric(worker, "vclock_log_position", { site: "eu" })).toBe(position);
    expect(await metric(worker, "vclock_log_lag", { site: "eu" })).toBe(0);
    expect(await metric(worker, "vclock_clock_skew_seconds", { peer: "nats" })).toBeCloseTo(0, -1);
    expect((await get(worker, "/readyz")).status).toBe(200);
  });

  it("a group of updates needs a common tag", async () => {
    const site = await TestSite.start();
    await site.worker("w1", "1/2");
    const client = await clientOf(await site.worker("w2", "2/2"));
    const value = { tag: 0, bytes: new Uint8Array() };
    const write = async (key: string, other: string) => {
      const others = [{ key: other, value, context: undefined, ttlMs: undefined }];
      return client.reply(client.post({ ...writing, type: "update", key, value, others }));
    };
    const message = expect.stringContaining(
      "give such keys a common tag, as in {order:7}state",
    ) as string;
    for (const [a, b] of [
      [near, far],
      [far, near],
    ] as const) {
      expect(await write(a, b)).toMatchObject({ code: "bad-request", applied: "no", message });
    }
    expect(await write("{order:7}state", "{order:7}items")).toMatchObject({ type: "writeReply" });
  });

  it("tells a client at one worker what changes at another", async () => {
    const site = await TestSite.start();
    const workers = await Promise.all([site.worker("w1", "1/2"), site.worker("w2", "2/2")]);
    const [one, two] = (await Promise.all(workers.map(clientOf))) as [TestClient, TestClient];
    const follow = async (from?: ChangesReply): Promise<ChangesReply> => {
      const position = { since: from?.next, session: from?.clock };
      const asked = { prefix: "", limit: 100, waitMs: 10_000, timeoutMs: 15_000 };
      return (await one.reply(
        one.post({ type: "changes", ...asked, ...position }),
        15_000,
      )) as ChangesReply;
    };
    let last = await follow();
    expect(last.changes).toEqual([]);
    for (const key of [near, far, near, far]) {
      const following = follow(last);
      await two.update(key, "new");
      last = await following;
      expect(last.changes.map((change) => change.key)).toEqual([key]);
    }
  });

  it("goes on when a worker is killed and another takes its parts", async () => {
    const site = await TestSite.clustered();
    const client = await clientOf(await site.worker("w1", "1/2"));
    const killed = await site.process("w2", "2/2");
    expect(await client.update(far, "before")).toMatchObject({ type: "writeReply", server: "w2" });
    await killed.kill();
    const reading = client.texts(far, { timeoutMs: 10_000 });
    const writing = client.update(near, "meanwhile");
    expect(await writing).toMatchObject({ type: "writeReply", server: "w1" });
    await site.worker("w3", "2/2");
    expect(await reading).toEqual(["before"]);
  });

  it("moves a long wait for changes from a killed worker to two with smaller shares", async () => {
    const site = await TestSite.start();
    const killed = await site.process("w2", "2/2");
    const client = await clientOf(await site.worker("w1", "1/2"));
    const asked = { type: "changes", prefix: "", limit: 100, timeoutMs: 60_000 } as const;
    const now = client.post({ ...asked, since: undefined, session: undefined, waitMs: 0 });
    const { next } = (await client.reply(now)) as ChangesReply;
    const waiting = client.post({ ...asked, since: next, session: next, waitMs: 50_000 });
    // This read follows the wait to w2.
    await client.texts(far);
    await killed.kill();
    await Promise.all([site.worker("w3", "3/4"), site.worker("w4", "4/4")]);
    const key = keys.at(-1) as string;
    await client.update(key, "new");
    expect(await client.reply(waiting, 30_000)).toMatchObject({ changes: [{ key }] });
  });

  it("answers reads without NATS, and goes on when it is back", async () => {
    const site = await TestSite.clustered();
    const client = await clientOf(await site.worker("w1"));
    await client.update("color", "red");
    await site.nats.kill();
    expect(await client.texts("color", { consistency: "one" })).toEqual(["red"]);
    expect(await client.read("color", { timeoutMs: 200 })).toMatchObject({ code: "unavailable" });
    const failed = await client.update("color", "green", { timeoutMs: 200 });
    expect(failed).toMatchObject({ type: "errorReply", code: "unavailable" });
    const waiting = client.update("size", "large", { timeoutMs: 60_000 });
    await site.nats.start();
    expect(await waiting).toMatchObject({ type: "writeReply" });
    await waitFor("a fresh read", async () => (await client.read("size")).type === "readReply");
  });
});

const reading = { consistency: "one", session: undefined, timeoutMs: 5_000 };
const writing = { ...reading, context: undefined, returnVersions: false };
