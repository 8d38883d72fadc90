/** The user's token: gets it from the application, and says when to get the next one. */
import { TIMEOUT_MS_MAX } from "@vclock/protocol";
import { claimsOf, JWT_BYTES_MAX } from "@vclock/protocol/internal";
import type { TokenSource } from "../api/client.js";
import { ConnectFailedError, InvalidOptionError, NotAllowedError } from "../api/errors.js";
import { onAbort } from "../time/on-abort.js";
import { deadlineIn, onDeadline } from "../time/steady-time.js";

/** A connection is renewed this long before its token expires, so that its requests can end. */
const MARGIN_MS = 60_000;
const PAUSE_MS_MIN = 500;

/**
 * @throws {NotAllowedError} if its promise fails; {ConnectFailedError} if that takes too long: it
 *   may need the network
 */
export async function tokenFrom(
  source: TokenSource,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<string | undefined> {
  const token = source();
  if (!(token instanceof Promise)) return checkToken(token);
  const hint = "Sign in again, or check the function that you pass as `token`.";
  const given = token.catch((cause: unknown) => {
    throw new NotAllowedError("The token function failed", { detail: "token-failed", cause, hint });
  });
  return checkToken(await inTime(given, timeoutMs, signal));
}

async function inTime<T>(token: Promise<T>, timeoutMs: number, signal: AbortSignal): Promise<T> {
  const stops: (() => void)[] = [];
  const late = new Promise<never>((_, reject) => {
    const giveUp = (): void =>
      reject(new ConnectFailedError("The token function did not return in time"));
    if (signal.aborted) giveUp();
    stops.push(onDeadline(deadlineIn(timeoutMs), giveUp), onAbort(signal, giveUp));
  });
  try {
    return await Promise.race([late, token]);
  } finally {
    for (const stop of stops) stop();
  }
}

/**
 * Validates a token, without quoting it in errors. Accepts `null`, which sign-in libraries return
 * for no token.
 */
export function checkToken(token: string | null | undefined): string | undefined {
  if (token === undefined || token === null) return undefined;
  if (typeof token === "string" && /^[!-~]+$/.test(token) && token.length <= JWT_BYTES_MAX) {
    return token;
  }
  throw new InvalidOptionError("token is not a valid token", {
    hint: `A token has 1 to ${JWT_BYTES_MAX} ASCII characters, without spaces and line breaks.`,
  });
}

/**
 * How long to wait before asking for the next token. `undefined` if this one is not a JWT, or it is
 * too late.
 */
export function renewalMs(token: string | undefined): number | undefined {
  const { exp, iat = 0 } = claimsOf(token) as { exp: number; iat?: number };
  // The device's clock may be behind, so assume that it is at least the time of issue.
  const leftMs = exp * 1_000 - Math.max(Date.now(), iat * 1_000);
  const waitMs = Math.min(Math.max(leftMs - MARGIN_MS, leftMs / 2), TIMEOUT_MS_MAX);
  return waitMs >= PAUSE_MS_MIN ? waitMs : undefined;
}
