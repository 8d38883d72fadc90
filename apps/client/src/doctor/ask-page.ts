/**
 * Asks a server's page for its status, over HTTPS if the settings have TLS.
 */
import type { WorkerSite } from "@vclock/toolkit/workers";

import type { Credentials } from "../settings/credentials.js";
import { httpGet, type HttpTarget } from "../settings/http.js";

const ANSWER_WITHIN_MS = 2_000;
const ANSWER_CHARACTERS_MAX = 1 << 20;

/** What a server says of its protection; a server of the first release says nothing. */
export interface ServerProtection {
  readonly encryption: "tls" | "none";
  readonly servers: "secret" | "certificates" | "none";
  /** Stands for the content of the access file. */
  readonly access: string | null;
  readonly allowUnprotected: boolean;
  readonly isOpen: boolean;
}

/** How a server merges conflicts: a rule for each prefix. A server of the first release says nothing. */
export type ServerMergeRules = Readonly<Record<string, string>>;

/** The addresses that a server has for the members. A server of an earlier release does not say. */
export type MemberAddresses = readonly { readonly name: string; readonly address: string }[];

export interface PageAnswer {
  readonly statusCode: number | undefined;
  /** How far its wall clock is ahead of ours at least, in milliseconds; negative if it is behind. */
  readonly apartMs: number;
  /** The node id, if a server answers. */
  readonly node: unknown;
  readonly protection: ServerProtection | undefined;
  readonly mergeRules: ServerMergeRules | undefined;
  readonly members?: MemberAddresses | undefined;
  /** By peer, how far its wall clock is ahead of this server's. A server of an earlier release does not say. */
  readonly clockSkewMs?: Readonly<Record<string, number>> | undefined;
  /** Only workers have a site. */
  readonly site?: WorkerSite | undefined;
}

/**
 * With TLS, the server has proved who it is. Without, only a program that asks for the token gets it.
 *
 * @returns `undefined` without an answer
 */
export async function askPage(
  page: Pick<HttpTarget, "host" | "port">,
  credentials: Credentials,
): Promise<PageAnswer | undefined> {
  const { token, tls } = credentials;
  if (token === undefined || tls !== undefined) return ask(page, credentials);
  const answer = await ask(page, {});
  return answer?.statusCode === 401 ? ask(page, credentials) : answer;
}

async function ask(
  page: Pick<HttpTarget, "host" | "port">,
  credentials: Credentials,
): Promise<PageAnswer | undefined> {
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
    return { statusCode: response.statusCode, apartMs, ...statusIn(text) };
  } catch {
    return undefined;
  }
}

function statusIn(text: string): Omit<PageAnswer, "statusCode" | "apartMs"> {
  try {
    const status = JSON.parse(text) as Partial<PageAnswer>;
    const { node, protection, mergeRules, members, site, clockSkewMs } = status;
    return { node, protection, mergeRules, members, site, clockSkewMs };
  } catch {
    return { node: undefined, protection: undefined, mergeRules: undefined };
  }
}

/** The server answered between the two times, within the second that the header tells. */
function apart(dateMs: number, sentMs: number, receivedMs: number): number {
  if (dateMs > receivedMs) return dateMs - receivedMs;
  return dateMs + 1_000 < sentMs ? dateMs + 1_000 - sentMs : 0;
}
