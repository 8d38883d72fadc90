import { afterEach, expect, it, vi } from "vitest";
import { afterReading } from "./node.js";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it("does not call a callback that was removed", async () => {
  const callback = vi.fn();
  afterReading(callback)();
  await new Promise<void>((done) => void afterReading(done));
  expect(callback).not.toHaveBeenCalled();
});

it("does not pass the handle of a fake timer to Node", () => {
  vi.useFakeTimers();
  const remove = afterReading(vi.fn());
  vi.useRealTimers();
  const clear = vi.spyOn(globalThis, "clearImmediate").mockImplementation(() => undefined);
  remove();
  expect(clear).not.toHaveBeenCalled();
});
