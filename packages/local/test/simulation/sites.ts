/** The simulator's sites. Each worker has all parts, because the server gathers the others. */
import type { Action, Random } from "@vclock/simulation";
import {
  performAtSites,
  settleSites,
  SimulatedSites,
  SITE_REPLICA,
} from "@vclock/simulation/internal";
import { drawSetup, type Identity, type Input, Servers } from "./servers.js";

type Worker = ReturnType<SimulatedSites["running"]>[number];

export class Sites extends Servers {
  names: readonly string[];
  readonly isOne: boolean;
  readonly parts: number;
  #sites: SimulatedSites;
  /** Counts the rollbacks, since each numbers its processes from 1 again. */
  #era = 0;
  #backup: { disks: Worker["disk"][]; ends: number[][] } | undefined;

  constructor(
    random: Random,
    storageBytes?: number,
    readonly patterns?: readonly string[],
  ) {
    super(random, storageBytes);
    const [sites, parts] = [random.pick([1, 1, 2]), patterns ? 4 : random.pick([1, 4])];
    this.#sites = this.#create({
      ...drawSetup(random),
      sites,
      parts,
      servers: 2 + random.below(2),
    });
    this.names = [...this.#sites.workers.keys()];
    [this.isOne, this.parts] = [sites === 1, parts];
    this.repair();
    this.settle();
  }

  get nowMs(): number {
    return this.#sites.nowMs;
  }

  identity(name: string): Identity | undefined {
    const worker = this.#sites.workers.get(name);
    const node = worker && this.#sites.logs[worker.site]?.site;
    const { patterns } = this;
    return (
      worker?.process &&
      node && { name, node, run: `${worker.run}.${this.#era}`, parts: worker.parts, patterns }
    );
  }

  pass(ms: number): void {
    this.#sites.pass(ms);
  }

  work(): void {
    const { random, names } = this;
    for (const server of names) {
      const outcome = random.chance(0.05) ? random.pick(["unheard", "refused"] as const) : "stored";
      const log = 1 + random.below(this.#sites.logs.length);
      const actions: Action[] = [
        { type: "publish", server, outcome },
        { type: "mirror", from: server, to: random.pick(names), count: 3 },
        { type: "receive", server, log, count: 3 },
        { type: "commit", server },
        { type: "look", server, late: false },
      ];
      for (const action of actions) if (random.chance(0.7)) performAtSites(this.#sites, action);
    }
  }

  settle(): void {
    const sites = this.#sites;
    if (sites.cut.size === 0) return settleSites(sites);
    // It would also copy the entries over a link that is cut.
    for (let turns = 0; turns < 6; turns++) this.work();
  }

  fail(): void {
    const server = this.random.pick(this.names);
    this.hasFailed = true;
    if (this.random.chance(0.4)) this.isolate(server);
    else
      performAtSites(this.#sites, {
        type: "crash",
        server,
        batch: this.random.pick(["lost", "kept"] as const),
      });
  }

  repair(): void {
    this.#sites.cut.clear();
    for (const worker of this.#sites.workers.values())
      if (worker.label !== this.dead) this.#sites.start(worker);
  }

  restart(server: string): void {
    performAtSites(this.#sites, { type: "crash", server, batch: "kept" });
    this.repair();
  }

  isolate(from: string): void {
    for (const to of this.names) performAtSites(this.#sites, { type: "block", from, to });
  }

  kill(server: string): void {
    performAtSites(this.#sites, { type: "crash", server: (this.dead = server), batch: "kept" });
  }

  backUp(): void {
    const { workers, logs } = this.#sites;
    const ends = logs.map((log) => logs.map(({ number }) => log.endAt(number)));
    this.#backup = { disks: [...workers.values()].map(({ disk }) => disk.clone()), ends };
  }

  /** The logs go back together with the workers, and keep their ids. */
  goBack(): boolean {
    if (this.#backup === undefined) return false;
    const [former, { disks, ends }] = [this.#sites, this.#backup];
    const sites = (this.#sites = this.#create(former.setup));
    [sites.nowMs, this.#era] = [former.nowMs, this.#era + 1];
    for (const log of sites.logs) {
      const own = ends[log.number] as number[];
      for (let sequence = 1; sequence <= (own[log.number] as number); sequence++) {
        const stored = former.logs[log.number]?.entry(sequence);
        if (stored) log.append({ type: "publish", untilMs: 0, ...stored }, stored.atMs);
      }
      for (const [site, end] of own.entries()) if (site !== log.number) log.mirror(site, end);
    }
    for (const [at, worker] of [...sites.workers.values()].entries())
      worker.disk = (disks[at] as Worker["disk"]).clone();
    this.repair();
    return true;
  }

  /** Starts over as one site, whose workers load this snapshot. */
  startFrom(snapshot: Worker["disk"], servers: number, nowMs: number): void {
    this.#sites = this.#create({ ...this.#sites.setup, sites: 1, servers });
    this.#sites.copies.set("origin", snapshot);
    [this.#sites.nowMs, this.#era] = [nowMs, this.#era + 1];
    this.names = [...this.#sites.workers.keys()];
    this.repair();
  }

  protected put(name: string, input: Input): void {
    const worker = this.#sites.workers.get(name);
    if (worker) this.#sites.input(worker, input);
  }

  #create(setup: SimulatedSites["setup"]): SimulatedSites {
    const open: typeof SITE_REPLICA.open = (config, store) => {
      const countsUsage = this.storageBytes !== undefined;
      const parts = { ...config.parts, patterns: this.patterns };
      const replica = SITE_REPLICA.open({ ...config, parts, countsUsage }, store);
      return {
        step: (nowMs, inputs) => this.intercept(replica.step(nowMs, inputs)),
        status: (nowMs) => replica.status(nowMs),
        readNow: () => undefined,
      };
    };
    return new SimulatedSites(
      setup,
      { system: { ...SITE_REPLICA, open }, trace: false },
      () => undefined,
    );
  }
}
