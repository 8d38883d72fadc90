import { JetStreamApiError } from "@nats-io/jetstream";
import { expect, it } from "vitest";
import type { Nats } from "./connection.js";
import type { History } from "./history.js";
import { LogWriter } from "./log-writer.js";

it.each([
  [10_002, "resource limits exceeded for account", "no"],
  [10_054, "message size exceeds maximum allowed", "no"],
  [10_077, "maximum bytes exceeded", "no"],
  // The leader may say these of a message that its followers have stored.
  [10_023, "insufficient resources", "unknown"],
  [10_063, "expected stream sequence does not match", "unknown"],
  [10_077, "store is closed", "unknown"],
  [10_077, "write 1.blk: no space left on device", "unknown"],
  [10_158, "duplicate message id is in process", "unknown"],
])("after error %i, %s, an entry was applied: %s", async (err_code, description, applied) => {
  const publish = () => Promise.reject(new JetStreamApiError({ code: 503, err_code, description }));
  const nats = { connection: { info: { cluster: "c" } }, client: { publish } } as unknown as Nats;
  const writer = new LogWriter(nats, { isChecked: true } as History);
  let leftMs = 2;
  const outcome = await writer.append({ subject: "s", data: new Uint8Array() }, () => --leftMs);
  expect(outcome).toMatchObject({ isAppended: false, applied });
});
