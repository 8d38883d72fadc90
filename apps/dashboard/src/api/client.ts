/** Asks the server that this page comes from. */
import type { Figure, UsersDocument } from "@vclock/toolkit/users";
import { bearer, linesOf } from "./http.js";
import type { Consistency, KeyPage, LevelPage, RawValue, Reading, Written } from "./types.js";
import type { UserPlaces, UserSpaces } from "./types.js";
import { KnownValues } from "./known-values.js";
import { currentSession, onOtherUser, reject, untilAccepted } from "./session.js";

/** A request that the server rejected or did not answer. */
export class ApiError extends Error {
  constructor(
    message: string,
    /** `unavailable`, `bad-request`, … */
    readonly reason: string,
    /** For writes: `unknown` if the write may have been applied despite the error. */
    readonly applied: "no" | "unknown" | undefined,
  ) {
    super(message);
  }
}

interface Applied {
  readonly applied?: "no" | "unknown" | undefined;
}

/** An error of the public API. */
interface Problem extends Applied {
  readonly detail: string;
  readonly code: string;
}

/** A timeout well above any normal response, so that a hung server cannot block later requests. */
const ANSWER_MS = 15_000;

type HeaderMap = Readonly<Record<string, string>>;
type Init = Omit<RequestInit, "headers"> & { readonly headers?: HeaderMap };

/** If the server rejects the token, asks again once the same user has signed in again. */
async function ask<T>(path: string, init: Init = {}): Promise<T> {
  const { users } = currentSession();
  for (;;) {
    await untilAccepted();
    const { token, users: usersNow } = currentSession();
    if (usersNow !== users) throw new ApiError("Another user has signed in.", "signed-out", "no");
    try {
      return await askOnce(path, { ...init, headers: { ...init.headers, ...bearer(token) } });
    } catch (error) {
      if (!(error instanceof ApiError) || error.reason !== "unauthorized") throw error;
      reject(token);
    }
  }
}

async function askOnce<T>(path: string, init: Init): Promise<T> {
  const isWrite = init.method === "POST";
  let response: Response;
  try {
    response = await fetch(path, { ...init, signal: AbortSignal.timeout(ANSWER_MS) });
    if (response.ok) return (await response.json()) as T;
  } catch {
    throw unreachable(isWrite);
  }
  throw await errorOf(response, isWrite);
}

function unreachable(isWrite: boolean): ApiError {
  const applied = isWrite ? "unknown" : undefined;
  return new ApiError("The dashboard's server does not answer.", "unreachable", applied);
}

/**
 * Routes under /v1/ answer with problem documents, the page's own routes with `error`, and proxies
 * with anything.
 */
async function errorOf(response: Response, isWrite: boolean): Promise<ApiError> {
  const { status } = response;
  const answer = ((await response.json().catch(() => null)) ?? {}) as Partial<Problem> & {
    error?: { message?: string; reason?: string } & Applied;
  };
  const { detail, code } = answer;
  const { message = detail, reason = code, applied = answer.applied } = answer.error ?? {};
  // A proxy may have passed the request on before it lost the server.
  if (reason === undefined && status >= 500) return unreachable(isWrite);
  return new ApiError(message ?? `The server returned status ${status}.`, reason ?? "", applied);
}

/** The lines of a long answer. Rejects if it breaks off. */
export async function* readLines(
  path: string,
  headers: HeaderMap,
  signal: AbortSignal,
): AsyncGenerator<string, void> {
  const response = await fetch(path, {
    headers: { ...headers, ...bearer(currentSession().token) },
    signal,
  });
  if (!response.ok) throw await errorOf(response, false);
  yield* linesOf(response);
}

/** Leaves out the parameters that are empty or false. */
function get<T>(
  path: string,
  query: Readonly<Record<string, string | number | boolean | undefined>>,
): Promise<T> {
  const given = Object.entries(query).filter(([, value]) => value === 0 || Boolean(value));
  return ask(`${path}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}`);
}

function post<T>(path: string, body: object | null, headers?: HeaderMap): Promise<T> {
  return ask(path, {
    method: "POST",
    headers: { "content-type": "application/json", "x-vclock-page": "1", ...headers },
    body: body && JSON.stringify(body),
  });
}

type Listing = {
  readonly conflicts: boolean;
  readonly after?: string | undefined;
  readonly limit: number;
};

export function readUsers(
  query: { readonly sort: Figure; readonly limit: number } | { readonly user: string },
): Promise<UsersDocument> {
  return get("/api/users", query);
}

