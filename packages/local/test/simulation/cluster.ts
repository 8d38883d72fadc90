/** The simulator's cluster, with the faults that matter to devices. */
import { CAPABILITIES, DEVICES } from "@vclock/protocol/internal";
import { type Action, type Random, REPLICA, type Setup, type System } from "@vclock/simulation";
import { heal, perform, settle, SimulatedCluster } from "@vclock/simulation/internal";
import { type Disaster, drawSetup, type Identity, type Input, Servers } from "./servers.js";

type Instance = ReturnType<SimulatedCluster["servers"]>[number];

export class Cluster extends Servers {
  readonly names: readonly string[];
  readonly isOne = true;
  readonly parts = 1;
  readonly #cluster: SimulatedCluster;
  readonly #losesDisks: boolean;
  #silent: string | undefined;
  #backup: Instance["disk"][] | undefined;
  #isRestored = false;

  /** @param adjust changes the number of servers and the limits that were drawn */
  constructor(
    random: Random,
    losesDisks: boolean,
    storageBytes?: number,
    adjust: (setup: Setup) => Setup = (setup) => setup,
  ) {
    super(random, storageBytes);
    this.#losesDisks = losesDisks;
    const capabilities = [...CAPABILITIES, DEVICES, "format-6"];
    const system: System = {
      open: (config, store) => {
        const own = { storeWentBack: this.#isRestored, countsUsage: storageBytes !== undefined };
        const replica = REPLICA.open({ ...config, ...own }, store);
        this.#isRestored = false;
        const step: typeof replica.step = (nowMs, inputs) => {
          const listed = inputs.map((each) =>
            each.type === "peerUp" ? Object.assign({}, each, { capabilities }) : each,
          );
          return this.intercept(replica.step(nowMs, listed));
        };
        return { node: replica.node, step, status: (nowMs) => replica.status(nowMs) };
      },
    };
    const servers = random.pick([1, 2, 3, 3, 3, 3, 4]);
    this.#cluster = new SimulatedCluster(
      adjust({ ...drawSetup(random), servers }),
      { system, trace: false },
      () => undefined,
    );
    this.names = this.#cluster.members;
    heal(this.#cluster);
  }

  get nowMs(): number {
    return this.#cluster.nowMs;
  }

  identity(name: string): Identity | undefined {
    const { process, run = "" } = this.#cluster.instances.get(name) ?? {};
    return process && { name, node: process.node, run };
  }

  pass(ms: number): void {
    this.#cluster.pass(ms);
  }

  work(): void {
    const [cluster, { random }] = [this.#cluster, this];
    for (const { from, to } of cluster.network.busy()) {
      const type = random.chance(0.05) ? "lose" : "deliver";
      if (random.chance(0.6))
        perform(cluster, { type, from, to, at: 0, copy: random.chance(0.05) });
    }
    for (const server of cluster.members) if (random.chance(0.6)) cluster.commit(server);
  }

  settle(): void {
    settle(this.#cluster);
  }

  fail(): void {
    const { random } = this;
    const server = random.pick(this.names);
    const actions: Action[] = [];
    const silent = this.#silent;
    this.hasFailed = true;
    if (silent !== undefined && this.#losesDisks) {
      // What only this server has, and has shown to devices, is lost.
      const crash = { type: "crash", server: silent, batch: "lost" } as const;
      actions.push(crash, { type: "loseDisk", server: silent }, { type: "start", server: silent });
      this.#silent = undefined;
    } else if (silent === undefined && random.chance(0.4)) {
      // It does not notice, and so applies pushes that no majority gets.
      this.isolate((this.#silent = server));
    } else if (random.chance(0.5)) {
      for (const b of this.names) actions.push({ type: "disconnect", a: server, b });
    } else if (random.chance(0.15)) {
      actions.push({ type: "refuse", server });
    } else {
      actions.push({ type: "crash", server, batch: random.pick(["lost", "kept"] as const) });
      if (this.#losesDisks) actions.push({ type: "loseDisk", server });
      if (random.chance(0.5)) actions.push({ type: "start", server });
    }
    for (const action of actions) perform(this.#cluster, action);
  }

  repair(): void {
    const cluster = this.#cluster;
    this.#silent = undefined;
    cluster.network.unblockAll();
    for (const server of this.names) if (server !== this.dead) cluster.start(server);
    for (const a of this.names) for (const b of this.names) cluster.connect(a, b);
  }

  restart(name: string): void {
    this.#cluster.crash(name, "kept");
    this.repair();
  }

  isolate(server: string): void {
    for (const to of this.names.filter((other) => other !== server)) {
      perform(this.#cluster, { type: "block", from: server, to });
      perform(this.#cluster, { type: "block", from: to, to: server });
    }
  }

  kill(name: string): void {
    this.#cluster.crash((this.dead = name), "kept");
  }

  backUp(): void {
    const servers = this.#cluster.servers();
    const serves = (server: Instance): boolean =>
      server.isRunning && this.#cluster.status(server).phase === "serving";
    if (servers.every(serves)) this.#backup = servers.map(({ disk }) => disk.clone());
  }

  goBack(how: Disaster): boolean {
    const [cluster, backup] = [this.#cluster, this.#backup];
    if (backup === undefined) return false;
    for (const name of this.names) cluster.crash(name, "lost");
    for (const [at, server] of cluster.servers().entries()) {
      if (how === "restore" && at > 0) cluster.loseDisk(server);
      else cluster.replaceDisk(server, (backup[at] as Instance["disk"]).clone());
    }
    this.#isRestored = how === "restore";
    for (let round = 0; round < 2; round++) {
      this.repair();
      this.settle();
    }
    return true;
  }

  /** Waits until a server has the updates of all. @returns a copy of its disk */
  close(): Instance["disk"] {
    const cluster = this.#cluster;
    for (;;) {
      this.repair();
      this.settle();
      const statuses = cluster.servers().map((each) => each.isRunning && cluster.status(each));
      const complete = statuses.findIndex(
        (own) =>
          own &&
          own.phase === "serving" &&
          statuses.every((each) => each && own.clock.dominates(each.clock)),
      );
      if (complete >= 0) return (cluster.servers()[complete] as Instance).disk.clone();
      cluster.pass(100);
    }
  }

  protected put(name: string, input: Input): void {
    const instance = this.#cluster.instances.get(name);
    if (instance) this.#cluster.input(instance, input);
  }
}
