import { Counter, type CounterConfiguration, type Registry } from "prom-client";

/** Frames and bytes to and from one peer, or all clients. Plain numbers: counted for every frame, read once in a while. */
export class Traffic {
  framesIn = 0;
  bytesIn = 0;
  framesOut = 0;
  bytesOut = 0;
}

/** How requests of each type came out. */
export class Outcomes {
  readonly #counts = new Map<string, Map<string, number>>();

  add(type: string, outcome: string): void {
    let counts = this.#counts.get(type);
    if (counts === undefined) this.#counts.set(type, (counts = new Map()));
    counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
  }

  *[Symbol.iterator](): Generator<{ type: string; outcome: string; count: number }> {
    for (const [type, counts] of this.#counts) {
      for (const [outcome, count] of counts) yield { type, outcome, count };
    }
  }
}

/** Adds a counter that is kept as a plain number until it is read, for what happens with every frame, request or step. */
export function registerTally(
  registry: Registry,
  { name, help, labelNames }: Pick<CounterConfiguration<string>, "name" | "help" | "labelNames">,
  fill: (counter: Counter) => void,
): void {
  const counter = new Counter({
    name: `vclock_${name}`,
    help,
    labelNames: labelNames ?? [],
    registers: [],
    collect() {
      this.reset();
      fill(this);
    },
  });
  registry.registerMetric(counter);
}

export function registerTallies(
  registry: Registry,
  outcomes: Outcomes,
  traffic: ReadonlyMap<string, Traffic>,
): void {
  const requests = { name: "requests_total", help: "Requests answered." };
  registerTally(registry, { ...requests, labelNames: ["type", "outcome"] }, (counter) => {
    for (const { type, outcome, count } of outcomes) counter.inc({ type, outcome }, count);
  });
  for (const [unit, help] of [
    ["frames", "Frames, by peer; clients together."],
    ["bytes", "Bytes of frames, by peer; clients together."],
  ] as const) {
    const labelNames = ["peer", "direction"];
    registerTally(registry, { name: `${unit}_total`, help, labelNames }, (counter) => {
      for (const [peer, tally] of traffic) {
        counter.inc({ peer, direction: "in" }, tally[`${unit}In`]);
        counter.inc({ peer, direction: "out" }, tally[`${unit}Out`]);
      }
    });
  }
}
