/** The real clocks and connections. */
import { TIMEOUT_MS_MAX } from "@vclock/protocol";
import { InvalidOptionError } from "@vclock/sdk";
import { after, type Network } from "@vclock/sdk/internal";
import { randomId } from "../storage/database.js";
import type { Platform } from "./runner.js";

/** What some versions of React Native lack. A browser with `Object.hasOwn` has all that we use. */
const NEEDED = ["crypto.getRandomValues", "TextDecoder", "atob", "Object.hasOwn"];

/** Without this check, a copy could accept edits and never sync them. */
export function checkRuntime(): void {
  const missing = NEEDED.filter(
    (path) => !path.split(".").reduce<unknown>((owner, name) => Object(owner)[name], globalThis),
  );
  if (!missing.includes("TextDecoder") && !hasStrictDecoder()) {
    missing.push("the options fatal and ignoreBOM of TextDecoder");
  }
  if (missing.length === 0) return;
  const hint = "Update it, or load a polyfill first.";
  throw new InvalidOptionError(`This runtime lacks ${missing.join(", ")}`, { hint });
}

/** Some polyfills throw on the options that the protocol's codec passes. */
function hasStrictDecoder(): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(Uint8Array.of(0x61));
    return true;
  } catch {
    return false;
  }
}

export function isVisiblePage(): boolean {
  return "document" in globalThis && document.visibilityState === "visible";
}

export function platformOf(network: Network): Platform {
  const clock = randomId().slice(0, 8);
  return {
    ...network,
    now: () => ({ clock, nowMs: performance.now(), wallMs: Date.now() }),
    after: (ms, call) => after(Math.min(Math.ceil(ms), TIMEOUT_MS_MAX), call),
  };
}