export function readUser(user: string): Promise<UserPlaces> {
  return get("/api/user", { user });
}

export function readSpacesOf(user: string): Promise<UserSpaces> {
  return get("/v1/spaces", { user });
}

export function readKeys(
  query: Listing & { readonly search?: string; readonly prefix?: string },
): Promise<KeyPage> {
  if (!query.search) return get("/v1/keys", query);
  return get("/api/keys", { ...query, conflicts: query.conflicts && "1" });
}

/**
 * Lists the keys with a prefix. Keys that are equal up to a delimiter are counted as one branch.
 */
export function readLevel(
  query: Listing & { readonly prefix: string; readonly delimiters: string; readonly skim: boolean },
): Promise<LevelPage> {
  return get("/v1/keys", { ...query, braces: true });
}

export interface Asking {
  /** The server to ask; this one when left out. */
  readonly server?: string | undefined;
  readonly consistency?: Consistency;
}

/** How long a server may take for a read. */
const READ_MS = "1500";

let known = new KnownValues();
onOtherUser(() => (known = new KnownValues()));

/** With `isUnmerged`, reads the siblings of a key that a merge rule would merge. */
export async function readKey(
  key: string,
  { server, consistency, isUnmerged }: Asking & { readonly isUnmerged?: boolean } = {},
): Promise<Reading> {
  const unmerged = isUnmerged ? "1" : undefined;
  const query = { key, server, consistency, unmerged, timeoutMs: READ_MS };
  const reading = known.complete(await get("/api/key", { ...query, known: known.dotsOf(key) }));
  if (reading !== undefined) return reading;
  // The server omitted a value that the cache has dropped meanwhile, so read again in full.
  const whole = await get<Reading>("/api/key", query);
  return known.complete(whole) ?? whole;
}

/** A token of a read that has seen no value at all. */
export const NOTHING_SEEN = "none";

export interface Writing extends Asking {
  readonly key: string;
  /**
   * The context of the read that the user saw, or {@link NOTHING_SEEN}. The write replaces only
   * what it covers.
   */
  readonly context: string;
}

export interface Ttl {
  readonly ttlMs: number;
  /** Keeps the key's TTL: `ttlMs` then applies only if the key has no value. */
  readonly keepTtl?: boolean;
}

export function update({
  value: { tag, base64 },
  ttl,
  ...writing
}: Writing & { readonly value: RawValue; readonly ttl?: Ttl | undefined }): Promise<Written> {
  if (writing.server !== undefined) {
    const value = { tag, base64 };
    const content = ttl === undefined ? { value } : { expiring: { value, ...ttl } };
    return post("/api/update", { ...writing, ...content });
  }
  const type = tag === 1 ? "application/vnd.msgpack" : `application/octet-stream; tag=${tag}`;
  return write(writing, { method: "PUT", type, value: base64, ...ttl });
}

export function remove(writing: Writing): Promise<Written> {
  if (writing.server !== undefined) return post("/api/delete", writing);
  return write(writing, { method: "DELETE" });
}

/**
 * Adds to a counter. If the answer is lost, retries: that counts once, or fails with an unknown
 * outcome.
 */
export async function add(key: string, amount: number): Promise<Written> {
  const id = crypto.getRandomValues(new Uint32Array(4)).join("-");
  const path = `/v1/counters/${encodeURIComponent(key)}?amount=${amount}`;
  const send = (to: string) => post<Written>(to, null, { "idempotency-key": id });
  return send(path).catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.reason !== "unreachable") throw error;
    // Whatever rejects the retry, the first request may have been applied.
    return send(`${path}&retry=true`).catch(() => Promise.reject(error));
  });
}

/**
 * Writes through a batch of one operation, because batches accept any key, and values in base64.
 */
async function write(
  { key, context, consistency = "quorum" }: Writing,
  operation: object,
): Promise<Written> {
  const { results } = await post<{ readonly results: readonly (Written | Problem)[] }>(
    `/v1/batch?consistency=${consistency}`,
    { operations: [{ ...operation, key, context }] },
  );
  const [result] = results as readonly [Written | Problem];
  if ("dot" in result) return result;
  throw new ApiError(result.detail, result.code, result.applied);
}

export async function switchConnection(
  action: "cut" | "heal",
  a: string,
  b: string,
): Promise<void> {
  await post(`/api/playground/${action}`, { a, b });
}

export async function steer(action: "pause" | "resume" | "restart", server: string): Promise<void> {
  await post(`/api/playground/${action}`, { server });
}
