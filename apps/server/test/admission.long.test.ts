/**
 * What the admission guarantees for stalled readers of large replies, and for requests from many
 * workers.
 */
import { CausalContext } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { metric } from "./support/metrics.js";
import { hasNats, skipped } from "./support/site.js";
import { ALL, FAR, Host, HOSTS, isFramed, NEAR } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const READERS = 12;
const KEY = encodeURIComponent(NEAR);
const READS = [
  ["socket", "read"],
  ["websocket", "read"],
  [`/v1/keys/${KEY}`, "read"],
  [`/api/key?key=${KEY}`, "read"],
  [`/v1/changes?prefix=${KEY}&since=beginning`, "changes"],
] as const;

// Each has a host of its own: the replies to readers that are leaving would count for the next
// ones.
it.each(HOSTS.flatMap((kind) => READS.map(([path, type]) => [kind, path, type] as const)))(
  "stalled readers of a %s get only the replies that fit in the budget: %s",
  async (kind, path, type) => {
    const host = await Host.start(
      kind,
      { ann: ALL, bob: ALL },
      // With more time to stop, a worker would save a snapshot of the large values.
      { limits: { clientBytesMax: 10_000_000, stopGraceMs: 1 } },
    );
    for (let i = 0; i < 8; i++)
      await host.root.update(NEAR, new Uint8Array(1_000_000), { context: CausalContext.empty });
    const bob = await host.as("bob", "/v1");
    const answered = async () =>
      (await metric(host.server, "vclock_requests_total", { type, outcome: "ok" })) ?? 0;
    const [before, beganAt] = [await answered(), performance.now()];
    const readers = await Promise.all(
      Array.from({ length: READERS }, () => host.as("ann", isFramed(path) ? path : "/v1")),
    );
    for (const reader of readers) {
      reader.pause();
      if (isFramed(path)) void reader.read(NEAR);
      else reader.stall(path);
    }
    await waitFor(`a reply to ${path}`, async () => (await answered()) > before);
    expect(await bob.read(NEAR), path).toBe("ok");
    // Every two seconds, a stalled reader is disconnected, and makes room for the next.
    const expelled = (performance.now() - beganAt) / 2_000;
    expect((await answered()) - before, path).toBeLessThan(5 + expelled);
    for (const reader of readers) reader.leave();
  },
  120_000,
);

describe.skipIf(!hasNats)(`through several workers, one user cannot use up${skipped}`, () => {
  it("the waiting requests of another worker", async () => {
    const tuning = { waitingRequestsMax: 16 };
    const hosts = await Host.startWorkers(4, { ann: ALL, bob: ALL }, { tuning });
    const [host] = hosts as [Host];
    const seen = await host.future();
    let refused = 0;
    for (const each of hosts) {
      const ann = await each.as("ann", "socket");
      for (let i = 0; i < 16; i++)
        void ann.update(FAR, { seen }).then((code) => (refused += Number(code === "overloaded")));
    }
    await waitFor("all to wait or be refused", () => host.waiting + refused === 64);
    expect(await (await host.as("bob", "socket")).update(FAR)).toBe("ok");
    expect(refused).toBe(48);
  }, 120_000);

  it("its memory", async () => {
    const limits = { clientBytesMax: 100_000 };
    const hosts = await Host.startWorkers(3, { ann: ALL, bob: ALL }, { limits });
    const [host] = hosts as [Host];
    const context = CausalContext.of(await host.future());
    const value = { tag: 0, bytes: new Uint8Array(110_000) };
    const update = { type: "update", key: FAR, value, context } as const;
    const anns = await Promise.all(hosts.map((each) => each.as("ann", "socket")));
    expect(await Promise.race(anns.map((ann) => ann.ask(update)))).toBe("overloaded");
    expect(await (await host.as("bob", "socket")).update(FAR)).toBe("ok");
  }, 120_000);
});
