/**
 * The keys at an issuer's address. While the issuer fails, those that are known stay in use for a
 * day.
 */
import { setTimeout as delay } from "node:timers/promises";
import type * as Jose from "jose";
import { messageOf } from "../errors.js";
import type { Log } from "../telemetry/log.js";

/** After `cooldownDuration`, a token with an unknown key also causes a fetch. */
const FETCHING = { cacheMaxAge: 86_400_000, cooldownDuration: 1_000, timeoutDuration: 5_000 };
/**
 * Keys are refreshed at this age. Tokens wait for that only briefly, and attempts have a pause
 * between them.
 */
const REFRESH = { ageMs: 600_000, waitMs: 1_000, pauseMs: 30_000 };

export function remoteKeys(jose: typeof Jose, url: URL, log: Log): Jose.JWTVerifyGetKey {
  const cache = {} as Jose.ExportedJWKSCache;
  const keys = jose.createRemoteJWKSet(url, { ...FETCHING, [jose.jwksCache]: cache });
  const warn = (error: unknown): void => {
    const event = { event: "keys-not-refreshed", host: url.host, reason: messageOf(error) };
    log.warn(event, `cannot refresh the keys of ${event.host}: ${event.reason}`);
  };
  let attempt = { atMs: 0, waited: Promise.resolve() };
  return async (...asked) => {
    const atMs = Date.now();
    if (keys.fresh && atMs - cache.uat > REFRESH.ageMs && atMs - attempt.atMs > REFRESH.pauseMs)
      attempt = { atMs, waited: Promise.race([keys.reload().catch(warn), delay(REFRESH.waitMs)]) };
    await attempt.waited;
    return keys(...asked);
  };
}
