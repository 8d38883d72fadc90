/**
 * Draws the actions of a run with sites. As in clusters, each run has some of the faults, with
 * strengths of their own.
 */
import type { Random } from "../random.js";
import type { Action } from "../schedule/action.js";
import { drawRequest, type RequestSource } from "../schedule/draw-request.js";
import { drawSwarm, type Swarm } from "../schedule/swarm.js";
import type { SimulatedLog } from "./log.js";
import type { SimulatedSites } from "./sites.js";
import type { Worker } from "./worker.js";

const FAULTS = [
  "unheard",
  "delayed",
  "refused",
  "late look",
  "repeat",
  "partition",
  "slow disk",
  "disk full",
  "crash",
  "lose disk",
  "restore",
  "serve",
  "trim",
] as const;
type Fault = (typeof FAULTS)[number] | "lose site";

export interface SiteSwarm extends Omit<Swarm, "faults"> {
  readonly faults: ReadonlyMap<Fault, number>;
}

const FAULT_CHANCE = 0.4;
const BURST_MAX = 8;

export function drawSiteSwarm(random: Random): SiteSwarm {
  const swarm = drawSwarm(random);
  const faults = new Map<Fault, number>();
  for (const fault of FAULTS)
    if (random.chance(FAULT_CHANCE)) faults.set(fault, 0.1 + 0.9 * random.fraction());
  const sites = random.pick([1, 2, 2, 3]);
  const servers = Math.max(2, sites) + random.below(3);
  // Keep the default limit on increment ids: the checks of sites assume that none is forgotten.
  const { newAdditionsMax: _, ...tuning } = swarm.setup.tuning;
  const setup = {
    ...swarm.setup,
    tuning,
    servers,
    sites,
    parts: random.pick([1, 1, 4]),
    connected: true,
  };
  return { ...swarm, setup, faults };
}

/**
 * Lets the logs take batches. These need many requests at once, and differ most from other entries
 * if workers have different parts.
 */
export function withBatches(random: Random, swarm: SiteSwarm): SiteSwarm {
  const setup = { ...swarm.setup, parts: 4, batchBytes: random.pick([1_000, 100_000]) };
  const faults = new Map(swarm.faults).set("serve", 2);
  return { ...swarm, setup, faults, clients: 24, load: 0.35 };
}

/** Loses one of three sites, while their mirrors are often apart. */
export function withLostSite(random: Random, swarm: SiteSwarm): SiteSwarm {
  const base = random.chance(0.3) ? withBatches(random, swarm) : swarm;
  const setup = { ...base.setup, sites: 3, servers: 3 + random.below(3) };
  const faults = new Map(base.faults).set("lose site", 1).set("partition", 2);
  return { ...base, setup, faults };
}

export class SiteGenerator {
  readonly #random: Random;
  readonly #swarm: SiteSwarm;
  readonly #sites: SimulatedSites;
  readonly #requests: RequestSource;

