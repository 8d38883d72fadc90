/** The real clocks and connections. */
import { TIMEOUT_MS_MAX } from "@vclock/protocol";
import { renewalMs, runChannel, type Settings, tokenFrom } from "@vclock/sdk/internal";
import type { Platform } from "./runner.js";

export function platformOf(settings: Settings): Platform {
  return {
    now: () => ({ nowMs: performance.now(), wallMs: Date.now() }),
    after(ms, call) {
      const timer = setTimeout(call, Math.min(Math.ceil(ms), TIMEOUT_MS_MAX));
      return () => clearTimeout(timer);
    },
    async token(signal) {
      const token = await tokenFrom(settings.token, settings.timeoutMs, signal);
      return { token, renewMs: renewalMs(token) };
    },
    connect: (server, token, events, signal) =>
      runChannel(
        settings.addresses[server] as Settings["addresses"][number],
        { ...settings, token },
        events,
        signal,
      ),
  };
}
