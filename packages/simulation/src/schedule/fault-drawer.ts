/** Draws faults: which of the run's faults comes next, and which servers it affects. */
import type { SimulatedCluster } from "../cluster/cluster.js";
import { canLoseDisk } from "../cluster/disk-faults.js";
import { statusesOf } from "../cluster/heal.js";
import type { Instance } from "../cluster/instance.js";
import type { Random } from "../random.js";
import type { Action } from "./action.js";
import { keysOf } from "./names.js";
import type { Fault, Swarm } from "./swarm.js";

/** After so long without requests, no client waits for an answer. */
const QUIET_MS = 1_500;
/** Servers that join in one run. */
const JOINS_MAX = 2;

const start = (server: string): Action => ({ type: "start", server });
const crash = (server: string, batch: "lost" | "kept" | "torn"): Action => ({
  type: "crash",
  server,
  batch,
});

export class FaultDrawer {
  readonly #random: Random;
  readonly #swarm: Swarm;
  readonly #cluster: SimulatedCluster;
  /** The further actions of a fault that has begun. */
  readonly #queue: Action[];
  #joined = 0;
  /** Parts of faults that come some draws later. */
  #later: { draws: number; readonly actions: readonly Action[] }[] = [];
  /**
   * How to draw each fault. Faults of deliveries and batches are missing here: they are drawn
   * together with those actions.
   */
  readonly #drawers: { readonly [Name in Fault]?: () => Action | undefined } = {
    disconnect: () => this.#ofPair((a, b) => ({ type: "disconnect", a, b })),
    "one-way": () => this.#ofPair((from, to) => ({ type: "block", from, to })),
    partition: () => this.#partition(),
    flap: () => this.#ofPair((a, b) => this.#flap(a, b)),
    crash: () => this.#crash(this.pickRunning()),
    jump: () => this.#jump(),
    "source-dies": () => this.#crashSource(),
    "crash-applying": () => this.#crashApplying(),
    "lose-disk": () => this.#ofDisk((name) => this.#loseDisk(name)),
    restore: () => this.#ofDisk((name) => this.#restore(name)),
    return: () => this.#ofDisk((name) => this.#return(name)),
    alone: () => this.#startAlone(),
    clone: () => this.#ofDisk((name) => this.#clone(name)),
    leave: () => this.#leave(),
    join: () => this.#join(),
  };

  constructor(random: Random, swarm: Swarm, cluster: SimulatedCluster, queue: Action[]) {
    this.#random = random;
    this.#swarm = swarm;
    this.#cluster = cluster;
    this.#queue = queue;
  }

  /** The next fault; `undefined` if none is drawn or possible. */
  draw(): Action | undefined {
    const { faults } = this.#swarm;
    if (faults.size === 0) return undefined;
    const [fault, strength] = this.#random.pick([...faults]);
    return this.#random.chance(strength) ? this.#drawers[fault]?.() : undefined;
  }

  /** The next part of a fault that began some draws ago. */
  due(): Action | undefined {
    for (const part of this.#later) part.draws--;
    const due = this.#later.filter(({ draws }) => draws <= 0);
    if (due.length === 0) return undefined;
    this.#later = this.#later.filter(({ draws }) => draws > 0);
    this.#queue.push(...due.flatMap(({ actions }) => actions));
    return this.#queue.shift();
  }

  pickRunning(): Instance | undefined {
    const running = this.#cluster.running();
    return running.length === 0 ? undefined : this.#random.pick(running);
  }

  /** Draws a fault between two connected processes. */
  #ofPair(draw: (a: string, b: string) => Action): Action | undefined {
    const label = this.pickRunning()?.label;
    const peers = label === undefined ? [] : this.#cluster.network.peers(label);
    return label === undefined || peers.length === 0
      ? undefined
      : draw(label, this.#random.pick(peers));
  }

  /** Draws a fault of a running server's disk, if the promises allow one. */
  #ofDisk(draw: (name: string) => Action | undefined): Action | undefined {
    const name = this.#random.pick(this.#cluster.members);
    const isRunning = this.#cluster.instances.get(name)?.isRunning === true;
    return canLoseDisk(this.#cluster, name) && isRunning ? draw(name) : undefined;
  }

  /** Divides the servers into two groups, silently or with broken connections. */
  #partition(): Action | undefined {
    const labels = this.#cluster.running().map(({ label }) => label);
    const side = labels.filter(() => this.#random.chance(0.5));
    const silent = this.#random.chance(0.5);
    const rest = labels.filter((label) => !side.includes(label));
    for (const a of side) {
      if (silent) this.#queue.push(...disconnects(a, rest));
      else this.#queue.push(...rest.map((b): Action => ({ type: "disconnect", a, b })));
    }
    return this.#queue.shift();
  }

  #flap(a: string, b: string): Action {
    for (let times = this.#random.below(3); times > 0; times--)
      this.#queue.push({ type: "connect", a, b }, { type: "disconnect", a, b });
    this.#queue.push({ type: "connect", a, b });
    return { type: "disconnect", a, b };
  }

  #crash(instance: Instance | undefined): Action | undefined {
    if (instance === undefined) return undefined;
    const isTorn = this.#random.chance(0.5 * (this.#swarm.faults.get("torn") ?? 0));
    return crash(instance.label, isTorn ? "torn" : this.#random.pick(["lost", "kept"] as const));
  }

  #jump(): Action | undefined {
    const instance = this.pickRunning();
    if (instance === undefined) return undefined;
    const ms = this.#random.pick([50, 1_000, 60_000, 86_400_000]);
    return { type: "jump", server: instance.label, ms };
  }

  /** Crashes the source of a transfer. */
  #crashSource(): Action | undefined {
    const sources = statusesOf(this.#cluster, this.#cluster.running()).flatMap(
      ({ transfer }) => (transfer && this.#cluster.instances.get(transfer.source)) ?? [],
    );
    return this.#crash(sources.find(({ isRunning }) => isRunning));
  }

  /** Crashes a server while it installs a transfer. */
  #crashApplying(): Action | undefined {
    const running = this.#cluster.running();
    return this.#crash(
      running.find((instance) => this.#cluster.status(instance).phase === "applying"),
    );
  }

  /** Often the server starts again at once, sometimes without a connection to one of the others. */
  #loseDisk(name: string): Action | undefined {
    this.#queue.push({ type: "loseDisk", server: name });
    if (this.#random.chance(0.5)) {
      if (this.#random.chance(0.5))
        this.#queue.push(...disconnects(name, [this.#random.pick(this.#others(name))]));
      this.#queue.push(start(name));
    }
    return this.#crash(this.#cluster.instances.get(name));
  }

  #restore(name: string): Action {
    const draws = 20 + this.#random.below(60);
    this.#later.push({ draws, actions: this.#putBack(name) });
    return { type: "backup", server: name };
  }

  /**
   * Restores the backup. Often the server then cannot reach others, and so does not learn which
   * dots it has given.
   */
  #putBack(name: string): Action[] {
    const random = this.#random;
    const others = this.#others(name);
    const story = [
      crash(name, random.pick(["lost", "kept"] as const)),
      { type: "restore", server: name } as const,
    ];
    const cut = random.chance(0.6)
      ? disconnects(name, random.chance(0.5) ? others : [random.pick(others)])
      : [];
    return [...story, ...cut, start(name)];
  }

  /** A disk counts as lost, with an update that no other server has, and comes back later. */
  #return(name: string): Action {
    this.#queue.push(
      { type: "commit", server: name },
      { type: "backup", server: name },
      crash(name, "lost"),
      { type: "loseDisk", server: name },
      start(name),
    );
    this.#later.push({
      draws: 40 + this.#random.below(120),
      actions: [...this.#putBack(name), this.#update(name), { type: "pass", ms: QUIET_MS }],
    });
    return this.#update(name);
  }

  /** A server starts without a connection to the others, and gets an update. */
  #startAlone(): Action | undefined {
    const instance = this.pickRunning();
    if (instance === undefined || instance.isClone) return undefined;
    const { name } = instance;
    this.#queue.push(...disconnects(name, this.#others(name)), start(name), this.#update(name), {
      type: "pass",
      ms: QUIET_MS,
    });
    return this.#crash(instance);
  }

  #update(server: string): Action {
    const random = this.#random;
    return {
      type: "request",
      client: `c${1 + random.below(this.#swarm.clients)}`,
      server,
      operation: random.chance(this.#swarm.deletes) ? "delete" : "update",
      key: random.pick(keysOf(this.#swarm.setup)),
      consistency: "one",
      context: "server",
      session: false,
    };
  }

  #others(name: string): string[] {
    return this.#cluster.members.filter((member) => member !== name);
  }

  /** Waits until no client waits for an answer. */
  #clone(name: string): Action {
    this.#queue.push({ type: "clone", server: name });
    return { type: "pass", ms: QUIET_MS };
  }

  #leave(): Action | undefined {
    if (this.#cluster.members.length < 3) return undefined;
    return this.#ofDisk((name) => {
      this.#restartSome(name);
      return { type: "leave", server: name };
    });
  }

  #join(): Action | undefined {
    if (this.#joined >= JOINS_MAX) return undefined;
    return this.#ofDisk(() => {
      this.#joined++;
      const server = `s${this.#swarm.setup.servers + this.#joined}`;
      this.#restartSome(undefined);
      this.#queue.push(start(server));
      return { type: "join", server };
    });
  }

  /** Some servers get the new member list soon, the others when the cluster heals. */
  #restartSome(but: string | undefined): void {
    for (const { label, isClone } of this.#cluster.running()) {
      if (isClone || label === but || this.#random.chance(0.5)) continue;
      this.#queue.push(crash(label, "kept"), start(label));
    }
  }
}

/** No message passes between a server and some others until the cluster heals. */
function disconnects(name: string, others: readonly string[]): Action[] {
  return others.flatMap((other): Action[] => [
    { type: "block", from: name, to: other },
    { type: "block", from: other, to: name },
  ]);
}
