import { expect, it, onTestFinished, vi } from "vitest";
import { saysDiskFull } from "./disk-full.js";

it("knows a full disk by the number that Windows has for it", () => {
  const platform = vi.spyOn(process, "platform", "get").mockReturnValue("win32");
  onTestFinished(() => platform.mockRestore());
  expect([112, "ENOSPC", 5].map((code) => saysDiskFull({ code }))).toEqual([true, true, false]);
});
