/**
 * The second half of a run: everything works, and all workers must come to rest with the same
 * content.
 */
import { formatDot, VersionVector } from "@vclock/clock";
import { inspect, inspectContainer } from "@vclock/replica/inspect";
import { counterAfter } from "@vclock/replica/site";
import { checkUsage } from "../checks/usage.js";
import { formatValue } from "../cluster/describe.js";
import { COUNTER, LEASE } from "../cluster/requests.js";
import { keysOf } from "../schedule/names.js";
import { Violation } from "../violation.js";
import { retire } from "./lost-site.js";
import { perform } from "./perform.js";
import type { SiteSafety } from "./safety.js";
import type { SimulatedSites } from "./sites.js";
import type { Worker } from "./worker.js";

/** Seconds after which healed sites must be at rest. */
const ROUNDS_MAX = 60;
/** Seconds in which workers do their background work. */
const ROUNDS_MIN = 8;
const TURNS_MAX = 20_000;

/** @returns how many rounds it took. @throws Violation if the sites do not come to rest */
export function heal(sites: SimulatedSites): number {
  sites.cut.clear();
  for (let steps = 0; retire(sites); steps++)
    if (steps > TURNS_MAX) throw new Violation("S-17", "the lost site is never retired");
  for (let round = 1; round <= ROUNDS_MAX; round++) {
    for (const worker of sites.workers.values()) sites.start(worker);
    settle(sites);
    if (round > ROUNDS_MIN && restless(sites) === undefined) return round;
    sites.pass(1_000);
  }
  throw new Violation("S-3", `not at rest after ${ROUNDS_MAX} seconds: ${restless(sites)}`);
}

/** Everything arrives. */
export function settle(sites: SimulatedSites): void {
  const workers = [...sites.workers.values()];
  for (let turns = 0; turns < TURNS_MAX; turns++) {
    let isBusy = false;
    for (const log of sites.logs)
      for (const other of sites.logs.filter((each) => each !== sites.lostLog))
        if (log.mirror(other.number, Number.MAX_SAFE_INTEGER) > 0) isBusy = true;
    for (const worker of workers) if (turn(sites, worker)) isBusy = true;
    if (!isBusy) return;
  }
  throw new Violation("S-3", "the workers do not stop");
}

/** @returns whether there was anything to do */
function turn(sites: SimulatedSites, worker: Worker): boolean {
  let isBusy = worker.sent.length > 0;
  if (isBusy) perform(sites, { type: "publish", server: worker.label, outcome: "stored" });
  for (const log of sites.logs) if (sites.receive(worker, log, 1)) isBusy = true;
  if (sites.commit(worker)) isBusy = true;
  return sites.answer(worker) || isBusy;
}

/** Why the sites are not at rest. */
function restless(sites: SimulatedSites): string | undefined {
  const [asked] = sites.clients.waiting;
  if (asked !== undefined) return `${asked.session} still waits for ${asked.label}`;
  const ends = endsOf(sites);
  for (const worker of sites.workers.values()) {
    const { label, process } = worker;
    const status = process?.status(sites.nowMs);
    if (status?.phase !== "serving") return `${label} is ${status?.phase ?? "down"}`;
    const { clock, waitingOperations, waitingRequests } = status;
    if (waitingOperations + waitingRequests > 0) return `something waits at ${label}`;
    if (!clock.equals(ends))
      return `${label} is at ${clock.toString()}, and the logs end at ${ends.toString()}`;
    if (sites.serves(worker, LEASE) && inspectContainer(worker.disk, LEASE).length > 0)
      return `${label} keeps a value that has expired`;
  }
  return undefined;
}

/** The clock of a worker that has everything. Of a lost site, that is all that any other had. */
function endsOf({ logs }: SimulatedSites): VersionVector {
  const ends = logs.map(
    ({ site, end, survived }) => [site, counterAfter(survived ?? end)] as const,
  );
  return VersionVector.of(ends.filter(([, counter]) => counter > 0));
}

/** Workers that serve the same parts have the same content, that of the logs. @throws Violation */
export function checkAgreement({ model, sites }: SiteSafety): void {
  const ends = endsOf(sites);
  const show = (versions: readonly { dot: Parameters<typeof formatDot>[0]; text: unknown }[]) =>
    versions.map(({ dot, text }) => `${formatDot(dot)}=${String(text)}`).join(" ");
  for (const worker of sites.workers.values()) {
    const stored = inspect(worker.disk);
    if (stored !== undefined) checkUsage(worker.label, stored);
    for (const key of [...keysOf(sites.setup), COUNTER, LEASE]) {
      const held = inspectContainer(worker.disk, key);
      const live = sites.serves(worker, key) ? model.live(key, ends) : [];
      const has = show(held.map(({ dot, value }) => ({ dot, text: formatValue(value) })));
      const must = show(live.map(({ dot, value }) => ({ dot, text: value })));
      if (has !== must)
        throw new Violation("S-3", `${worker.label} ends with ${key}: ${has}, not ${must}`);
    }
  }
}
