/**
 * Sites in one thread: real workers with simulated logs, mirrors, disks, clients and time. Nothing
 * happens by itself and nothing is random, so the same calls give the same run.
 */
import { VersionVector } from "@vclock/clock";
import type { ClientReply, ReadRequest } from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import { DEFAULT_TUNING, type Tuning } from "@vclock/replica";
import { readParts, removable } from "@vclock/replica/internal";
import {
  type PartRange,
  partOf,
  sequenceOf,
  type SiteConfig,
  type SiteEffects,
  type SiteInput,
  storedParts,
} from "@vclock/replica/site";
import { Clients } from "../cluster/clients.js";
import { describeEvent, describeReply, describeRequest } from "../cluster/describe.js";
import { SimulatedDisk } from "../cluster/disk.js";
import { Followers, type Notification } from "../cluster/followers.js";
import { Journal } from "../cluster/journal.js";
import type { Asked } from "../cluster/requests.js";
import type { Statistics } from "../result.js";
import type { Setup } from "../schedule/action.js";
import { keysOf, serversOf } from "../schedule/names.js";
import { guard, Violation } from "../violation.js";
import { LAG_MS, SimulatedLog, type StoredEntry } from "./log.js";
import { checkRewinds } from "./rewinds.js";
import type { SiteSystem } from "./system.js";
import { clockOf, Worker } from "./worker.js";

/** Gets everything that a check needs. */
export interface SiteWatch {
  /** @param at the clock as of which a read may be answered, if nothing has changed since */
  asked(worker: Worker, asked: Asked, at: VersionVector | undefined): void;
  appended(log: SimulatedLog, sequence: number, stored: StoredEntry): void;
  replies(worker: Worker, asked: Asked, reply: ClientReply): void;
  notifies(worker: Worker, notification: Notification): void;
}

export interface SitesOptions {
  readonly system: SiteSystem;
  readonly trace: boolean;
}

/** The wall clock when a run begins. */
export const EPOCH_MS = 1_700_000_000_000;

export class SimulatedSites {
  readonly setup: Setup;
  readonly tuning: Tuning;
  readonly parts: PartRange;
  readonly clients: Clients;
  readonly followers: Followers = new Followers();
  readonly journal: Journal;
  readonly logs: readonly SimulatedLog[];
  /** Those of a lost site are removed. */
  readonly workers: Map<string, Worker>;
  readonly system: SiteSystem;
  /** By the number of a site, what its workers may have taken from snapshots. */
  readonly borrowed: VersionVector[] = [];
  /** Links between sites that are cut, as `0>1`. */
  readonly cut: Set<string> = new Set();
  /** Copies of workers' stores, by worker and parts. */
  readonly copies: Map<string, SimulatedDisk> = new Map();
  nowMs = 0;
  disksLost = 0;
  /** By request, the clock as of which a read may be answered. */
  readonly #asOf = new Map<number, VersionVector>();
  readonly #watch: SiteWatch | undefined;
  #inputs = 0;
  #starts = 0;
  #batches = 0;
  #messages = 0;

  constructor(
    setup: Setup,
    { system, trace }: SitesOptions,
    watch: (sites: SimulatedSites) => SiteWatch | undefined,
  ) {
    const { sites = 1, parts: count = 1 } = setup;
    this.setup = setup;
    this.tuning = { ...DEFAULT_TUNING, ...setup.tuning };
    this.parts = { count, first: 0, last: count - 1 };
    this.clients = new Clients(keysOf(setup));
    this.journal = new Journal(trace, () => this.nowMs);
    this.logs = Array.from({ length: sites }, (_, number) => new SimulatedLog(number, sites));
    const workers = serversOf(setup).map((name, at) => new Worker(name, at % sites, this.parts));
    this.workers = new Map(workers.map((worker) => [worker.label, worker]));
    this.system = system;
    this.#watch = watch(this);
  }

  get statistics(): Omit<Statistics, "actions" | "healingRounds"> {
    return {
      operations: this.clients.count,
      messages: this.#messages,
      batches: this.#batches,
      disksLost: this.disksLost,
      faults: this.journal.faults,
      events: this.journal.events,
    };
  }

  /** The number of inputs so far: the time of histories. */
  get time(): number {
    return this.#inputs;
  }

