/**
 * Sites in one thread for tests: real workers, and logs, mirrors, disks and time that the test
 * moves by hand.
 */
import { type NodeId, nodeId, type VersionVector } from "@vclock/clock";
import {
  type ClientReply,
  type ClientRequest,
  type Consistency,
  type ReadReply,
  unpackValue,
} from "@vclock/protocol";
import { DEFAULT_TUNING, type Tuning } from "../../src/config.js";
import type { End, ReplicaEvent } from "../../src/io.js";
import { fillStore, storedParts } from "../../src/site/fill.js";
import type {
  LogCommand,
  PartRange,
  RequestAt,
  SiteConfig,
  SiteEffects,
  SiteInput,
} from "../../src/site/io.js";
import { partOf } from "../../src/site/part-of.js";
import { sequenceOf } from "../../src/site/sequence.js";
import { SiteReplica } from "../../src/site/site-replica.js";
import type { Batch } from "../../src/store.js";
import { readOf } from "./changes.js";
import { expectType } from "./cluster.js";
import { TestDisk } from "./test-disk.js";
import { decodeText } from "./values.js";

type Publish = Extract<LogCommand, { type: "publish" }>;

/** The log of a site. Its entries start with sequence 1. */
export interface TestLog {
  readonly id: NodeId;
  readonly entries: Publish[];
  /** The oldest that is left. */
  first: number;
  /** Whether it drops a repeated id. */
  dropsDuplicates: boolean;
}

export interface Worker {
  readonly name: string;
  readonly site: string;
  parts: PartRange;
  disk: TestDisk;
  replica: SiteReplica | undefined;
  batch: Batch | undefined;
  /** The last entry of each log that was given in. */
  given: Map<NodeId, number>;
  looks: NodeId[];
  published: Publish[];
  paused: readonly NodeId[];
  wakeAtMs: number;
}

export const PART_COUNT = 4;

/** A key in this part. */
export function keyIn(part: number, name = "k"): string {
  for (let i = 0; ; i++) if (partOf(`${name}${i}`, PART_COUNT) === part) return `${name}${i}`;
}

export class Sites {
  readonly tuning: Tuning;
  readonly logs = new Map<string, TestLog>();
  readonly workers = new Map<string, Worker>();
  /** How many entries of a log another site has: `eu>us`. */
  readonly mirrored = new Map<string, number>();
  /** Mirrors that stand still. */
  readonly cut = new Set<string>();
  readonly ends: { readonly worker: string; readonly end: End }[] = [];
  readonly events: { readonly worker: string; readonly event: ReplicaEvent }[] = [];
  readonly #answers = new Map<number, ClientReply>();
  readonly #clocks = new Map<string, VersionVector>();
  readonly #asOf = new Set<number>();
  nowMs = 0;
  #lastClient = 0;
  #lastRun = 0;

  /**
   * @param workers by site: `{ eu: ["e1", "e2"] }`
   * @param ranges the first and the last part of some workers. The others serve all parts
   */
  constructor(
    workers: Readonly<Record<string, readonly string[]>>,
    ranges: Readonly<Record<string, readonly [first: number, last: number]>> = {},
    tuning: Partial<Tuning> = {},
  ) {
    this.tuning = { ...DEFAULT_TUNING, ...tuning };
    for (const site of Object.keys(workers)) {
      const id = nodeId(`${site}~k3q9x7`);
      this.logs.set(site, { id, entries: [], first: 1, dropsDuplicates: true });
    }
    for (const [site, names] of Object.entries(workers)) {
      for (const name of names) {
        const [first, last] = ranges[name] ?? [0, PART_COUNT - 1];
        this.workers.set(name, {
          name,
          site,
          parts: { count: PART_COUNT, first, last },
          disk: new TestDisk(),
          replica: undefined,
          batch: undefined,
          given: new Map(),
          looks: [],
          published: [],
          paused: [],
          wakeAtMs: 0,
        });
        this.start(name);
      }
    }
  }

  worker(name: string): Worker {
    const worker = this.workers.get(name);
    if (worker === undefined) throw new Error(`there is no worker ${name}`);
    return worker;
  }

  log(site: string): TestLog {
    const log = this.logs.get(site);
    if (log === undefined) throw new Error(`there is no site ${site}`);
    return log;
  }

  config(name: string, more: Partial<SiteConfig> = {}): SiteConfig {
    const { site, parts } = this.worker(name);
    return {
      cluster: "test",
      name,
      run: `run${String(++this.#lastRun).padStart(8, "0")}`,
      site: this.log(site).id,
      logs: [...this.logs.values()].map(({ id }) => id),
      parts,
      tuning: this.tuning,
      events: true,
      ...more,
    };
  }

