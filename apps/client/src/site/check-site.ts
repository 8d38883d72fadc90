/**
 * Checks of workers together: whether they serve all parts, how far they have read the logs, and
 * what NATS reports.
 */
import { count, duration, escapeInLine, list } from "@vclock/toolkit/text";
import { coverOf, rangeText, SILENT_MS, type WorkerSite } from "@vclock/toolkit/workers";

import type { Settings } from "../settings/settings.js";
import { checkConflicts } from "../doctor/cluster.js";
import { findingsOf, type Finding, type Verdict } from "../status/finding.js";
import { groupBy } from "../values/group-by.js";
import { asSentence } from "../base/failure.js";
import type { ClusterState, UpServer } from "../status/status.js";
import { commandLine, type Call } from "../cli/suggestions.js";
import { serverOfNode } from "../cli/report.js";
import { blockedLogs } from "./blocked-logs.js";
import { flagsOf, howToServe, type List } from "./missing-parts.js";
import { fullStore, lostNats, workersIn } from "../status/workers.js";

/** With a `server`, the others of the list were not asked. */
type Asked = List & Partial<Pick<Settings, "server">>;

/** A worker that lags by fewer log entries is not reported: some lag is normal under load. */
const FAR_BEHIND = 10_000;

const SIGNS_OF_FULL: ReadonlySet<string> = new Set([
  "refusing",
  "disconnected",
  "log-unavailable",
  "replica-behind",
]);

const finding = findingsOf("cluster");

/**
 * @param state with what workers say of their sites
 * @param call for the command that starts a worker, with those that ran on this machine
 */
export function checkSites(state: ClusterState, settings: Asked, call: Call): Finding[] {
  const sites = groupBy(workersIn(state), ({ status }) => status.node);
  if (sites.size === 0) return [];
  const found = [...sites].flatMap(([id, workers]) =>
    checkSite(id, workers, state, settings, call),
  );
  return [...found, checkConflicts(Math.max(...[...sites.values()].map(conflicts)))];
}

function checkSite(
  id: string,
  workers: readonly UpServer[],
  state: ClusterState,
  settings: Asked,
  call: Call,
): Finding[] {
  const name = escapeInLine(serverOfNode(id));
  const reports = workers.flatMap(({ site }) => site ?? []);
  const [one] = reports;
  if (one === undefined) return [unknownParts(name)];
  const { gaps } = coverOf(reports);
  const full = fullStore(reports);
  const lost = lostNats(reports);
  const checkParts = (): Finding[] => {
    if (gaps.length === 0)
      return [finding.ok("parts", `Workers serve all ${one.parts} parts of site ${name}`)];
    if (settings.server !== undefined) return [];
    if (reports.length < workers.length) return [unknownParts(name)];
    const message = `No worker in the list of servers serves these parts of site ${name}: ${list(gaps.map(rangeText))}.`;
    return [finding.problem("parts", message, howToServe(one, gaps, state, settings, call))];
  };
  // A lost connection to NATS causes all other problems, and keeps workers from starting.
  if (lost !== undefined) return [withoutNats(lost), ...checkParts()];
  const blocked = blockedLogs(reports, call);
  return [
    ...checkParts(),
    ...blocked,
    // A full log gets no new entries, so report it as full, not as silent.
    ...(full ? [said("problem", "logs", full)] : logs(workers, blocked.length > 0)),
    ...missingCopies(name, reports, call),
    ...retention(name, reports),
    ...nats(reports, full !== undefined),
  ];
}

/** How many keys of a site are in conflict. Several workers may have the same parts. */
function conflicts(workers: readonly UpServer[]): number {
  const byParts = new Map(
    workers.map(({ name, site, status }) => [site?.first ?? name, status.conflicts]),
  );
  return [...byParts.values()].reduce((sum, each) => sum + each, 0);
}

function withoutNats(addresses: string): Finding {
  const message = `NATS does not answer at ${addresses}, so updates fail.`;
  const hint =
    "Start the servers of NATS, or check the connection to them, before you start workers.";
  return finding.problem("logs", message, hint);
}

function unknownParts(site: string): Finding {
  return finding.skipped(
    "parts",
    `Not all workers of site ${site} report which parts they serve.`,
    "To check it, run vc doctor with --http-ports.",
  );
}

/**
 * Updates wait for those that they depend on. So a site that copies another site's log also needs
 * every log that the other site copies.
 */
