/** The cases that a real Firefox takes minutes for. `@vclock/local` has a test with a real one. */
import { AsyncLocalStorage } from "node:async_hooks";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { transportFor } from "../platform/web.js";

/** What happens to a WebSocket, and after how long. */
type Fate = readonly ["open" | "error", number];
const HELD: Fate = ["open", 60_000];
const REFUSED: Fate = ["error", 50];

const inAttempt = new AsyncLocalStorage<true>();
let hosts = 0;
let url: string;

beforeEach(() => {
  url = `wss://kv${++hosts}.example/app/v1/socket`;
  const real = setTimeout;
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const fake = setTimeout;
  // Other test files share this worker, and the timers of their last connections must not count.
  vi.stubGlobal("setTimeout", (...args: Parameters<typeof setTimeout>) =>
    (inAttempt.getStore() ? fake : real)(...args),
  );
  vi.stubGlobal("navigator", { userAgent: "Gecko/20100101 Firefox/140.0" });
});
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

/** Attempts to connect, as a new client each time. @returns which spelling has opened, if any */
async function attempt(usual: Fate, detour: Fate, timeoutMs = 8_000) {
  let opened: "usual" | "detour" | undefined;
  class FakeSocket extends EventTarget {
    readonly readyState = 0;
    readonly OPEN = 1;
    readonly close: () => void;
    constructor(spelling: string) {
      super();
      expect(decodeURIComponent(spelling)).toBe(url);
      const [event, afterMs] = spelling === url ? usual : detour;
      const timer = setTimeout(() => {
        if (event === "open") opened = spelling === url ? "usual" : "detour";
        this.dispatchEvent(new Event(event));
      }, afterMs);
      this.close = () => clearTimeout(timer);
    }
  }
  vi.stubGlobal("WebSocket", FakeSocket);
  const address = { text: url, name: url, url };
  await inAttempt.run(true, async () => {
    const link = (await transportFor([address], undefined))(address, [], { take() {} });
    await vi.advanceTimersByTimeAsync(timeoutMs);
    await link.close();
    await vi.advanceTimersByTimeAsync(0);
  });
  expect(vi.getTimerCount()).toBe(0);
  return opened;
}

it("leaves a slow handshake alone if no WebSocket has failed", async () => {
  expect(await attempt(["open", 1_400], ["open", 1_400], 1_500)).toBe("usual");
});

it("does not count a WebSocket that was soon abandoned as failed", async () => {
  await attempt(["open", 1_400], REFUSED, 100);
  expect(await attempt(["open", 1_400], REFUSED)).toBe("usual");
});

it.each([
  ["failed", REFUSED],
  ["timed out", HELD],
])("takes detours after a WebSocket has %s, until the usual one opens", async (_, fate) => {
  const quick: Fate = ["open", 50];
  expect(await attempt(fate, quick)).toBeUndefined();
  expect([await attempt(HELD, quick), await attempt(HELD, quick)]).toEqual(["detour", "detour"]);
  expect(await attempt(["open", 900], quick)).toBe("usual");
  expect(await attempt(["open", 3_000], quick)).toBe("usual");
});

it.each<[string, (nowMs: number) => Fate, Fate, number, number]>([
  ["when Firefox lets it through", (nowMs) => ["open", 24_000 - nowMs], REFUSED, 8_000, 4],
  ["on a slow network", () => ["open", 3_000], ["error", 3_000], 8_000, 1],
  ["with no time left after the detour", () => ["open", 3_000], ["error", 3_000], 6_000, 2],
  ["with no time for the detour", () => ["open", 1_400], ["error", 1_400], 1_500, 2],
  ["if a proxy never answers a detour", () => ["open", 3_000], HELD, 8_000, 2],
  ["if it is only the server that is slow", () => ["open", 3_000], REFUSED, 8_000, 10],
])("reaches a server that rejects detours %s", async (_, usual, detour, timeoutMs, expected) => {
  await attempt(REFUSED, REFUSED);
  const startMs = performance.now();
  let attempts = 1;
  while (attempts < 20 && !(await attempt(usual(performance.now() - startMs), detour, timeoutMs)))
    attempts++;
  expect(attempts).toBe(expected);
});
