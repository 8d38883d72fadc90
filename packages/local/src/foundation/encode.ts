/** Encodes a layer's own values, to which the app's schema does not apply. */
import type { KeyChange } from "@vclock/protocol";
import { remove } from "@vclock/sdk";
import { checkContext, checkTtl } from "@vclock/sdk/internal";
import { encodeValue } from "../device/view.js";
import type { Write } from "./api.js";

export function changeOf([key, value, options]: Write): KeyChange {
  return {
    key,
    value: value === remove ? undefined : encodeValue(value),
    context: checkContext(options?.context),
    ttlMs: checkTtl(options?.ttlMs),
  };
}
