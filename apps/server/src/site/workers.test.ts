import type { ClientRequest, ReadRequest, UpdateRequest } from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { FakeSite } from "../../test/support/fake-site.js";
import { type Asked, FailedRequest, type Post } from "./workers.js";

const common = { id: 7, key: "k", consistency: "one", session: undefined, timeoutMs: 1 } as const;
const read: ReadRequest = { type: "read", ...common };
const value = { tag: 0, bytes: new Uint8Array() };
const update: UpdateRequest = {
  type: "update",
  ...common,
  value,
  context: undefined,
  returnVersions: false,
};

function asking<R extends ClientRequest>(request: R, forMs = 5_000): Asked<R> {
  return { request, untilMs: performance.now() + forMs, signal: new AbortController().signal };
}

/** Fails the first requests of a site. */
function failFirst(site: FakeSite, count: number, applied: "no" | "unknown"): () => number {
  let asked = 0;
  site.between = () => {
    if (++asked <= count) throw Object.assign(new Error("no answer"), { applied });
  };
  return () => asked;
}

it("repeats a request that no worker got, until one does", async () => {
  const site = new FakeSite([0]);
  const asked = failFirst(site, 2, "no");
  const { reply, first, last } = await site.asker.ask(3, asking(read));
  expect([reply.type, first, last, asked()]).toEqual(["readReply", 0, 7, 3]);
});

it("repeats a read that a worker did not answer, but no update", async () => {
  const site = new FakeSite([0]);
  const asked = failFirst(site, 1, "unknown");
  expect((await site.asker.ask(3, asking(read))).reply.type).toBe("readReply");
  const again = failFirst(site, 1, "unknown");
  const failed = await site.asker.ask(3, asking(update)).catch((error: unknown) => error);
  expect(failed).toBeInstanceOf(FailedRequest);
  expect((failed as FailedRequest).reply).toMatchObject({
    id: 7,
    code: "unavailable",
    applied: "unknown",
    message: "no answer",
    server: "asker",
  });
  expect([asked(), again()]).toEqual([2, 1]);
});

it("gives up before its client does, which waits half a second longer than its time limit", async () => {
  const site = new FakeSite([0]);
  const ask = vi.spyOn<Post, "ask">(site, "ask");
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  await site.asker.ask(3, asking({ ...read, timeoutMs: 1_000 }, 1_000));
  const { timeoutMs = 0 } = ask.mock.lastCall?.[2] ?? {};
  expect(timeoutMs).toBeGreaterThan(1_000);
  expect(timeoutMs).toBeLessThan(1_400);
});

it("says that nothing was applied if no worker has the part in time", async () => {
  const site = new FakeSite([0]);
  site.workers = [];
  const failed = site.asker.ask(3, asking(update, 60));
  await expect(failed).rejects.toMatchObject({ reply: { code: "unavailable", applied: "no" } });
});

it("tells a device soon of a missing worker, however long its watch may wait", async () => {
  const site = new FakeSite([0]);
  let nowMs = 0;
  const now = vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  onTestFinished(() => now.mockRestore());
  site.between = () => {
    nowMs += 1_000;
    throw Object.assign(new Error("no worker"), { applied: "no" });
  };
  const terms = { id: 7, since: undefined, session: undefined, limit: 1, timeoutMs: 34_000 };
  const device = { writer: "w", prefixes: [] };
  const watch = { type: "changes", prefix: "a/", device, waitMs: 24_000, ...terms } as const;
  await expect(site.asker.ask(3, asking(watch, 34_000))).rejects.toBeInstanceOf(FailedRequest);
  expect(nowMs).toBe(3_000);
});

it("stops when its client leaves", async () => {
  const site = new FakeSite([0]);
  site.workers = [];
  const client = new AbortController();
  const asked = site.asker.ask(3, { ...asking(read), signal: client.signal });
  client.abort(new Error("gone"));
  await expect(asked).rejects.toThrow(/gone|aborted/);
});

it("asks each worker that has one of the parts once, and needs no other", async () => {
  const site = new FakeSite([0, 2, 4, 6]);
  site.workers.splice(2, 1);
  const { asker } = site;
  const ask = vi.spyOn<Post, "ask">(site, "ask");
  await asker.askAll(asking(read), [0, 1, 3, 6, 7]);
  expect(ask.mock.calls.map(([part]) => part)).toEqual([0, 3, 6]);
  // Now it knows their shares, and asks them all at once.
  const again = asker.askAll(asking(read), [1, 2, 3, 7]);
  expect(ask.mock.calls.slice(3).map(([part]) => part)).toEqual([1, 2, 7]);
  expect(await again).toHaveLength(3);
});

it("leaves no part out while shares overlap and change", async () => {
  const parts = fc.subarray([0, 1, 2, 3, 4, 5, 6, 7], { minLength: 1 });
  const starts = fc.subarray([1, 2, 3, 4, 5, 6, 7]).map((others) => [0].concat(others));
  const property = fc.asyncProperty(fc.array(parts), fc.array(starts), async (asks, shares) => {
    const site = new FakeSite([0]);
    const { asker } = site;
    let asked = 0;
    site.between = () => site.start(shares[asked++ % shares.length] ?? [0]);
    for (const wanted of asks) {
      const responses = await asker.askAll(asking(read), wanted);
      const covered = wanted.filter((part) => responses.some((range) => hasPart(range, part)));
      expect(covered).toEqual(wanted);
    }
  });
  await fc.assert(property);
});
