/**
 * Loses a site for good, and retires it one step at a time, with the plan that `vc site retire`
 * follows. Anything can happen between two steps, as when the command is killed and run again.
 *
 * @see SPEC.md S-17
 */
import { hasPart } from "@vclock/protocol/internal";
import { planEnd, removable } from "@vclock/replica/internal";
import { sequenceOf } from "@vclock/replica/site";
import type { SimulatedLog } from "./log.js";
import type { SimulatedSites } from "./sites.js";

/** How many entries one step appends. */
const STEP_ENTRIES = 2;

/** Does nothing unless it is the first loss, and the other sites can bear it. */
export function loseSite(sites: SimulatedSites, log: SimulatedLog): void {
  const survivors = survivorsOf(sites, log);
  if (sites.lostLog !== undefined || survivors.length === 0) return;
  const survived = Math.max(...survivors.map((site) => log.endAt(site)));
  // Both cases would need an operator who skips lost entries (S-13).
  const hasBorrowed = survivors.some(
    (site) => sequenceOf(sites.borrowed[site]?.get(log.site) ?? 0) > survived,
  );
  if (hasBorrowed || !hasSnapshotsLeft(sites, survivors)) return;
  sites.journal.fault("site lost", undefined, `${log.site}, of which ${survived} entries survive`);
  log.survived = survived;
  sites.remove(log.number);
}

function survivorsOf({ logs }: SimulatedSites, lost: SimulatedLog): number[] {
  return logs.filter((log) => log !== lost).map(({ number }) => number);
}

/** Whether the survivors have snapshots of all parts, if any log was trimmed. */
function hasSnapshotsLeft(sites: SimulatedSites, survivors: readonly number[]): boolean {
  if (sites.logs.every(({ first }) => first === 1)) return true;
  const left = survivors.flatMap((site) => sites.snapshots(site));
  const parts = Array.from({ length: sites.parts.count }, (_, part) => part);
  return parts.every((part) => left.some((snapshot) => hasPart(snapshot, part)));
}

/** Each survivor trims its copy of the lost log as far as its own snapshots allow. */
export function trimCopies(sites: SimulatedSites, log: SimulatedLog): void {
  for (const site of survivorsOf(sites, log)) {
    const snapshots = sites.snapshots(site);
    const holders = { parts: sites.parts.count, snapshots, snapshotsMin: 1 };
    const last = removable(log.site, { ...holders, copied: [log.endAt(site)] });
    if (last < log.firstAt(site)) continue;
    sites.journal.fault("copy trimmed", undefined, `${log.site} at site ${site + 1}: ${last}`);
    log.purge(site, last + 1);
  }
}

/** Makes the next step of the command. @returns whether one was left */
export function retire(sites: SimulatedSites): boolean {
  const log = sites.lostLog;
  if (log === undefined) return false;
  const copies = survivorsOf(sites, log).map((site) => {
    const saved = sites.snapshots(site).map(({ clock }) => sequenceOf(clock.get(log.site)));
    return { site, first: log.firstAt(site), last: log.endAt(site), saved: Math.max(0, ...saved) };
  });
  const { end, repairs } = (sites.system.planEnd ?? planEnd)(copies);
  const [repair] = repairs;
  if (repair?.type === "append") {
    const { target, source } = repair;
    log.extend(target.site, Math.min(source.last, target.last + STEP_ENTRIES));
    sites.journal.count("lost log copied");
  } else if (repair?.type === "skip") {
    log.purge(repair.target.site, repair.first);
    sites.journal.count("lost log skipped");
  } else {
    const next = copies.find(({ site }) => !log.recorded.has(site));
    if (next === undefined) return false;
    log.recorded.set(next.site, end);
    sites.journal.note("note", undefined, () => `${log.site} ends with ${end} at ${next.site + 1}`);
  }
  return true;
}
