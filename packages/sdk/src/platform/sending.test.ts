import { expect, it, vi } from "vitest";
import { countRequest, sendSoon } from "./sending.js";

/** Returns what happened after each step of this turn, and in the next one. */
async function sentWith(requests: number): Promise<readonly string[]> {
  const events: string[] = [];
  for (let i = 0; i < requests; i++) countRequest(1);
  sendSoon(() => events.push("sent"));
  await Promise.resolve().then(() => events.push("went on"));
  await new Promise(process.nextTick);
  events.push("turn ends");
  await new Promise(setImmediate);
  for (let i = 0; i < requests; i++) countRequest(-1);
  return events;
}

it("sends a single request in the same turn, after what the program does at once", async () => {
  expect(await sentWith(1)).toEqual(["went on", "sent", "turn ends"]);
});

it("sends several requests together, at the end of the turn", async () => {
  expect(await sentWith(2)).toEqual(["went on", "turn ends", "sent"]);
});

it("goes on sending after a test has dropped its fake timers", async () => {
  vi.useFakeTimers();
  sendSoon(() => undefined);
  vi.useRealTimers();
  expect(await sentWith(2)).toContain("sent");
});
