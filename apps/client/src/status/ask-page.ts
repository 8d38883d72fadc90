/** Asks a server's HTTP port for its status, over HTTPS if the settings have TLS. */
import type { WorkerSite } from "@vclock/toolkit/workers";

import { ignoringErrors } from "../cli/errors.js";
import type { Credentials } from "../settings/credentials.js";
import { httpGet, type HttpTarget } from "../settings/http.js";
import type { Protection } from "./protection-line.js";

const ANSWER_WITHIN_MS = 2_000;
const ANSWER_CHARACTERS_MAX = 1 << 20;

export interface ServerProtection extends Omit<Protection, "users"> {
  /** A digest of the access file; `null` without one. */
  readonly access: string | null;
  readonly isOpen: boolean;
}

/** The status that a server's HTTP port returns. Servers of earlier releases leave fields out. */
export interface PageStatus {
  /** The node id, if a server answers. */
  readonly node?: unknown;
  readonly protection?: ServerProtection;
  /** How it merges conflicts: a rule for each prefix. */
  readonly mergeRules?: Readonly<Record<string, string>>;
  /** The addresses that it has for the members. */
  readonly members?: readonly { readonly name: string; readonly address: string }[];
  /** By peer, how far its wall clock is ahead of this server's. */
  readonly clockSkewMs?: Readonly<Record<string, number>>;
  /** Issuers that its access file lacks, although it has bans or data of their users. */
  readonly missingIssuers?: Readonly<Record<"bans" | "data", readonly string[]>>;
  /** The prefixes and rules in its access file that only look as if they had a placeholder. */
  readonly literalPrefixes?: readonly { readonly message: string; readonly hint: string }[];
  /** Only workers have a site. */
  readonly site?: WorkerSite;
}

type Page = Pick<HttpTarget, "host" | "port">;

interface PageAnswer {
  readonly statusCode: number | undefined;
  /**
   * How far its wall clock is ahead of ours at least, in milliseconds; negative if it is behind.
   */
  readonly apartMs: number;
  readonly status: PageStatus;
}

/**
 * Requests the status. With TLS, the server is authenticated, so the token is sent at once. Without
 * TLS, the token is sent only if the server asks for it.
 *
 * @returns `undefined` without an answer
 */
export async function askPage(
  page: Page,
  credentials: Credentials,
): Promise<PageAnswer | undefined> {
  const { token, tls } = credentials;
  if (token === undefined || tls !== undefined) return ask(page, credentials);
  const answer = await ask(page, {});
  return answer?.statusCode === 401 ? ask(page, credentials) : answer;
}

async function ask(page: Page, credentials: Credentials): Promise<PageAnswer | undefined> {
  const sentMs = Date.now();
  const signal = AbortSignal.timeout(ANSWER_WITHIN_MS);
  const options = { credentials, silenceMs: ANSWER_WITHIN_MS, signal };
  try {
    const response = await httpGet({ ...page, path: "/status" }, options);
    const apartMs = apart(Date.parse(response.headers.date ?? ""), sentMs, Date.now());
    let text = "";
    for await (const chunk of response.setEncoding("utf8")) {
      text += String(chunk);
      if (text.length > ANSWER_CHARACTERS_MAX) return undefined;
    }
    const status = ignoringErrors(() => JSON.parse(text) as PageStatus | null) ?? {};
    return { statusCode: response.statusCode, apartMs, status };
  } catch {
    return undefined;
  }
}

/**
 * The smallest clock difference that fits the `Date` header. The header has a resolution of one
 * second, and was written between `sentMs` and `receivedMs`.
 */
function apart(dateMs: number, sentMs: number, receivedMs: number): number {
  if (dateMs > receivedMs) return dateMs - receivedMs;
  return dateMs + 1_000 < sentMs ? dateMs + 1_000 - sentMs : 0;
}
