/** Replies that are larger than what the operating system buffers, to readers that stall. */
import { CausalContext } from "@vclock/clock";
import { expect, it } from "vitest";
import { metric } from "./support/metrics.js";
import { ALL, Host, HOSTS, NEAR } from "./support/transports.js";
import { waitFor } from "./support/wait-for.js";

const READERS = 12;
const KEY = encodeURIComponent(NEAR);
const READS = [
  ["socket", "read"],
  [`/v1/keys/${KEY}`, "read"],
  [`/api/key?key=${KEY}`, "read"],
  [`/v1/changes?prefix=${KEY}&since=beginning`, "changes"],
] as const;

it.each(HOSTS)(
  "stalled readers of a %s get only the replies that fit in the budget",
  async (kind) => {
    const host = await Host.start(
      kind,
      { ann: ALL, bob: ALL },
      { limits: { clientBytesMax: 10_000_000 } },
    );
    for (let i = 0; i < 8; i++)
      await host.root.update(NEAR, new Uint8Array(1_000_000), { context: CausalContext.empty });
    const bob = await host.as("bob", "/v1");
    for (const [path, type] of READS) {
      const answered = async () =>
        (await metric(host.server, "vclock_requests_total", { type, outcome: "ok" })) ?? 0;
      const [before, beganAt] = [await answered(), performance.now()];
      const readers = await Promise.all(
        Array.from({ length: READERS }, () => host.as("ann", path === "socket" ? path : "/v1")),
      );
      for (const reader of readers) {
        reader.pause();
        if (path === "socket") void reader.read(NEAR);
        else reader.stall(path);
      }
      await waitFor(`a reply to ${path}`, async () => (await answered()) > before);
      expect(await bob.read(NEAR), path).toBe("ok");
      // Every two seconds, a stalled reader is disconnected, and makes room for the next.
      const expelled = (performance.now() - beganAt) / 2_000;
      expect((await answered()) - before, path).toBeLessThan(5 + expelled);
      for (const reader of readers) reader.leave();
    }
  },
  120_000,
);
