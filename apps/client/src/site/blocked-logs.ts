/** Finds the logs that wait for a site which sends nothing, and says how to end the wait. */
import { escapeInLine, list } from "@vclock/toolkit/text";
import type { WorkerSite } from "@vclock/toolkit/workers";

import { type Call, commandLine } from "../cli/suggestions.js";
import { type Finding, findingsOf } from "../status/finding.js";
import { flagsOf } from "./missing-parts.js";

/** A site sends a heartbeat every second. Waiting for one that does is normal, and ends soon. */
const QUIET_MS = 5_000;

const finding = findingsOf("cluster");

/** @param reports of the workers of one site */
export function blockedLogs(reports: readonly WorkerSite[], call: Call): Finding[] {
  const [one] = reports;
  if (one === undefined) return [];
  const waitingFor = new Map<string, Set<string>>();
  for (const report of reports) {
    for (const { name, blockedBy = [] } of report.logs) {
      for (const other of blockedBy.filter((site) => isQuiet(report, site)))
        waitingFor.set(other, (waitingFor.get(other) ?? new Set()).add(name));
    }
  }
  return [...waitingFor].map(([other, waiting]) => {
    const lost = escapeInLine(other);
    const message = `Site ${escapeInLine(one.name)} applies no updates of site ${escapeInLine(list([...waiting]))}, because they depend on updates of site ${lost}, which sends nothing.`;
    const command = commandLine(call, "site retire", [other], flagsOf(one));
    const hint = `The wait ends when ${lost} is back. If it is gone for good:  ${command}`;
    return finding.problem("logs", message, hint);
  });
}

/** A copy is no mirror any more, and so also quiet, if `vc site retire` was interrupted. */
function isQuiet({ name: own, nats, gaps = [] }: WorkerSite, site: string): boolean {
  const log = nats?.logs.find(({ name }) => name === site);
  if (log === undefined || site === own) return false;
  // At a gap, the worker waits for a snapshot, and that is reported instead.
  if (log.copy === undefined) return gaps.length === 0;
  return (log.copy.silentMs ?? QUIET_MS) >= QUIET_MS;
}
