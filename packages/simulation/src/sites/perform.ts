/**
 * Carries out the actions of a schedule for sites. An action that is impossible in the present
 * state, or unknown to sites, does nothing.
 */
import { hasPart } from "@vclock/protocol/internal";
import type { PartRange } from "@vclock/replica/site";
import { COUNTER, LEASE } from "../cluster/requests.js";
import type { Action, ActionType, ClientAction } from "../schedule/action.js";
import { keysOf } from "../schedule/names.js";
import { loseSite, retire, trimCopies } from "./lost-site.js";
import type { SimulatedSites } from "./sites.js";
import type { Worker } from "./worker.js";

type Handlers = {
  readonly [Type in ActionType]?: (
    sites: SimulatedSites,
    action: Extract<Action, { type: Type }>,
    /** The action's `server`; for actions without one, any. */
    worker: Worker,
  ) => void;
};

/** A link repeats so many entries when it connects again. */
const REPEATED = 3;

/** The worker gets the request, or another one of its site that serves the keys. */
function ask(sites: SimulatedSites, action: ClientAction, worker: Worker): void {
  const keys = keysOfAction(sites, action);
  const isFit = (each: Worker): boolean =>
    each.isRunning && each.site === worker.site && keys.every((key) => sites.serves(each, key));
  const served = isFit(worker) ? worker : sites.running().find(isFit);
  if (served === undefined) return;
  const asked = sites.clients.ask(action, served.label, sites.time);
  if (asked !== undefined) sites.request(served, asked);
}

function keysOfAction({ setup }: SimulatedSites, action: ClientAction): readonly string[] {
  if (action.type === "request") return [action.key];
  if (action.type === "add") return [COUNTER];
  if (action.type === "lease") return [LEASE];
  return action.type === "readMany" ? [...keysOf(setup), COUNTER, LEASE] : keysOf(setup);
}

