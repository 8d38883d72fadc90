/** What a server counts, for Prometheus. Each server has a registry of its own, so that several live in one process. */
import { Counter, Registry } from "prom-client";
import { Distribution } from "./distribution.js";
import { registerGauges, type Readings } from "./gauges.js";
import { addNodeMetrics, LoopDelay } from "./loop-delay.js";
import { Outcomes, registerTallies, registerTally, Traffic } from "./tallies.js";

/** Seconds: from a tenth of a millisecond to ten seconds, about three a decade. */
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
  | "unauthorized";

export type BatchOutcome = "durable" | "full" | "failed";

export interface MetricsOptions extends Omit<Readings, "loopDelay"> {
  /** Whether to add Node's own figures of this process: memory, CPU, collections. Once a process. */
  readonly processMetrics: boolean;
}

/** The metrics of one server; this package's README has a table of them. */
export class Metrics {
  readonly registry: Registry = new Registry();
  readonly #loopDelay = new LoopDelay();
  readonly #outcomes = new Outcomes();
  readonly #traffic = new Map<string, Traffic>();
  #steps = 0;
  /** How many there were, by outcome. */
  readonly #batches = new Map<BatchOutcome, number>();
  readonly #requestSeconds: Distribution;
  readonly #stepInputs: Distribution;
  readonly #batchEntries: Distribution;
  readonly #batchSeconds: Distribution;
  readonly #refused: Counter<"reason">;
  readonly #denied: Counter<"type">;
  readonly #stalls: Counter;

  constructor({ processMetrics, ...readings }: MetricsOptions) {
    const registers = [this.registry];
    const counter = <T extends string>(name: string, help: string, labelNames: T[] = []) =>
      new Counter({ name: `vclock_${name}`, help, labelNames, registers });
    const distribution = (name: string, help: string, bounds: readonly number[]) =>
      new Distribution(this.registry, { name: `vclock_${name}`, help, bounds });
    registerTallies(this.registry, this.#outcomes, this.#traffic);
    this.#requestSeconds = new Distribution(this.registry, {
      name: "vclock_request_seconds",
      help: "From request to reply.",
      bounds: SECONDS,
      label: "type",
    });
    const steps = { name: "steps_total", help: "Steps of the replica." };
    registerTally(this.registry, steps, (tally) => tally.inc(this.#steps));
    this.#stepInputs = distribution("step_inputs", "Requests and messages in one step.", COUNTS);
    const batches = { name: "batches_total", help: "Batches written to the store." };
    registerTally(this.registry, { ...batches, labelNames: ["outcome"] }, (tally) => {
      for (const [outcome, count] of this.#batches) tally.inc({ outcome }, count);
    });
    this.#batchEntries = distribution("batch_entries", "Puts and deletes of one batch.", COUNTS);
    this.#batchSeconds = distribution(
      "batch_seconds",
      "From a batch's start until it is on disk.",
      SECONDS,
    );
    this.#refused = counter(
      "connections_refused_total",
      "Connections rejected, or closed for a fault.",
      ["reason"],
    );
    this.#denied = counter("denied_total", "Operations that a user has no permission for.", [
      "type",
    ]);
    this.#stalls = counter("stalls_total", "Pauses of the process of more than a second.");
    registerGauges(this.registry, { ...readings, loopDelay: this.#loopDelay });
    if (processMetrics) addNodeMetrics(this.registry);
    this.#loopDelay.start();
  }

  request(type: string, outcome: string, seconds: number): void {
    this.#outcomes.add(type, outcome);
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
}
