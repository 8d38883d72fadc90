/**
 * The versions of one key that a state shows, while the state's clock moves. Each version becomes
 * covered by one event, and superseded by one event of each node. Moving a clock costs the events
 * in between, so a chain of growing clocks costs each event once.
 */
import { groupBy, upperBound } from "../collections.js";
import type { Facts } from "./facts.js";
import type { DenseClock } from "./nodes.js";
import type { KeyFacts, WriteFact } from "./records.js";
import type { Supersession } from "./supersession.js";

/** The events of one node, ascending by counter. */
interface NodeEvents {
  readonly node: number;
  readonly counters: Float64Array;
  /** `v` if the event covers version `v`, `-1 - v` if it supersedes version `v`. */
  readonly effects: Int32Array;
}

export class Timeline {
  readonly versions: readonly WriteFact[];
  readonly supersession: Supersession;
  readonly events: readonly NodeEvents[];
  readonly #numbers: ReadonlyMap<WriteFact, number>;

  constructor(facts: Facts, key: KeyFacts) {
    this.supersession = facts.superseding(key).known;
    this.versions = key.writes.filter(
      ({ dot, operation }) => dot !== undefined && operation.operation === "update",
    );
    this.#numbers = new Map(this.versions.map((version, number) => [version, number]));
    const events = this.versions.flatMap((version, number) => [
      { node: version.node, counter: version.counter, effect: number },
      ...this.supersession
        .firsts(version)
        .map(({ node, counter }) => ({ node, counter, effect: -1 - number })),
    ]);
    events.sort((a, b) => a.counter - b.counter);
    this.events = [...groupBy(events, ({ node }) => node)].map(([node, ofNode]) => ({
      node,
      counters: Float64Array.from(ofNode, ({ counter }) => counter),
      effects: Int32Array.from(ofNode, ({ effect }) => effect),
    }));
  }

  number(version: WriteFact): number | undefined {
    return this.#numbers.get(version);
  }
}

/** The versions that a state shows. The state's clock can move. */
export class LiveSet {
  /** Numbers of the versions. */
  readonly live: Set<number> = new Set();
  #fresh: number[] = [];
  readonly #events: readonly NodeEvents[];
  readonly #positions: Int32Array;
  /** For each version: 1 while it is not covered, plus the number of nodes that supersede it. */
  readonly #against: Uint32Array;

  constructor(timeline: Timeline) {
    this.#events = timeline.events;
    this.#positions = new Int32Array(timeline.events.length);
    this.#against = new Uint32Array(timeline.versions.length).fill(1);
  }

  /** The versions that became covered since the last call. */
  takeFresh(): readonly number[] {
    const fresh = this.#fresh;
    this.#fresh = [];
    return fresh;
  }

  /** How many events are between the present clock and another one. O(nodes log events). */
  distance(cut: DenseClock): number {
    return this.#events.reduce((sum, { node, counters }, at) => {
      const here = this.#positions[at] as number;
      return sum + Math.abs(upperBound(counters, cut.get(node)) - here);
    }, 0);
  }

  /** Moves to another clock, forwards or back. */
  move(cut: DenseClock): void {
    for (let at = 0; at < this.#events.length; at++) {
      const { node, counters, effects } = this.#events[at] as NodeEvents;
      const counter = cut.get(node);
      let position = this.#positions[at] as number;
      while (position < counters.length && (counters[position] as number) <= counter)
        this.#apply(effects[position++] as number, true);
      while (position > 0 && (counters[position - 1] as number) > counter)
        this.#apply(effects[--position] as number, false);
      this.#positions[at] = position;
    }
  }

  #apply(effect: number, forwards: boolean): void {
    const isCover = effect >= 0;
    const version = isCover ? effect : -1 - effect;
    if (isCover && forwards) this.#fresh.push(version);
    const against = (this.#against[version] as number) + (isCover === forwards ? -1 : 1);
    this.#against[version] = against;
    if (against === 0) this.live.add(version);
    else this.live.delete(version);
  }
}
