/** Reads what a request asks for, beside its key and its value: query parameters and headers. */
import type { IncomingMessage } from "node:http";
import { CausalContext, type VersionVector } from "@vclock/clock";
import { type Consistency, TTL_MS_MAX } from "@vclock/protocol";
import { consistencyOf, contextOf, type Fields, optionalText } from "../fields.js";
import { PageError } from "../http-error.js";

/** How long a request may take, if it does not say. */
export const TIMEOUT_MS = 5_000;
export const TIMEOUT_MS_MAX = 60_000;

/** How to carry out reads and updates. */
export interface Terms {
  readonly consistency: Consistency;
  readonly timeoutMs: number;
  readonly session: VersionVector | undefined;
}

/**
 * The parameters of a query.
 *
 * @param known the names that the route has
 * @throws PageError for any other name, since it may be a misspelt one, and for a name that is there twice
 */
export function queryOf(url: string, known: readonly string[]): Fields {
  const at = url.indexOf("?");
  const query = at < 0 ? "" : url.slice(at + 1);
  const fields: Record<string, string> = {};
  decode(query, "The query");
  for (const [name, value] of new URLSearchParams(query)) {
    if (!known.includes(name)) {
      const names = known.length === 0 ? "none" : known.join(", ");
      throw PageError.badRequest(`Unknown parameter ${JSON.stringify(name)}. Known: ${names}`);
    }
    if (Object.hasOwn(fields, name)) throw PageError.badRequest(`${name} is there twice`);
    fields[name] = value;
  }
  return fields;
}

/** @throws PageError for text that is not percent-encoded UTF-8 */
export function decode(text: string, what: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw PageError.badRequest(`${what} is not percent-encoded UTF-8`);
  }
}

export function termsOf(query: Fields, request: IncomingMessage): Terms {
  return {
    consistency: consistencyOf(query),
    timeoutMs: wholeNumber(query, "timeoutMs", { fallback: TIMEOUT_MS, max: TIMEOUT_MS_MAX }),
    session: sessionIn(request),
  };
}

/** What the client has seen, and so the answer must cover. */
export function sessionIn({ headers }: IncomingMessage): VersionVector | undefined {
  return tokenOf("Vclock-Session", headers["vclock-session"])?.ceiling();
}

/** What the writer has seen: `undefined` without the header. */
export function contextIn({ headers }: IncomingMessage): CausalContext | undefined {
  return tokenOf("Vclock-Context", headers["vclock-context"]);
}

/** @throws PageError for text that is not a token */
export function tokenOf(name: string, token: unknown): CausalContext | undefined {
  try {
    return contextOf({ context: token });
  } catch (error) {
    if (!(error instanceof PageError)) throw error;
    throw PageError.badRequest(`${name}: ${error.message.replace("context: ", "")}`);
  }
}

export function sessionToken(clock: VersionVector): string {
  return CausalContext.of(clock).toToken();
}

export function wholeNumber(
  fields: Fields,
  name: string,
  { fallback, min = 0, max }: { readonly fallback: number; min?: number; readonly max: number },
): number {
  const text = optionalText(fields, name);
  if (text === undefined) return fallback;
  const number = Number(text);
  if (/^\d{1,15}$/.test(text) && number >= min && number <= max) return number;
  throw PageError.badRequest(`${name} is not a whole number from ${min} to ${max}`);
}

export function flag(fields: Fields, name: string): boolean {
  const text = fields[name] ?? "false";
  if (text === "true" || text === "false") return text === "true";
  throw PageError.badRequest(`${name} is neither true nor false`);
}

/** How long a value stays. @throws PageError */
export function checkTtl(given: unknown): number | undefined {
  const ttlMs = typeof given === "string" && /^\d{1,15}$/.test(given) ? Number(given) : given;
  if (ttlMs === undefined) return undefined;
  if (Number.isSafeInteger(ttlMs) && Number(ttlMs) >= 1 && Number(ttlMs) <= TTL_MS_MAX)
    return Number(ttlMs);
  throw PageError.badRequest(`ttlMs is not a whole number from 1 to ${TTL_MS_MAX}`);
}
