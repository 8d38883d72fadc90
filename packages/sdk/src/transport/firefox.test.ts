/** The cases that a real Firefox takes minutes for. `@vclock/local` has a test with a real one. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { WebSocket } from "ws";
import { withDetours } from "./firefox.js";
import { linkOf } from "./websocket.js";

const USUAL = "wss://kv.example/app/v1/socket";

/** What happens to a WebSocket, and after how long. */
type Fate = readonly ["open" | "error", number];
const HELD: Fate = ["open", 60_000];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Attempts to connect every 8 seconds. @returns the URL that has opened, and the attempts */
async function connect(usual: (nowMs: number) => Fate, detour: Fate) {
  const dial = withDetours(USUAL);
  const startMs = performance.now();
  let opened: string | undefined;
  const open = (url: string) => {
    const [event, afterMs] = url === USUAL ? usual(performance.now() - startMs) : detour;
    const timer = setTimeout(() => {
      if (event === "open") opened = url;
      events.dispatchEvent(new Event(event));
    }, afterMs);
    const close = (): void => clearTimeout(timer);
    const events = Object.assign(new EventTarget(), { readyState: 0, OPEN: 1, close });
    const socket = events as unknown as WebSocket;
    return { socket, link: linkOf(socket, [], { take() {} }) };
  };
  for (let attempts = 1; attempts < 20; attempts++) {
    const link = dial(open);
    await vi.advanceTimersByTimeAsync(8_000);
    await link.close();
    if (opened !== undefined) return { opened, attempts };
    await vi.advanceTimersByTimeAsync(10);
  }
  throw new Error("It never connects");
}

it("takes no detour if the usual WebSocket opens", async () => {
  expect(await connect(() => ["open", 900], ["open", 0])).toEqual({ opened: USUAL, attempts: 1 });
});

it("replaces a WebSocket that is held back by another spelling of its URL", async () => {
  const { opened, attempts } = await connect(() => HELD, ["open", 50]);
  expect(opened).toMatch(/\/app\/v1\/.*%/);
  expect([decodeURIComponent(opened), attempts]).toEqual([USUAL, 1]);
});

it.each<[string, (nowMs: number) => Fate, Fate, number]>([
  ["when Firefox lets it through", (nowMs) => ["open", 24_000 - nowMs], ["error", 50], 4],
  ["on a slow network", () => ["open", 3_000], ["error", 3_000], 2],
  ["if a proxy never answers a detour", () => ["open", 3_000], HELD, 2],
  ["if it is only the server that is slow", () => ["open", 3_000], ["error", 50], 10],
])("reaches a server that rejects detours %s", async (_, usual, detour, attempts) => {
  expect(await connect(usual, detour)).toEqual({ opened: USUAL, attempts });
});