  constructor(random: Random, swarm: SiteSwarm, sites: SimulatedSites) {
    this.#random = random;
    this.#swarm = swarm;
    this.#sites = sites;
    this.#requests = {
      random,
      swarm: { ...swarm, faults: new Map() },
      pickServer: () => this.#pick(sites.running())?.label,
      isWaiting: (client) => sites.clients.isWaiting(client),
    };
  }

  next(isMixed: boolean): Action {
    for (;;) {
      const dice = this.#random.fraction();
      const action =
        dice < this.#swarm.load
          ? drawRequest(this.#requests, isMixed)
          : dice < 0.6
            ? this.#receive()
            : dice < 0.7
              ? this.#publish()
              : dice < 0.77
                ? this.#look()
                : dice < 0.85
                  ? this.#commit()
                  : dice < 0.91
                    ? this.#mirror()
                    : dice < 0.96
                      ? this.#pass()
                      : this.#disturb();
      if (action !== undefined) return action;
    }
  }

  #chance(fault: Fault, most: number): boolean {
    return this.#random.chance((this.#swarm.faults.get(fault) ?? 0) * most);
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : this.#random.pick(items);
  }

  #count(): number {
    return this.#swarm.bursts ? 1 + this.#random.below(BURST_MAX) : 1;
  }

  #receive(): Action | undefined {
    const ready = (worker: Worker): SimulatedLog[] =>
      this.#sites.logs.filter(
        (log) => !worker.paused.has(log.number) && worker.nextOf(log) !== undefined,
      );
    const worker = this.#pick(this.#sites.running().filter((each) => ready(each).length > 0));
    const log = worker && this.#pick(ready(worker));
    if (worker === undefined || log === undefined) return undefined;
    const { label: server } = worker;
    if (this.#chance("repeat", 0.1)) return { type: "repeat", server, log: log.number + 1 };
    return { type: "receive", server, log: log.number + 1, count: this.#count() };
  }

  #publish(): Action | undefined {
    const worker = this.#pick([...this.#sites.workers.values()].filter(({ sent }) => sent.length));
    if (worker === undefined) return undefined;
    const outcome = (["unheard", "delayed", "refused"] as const).find((each) =>
      this.#chance(each, 0.2),
    );
    return { type: "publish", server: worker.label, outcome: outcome ?? "stored" };
  }

  #look(): Action | undefined {
    const worker = this.#pick(this.#sites.running().filter(({ looks }) => looks.length > 0));
    if (worker === undefined) return undefined;
    return { type: "look", server: worker.label, late: this.#chance("late look", 0.8) };
  }

  #commit(): Action | undefined {
    const worker = this.#pick(this.#sites.running().filter(({ batch }) => batch !== undefined));
    if (worker === undefined || this.#chance("slow disk", 0.7)) return undefined;
    return { type: this.#chance("disk full", 0.2) ? "refuse" : "commit", server: worker.label };
  }

  #mirror(): Action | undefined {
    const [from, to] = this.#pair();
    if (from === undefined || to === undefined) return undefined;
    if (this.#chance("partition", 0.05)) return { type: "block", from, to };
    if (this.#random.chance(0.1 * this.#swarm.recovery)) return { type: "unblock", from, to };
    return { type: "mirror", from, to, count: this.#count() };
  }

  /** Workers of different sites. */
  #pair(): readonly [from?: string, to?: string] {
    const workers = [...this.#sites.workers.values()];
    const one = this.#random.pick(workers);
    const other = this.#pick(workers.filter(({ site }) => site !== one.site));
    return other === undefined ? [] : [one.label, other.label];
  }

  #pass(): Action {
    return { type: "pass", ms: this.#random.chance(0.03) ? 2_500 : 1 + this.#random.below(100) };
  }

  /** The survivors go on for a while before the lost site is retired, and trim their copies. */
  #loseSite(): Action | undefined {
    const { logs, lostLog } = this.#sites;
    const random = this.#random;
    if (lostLog === undefined) {
      const log = random.pick(logs);
      const ends = logs.filter((other) => other !== log).map(({ number }) => log.endAt(number));
      const isUneven = new Set(ends).size > 1;
      return random.chance(isUneven ? 0.15 : 0.01)
        ? { type: "loseSite", log: log.number + 1 }
        : undefined;
    }
    const server = this.#pick(this.#sites.running())?.label;
    if (server !== undefined && random.chance(0.2)) return { type: "backup", server };
    if (random.chance(0.2)) return { type: "trim", log: lostLog.number + 1 };
    return random.chance(0.4) ? { type: "retire" } : undefined;
  }

  #disturb(): Action | undefined {
    const random = this.#random;
    const ofLoss = this.#swarm.faults.has("lose site") ? this.#loseSite() : undefined;
    if (ofLoss !== undefined) return ofLoss;
    const { label: server, isRunning } = random.pick([...this.#sites.workers.values()]);
    if (!isRunning) {
      if (this.#chance("lose disk", 0.1)) return { type: "loseDisk", server };
      if (this.#chance("restore", 0.1)) return { type: "restore", server };
      return random.chance(this.#swarm.recovery) ? { type: "start", server } : undefined;
    }
    if (this.#chance("crash", 0.2))
      return { type: "crash", server, batch: random.pick(["lost", "kept", "torn"] as const) };
    if (this.#chance("serve", 0.1)) {
      const first = random.below(this.#sites.parts.count);
      const last = first + random.below(this.#sites.parts.count - first);
      return { type: "serve", server, first, last };
    }
    if (this.#chance("trim", 0.2))
      return { type: "trim", log: 1 + random.below(this.#sites.logs.length) };
    return random.chance(0.2) ? { type: "backup", server } : undefined;
  }
}