  /** The log of the site that was lost, if one was. */
  get lostLog(): SimulatedLog | undefined {
    return this.logs.find(({ survived }) => survived !== undefined);
  }

  running(): Worker[] {
    return [...this.workers.values()].filter(({ isRunning }) => isRunning);
  }

  serves({ parts }: Worker, key: string): boolean {
    return hasPart(parts, partOf(key, parts.count));
  }

  /** Whether the logs at a site still have everything after the content of a disk. */
  continues(disk: SimulatedDisk, site: number): boolean {
    const clock = clockOf(disk);
    return this.logs.every((log) => sequenceOf(clock.get(log.site)) + 1 >= log.firstAt(site));
  }

  /** Starts a worker on its disk, or on one that is filled from copies if its own does not fit. */
  start(worker: Worker, parts: PartRange = worker.parts): void {
    if (worker.isRunning) return;
    worker.parts = parts;
    const run = `run${String(++this.#starts).padStart(8, "0")}`;
    const config: SiteConfig = {
      cluster: "simulation",
      name: worker.label,
      run,
      site: this.#logOf(worker).site,
      logs: this.logs.map(({ site }) => site),
      parts,
      tuning: this.tuning,
      events: true,
      epochMs: EPOCH_MS,
    };
    guard(worker, () => {
      this.#prepareDisk(worker, config);
      worker.process = this.system.open(config, worker.disk);
    });
    checkRewinds(worker, this.#logOf(worker));
    const { clock } = worker;
    worker.run = run;
    worker.closed = VersionVector.empty;
    worker.shown.clear();
    worker.given = this.logs.map(({ site }) => sequenceOf(clock.get(site)));
    this.#note("up", worker, () => `parts ${parts.first} to ${parts.last}, ${clock.toString()}`);
    this.input(worker, { type: "tick" });
  }

  crash(worker: Worker, batch: "lost" | "kept" | "torn" = "lost"): void {
    if (!worker.isRunning) return;
    if (worker.batch !== undefined && batch === "kept") worker.disk.commit(worker.batch);
    Object.assign(worker, { process: undefined, batch: undefined, looks: [], paused: new Set() });
    this.#note("down", worker, () => "");
    this.clients.disconnected(worker.label, false, new Set());
    this.followers.disconnected(worker.label, new Set());
  }

  /** Puts an empty disk into a stopped worker. */
  loseDisk(worker: Worker): void {
    worker.disk = new SimulatedDisk();
    this.disksLost++;
  }

  /** Keeps a copy of a worker's store, from which others can begin. */
  copy(worker: Worker): void {
    const { disk, label } = worker;
    const { first, last } = storedParts(disk) ?? {};
    if (first !== undefined) this.copies.set(`${label} ${first} to ${last}`, disk.clone());
  }

  /** What the copies have that the workers of one site have kept, or those of all. */
  snapshots(site?: number): { first: number; last: number; clock: VersionVector }[] {
    const kept = [...this.copies].filter(([name]) => site === undefined || this.#isOf(name, site));
    return kept.map(([, copy]) => {
      const { first, last } = storedParts(copy) as PartRange;
      return { first, last, clock: clockOf(copy) };
    });
  }

  /** Removes the workers of a site for good, with their disks and the copies of those. */
  remove(site: number): void {
    for (const name of this.copies.keys()) if (this.#isOf(name, site)) this.copies.delete(name);
    for (const worker of this.workers.values()) {
      if (worker.site !== site) continue;
      this.crash(worker);
      this.workers.delete(worker.label);
      this.disksLost++;
    }
  }

  /** Removes what may leave a log. @throws Violation if a part or a site still needs it */
  trim(log: SimulatedLog): void {
    const snapshots = this.snapshots();
    // A lost site holds entries in a log until it is retired there.
    const copiers = this.logs.filter(({ recorded }) => !recorded.has(log.number));
    const copied = copiers.map(({ number }) => log.endAt(number));
    const holders = { parts: this.parts.count, snapshots, snapshotsMin: 1, copied };
    const last = (this.system.removable ?? removable)(log.site, holders);
    if (last < log.first) return;
    log.first = last + 1;
    this.journal.fault("log trimmed", undefined, `${log.site} begins with ${log.first}`);
    if (copied.some((end) => end < last))
      throw new Violation("S-12", `entry ${last} has left ${log.site} before it was copied`);
    const usable = snapshots.filter(({ clock }) => sequenceOf(clock.get(log.site)) >= last);
    for (let part = 0; part < this.parts.count; part++)
      if (!usable.some((each) => hasPart(each, part)))
        throw new Violation("S-12", `no copy of part ${part} has entry ${last} of ${log.site}`);
  }

  request(worker: Worker, asked: Asked): void {
    const { handle, request, session } = asked;
    // Some reads are repeated as by a server that gathers a read from several workers.
    const at =
      request.type === "read" && handle % 3 === 0 ? worker.shown.get(keysRead(request)) : undefined;
    this.#watch?.asked(worker, asked, at);
    if (at !== undefined) this.#asOf.set(handle, at);
    this.#note("request", worker, () => `${session}: ${describeRequest(request)}`);
    // `apps/server` tries this before a step. Reads over HTTP always need a step.
    const now =
      request.type === "read" && at === undefined && handle % 2 === 0
        ? worker.process?.readNow(this.nowMs, request)
        : undefined;
    if (now === undefined) this.input(worker, { type: "request", client: handle, request, at });
    else this.#reply(worker, handle, now);
  }

  input(worker: Worker, ...inputs: readonly SiteInput[]): void {
    const { process } = worker;
    if (process === undefined) return;
    this.#inputs++;
    this.#carryOut(
      worker,
      guard(worker, () => process.step(this.nowMs, inputs)),
    );
  }

  /** The next entries of a log reach a worker. @returns whether there was one */
  receive(worker: Worker, log: SimulatedLog, count: number): boolean {
    for (let done = 0; done < count; done++) {
      const sequence = worker.nextOf(log);
      const stored = sequence && log.entry(sequence);
      if (!worker.isRunning || worker.paused.has(log.number) || !sequence || !stored)
        return done > 0;
      if ((worker.given[log.number] ?? 0) + 1 < log.firstAt(worker.site)) {
        this.#end(worker, `${log.site} was trimmed`);
        return true;
      }
      worker.given[log.number] = sequence;
      const { id, entry, atMs } = stored;
      this.input(worker, { type: "entry", site: log.site, sequence, timeMs: atMs, id, entry });
    }
    return true;
  }

  /** The log of a worker's site stores an entry. */
  append(worker: Worker, sent: Worker["sent"][number]): void {
    const log = this.#logOf(worker);
    const sequence = log.append(sent.publish, this.nowMs);
    sent.isUnsure = true;
    const stored = sequence && log.entry(sequence);
    if (!sequence || !stored) return;
    this.#messages++;
    if (sent.publish.lastPart !== undefined) this.journal.count("batch");
    this.#note("note", worker, () => `entry ${sequence} of ${log.site}: ${stored.id}`);
    this.#watch?.appended(log, sequence, stored);
  }

  commit(worker: Worker): boolean {
    const { batch } = worker;
    if (batch === undefined) return false;
    worker.disk.commit(batch);
    worker.batch = undefined;
    checkRewinds(worker, this.#logOf(worker));
    this.#note("durable", worker, () => `${batch.puts.length + batch.deletes.length} pairs`);
    this.input(worker, { type: "durable" });
    return true;
  }

  /** Answers a look. Workers learn the wall clock with it, never one that is ahead of the log's. */
  answer(worker: Worker): boolean {
    const look = worker.looks.shift();
    if (look === undefined) return false;
    const { log } = look;
    const bytesMax = this.setup.batchBytes;
    const { site } = worker;
    const { last, first } = look.seen ?? { last: log.endAt(site), first: log.firstAt(site) };
    const next = worker.nextOf(log);
    const passed = next === undefined || next > last;
    if (log === this.#logOf(worker))
      this.input(worker, { type: "epoch", epochMs: EPOCH_MS - (this.#inputs % (LAG_MS + 1)) });
    if (log === this.#logOf(worker)) this.input(worker, { type: "stamps", isOn: true });
    if (bytesMax !== undefined) this.input(worker, { type: "batches", bytesMax });
    const end = log.recorded.get(site);
    if (end !== undefined) this.input(worker, { type: "ended", site: log.site, last: end });
    const timeMs = log.timeOf(last);
    this.input(worker, { type: "looked", site: log.site, last, timeMs, first, passed });
    return true;
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const worker of this.running())
      if (worker.wakeAtMs <= this.nowMs) this.input(worker, { type: "tick" });
  }

  #logOf({ site }: Worker): SimulatedLog {
    return this.logs[site] as SimulatedLog;
  }

  /** Whether a worker of a site has kept the copy with this name. */
  #isOf(name: string, site: number): boolean {
    const [label = ""] = name.split(" ");
    return this.workers.get(label)?.site === site;
  }

  #prepareDisk(worker: Worker, config: SiteConfig): void {
    const { disk, parts, site } = worker;
    const held = storedParts(disk);
    const isUsable = held !== undefined && this.continues(disk, site);
    if (isUsable && held.first === parts.first && held.last === parts.last) return;
    const copies = [...this.copies.values(), ...(isUsable ? [disk] : [])].filter((copy) =>
      this.continues(copy, site),
    );
    worker.disk = new SimulatedDisk();
    const ahead = copies.flatMap((copy) => readParts(copy)?.ahead ?? []).map(({ clock }) => clock);
    const clocks = [...copies.map(clockOf), ...ahead];
    worker.copied = clocks.reduce((all, clock) => all.merge(clock), VersionVector.empty);
    this.borrowed[site] = worker.copied.merge(this.borrowed[site] ?? VersionVector.empty);
    if (copies.length === 0) return;
    this.journal.count("filled from copies");
    for (const batch of this.system.fill(worker.disk, copies, config)) worker.disk.commit(batch);
  }

  #carryOut(worker: Worker, effects: SiteEffects): void {
    worker.wakeAtMs = effects.wakeAtMs;
    for (const event of effects.events)
      if (event.type !== "conflict" && event.type !== "resolved")
        this.#note(event.type, worker, () => describeEvent(event));
    if (effects.batch !== undefined) {
      if (worker.batch !== undefined)
        throw new Violation("I-9", `${worker.label} has two batches out`);
      worker.batch = effects.batch;
      this.#batches++;
    }
    for (const note of effects.notes) this.journal.event(worker, note);
    for (const command of effects.log) {
      const { run } = worker;
      if (command.type === "publish") worker.sent.push({ publish: command, run, isUnsure: false });
      else
        for (const log of this.logs)
          if (log.site === command.site)
            worker.looks.push({ log, isRough: command.isRough === true, seen: undefined });
    }
    const paused = this.logs.filter(({ site }) => effects.paused.includes(site));
    worker.paused = new Set(paused.map(({ number }) => number));
    for (const { client, reply } of effects.replies) this.#reply(worker, client, reply);
    if (effects.end !== undefined) this.#end(worker, effects.end.reason);
  }

  #reply(worker: Worker, handle: number, reply: ClientReply): void {
    if (Followers.isOne(handle)) {
      const notification = this.followers.answered(handle, reply, false);
      if (notification !== undefined) this.#watch?.notifies(worker, notification);
      return;
    }
    // Consistency levels hold within one site only.
    const isWeak = this.logs.length > 1;
    // A reply as of an earlier clock is internal to `apps/server`. No client sees it, so it does
    // not count in the history.
    const isVoid =
      reply.type === "readReply" && this.#asOf.get(handle)?.equals(reply.clock) === true;
    const asked = this.clients.answered(handle, reply, this.#inputs, isVoid, isWeak);
    this.#note("reply", worker, () => `${asked?.session}: ${describeReply(reply)}`);
    if (asked === undefined)
      throw new Violation("P-8", `${worker.label} answers request ${handle} twice`);
    if (reply.type === "readReply" && asked.request.type === "read")
      worker.shown.set(keysRead(asked.request), reply.clock);
    this.#watch?.replies(worker, asked, reply);
  }

  /** A worker cannot go on with its disk. The next process starts with copies. */
  #end(worker: Worker, reason: string): void {
    this.journal.count("end");
    this.#note("end", worker, () => reason);
    if (this.logs.every((log) => log.firstAt(worker.site) === 1))
      throw new Violation(
        "S-9",
        `${worker.label} gives up its disk, but no log was trimmed: ${reason}`,
      );
    this.crash(worker);
    this.loseDisk(worker);
  }

  #note(kind: Parameters<Journal["note"]>[0], worker: Worker, text: () => string): void {
    this.journal.note(kind, worker, text);
  }
}

function keysRead({ key, others = [] }: ReadRequest): string {
  return [key, ...others].join(" ");
}
