/** How long a page pauses while its server cannot be reached. @see SPEC.md D-15 */
import { setImmediate } from "node:timers/promises";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "./support/servers.js";
import { open } from "./support/world.js";

test("only a page that is visible keeps its pauses short", async () => {
  const [port = 0] = (await startCluster(1)).ports;
  const link = await TcpLink.open({ host: LOOPBACK, port });
  onTestFinished(() => link.close());
  link.set("reset");
  const page = { visibilityState: "visible" };
  vi.stubGlobal("document", page).useFakeTimers({
    toFake: ["setTimeout", "clearTimeout", "performance"],
  });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  /** Each attempt begins with a call of the token function. */
  const attempts: number[] = [];
  const token = (): string => String(attempts.push(performance.now()));
  await open({ servers: link.address, token });
  const pauseAfter = async (count: number): Promise<number> => {
    while (attempts.length <= count) {
      await vi.advanceTimersByTimeAsync(10);
      await setImmediate();
    }
    return attempts[count] - attempts[count - 1];
  };
  // The clock also runs while the test waits for the network, so one pause may seem longer.
  const shortestAfter = async (count: number): Promise<number> =>
    Math.min(await pauseAfter(count), await pauseAfter(count + 1), await pauseAfter(count + 2));
  expect(await shortestAfter(10)).toBeLessThan(4_000);
  page.visibilityState = "hidden";
  expect(await shortestAfter(14)).toBeGreaterThan(4_000);
  vi.useRealTimers();
});
