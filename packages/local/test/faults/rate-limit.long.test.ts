/** What a large import takes of its user's rate limit. @see SPEC.md D-3 */
import { expect, it, onTestFinished, vi } from "vitest";
import { PushRate } from "../../src/device/machine/push-rate.js";
import { deviceOf, rulesFor } from "../support/device.js";
import { clientOf, startCluster } from "../support/servers.js";
import { accessFileOf } from "../support/world.js";

it("an import needs few requests, and leaves room for the user's other clients", async () => {
  const accessFile = await accessFileOf({ ann: { ...rulesFor("a/"), requestsPerSecond: 50 } });
  const { ports } = await startCluster(1, { accessFile });
  const { local, sync, measure } = await deviceOf(ports, { token: "ann" });
  const other = await clientOf(ports, "ann");
  await Promise.all(Array.from({ length: 2_000 }, (_, at) => local.update(`a/${at}`, at)));
  const errors: unknown[] = [];
  local.onEvent(() => local.status.error && errors.push(local.status.error.code));
  const pushes = vi.spyOn(PushRate.prototype, "spend");
  onTestFinished(() => pushes.mockRestore());
  const [{ requests }] = await Promise.all([measure(sync), other.update("a/other", 1)]);
  expect(requests).toBeLessThan(70);
  // Only a device that has learnt of savings sends pushes of this size.
  expect(Math.max(...pushes.mock.calls.map(([, keys]) => keys))).toBe(256);
  expect(errors).not.toContain("VC_OVERLOADED");
});
