/**
 * What a server counts, for Prometheus. Each server has a registry of its own, so that several live
 * in one process.
 */
import { Counter, Registry } from "prom-client";
import { Traffic } from "./traffic.js";
import { Distribution } from "./distribution.js";
import { registerGauges, type Readings } from "./gauges.js";
import { addNodeMetrics, LoopDelay } from "./loop-delay.js";

/** Bucket bounds in seconds: from 0.1 ms to 10 s, three for each power of ten. */
const SECONDS = [
  0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
];
const COUNTS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000];

/** Why a connection was refused or closed by this server. */
export type RefusalReason =
  | "garbage"
  | "hello-timeout"
  | "name-taken"
  | "too-many-clients"
  | "too-many-strangers"
  | "slow-reader"
  | "version"
  | "cluster"
  | "role"
  | "unknown-member"
  | "self"
  | "stopping"
  | "tls"
  | "unproven"
  | "issuer-unavailable"
  | "banned"
  | "unauthorized";

export type BatchOutcome = "durable" | "full" | "failed";

export interface MetricsOptions extends Omit<Readings, "loopDelay"> {
  /**
   * Whether to add Node's process metrics: memory, CPU, garbage collection. Set it for only one
   * server in a process.
   */
  readonly processMetrics: boolean;
}

/** The metrics of one server; docs/operate/monitoring.md lists those to watch. */
export class Metrics {
  readonly registry: Registry = new Registry();
  readonly #loopDelay = new LoopDelay();
  /** How many requests there were, by type and outcome. */
  readonly #requests = new Map<string, Map<string, number>>();
  readonly #traffic = new Map<string, Traffic>();
  #steps = 0;
  /** How many there were, by outcome. */
  readonly #batches = new Map<BatchOutcome, number>();
  readonly #requestSeconds: Distribution;
  readonly #stepInputs: Distribution;
  readonly #batchEntries: Distribution;
  readonly #batchSeconds: Distribution;
  readonly #refused: Counter;
  readonly #denied: Counter;
  readonly #stalls: Counter;

  constructor({ processMetrics, ...readings }: MetricsOptions) {
    const distribution = (name: string, help: string, bounds: readonly number[], label?: string) =>
      new Distribution(this.registry, { name: `vclock_${name}`, help, bounds, label });
    this.#counter("requests_total", "Requests answered.", ["type", "outcome"], (counter) => {
      for (const [type, counts] of this.#requests) {
        for (const [outcome, count] of counts) counter.inc({ type, outcome }, count);
      }
    });
    this.#trafficCounter("frames", "Frames, by peer; clients together.");
    this.#trafficCounter("bytes", "Bytes of frames, by peer; clients together.");
    this.#requestSeconds = distribution(
      "request_seconds",
      "From request to reply.",
      SECONDS,
      "type",
    );
    this.#counter("steps_total", "Steps of the replica.", [], (steps) => steps.inc(this.#steps));
    this.#stepInputs = distribution("step_inputs", "Requests and messages in one step.", COUNTS);
    this.#counter("batches_total", "Batches written to the store.", ["outcome"], (counter) => {
      for (const [outcome, count] of this.#batches) counter.inc({ outcome }, count);
    });
    this.#batchEntries = distribution("batch_entries", "Puts and deletes of one batch.", COUNTS);
    const batchHelp = "From a batch's start until it is on disk.";
    this.#batchSeconds = distribution("batch_seconds", batchHelp, SECONDS);
    const refusedHelp = "Connections rejected, or closed for a fault.";
    this.#refused = this.#counter("connections_refused_total", refusedHelp, ["reason"]);
    const deniedHelp = "Operations that a user has no permission for.";
    this.#denied = this.#counter("denied_total", deniedHelp, ["type"]);
    this.#stalls = this.#counter(
      "stalls_total",
      "Pauses of the process of more than a second.",
      [],
    );
    const refusalsHelp = "Requests for changes that got no prefix index, because of a limit.";
    this.#counter("prefix_index_refusals_total", refusalsHelp, [], (counter) =>
      counter.inc(readings.indexes?.()?.refusals ?? 0),
    );
    registerGauges(this.registry, { ...readings, loopDelay: this.#loopDelay });
    if (processMetrics) addNodeMetrics(this.registry);
    this.#loopDelay.start();
  }

  request(type: string, outcome: string, seconds: number): void {
    let counts = this.#requests.get(type);
    if (counts === undefined) this.#requests.set(type, (counts = new Map()));
    counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    this.#requestSeconds.observe(seconds, type);
  }

  step(inputs: number): void {
    this.#steps += 1;
    if (inputs > 0) this.#stepInputs.observe(inputs);
  }

  batch(outcome: BatchOutcome, entries: number, seconds: number): void {
    this.#batches.set(outcome, (this.#batches.get(outcome) ?? 0) + 1);
    this.#batchEntries.observe(entries);
    this.#batchSeconds.observe(seconds);
  }

  /** The tally of a member, or of `"clients"`: the caller counts in it. */
  traffic(peer: string): Traffic {
    let traffic = this.#traffic.get(peer);
    if (traffic === undefined) this.#traffic.set(peer, (traffic = new Traffic()));
    return traffic;
  }

  refused(reason: RefusalReason): void {
    this.#refused.inc({ reason });
  }

  /** @param type a request or a route of the table of rules */
  denied(type: string): void {
    this.#denied.inc({ type });
  }

  stall(): void {
    this.#stalls.inc();
  }

  close(): void {
    this.#loopDelay.stop();
    this.registry.clear();
  }

  /**
   * @param fill recomputes it at each scrape. What happens with every frame, request or step is
   *   kept as a plain number until then
   */
  #counter(
    name: string,
    help: string,
    labelNames: string[],
    fill?: (counter: Counter) => void,
  ): Counter {
    return new Counter({
      name: `vclock_${name}`,
      help,
      labelNames,
      registers: [this.registry],
      collect() {
        if (fill === undefined) return;
        this.reset();
        fill(this);
      },
    });
  }

  #trafficCounter(unit: "frames" | "bytes", help: string): void {
    this.#counter(`${unit}_total`, help, ["peer", "direction"], (counter) => {
      for (const [peer, traffic] of this.#traffic) {
        counter.inc({ peer, direction: "in" }, traffic[`${unit}In`]);
        counter.inc({ peer, direction: "out" }, traffic[`${unit}Out`]);
      }
    });
  }
}
