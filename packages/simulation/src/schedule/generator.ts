/**
 * Draws the next action of a run. It skips actions that are impossible, and seeks rare moments such
 * as a transfer half-way.
 */
import type { SimulatedCluster } from "../cluster/cluster.js";
import type { Random } from "../random.js";
import type { Action } from "./action.js";
import { drawRequest, type RequestSource } from "./draw-request.js";
import { FaultDrawer } from "./fault-drawer.js";
import type { Fault, Swarm } from "./swarm.js";

const BURST_MAX = 12;
/** The share of faults in the draws that are neither a request, a delivery nor a batch. */
const FAULT_DRAW = 0.22;

export class Generator {
  readonly #random: Random;
  readonly #swarm: Swarm;
  readonly #cluster: SimulatedCluster;
  /** The further actions of a fault that has begun. */
  readonly #queue: Action[] = [];
  readonly #faults: FaultDrawer;
  readonly #requests: RequestSource;

  constructor(random: Random, swarm: Swarm, cluster: SimulatedCluster) {
    this.#random = random;
    this.#swarm = swarm;
    this.#cluster = cluster;
    this.#faults = new FaultDrawer(random, swarm, cluster, this.#queue);
    this.#requests = {
      random,
      swarm,
      pickServer: () => this.#faults.pickRunning()?.label,
      isWaiting: (client) => cluster.clients.isWaiting(client),
    };
  }

  /** @param isMixed whether clients also send the requests that `mixed` generates */
  next(isMixed: boolean): Action {
    const queued = this.#queue.shift() ?? this.#faults.due();
    if (queued !== undefined) return queued;
    const random = this.#random;
    const { load } = this.#swarm;
    for (;;) {
      const dice = random.fraction();
      const action =
        dice < load
          ? drawRequest(this.#requests, isMixed)
          : dice < 0.62
            ? this.#deliver()
            : dice < 0.78
              ? this.#commit()
              : dice < 0.86
                ? this.#pass()
                : this.#disturb();
      if (action !== undefined) return action;
    }
  }

  #chance(fault: Fault, most: number): boolean {
    return this.#random.chance((this.#swarm.faults.get(fault) ?? 0) * most);
  }

  #deliver(): Action | undefined {
    const random = this.#random;
    const busy = this.#cluster.network.busy();
    if (busy.length === 0) return this.#commit();
    const { from, to, waiting } = random.pick(busy);
    const at = this.#chance("reorder", 0.5) ? random.below(waiting) : 0;
    if (this.#chance("lose", 0.2)) return { type: "lose", from, to, at };
    const copy = this.#chance("double", 0.2);
    if (this.#swarm.bursts && !copy) {
      const more = Math.min(waiting - 1, random.below(BURST_MAX));
      for (let count = 0; count < more; count++)
        this.#queue.push({ type: "deliver", from, to, at: 0, copy: false });
    }
    return { type: "deliver", from, to, at, copy };
  }

  #commit(): Action | undefined {
    const writing = this.#cluster.running().filter(({ batch }) => batch !== undefined);
    if (writing.length === 0) return undefined;
    const { label } = this.#random.pick(writing);
    if (this.#chance("slow-disk", 0.7)) return undefined;
    if (this.#chance("disk-full", 0.2)) return { type: "refuse", server: label };
    return { type: "commit", server: label };
  }

  #pass(): Action {
    return { type: "pass", ms: this.#random.chance(0.05) ? 2_500 : 1 + this.#random.below(300) };
  }

  /** A fault, or the end of one. */
  #disturb(): Action | undefined {
    const random = this.#random;
    const down = this.#cluster.servers().filter(({ isRunning }) => !isRunning);
    if (down.length > 0 && random.chance(0.5 * this.#swarm.recovery))
      return { type: "start", server: random.pick(down).label };
    if (random.chance(1 - FAULT_DRAW)) return this.#reconnect();
    return this.#faults.draw();
  }

  #reconnect(): Action | undefined {
    const random = this.#random;
    const instance = this.#faults.pickRunning();
    const other = this.#faults.pickRunning();
    if (instance === undefined || other === undefined || instance.name === other.name)
      return undefined;
    const a = instance.label;
    const b = other.label;
    if (!random.chance(this.#swarm.recovery)) return undefined;
    if (this.#cluster.network.isBlocked(a, b)) return { type: "unblock", from: a, to: b };
    if (!this.#cluster.network.isConnected(a, b)) return { type: "connect", a, b };
    return random.chance(0.2) ? this.#pass() : undefined;
  }
}
