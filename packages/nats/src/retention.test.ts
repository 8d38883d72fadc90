import { nodeId, VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { expect, it, vi } from "vitest";
import type { Nats } from "./connection.js";
import { describe } from "./names.js";
import { guardLogs } from "./retention.js";

it("never limits a log that cannot be purged, because the limit could outlast the worker", async () => {
  const site = nodeId("eu~1");
  const description = describe({ site, parts: 1 });
  const config = { description, deny_purge: true, max_age: 0, discard: "new" };
  const state = { first_seq: 1, last_seq: 30_000, messages: 30_000 };
  const update = vi.fn<() => Promise<void>>();
  const streams = { info: async () => ({ config, state }), names: () => [], update };
  const clock = VersionVector.of([[site, counterAfter(25_000)]]);
  const snapshot = { id: "", first: 0, last: 0, savedMs: 0, bytes: 0, clock };
  const nats = { manager: { streams } } as unknown as Nats;
  const logs = [{ site, name: "eu", stream: "VC_eu" }];
  await guardLogs(nats, logs, 1, async () => [snapshot, snapshot]);
  expect(update).not.toHaveBeenCalled();
});
