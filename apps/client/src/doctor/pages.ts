/**
 * Checks of the servers' admin ports and, by way of their answers, of their wall clocks.
 */
import { duration, escapeInLine, list } from "@vclock/toolkit/text";
import type { WorkerSite } from "@vclock/toolkit/workers";

import { formatAddress, type ServerAddress } from "../settings/address.js";
import type { Credentials } from "../settings/credentials.js";
import type { ServerState } from "../status/status.js";
import {
  askPage,
  type MemberAddresses,
  type ServerMergeRules,
  type ServerProtection,
} from "./ask-page.js";
import { findingsOf, type Finding } from "./finding.js";
import { SET_CLOCK } from "./machine.js";

/** HTTP tells the time in seconds. */
const APART_MS_MAX = 2_000;
const SKEW_MS_MAX = 1_000;

/** Where the page of a server should be. */
export interface PageAddress {
  readonly port: number;
  /** Whether the user gave the port. Otherwise it is the default of `vc serve`. */
  readonly isGiven: boolean;
}

/** What a page shows. */
export interface PageReport {
  readonly name: string;
  readonly findings: readonly Finding[];
  /** What the server says of its protection. */
  readonly protection: ServerProtection | undefined;
  readonly mergeRules?: ServerMergeRules | undefined;
  readonly members?: MemberAddresses | undefined;
  readonly site?: WorkerSite | undefined;
}

/** @param pages in the order of `servers`; `undefined` for a server without a page */
export async function checkPages(
  servers: readonly ServerAddress[],
  states: readonly ServerState[],
  pages: readonly (PageAddress | undefined)[],
  credentials: Credentials,
): Promise<readonly PageReport[]> {
  const all = await Promise.all(
    servers.map(async (server, i) => {
      const [state, page] = [states[i], pages[i]];
      if (state?.up !== true || page === undefined) return [];
      return [await checkPage(server, state, page, credentials)];
    }),
  );
  return all.flat();
}

async function checkPage(
  { name, host }: ServerAddress,
  { status }: Extract<ServerState, { readonly up: true }>,
  { port, isGiven }: PageAddress,
  credentials: Credentials,
): Promise<PageReport> {
  const finding = findingsOf("servers", name);
  const scheme = credentials.tls === undefined ? "http" : "https";
  const url = `${scheme}://${formatAddress({ host, port })}`;
  const answer = await askPage({ host, port }, credentials);
  const only = (found: Finding): PageReport => {
    return { name, findings: [found], protection: undefined };
  };
  if (answer === undefined) {
    if (!isGiven) return only(finding("page", "skipped", `has no page at ${url}`));
    const hint = "To reach the page from other machines, start the server with --bind.";
    return only(finding("page", "problem", `has no page at ${url}.`, hint));
  }
  if (answer.node !== status.node) {
    const hint = "Give the right ports with --admin-ports, or none to skip this check.";
    return only(finding("page", "warning", `is not the server whose page is at ${url}.`, hint));
  }
  const { apartMs, protection, mergeRules, members, site, clockSkewMs = {} } = answer;
  const which = apartMs > 0 ? "ahead of" : "behind";
  const apart = `has a clock at least ${duration(Math.abs(apartMs))} ${which} this machine's.`;
  const findings = [
    finding("page", "ok", `has its page and metrics at ${url}`),
    Math.abs(apartMs) <= APART_MS_MAX
      ? finding("server-clock", "ok", "has the same time as this machine")
      : finding("server-clock", "warning", apart, SET_CLOCK),
    ...skewWarning(name, clockSkewMs),
  ];
  return { name, findings, protection, mergeRules, members, site };
}

/** A server measures the other members, and a worker its NATS server. */
function skewWarning(server: string, skewsMs: Readonly<Record<string, number>>): Finding[] {
  const apart = Object.entries(skewsMs)
    .filter(([, ms]) => Math.abs(ms) > SKEW_MS_MAX)
    .map(([peer, ms]) => `${duration(Math.abs(ms))} ${ms > 0 ? "behind" : "ahead of"} ${peer}`);
  if (apart.length === 0) return [];
  const text = `has a clock ${escapeInLine(list(apart))}. Values with a TTL can expire at the wrong time.`;
  return [findingsOf("servers", server)("clock-skew", "warning", text, SET_CLOCK)];
}