  start(name: string, more: Partial<SiteConfig> = {}): void {
    const worker = this.worker(name);
    const config = this.config(name, more);
    worker.parts = config.parts;
    const replica = SiteReplica.open(config, worker.disk);
    worker.replica = replica;
    const { clock } = replica.status(this.nowMs);
    worker.given = new Map(config.logs.map((id) => [id, sequenceOf(clock.get(id))]));
    this.step(name, { type: "tick" });
  }

  /** The process is gone. What it has published may reach the log later. */
  crash(name: string): void {
    Object.assign(this.worker(name), { replica: undefined, batch: undefined, looks: [] });
  }

  step(name: string, ...inputs: readonly SiteInput[]): void {
    const worker = this.worker(name);
    if (worker.replica !== undefined)
      this.#carryOut(worker, worker.replica.step(this.nowMs, inputs));
  }

  request(name: string, request: ClientRequest, at?: RequestAt["at"]): number {
    const client = ++this.#lastClient;
    if (at !== undefined) this.#asOf.add(client);
    this.step(name, { type: "request", client, request, at });
    return client;
  }

  /** Many requests arrive in one step. */
  requests(name: string, length: number, requestAt: (at: number) => ClientRequest): number[] {
    const inputs = Array.from({ length }, (_, at) => {
      return { type: "request", client: ++this.#lastClient, request: requestAt(at) } as const;
    });
    this.step(name, ...inputs);
    return inputs.map(({ client }) => client);
  }

  answer(client: number): ClientReply | undefined {
    return this.#answers.get(client);
  }

  /** The log takes the next entry that a worker has published. @returns whether there was one */
  publish(name: string): boolean {
    const worker = this.worker(name);
    const next = worker.published.shift();
    if (next === undefined) return false;
    const { entries, dropsDuplicates } = this.log(worker.site);
    if (!dropsDuplicates || !entries.some(({ id }) => id === next.id)) entries.push(next);
    return true;
  }

  /** The log does not take the next entry. The worker learns that, or only that it is unknown. */
  reject(name: string, applied: "no" | "unknown"): void {
    const next = this.worker(name).published.shift();
    if (next === undefined) return;
    this.step(name, { type: "notPublished", id: next.id, applied, message: "NATS is down" });
  }

  /** The link connects again, and delivers the last entries of a log once more. */
  repeat(name: string, from: string): void {
    const { given } = this.worker(name);
    const { id } = this.log(from);
    given.set(id, Math.max(0, (given.get(id) ?? 0) - 3));
  }

  /** The process ends, and another one begins on its disk. */
  restart(name: string): void {
    this.crash(name);
    this.start(name);
  }

  /** The worker starts over with copies of other disks. */
  async refill(name: string, copies: readonly TestDisk[]): Promise<void> {
    const worker = this.worker(name);
    this.crash(name);
    worker.disk = new TestDisk();
    const whole = copies.filter((copy) => storedParts(copy) !== undefined);
    await fillStore(worker.disk, whole, this.config(name));
    this.start(name);
  }

  /** Everything works, until all workers serve and have everything. */
  heal(): void {
    this.cut.clear();
    for (const { name, replica } of this.workers.values())
      if (replica === undefined) this.start(name);
    for (let round = 0; round < 10; round++) {
      this.settle();
      this.pass(1_000);
    }
    this.settle();
  }

  /** Where a log ends as seen from a site. */
  endOf(log: string, site: string): number {
    return log === site ? this.log(log).entries.length : (this.mirrored.get(`${log}>${site}`) ?? 0);
  }

  /** Another site gets the next entry of a log. @returns whether there was one */
  mirror(from: string, to: string): boolean {
    const link = `${from}>${to}`;
    const end = this.endOf(from, to);
    if (this.cut.has(link) || end >= this.log(from).entries.length) return false;
    this.mirrored.set(link, end + 1);
    return true;
  }

  /** Gives a worker the next entry of a log that concerns it. @returns whether there was one */
  deliver(name: string, from: string): boolean {
    const worker = this.worker(name);
    const { id, entries } = this.log(from);
    if (worker.replica === undefined || worker.paused.includes(id)) return false;
    const next = this.#nextFor(worker, from);
    const found = entries[(next ?? 0) - 1];
    if (next === undefined || found === undefined) return false;
    worker.given.set(id, next);
    this.step(name, {
      type: "entry",
      site: id,
      sequence: next,
      id: found.id,
      entry: found.entry,
    });
    return true;
  }

  /** Answers a look of a worker. @returns whether there was one */
  look(name: string): boolean {
    const worker = this.worker(name);
    const site = worker.looks.shift();
    const [from, log] = [...this.logs].find(([, { id }]) => id === site) ?? [];
    if (site === undefined || from === undefined || log === undefined) return false;
    const last = this.endOf(from, worker.site);
    const passed = this.#nextFor(worker, from) === undefined;
    this.step(name, { type: "looked", site, last, first: log.first, passed });
    return true;
  }

  commit(name: string): boolean {
    const worker = this.worker(name);
    if (worker.batch === undefined) return false;
    worker.disk.commit(worker.batch);
    worker.batch = undefined;
    this.step(name, { type: "durable" });
    return true;
  }

  refuse(name: string): void {
    if (this.worker(name).batch === undefined) return;
    this.worker(name).batch = undefined;
    this.step(name, { type: "storeFull" });
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const { name, wakeAtMs } of this.workers.values())
      if (wakeAtMs <= this.nowMs) this.step(name, { type: "tick" });
  }

