import type { SiteHealth } from "@vclock/nats";
import { expect, it, onTestFinished, vi } from "vitest";
import { backNote, NatsHealth, withoutPassword } from "./nats-health.js";

it.each([
  ["nats://localhost:4222", "nats://localhost:4222"],
  ["nats://ann:secret@a.example:4222", "nats://a.example:4222"],
  ["ann:s://e@cret@a.example", "a.example"],
  ["tls://token@[::1]:4222", "tls://[::1]:4222"],
])("shows %s as %s", (address, shown) => {
  expect(withoutPassword(address)).toBe(shown);
});

it("does not only say that NATS is back if it has lost the log", () => {
  const warning = (message: string) =>
    ({ code: "log-unavailable", message, hint: "do it" }) as const;
  expect(backNote(undefined)).toMatchObject({ level: "info", event: "NATS is back" });
  expect(backNote({ warnings: [warning("the log VC_eu does not answer")] }).level).toBe("info");
  expect(
    backNote({ warnings: [{ ...warning("NATS has lost the log VC_eu"), detail: "log-lost" }] }),
  ).toEqual({
    level: "warn",
    event: "NATS is back, but has lost the log VC_eu",
    fields: { hint: "do it" },
  });
});

it.each([
  ["copy-behind", 5_000],
  ["replica-behind", 5_000],
  ["disconnected", 5_000],
  ["few-replicas", 30_000],
] as const)("asks again after the warning %s in %i ms", async (code, pauseMs) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const well: SiteHealth = {
    server: undefined,
    storage: { usedBytes: 0, limitBytes: undefined },
    logs: [],
    warnings: [],
  };
  const answers: SiteHealth[] = [{ ...well, warnings: [{ code, message: "", hint: "" }] }];
  const health = new NatsHealth({
    health: () => Promise.resolve(answers.pop() ?? well),
    refusal: undefined,
  });
  await health.watch();
  await vi.advanceTimersByTimeAsync(pauseMs - 1);
  expect(health.latest?.warnings).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(health.latest?.warnings).toEqual([]);
  health.stop();
});
