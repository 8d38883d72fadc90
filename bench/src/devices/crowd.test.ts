import { expect, it, onTestFinished, vi } from "vitest";
import { Crowd } from "./crowd.js";

it("an edit fails while its device is not connected, instead of waiting forever", async () => {
  // Another failed attempt to connect would end the edit too.
  vi.useFakeTimers();
  const crowd = new Crowd("ws://127.0.0.1");
  crowd.isRefused = true;
  onTestFinished(() => {
    crowd.close();
    vi.useRealTimers();
  });
  const device = crowd.add("token", "users/ann/");
  await expect(device.edit("users/ann/title", Uint8Array.of(1))).rejects.toThrow("its connection");
});
