import { nodeId, VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { it, vi } from "vitest";
import type { Nats } from "./connection.js";
import { describe } from "./names.js";
import { guardLogs } from "./retention.js";

it.concurrent.for([
  ["a log", {}, true],
  ["no log whose length a follower has told", { cluster: {} }, false],
  ["no copy that is catching up", { mirror: { lag: 50_000 } }, false],
] as const)(
  "limits the length of %s of the first release",
  async ([, more, isLimited], { expect }) => {
    const site = nodeId("eu~1");
    const description = describe({ site, parts: 1 });
    const config = { description, deny_purge: true, max_age: 0, discard: "new" };
    const state = { first_seq: 1, last_seq: 30_000, messages: 30_000 };
    const update = vi.fn<() => Promise<void>>();
    const streams = { info: async () => ({ config, state, ...more }), names: () => [], update };
    const clock = VersionVector.of([[site, counterAfter(25_000)]]);
    const snapshot = { id: "", first: 0, last: 0, savedMs: 0, bytes: 0, clock };
    const nats = { manager: { streams } } as unknown as Nats;
    await guardLogs(nats, [{ site, name: "eu", stream: "VC_eu" }], 1, async () => [
      snapshot,
      snapshot,
    ]);
    expect(update.mock.calls.length > 0).toBe(isLimited);
  },
);
