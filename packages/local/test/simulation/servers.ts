/**
 * The simulator's cluster of real replicas, with its faults, and the requests that devices send to
 * it.
 */
import type { ClientReply, ClientRequest } from "@vclock/protocol";

import { type Action, type Random, REPLICA, type System } from "@vclock/simulation";
import { drawSwarm, heal, perform, settle, SimulatedCluster } from "@vclock/simulation/internal";

export class Servers {
  readonly cluster: SimulatedCluster;
  readonly #random: Random;
  readonly #losesDisks: boolean;
  readonly #waiting = new Map<number, (reply: ClientReply) => void>();
  #handles = 0;
  #silent: string | undefined;

  constructor(random: Random) {
    this.#random = random;
    this.#losesDisks = random.chance(0.3);
    const { setup } = drawSwarm(random);
    // Counters are exact only while servers remember the ids of increments.
    const { newAdditionsMax: _, ...tuning } = setup.tuning;
    const system: System = {
      open: (config, store) => {
        const replica = REPLICA.open(config, store);
        const step: typeof replica.step = (nowMs, inputs) => {
          // The simulator's peers list no capabilities.
          const effects = replica.step(
            nowMs,
            inputs.map((input) =>
              input.type === "peerUp"
                ? { ...input, capabilities: ["details", "full", "receipts"] }
                : input,
            ),
          );
          for (const { client, reply } of effects.replies) this.#waiting.get(client)?.(reply);
          return effects;
        };
        return { node: replica.node, step, status: (nowMs) => replica.status(nowMs) };
      },
    };
    const servers = random.pick([2, 3, 3, 3, 3, 4]);
    const options = { system, trace: false };
    this.cluster = new SimulatedCluster({ ...setup, servers, tuning }, options, () => undefined);
    heal(this.cluster);
  }

  pick(): string {
    return this.#random.pick(this.cluster.members);
  }

  /** A server that is down never replies. */
  ask(server: string, request: ClientRequest, take: (reply: ClientReply) => void): void {
    const instance = this.cluster.instances.get(server);
    const client = ++this.#handles;
    this.#waiting.set(client, take);
    if (instance) this.cluster.input(instance, { type: "request", client, request });
  }

  /** Lets some messages arrive, and some batches become durable. */
  work(): void {
    const { cluster } = this;
    const random = this.#random;
    if (random.chance(0.5)) return settle(cluster);
    for (const { from, to } of cluster.network.busy()) {
      const type = random.chance(0.05) ? "lose" : "deliver";
      if (random.chance(0.6))
        perform(cluster, { type, from, to, at: 0, copy: random.chance(0.05) });
    }
    for (const server of cluster.members) if (random.chance(0.6)) cluster.commit(server);
  }

  /** Cuts a server off, or crashes it. */
  fail(): void {
    const random = this.#random;
    const server = this.pick();
    const actions: Action[] = [];
    const silent = this.#silent;
    if (silent !== undefined && this.#losesDisks) {
      // What only this server has, and has shown to devices, is lost.
      const crash = { type: "crash", server: silent, batch: "lost" } as const;
      actions.push(crash, { type: "loseDisk", server: silent }, { type: "start", server: silent });
      this.#silent = undefined;
    } else if (silent === undefined && random.chance(0.4)) {
      // It does not notice, and so applies pushes that no majority gets.
      this.#silent = server;
      for (const to of this.cluster.members.filter((other) => other !== server))
        actions.push({ type: "block", from: server, to }, { type: "block", from: to, to: server });
    } else if (random.chance(0.5)) {
      for (const b of this.cluster.members) actions.push({ type: "disconnect", a: server, b });
    } else if (random.chance(0.15)) {
      actions.push({ type: "refuse", server });
    } else {
      actions.push({ type: "crash", server, batch: random.pick(["lost", "kept"] as const) });
      if (this.#losesDisks) actions.push({ type: "loseDisk", server });
      if (random.chance(0.5)) actions.push({ type: "start", server });
    }
    for (const action of actions) perform(this.cluster, action);
  }

  repair(): void {
    const { cluster } = this;
    if (this.#silent !== undefined && this.#random.chance(0.6)) return;
    this.#silent = undefined;
    cluster.network.unblockAll();
    for (const server of cluster.members) cluster.start(server);
    for (const a of cluster.members) for (const b of cluster.members) cluster.connect(a, b);
  }
}
