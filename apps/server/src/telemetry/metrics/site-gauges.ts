/** The gauges that only the workers of a site have. */
import type { Warning } from "@vclock/nats";
import type { ServerStatus } from "@vclock/protocol";
import type { LogDocument, SiteDocument } from "../site-status.js";
import type { Add } from "./capacity.js";

/** Returns `undefined` while there is no replica. */
type Read<T> = () => T | undefined;

const LOG_FIGURES: Readonly<Record<string, readonly [help: string, (of: LogDocument) => number]>> =
  {
    log_position: ["The entry up to which this worker has applied the log.", (log) => log.position],
    log_end: ["The newest entry that the log is known to have.", ({ end }) => end],
    log_lag: ["Entries that are not applied yet, those of other parts included.", ({ lag }) => lag],
    log_waiting: ["Entries that wait for those of other logs.", ({ waiting }) => waiting],
    log_silent_seconds: [
      "Time since the log last told where it ends.",
      ({ silentMs }) => (silentMs ?? Number.NaN) / 1_000,
    ],
  };

export function addSite(add: Add, site: Read<SiteDocument>, status: Read<ServerStatus>): void {
  addParts(add, site, status);
  addLogs(add, site);
  addSnapshots(add, site);
  const help = "1 for each kind of problem with NATS that the worker knows. vc doctor has details.";
  add("nats_problem", help, ["problem"], (gauge) => {
    gauge.reset();
    for (const warning of site()?.nats?.warnings ?? []) gauge.set({ problem: kindOf(warning) }, 1);
  });
}

/** Two warnings are much worse than the others with their code. */
function kindOf({ code, reason, isRetired }: Warning): string {
  if (isRetired) return "retired";
  return reason === "refusing" ? reason : code;
}

/** No worker knows by itself whether all parts are served. Prometheus adds these up. */
function addParts(add: Add, site: Read<SiteDocument>, status: Read<ServerStatus>): void {
  add("site_parts", "How many parts the worker's site has.", ["site"], (gauge) => {
    const now = site();
    if (now !== undefined) gauge.set({ site: now.name }, now.parts);
  });
  add("part_served", "1 for each part that the worker serves.", ["site", "part"], (gauge) => {
    gauge.reset();
    const now = site();
    if (now === undefined || status()?.phase !== "serving") return;
    for (let part = now.first; part <= now.last; part++) gauge.set({ site: now.name, part }, 1);
  });
}

function addLogs(add: Add, site: Read<SiteDocument>): void {
  for (const [name, [help, figure]] of Object.entries(LOG_FIGURES)) {
    add(name, help, ["site"], (gauge) => {
      for (const log of site()?.logs ?? []) gauge.set({ site: log.name }, figure(log));
    });
  }
  const blockedHelp = "1 while the next entry of the log waits for updates of another site.";
  add("log_blocked", blockedHelp, ["site", "by_site"], (gauge) => {
    gauge.reset();
    for (const { name, blockedBy = [] } of site()?.logs ?? [])
      for (const other of blockedBy) gauge.set({ site: name, by_site: other }, 1);
  });
  const gapsHelp = "Logs of other sites that the worker cannot read until there is a snapshot.";
  add("log_gaps", gapsHelp, [], (gauge) => gauge.set(site()?.gaps?.length ?? 0));
  const copyHelp = "Time since the other site was last heard, when NATS was asked.";
  add("copy_silent_seconds", copyHelp, ["site"], (gauge) => {
    gauge.reset();
    for (const { name, copy } of site()?.nats?.logs ?? []) {
      if (copy !== undefined) gauge.set({ site: name }, (copy.silentMs ?? Number.NaN) / 1_000);
    }
  });
}

function addSnapshots(add: Add, site: Read<SiteDocument>): void {
  const ageHelp = "Age of the newest snapshot of the part that has waited the longest for another.";
  add("snapshot_age_seconds", ageHelp, [], (gauge) => {
    const oldestMs = site()?.retention?.oldestMs;
    if (oldestMs === undefined) return;
    gauge.set(oldestMs === 0 ? Number.POSITIVE_INFINITY : (Date.now() - oldestMs) / 1_000);
  });
  const help = "1 if the logs keep all entries, because a part has no recent snapshot.";
  add("snapshots_overdue", help, [], (gauge) => {
    gauge.set(Number(site()?.retention?.isTrimming === false));
  });
}
