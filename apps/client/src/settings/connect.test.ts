import { expect, it } from "vitest";

import { connectTimeoutMs } from "./connect.js";

it.each([
  [700, 1, 350],
  [60_000, 1, 30_000],
  [700, 3, 175],
  [60_000, 3, 1_500],
])("of %i ms, connecting to each of %i servers may take %i ms", (timeoutMs, servers, partMs) => {
  expect(connectTimeoutMs(timeoutMs, servers)).toBe(partMs);
});