const HANDLERS: Handlers = {
  request: ask,
  readMany: ask,
  updateMany: ask,
  add: ask,
  lease: ask,
  watch: (sites, action, worker) => {
    if (!worker.isRunning) return;
    // A copy holds the keys of some parts, and can continue at any worker that has the same.
    const client = `${action.client} of ${worker.parts.first} to ${worker.parts.last}`;
    const asked = sites.followers.ask({ ...action, client }, worker.label);
    if (asked)
      sites.input(worker, { type: "request", client: asked.handle, request: asked.request });
  },
  publish: publishNext,
  receive: (sites, { log, count }, worker) => {
    const source = sites.logs[log - 1];
    if (source !== undefined) sites.receive(worker, source, count);
  },
  repeat: ({ logs, journal }, { log }, { given, label, site }) => {
    const first = logs[log - 1]?.firstAt(site);
    const before = given[log - 1];
    if (first === undefined || before === undefined) return;
    journal.fault("link connects again", { label });
    given[log - 1] = Math.min(before, Math.max(first - 1, before - REPEATED));
  },
  look: (sites, { late }, worker) => {
    const [look] = worker.looks;
    if (!late) sites.answer(worker);
    else if (look !== undefined) {
      const { log, isRough } = look;
      look.seen ??= { last: log.endAt(worker.site, isRough), first: log.firstAt(worker.site) };
    }
  },
  mirror: ({ logs, workers, cut }, { from, to, count }) => {
    const one = workers.get(from)?.site;
    const other = workers.get(to)?.site;
    if (one === undefined || other === undefined || one === other) return;
    if (!cut.has(`${one}>${other}`)) logs[one]?.mirror(other, count);
  },
  block: ({ workers, cut, journal }, { from, to }) => {
    const one = workers.get(from)?.site;
    const other = workers.get(to)?.site;
    if (one === undefined || other === undefined || one === other) return;
    journal.fault("mirror stands still", undefined, `${from} to ${to}`);
    cut.add(`${one}>${other}`);
  },
  unblock: ({ workers, cut }, { from, to }) => {
    cut.delete(`${workers.get(from)?.site}>${workers.get(to)?.site}`);
  },
  trim: (sites, { log }) => {
    const source = sites.logs[log - 1];
    if (source === undefined) return;
    if (source === sites.lostLog) trimCopies(sites, source);
    else sites.trim(source);
  },
  loseSite: (sites, { log }) => {
    const lost = sites.logs[log - 1];
    if (lost !== undefined) loseSite(sites, lost);
  },
  retire: (sites) => void retire(sites),
  commit: (sites, _, worker) => void sites.commit(worker),
  refuse: (sites, _, worker) => {
    if (worker.batch === undefined) return;
    sites.journal.fault("disk full", worker);
    worker.batch = undefined;
    sites.input(worker, { type: "storeFull" });
  },
  pass: (sites, { ms }) => sites.pass(ms),
  crash: (sites, { batch }, worker) => {
    if (!worker.isRunning) return;
    sites.journal.fault("crash", worker);
    sites.crash(worker, batch);
  },
  start: (sites, _, worker) => sites.start(worker),
  loseDisk: (sites, _, worker) => {
    if (worker.isRunning) return;
    sites.journal.fault("disk lost", worker);
    sites.loseDisk(worker);
  },
  backup: (sites, _, worker) => sites.copy(worker),
  restore: (sites, _, worker) => {
    const { first, last } = worker.parts;
    const copy = sites.copies.get(`${worker.label} ${first} to ${last}`);
    if (worker.isRunning || copy === undefined) return;
    sites.journal.fault("old disk restored", worker);
    worker.disk = copy.clone();
    sites.disksLost++;
  },
  serve: (sites, { first, last }, worker) => {
    const { count } = sites.parts;
    if (first > last || last >= count || leavesPart(sites, worker, { count, first, last })) return;
    sites.journal.fault("parts changed", worker, `${first} to ${last}`);
    sites.crash(worker);
    const { clock } = worker;
    sites.start(worker, { count, first, last });
    // Parts from older copies can wait for another site's log. As after a lost disk, the worker
    // then serves with less than before.
    if (sites.logs.length > 1 && !worker.clock.dominates(clock)) sites.disksLost++;
  },
};

/** Whether no worker of the site would serve some part. */
function leavesPart({ workers }: SimulatedSites, worker: Worker, next: PartRange): boolean {
  const ranges = [...workers.values()]
    .filter(({ site }) => site === worker.site)
    .map((other) => (other === worker ? next : other.parts));
  return Array.from({ length: next.count }, (_, part) => part).some(
    (part) => !ranges.some((range) => hasPart(range, part)),
  );
}

function publishNext(
  sites: SimulatedSites,
  { outcome }: Extract<Action, { type: "publish" }>,
  worker: Worker,
): void {
  const sent = worker.sent.shift();
  if (sent === undefined) return;
  const isOver = sent.publish.untilMs < sites.nowMs;
  if (!isOver && (outcome === "stored" || outcome === "unheard")) sites.append(worker, sent);
  if (!isOver && outcome === "stored") return;
  if (outcome !== "stored") sites.journal.fault(`entry ${outcome}`, worker);
  if (!isOver && outcome !== "refused") {
    worker.sent.push(sent);
    return;
  }
  // Report the failure only to the process that sent the entry.
  if (sent.run !== worker.run || !worker.isRunning) return;
  const applied = sent.isUnsure ? "unknown" : "no";
  const { id } = sent.publish;
  sites.input(worker, { type: "notPublished", id, applied, message: "the log does not answer" });
}

export function perform(sites: SimulatedSites, action: Action): void {
  const [any] = sites.workers.values();
  const worker = "server" in action ? sites.workers.get(action.server) : any;
  type Handler = (sites: SimulatedSites, action: Action, worker: Worker) => void;
  if (worker !== undefined) (HANDLERS[action.type] as Handler | undefined)?.(sites, action, worker);
}