  /** Everything arrives everywhere, except over mirrors that are cut. */
  settle(): void {
    for (let i = 0; i < 10_000; i++) if (!this.#move()) return;
    throw new Error("the sites do not come to rest");
  }

  /** Sends a request, and lets everything arrive until it is answered. */
  ask<T extends ClientReply["type"]>(
    name: string,
    request: ClientRequest,
    type: T,
    at?: RequestAt["at"],
  ): Extract<ClientReply, { type: T }> {
    const client = this.request(name, request, at);
    for (let passedMs = 0; passedMs <= 2_000; passedMs += 25) {
      this.settle();
      const reply = this.answer(client);
      if (reply !== undefined) return expectType(reply, type);
      this.pass(25);
    }
    throw new Error(`${name} gives no answer`);
  }

  /** The values of a key, as a worker shows them at a level. */
  values(name: string, key: string, consistency: Consistency = "quorum"): string[] {
    const request = { ...readOf([key]), others: undefined, consistency };
    return this.ask(name, request, "readReply").versions.map(({ value }) => decodeText(value));
  }

  /** The numbers that a worker shows for a counter. */
  numbers(name: string, key: string): unknown[] {
    const { versions } = this.ask(name, readOf([key]), "readReply");
    return versions.map(({ value }) => unpackValue(value.bytes));
  }

  /** A worker gets and does what is next. @returns whether there was anything */
  turn(name: string): boolean {
    const moves = [...this.logs.keys()].map((from) => this.deliver(name, from));
    moves.push(this.publish(name), this.commit(name), this.look(name));
    return moves.includes(true);
  }

  #move(): boolean {
    let hasMoved = false;
    const sites = [...this.logs.keys()];
    for (const from of sites)
      for (const to of sites) if (from !== to && this.mirror(from, to)) hasMoved = true;
    for (const name of this.workers.keys()) if (this.turn(name)) hasMoved = true;
    return hasMoved;
  }

  /** A worker's clock never goes back, not even when it starts again (SPEC.md I-10). */
  #checkClock(name: string, { clock }: Pick<ReadReply, "clock">): void {
    if (!clock.dominates(this.#clocks.get(name) ?? clock)) throw new Error(`${name} went back`);
    this.#clocks.set(name, clock);
  }

  #nextFor({ given, parts, site }: Worker, from: string): number | undefined {
    const { id, entries } = this.log(from);
    const end = this.endOf(from, site);
    for (let next = (given.get(id) ?? 0) + 1; next <= end; next++) {
      const { part = -1, lastPart = part } = entries[next - 1] ?? {};
      if (lastPart >= parts.first && part <= parts.last) return next;
    }
    return undefined;
  }

  #carryOut(worker: Worker, effects: SiteEffects): void {
    const { name } = worker;
    if (effects.batch !== undefined) {
      if (worker.batch !== undefined) throw new Error(`${name} has two batches out`);
      worker.batch = effects.batch;
    }
    for (const command of effects.log) {
      if (command.type === "look") worker.looks.push(command.site);
      else worker.published.push(command);
    }
    for (const { client, reply } of effects.replies) {
      if (this.#answers.has(client)) throw new Error(`client ${client} is answered twice`);
      this.#answers.set(client, reply);
      const hasClock = reply.type === "readReply" || reply.type === "writeReply";
      if (hasClock && !this.#asOf.has(client)) this.#checkClock(name, reply);
    }
    for (const event of effects.events) this.events.push({ worker: name, event });
    worker.paused = effects.paused;
    worker.wakeAtMs = effects.wakeAtMs;
    if (effects.end === undefined) return;
    this.ends.push({ worker: name, end: effects.end });
    this.crash(name);
  }
}
