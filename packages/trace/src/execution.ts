import type { CausalOrder } from "@vclock/clock";
import { UnknownEventError, UnknownHostError } from "./errors.js";
import type { TraceEvent } from "./event.js";
import { remoteParents } from "./execution/parents.js";
import { shortestPath } from "./execution/path.js";
import { type EventQuery, rowFilter } from "./execution/search.js";
import { firstWhere } from "./lower-bound.js";
import { causalOrder, type EventIndex } from "./table/event-index.js";

/** A message, as clocks show it: an event and a direct cause of it on another host. */
export interface Message {
  readonly from: TraceEvent;
  readonly to: TraceEvent;
}

/**
 * A cut: the last event of each host, by its own counter. Hosts without an event in the cut are
 * left out.
 *
 * @see Mattern 1989, Virtual Time and Global States of Distributed Systems, §4
 */
export type Cut = ReadonlyMap<string, number>;

/** Events of one host, from one own counter to another, both included. */
export interface EventRange {
  readonly host: string;
  readonly from: number;
  readonly to: number;
}

/**
 * Events of several hosts and their order. An event happened before another when the other's clock
 * counts it.
 *
 * Immutable; made by `ExecutionBuilder` and by the readers. Equal events are the same object:
 * `event(host, index) === event(host, index)`. Where the log lacks events, own counters have gaps,
 * and direct causes are found among the events that are there.
 *
 * @see Mattern 1989, Virtual Time and Global States of Distributed Systems
 * @example
 * const builder = new ExecutionBuilder();
 * builder.add("alice", { alice: 1 }, "asks");
 * builder.add("bob", { bob: 1, alice: 1 }, "answers");
 * const [asks, answers] = builder.build().all();
 * builder.build().compare(asks, answers) //=> "before"
 */
export class Execution {
  /** The name of the execution in the log, or `""`. */
  readonly label: string;
  /** The hosts that have events, in the order in which they first appear in the log. */
  readonly hosts: readonly string[];
  /** @internal */
  readonly index: EventIndex;
  /** Numbers by name, in the order of `hosts`. */
  readonly #numbers: ReadonlyMap<string, number>;
  /** By id. */
  readonly #events: (TraceEvent | undefined)[];
  #order: Uint32Array | undefined;

