/** For the few tests that look inside a copy. */
import type { DeviceFoundation } from "../../src/foundation/device-foundation.js";
import { foundationOf } from "../../src/foundation/index.js";
import type { Local } from "../../src/index.js";
import type { Engine } from "../../src/sync/engine.js";

export function engineOf(local: Local): Engine {
  return (foundationOf(local) as DeviceFoundation).engine;
}
