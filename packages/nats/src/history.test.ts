import { nodeId, VersionVector } from "@vclock/clock";
import { counterAfter } from "@vclock/replica/site";
import { expect, it, onTestFinished, vi } from "vitest";
import { LogRewoundError } from "./errors.js";
import { History } from "./history.js";
import { describe } from "./names.js";

it("counts only the time in which a leader answers that the log is short", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const site = nodeId("eu~1");
  const info = vi.fn<() => Promise<object>>().mockResolvedValue({
    state: { first_seq: 1, last_seq: 8 },
    config: { description: describe({ site, parts: 1 }), num_replicas: 3, discard: "new" },
    cluster: { leader: "n1", replicas: [{ active: 1 }, { active: 1 }] },
  });
  const clock = VersionVector.of([[site, counterAfter(9)]]);
  const setup = { clock, nats: { manager: { streams: { info } } } } as never;
  const history = new History(setup, { site, name: "eu", stream: "VC_eu" });
  await expect(history.check()).rejects.toThrow("is behind");
  info.mockRejectedValueOnce(new Error("timeout"));
  await expect(history.check()).rejects.toThrow("timeout");
  vi.advanceTimersByTime(60_000);
  await expect(history.check()).rejects.toThrow("is behind");
  vi.advanceTimersByTime(6_000);
  await expect(history.check()).rejects.toThrow(LogRewoundError);
});