  private constructor(label: string, index: EventIndex) {
    this.label = label;
    this.index = index;
    this.#events = Array.from({ length: index.size });
    const firstRows = new Map<number, number>();
    for (let host = 0; host < index.hostCount; host++) {
      const rows = index.rows.subarray(index.first(host), index.end(host));
      if (rows.length === 0) continue;
      const first = rows.reduce((a, b) => Math.min(a, b));
      firstRows.set(host, first);
    }
    const numbers = [...firstRows].sort(([, a], [, b]) => a - b);
    this.#numbers = new Map(numbers.map(([host]) => [index.table.hosts.name(host), host]));
    this.hosts = Object.freeze([...this.#numbers.keys()]);
  }

  /** @internal */
  static of(label: string, index: EventIndex): Execution {
    return new Execution(label, index);
  }

  /** The number of events. */
  get size(): number {
    return this.index.size;
  }

  /**
   * The event of a host with this own counter. O(1) where no events are missing, else O(log
   * events).
   */
  event(host: string, index: number): TraceEvent | undefined {
    const id = this.index.find(this.#numbers.get(host) ?? -1, index);
    return id < 0 ? undefined : this.#event(id);
  }

  /** The events of a host in their order; none for an unknown host. O(result). */
  eventsOf(host: string): readonly TraceEvent[] {
    const number = this.#numbers.get(host);
    if (number === undefined) return [];
    const first = this.index.first(number);
    const length = this.index.end(number) - first;
    return Array.from({ length }, (_, at) => this.#event(first + at));
  }

  /**
   * All events, each after those that happened before it. The order depends only on the clocks and
   * on the order of `hosts`. O(events).
   */
  *all(): IterableIterator<TraceEvent> {
    for (const id of this.#sorted()) yield this.#event(id);
  }

  /**
   * The events of `all()` from one position up to another, from 0. O(to - from), except for the
   * first call.
   */
  slice(from: number, to: number): TraceEvent[] {
    return Array.from(this.#sorted().subarray(from, to), (id) => this.#event(id));
  }

  /**
   * The event's vector timestamp, without zeros. It may name hosts that have no events in this
   * execution. O(entries).
   */
  clock(event: TraceEvent): ReadonlyMap<string, number> {
    const { table } = this.index;
    const clock = new Map<string, number>();
    table.someEntry(this.index.row(this.#id(event)), (host, count) => {
      clock.set(table.hosts.name(host), count);
    });
    return clock;
  }

  /** The entry of a host in the event's clock, 0 when there is none. */
  clockEntry(event: TraceEvent, host: string): number {
    return this.index.count(this.#id(event), this.index.table.hosts.find(host));
  }

  /** The causal order of two events. O(1) where clocks name all hosts, else O(log hosts). */
  compare(a: TraceEvent, b: TraceEvent): CausalOrder {
    const first = this.#id(a);
    const second = this.#id(b);
    if (first === second) return "equal";
    if (this.index.knows(second, first)) return "before";
    return this.index.knows(first, second) ? "after" : "concurrent";
  }

  /** Whether `a` happened before `b`. No event happens before itself. */
  happensBefore(a: TraceEvent, b: TraceEvent): boolean {
    return this.compare(a, b) === "before";
  }

  /**
   * The direct causes of an event: first the previous one on its host, then those on other hosts.
   * O(entries), for each cause.
   */
  parents(event: TraceEvent): TraceEvent[] {
    const id = this.#id(event);
    const parents = remoteParents(this.index, id);
    if (id > this.index.first(this.index.host(id))) parents.unshift(id - 1);
    return parents.map((parent) => this.#event(parent));
  }

  /**
   * All messages, by their receiving events in the order of `all()`. O(entries) where events have
   * few direct causes.
   */
  *messages(): IterableIterator<Message> {
    for (const id of this.#sorted()) {
      for (const from of remoteParents(this.index, id)) {
        yield { from: this.#event(from), to: this.#event(id) };
      }
    }
  }

  /**
   * The smallest consistent cut with the event: the event and all that happened before it.
   * O(hosts).
   */
  past(event: TraceEvent): Cut {
    const id = this.#id(event);
    return this.#cut((host) => this.index.latest(host, this.index.count(id, host)));
  }

  /**
   * The largest consistent cut without the event: all but the event and those that it happened
   * before. O(hosts × log events).
   */
  future(event: TraceEvent): Cut {
    const id = this.#id(event);
    return this.#cut((host) => {
      const first = this.#firstAfter(id, host);
      return first > this.index.first(host) ? first - 1 : -1;
    });
  }

  /**
   * The events that are concurrent with this one, as a range for each host that has some. O(hosts ×
   * log events).
   */
  concurrentWith(event: TraceEvent): EventRange[] {
    const id = this.#id(event);
    const { index } = this;
    return [...this.#numbers].flatMap(([name, host]) => {
      if (host === index.host(id)) return [];
      const known = index.latest(host, index.count(id, host));
      const from = known < 0 ? index.first(host) : known + 1;
      const to = this.#firstAfter(id, host) - 1;
      return from > to ? [] : [{ host: name, from: index.counter(from), to: index.counter(to) }];
    });
  }

  /**
   * Whether the cut is consistent: no event in it has a cause outside. Only such a cut can have
   * been a state of the whole system. O(hosts²).
   *
   * @throws {UnknownHostError} when the cut names a host without events.
   */
  isConsistent(cut: Cut): boolean {
    const { index } = this;
    const last = this.#lastIn(cut);
    return [...last.values()].every((id) =>
      [...this.#numbers.values()].every(
        (host) => index.latest(host, index.count(id, host)) <= (last.get(host) ?? -1),
      ),
    );
  }

  /**
   * The last event of each host in the cut, by the order of `hosts`. O(hosts).
   *
   * @throws {UnknownHostError} when the cut names a host without events.
   */
  frontier(cut: Cut): TraceEvent[] {
    const last = this.#lastIn(cut);
    return [...this.#numbers.values()].flatMap((host) => {
      const id = last.get(host);
      return id === undefined ? [] : [this.#event(id)];
    });
  }

  /**
   * The shortest causal path from `a` to `b`: events of which each is a direct cause of the next.
   * It has the fewest messages, then the fewest events. `undefined` when `a` did not happen before
   * `b`; for equal events that one event. O(entries of the events in between).
   */
  path(a: TraceEvent, b: TraceEvent): TraceEvent[] | undefined {
    const from = this.#id(a);
    const to = this.#id(b);
    if (from === to) return [this.#event(from)];
    if (!this.index.knows(to, from)) return undefined;
    return shortestPath(this.index, this.#sorted(), from, to).map((id) => this.#event(id));
  }

  /**
   * The events that match, in the order of `all()`. O(events).
   *
   * @example
   * const { executions } = readLog('INFO sends\na {"a": 1}\nWARN sends again\na {"a": 2}');
   * Array.from(executions[0].search({ text: /^WARN/ }), ({ index }) => index) //=> [2]
   */
  *search(query: EventQuery): IterableIterator<TraceEvent> {
    const matches = rowFilter(this.index.table, query);
    for (const id of this.#sorted()) if (matches(this.index.row(id))) yield this.#event(id);
  }

  #sorted(): Uint32Array {
    this.#order ??= causalOrder(this.index);
    return this.#order;
  }

  #id(event: TraceEvent): number {
    const id = this.index.find(this.#numbers.get(event.host) ?? -1, event.index);
    if (id < 0) throw new UnknownEventError(event.host, event.index);
    return id;
  }

  /**
   * The first event of a host that knows the event or is it; one past the host's last when there is
   * none.
   */
  #firstAfter(id: number, host: number): number {
    const { index } = this;
    return firstWhere(index.first(host), index.end(host), (other) => index.knows(other, id));
  }

  #cut(lastOf: (host: number) => number): Cut {
    const cut = new Map<string, number>();
    for (const [name, host] of this.#numbers) {
      const id = lastOf(host);
      if (id >= 0) cut.set(name, this.index.counter(id));
    }
    return cut;
  }

  #lastIn(cut: Cut): Map<number, number> {
    const last = new Map<number, number>();
    for (const [name, counter] of cut) {
      const host = this.#numbers.get(name);
      if (host === undefined) throw new UnknownHostError(name);
      const id = this.index.latest(host, counter);
      if (id >= 0) last.set(host, id);
    }
    return last;
  }

  #event(id: number): TraceEvent {
    const known = this.#events[id];
    if (known !== undefined) return known;
    const { table } = this.index;
    const row = this.index.row(id);
    const line = table.line(row);
    const event: TraceEvent = {
      host: table.hosts.name(table.host(row)),
      index: this.index.counter(id),
      text: table.text(row),
      fields: table.fields(row),
      ...(line === 0 ? {} : { line }),
    };
    this.#events[id] = event;
    return event;
  }
}
