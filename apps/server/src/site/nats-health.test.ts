import { expect, it } from "vitest";
import { backNote, withoutPassword } from "./nats-health.js";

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
