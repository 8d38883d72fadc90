/**
 * Checks of the servers' admin ports and, by way of their answers, of their wall clocks.
 */
import { duration, escapeInLine, list } from "@vclock/toolkit/text";

import { formatAddress, type ServerAddress } from "../settings/address.js";
import type { Credentials } from "../settings/credentials.js";
import type { ServerState, UpServer } from "../status/status.js";
import { askPage, type PageStatus } from "../status/ask-page.js";
import { findingsOf, type Finding } from "../status/finding.js";
import { SET_CLOCK } from "./machine.js";

/** HTTP tells the time in seconds. */
const APART_MS_MAX = 2_000;
const SKEW_MS_MAX = 1_000;

/** The status from one server's HTTP port, and the findings about it. */
export interface PageReport extends PageStatus {
  readonly name: string;
  readonly findings: readonly Finding[];
}

/** @param ports in the order of `servers`; `undefined` for a server without an HTTP port */
export async function checkPages(
  servers: readonly ServerAddress[],
  states: readonly ServerState[],
  { ports, isGiven }: { ports: readonly (number | undefined)[]; isGiven: boolean },
  credentials: Credentials,
): Promise<readonly PageReport[]> {
  const checks = ports.flatMap((port, i) => {
    const server = servers[i];
    const state = states[i];
    if (server === undefined || state?.up !== true || port === undefined) return [];
    return [checkPage({ ...server, port }, state, isGiven, credentials)];
  });
  return Promise.all(checks);
}

/** @param isGiven whether the user gave the port. Otherwise it is the default of `vc serve` */
async function checkPage(
  { name, host, port }: ServerAddress,
  { status }: UpServer,
  isGiven: boolean,
  credentials: Credentials,
): Promise<PageReport> {
  const finding = findingsOf("servers", name);
  const scheme = credentials.tls === undefined ? "http" : "https";
  const url = `${scheme}://${formatAddress({ host, port })}`;
  const answer = await askPage({ host, port }, credentials);
  const only = (found: Finding): PageReport => ({ name, findings: [found] });
  if (answer === undefined) {
    if (!isGiven) return only(finding.skipped("page", `has no HTTP port at ${url}`));
    const hint = "To reach it from other machines, start the server with --bind.";
    return only(finding.problem("page", `has no HTTP port at ${url}.`, hint));
  }
  if (answer.status.node !== status.node) {
    const hint = "Give the right ports with --http-ports, or none to skip this check.";
    return only(finding.warning("page", `is not the server that answers at ${url}.`, hint));
  }
  const { apartMs } = answer;
  const which = apartMs > 0 ? "ahead of" : "behind";
  const apart = `has a clock at least ${duration(Math.abs(apartMs))} ${which} this machine's.`;
  const findings = [
    finding.ok("page", `has its dashboard and metrics at ${url}`),
    Math.abs(apartMs) <= APART_MS_MAX
      ? finding.ok("server-clock", "has the same time as this machine")
      : finding.warning("server-clock", apart, SET_CLOCK),
    ...skewWarning(name, answer.status.clockSkewMs),
  ];
  return { ...answer.status, name, findings };
}

/** Warns about clock skew. A server measures it against its peers, a worker against NATS. */
function skewWarning(server: string, skewsMs: PageStatus["clockSkewMs"] = {}): Finding[] {
  const apart = Object.entries(skewsMs)
    .filter(([, ms]) => Math.abs(ms) > SKEW_MS_MAX)
    .map(([peer, ms]) => `${duration(Math.abs(ms))} ${ms > 0 ? "behind" : "ahead of"} ${peer}`);
  if (apart.length === 0) return [];
  const text = `has a clock ${escapeInLine(list(apart))}. Values with a TTL can expire at the wrong time.`;
  return [findingsOf("servers", server).warning("clock-skew", text, SET_CLOCK)];
}