function missingCopies(site: string, reports: readonly WorkerSite[], call: Call): Finding[] {
  const [one] = reports;
  if (one === undefined) return [];
  const missing = new Map(
    reports.flatMap(({ logs }) =>
      logs.flatMap((log) => (log.lacks ?? []).map((id) => [serverOfNode(id), log.name])),
    ),
  );
  return [...missing].map(([other, log]) => {
    const message = `Updates of site ${escapeInLine(log)} wait, because they depend on updates of site ${escapeInLine(other)}, which the workers of site ${site} do not read.`;
    const command = commandLine(call, "site init", [], [...flagsOf(one), "--copy", other]);
    const hint = `To copy them, too:  ${command}\nIf its NATS servers have another JetStream domain, write ${other}@DOMAIN. Then restart the workers.`;
    return finding.problem("logs", message, hint);
  });
}

/** @param isBlocked whether a log that waits was already reported, which explains its lag */
function logs(workers: readonly UpServer[], isBlocked: boolean): Finding[] {
  const all = workers.flatMap(({ name, site }) =>
    (site?.logs ?? []).map((log) => ({ name, log, nats: site?.nats })),
  );
  const gaps = workers.flatMap(({ name, site }) =>
    (site?.gaps ?? []).map((gap) => {
      const message = `${name} gets no updates of another site: ${escapeInLine(gap)}.`;
      const hint =
        "It continues when that site can be reached and has saved a snapshot. To go on without these updates, start it once with --skip-lost-entries.";
      return finding.problem("logs", message, hint);
    }),
  );
  if (gaps.length > 0) return gaps;
  const found = all.flatMap(({ name, log, nats }): Finding[] => {
    const { silentMs, lag } = log;
    const site = escapeInLine(log.name);
    if (silentMs === undefined || silentMs > SILENT_MS) {
      const since = silentMs === undefined ? "yet" : `for ${duration(silentMs)}`;
      const message = `${name} has had no answer from the log of site ${site} ${since}.`;
      const known = nats?.warnings.find(({ code }) => code === "log-unavailable");
      const hint = known
        ? `${asSentence(escapeInLine(known.message))} ${asSentence(escapeInLine(known.hint))}`
        : "Check the servers of NATS, and the connection to them.";
      return [finding.problem("logs", message, hint)];
    }
    if (lag <= FAR_BEHIND || isBlocked) return [];
    const message = `${name} has still to read ${count(lag, "entry", "entries")} of the log of site ${site}.`;
    const hint = "If this number grows, start more workers with smaller shares.";
    return [finding.warning("logs", message, hint)];
  });
  if (found.length > 0 || isBlocked) return found;
  const most = Math.max(0, ...all.map(({ log }) => log.lag));
  const behind = most === 0 ? "" : `, except for the last ${count(most, "entry", "entries")}`;
  return [finding.ok("logs", `Workers have read everything that has arrived${behind}`)];
}

function retention(site: string, reports: readonly WorkerSite[]): Finding[] {
  if (!isOverdue(reports)) return [];
  const message = `The logs of site ${site} keep all entries and grow, because a part has no recent snapshot.`;
  const hint =
    "Check that workers serve all parts. If they do, their logs say why snapshots failed.";
  return [finding.warning("snapshots", message, hint)];
}

function isOverdue(reports: readonly WorkerSite[]): boolean {
  return reports.some((site) => site.retention?.isTrimming === false);
}

/**
 * Turns the warnings about NATS into findings.
 *
 * @param isFull whether a full log was already reported. Its other symptoms are then left out
 */
function nats(reports: readonly WorkerSite[], isFull: boolean): Finding[] {
  const healths = reports.flatMap((site) => site.nats ?? []);
  if (healths.length === 0) return [];
  const warnings = new Map(
    healths
      .flatMap((health) => health.warnings)
      .filter((warning) => !isFull || !SIGNS_OF_FULL.has(warning.reason ?? warning.code))
      // Skip old snapshots if the check `retention` has already reported them.
      .filter(({ code }) => code !== "old-snapshots" || !isOverdue(reports))
      // Deduplicate without the numbers, which differ because workers ask at different times.
      .map((warning) => [warning.message.replace(/(?:\b\d+ )?entries|^\d+ %/, ""), warning]),
  );
  const found = [...warnings.values()].map((warning) =>
    said(warning.isRetired ? "problem" : "warning", "nats", warning),
  );
  const unchecked = healths.find((health) => health.unchecked)?.unchecked;
  if (unchecked !== undefined) found.push(said("skipped", "nats", unchecked));
  return found.length === 0 && !isFull ? [finding.ok("nats", "NATS reports no problems")] : found;
}

/** A finding made from a message that a worker has reported. */
function said(verdict: Verdict, check: string, text: Record<"message" | "hint", string>): Finding {
  const { message, hint } = text;
  return finding[verdict](check, asSentence(escapeInLine(message)), asSentence(escapeInLine(hint)));
}
