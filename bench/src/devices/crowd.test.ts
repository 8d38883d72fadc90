import { expect, it, onTestFinished } from "vitest";
import { Crowd } from "./crowd.js";

it("an edit fails while its device is not connected, instead of waiting forever", async () => {
  const crowd = new Crowd("ws://127.0.0.1");
  crowd.isRefused = true;
  onTestFinished(() => crowd.close());
  const device = crowd.add("token", "users/ann/");
  await expect(device.edit("users/ann/title", Uint8Array.of(1))).rejects.toThrow("its connection");
});
