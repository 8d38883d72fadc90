/**
 * Explores everything that can happen in a small world: a breadth-first search of all states, with
 * the real code.
 *
 * A process is a function of its inputs. So a state is the input history of each server, the
 * messages on their way, and the faults that are left. Interleavings that differ only in the order
 * of independent steps lead to one state, which is explored once: an exact partial-order reduction.
 * Each input history is run once, however many states have it. States in which only faults and time
 * are left are healed, and then all servers must agree.
 *
 * @see Mazurkiewicz 1987, Trace Theory; Holzmann 1997, The Model Checker SPIN
 * @example
 * explore(SMALL_WORLDS[0], { statesMax: 100_000, depthMax: 100 }).complete //=> true
 */
import type { Input } from "@vclock/replica";
import { describeMessage, describeReply } from "../cluster/describe.js";
import { SimulatedDisk } from "../cluster/disk.js";
import { type System, REPLICA } from "../system.js";
import { Violation } from "../violation.js";
import { SmallClients } from "./clients.js";
import type { Draft, Ground } from "./draft.js";
import { Events, type SmallEvent } from "./events.js";
import { Flights } from "./flights.js";
import { Healer } from "./heal.js";
import { Interner } from "./interner.js";
import { Judge } from "./judge.js";
import { type Cells, keyOfCells, Layout } from "./layout.js";
import { nameOfServer } from "./machine.js";
import { Places } from "./places.js";
import { Records } from "./records.js";
import { begin } from "./setup.js";
import type { ExplorationLimits, SmallWorld } from "./small-world.js";

export interface Exploration {
  readonly world: string;
  /** Different states of the cluster. */
  readonly states: number;
  /** Events, including those that lead to known states. */
  readonly transitions: number;
  /** Different input histories of a process: the real code took so many steps. */
  readonly serverStates: number;
  /** Events on the shortest way to the farthest state. */
  readonly depth: number;
  /** States in which only faults and time were left. Each was healed. */
  readonly leaves: number;
  /** The most heartbeats until all servers agreed. */
  readonly healingRounds: number;
  /** Whether every state of the world was explored. */
  readonly complete: boolean;
  readonly violation: SmallViolation | undefined;
}

export interface SmallViolation {
  readonly rule: string;
  readonly message: string;
  /** The shortest sequence of events that leads to a violation, one a line. */
  readonly schedule: readonly string[];
  readonly error: Violation;
}

/** Explores a world until there are no new states, a limit is reached, or there is a violation. */
export function explore(
  world: SmallWorld,
  limits: ExplorationLimits,
  system: System = REPLICA,
): Exploration {
  return new Explorer(world, limits, system).run();
}

class Explorer {
  readonly #world: SmallWorld;
  readonly #limits: ExplorationLimits;
  readonly #records: Records;
  readonly #ground: Ground;
  readonly #clients: SmallClients;
  readonly #events: Events;
  readonly #judge: Judge;
  readonly #healer: Healer;
  readonly #seen = new Set<string>();
  /**
   * For each state the previous one on the shortest way, and the number of the event between them.
   */
  readonly #parents: number[] = [];
  readonly #ordinals: number[] = [];
  #transitions = 0;
  #leaves = 0;
  #violation: SmallViolation | undefined;

  constructor(world: SmallWorld, limits: ExplorationLimits, system: System) {
    this.#world = world;
    this.#limits = limits;
    this.#records = new Records(system.newDisk?.() ?? new SimulatedDisk());
    const flights = new Flights(world.servers);
    const context = { world, system, records: this.#records };
    const places = new Places(context, flights);
    const inputs = new Interner<readonly Input[]>();
    this.#ground = { world, layout: new Layout(world), places, flights, inputs };
    this.#clients = new SmallClients(world);
    this.#events = new Events(this.#ground, this.#clients);
    this.#judge = new Judge(this.#ground, this.#clients);
    this.#healer = new Healer({
      ground: this.#ground,
      clients: this.#clients,
      events: this.#events,
      judge: this.#judge,
    });
  }

  run(): Exploration {
    const start = begin(this.#ground, this.#records);
    this.#add(start, -1, 0);
    let frontier: Cells[] = [start];
    let first = 0;
    let depth = 0;
    let isIncomplete = false;
    while (frontier.length > 0 && this.#violation === undefined) {
      const next: Cells[] = [];
      for (let i = 0; i < frontier.length && this.#violation === undefined; i++) {
        const isAtEnd = depth >= this.#limits.depthMax;
        this.#expand(frontier[i] as Cells, first + i, isAtEnd, next);
        isIncomplete ||= isAtEnd || this.#seen.size >= this.#limits.statesMax;
        if (this.#seen.size >= this.#limits.statesMax) break;
      }
      first += frontier.length;
      if (next.length > 0) depth++;
      frontier = this.#seen.size >= this.#limits.statesMax ? [] : next;
    }
    return {
      world: this.#world.name,
      states: this.#seen.size,
      transitions: this.#transitions,
      serverStates: this.#ground.places.running,
      depth,
      leaves: this.#leaves,
      healingRounds: this.#healer.rounds,
      complete: !isIncomplete && this.#violation === undefined,
      violation: this.#violation,
    };
  }

  #expand(cells: Cells, index: number, isAtEnd: boolean, next: Cells[]): void {
    const usual = this.#events.usual(cells);
    if (usual.length === 0 || isAtEnd) this.#heal(cells, index);
    if (isAtEnd) return;
    const events = [...usual, ...this.#events.faults(cells)];
    for (let ordinal = 0; ordinal < events.length; ordinal++) {
      const event = events[ordinal] as SmallEvent;
      this.#transitions++;
      try {
        const draft = this.#events.apply(cells, event);
        if (!this.#add(draft.cells, index, ordinal)) continue;
        next.push(draft.cells);
        this.#judge.check(draft);
      } catch (error) {
        this.#found(error, index, event);
        return;
      }
    }
  }

  /** @returns whether the state is new */
  #add(cells: Cells, parent: number, ordinal: number): boolean {
    const before = this.#seen.size;
    this.#seen.add(keyOfCells(cells));
    if (this.#seen.size === before) return false;
    this.#parents.push(parent);
    this.#ordinals.push(ordinal);
    return true;
  }

  #heal(cells: Cells, index: number): void {
    this.#leaves++;
    try {
      this.#healer.heal(cells);
      this.#healer.healAfterPowerFailure(cells);
    } catch (error) {
      this.#found(error, index, undefined);
    }
  }

  #found(error: unknown, index: number, last: SmallEvent | undefined): void {
    if (!(error instanceof Violation)) throw error;
    const schedule: string[] = [];
    const path: number[] = [];
    for (let at = index; at > 0; at = this.#parents[at] as number) path.push(at);
    let cells = begin(this.#ground, this.#records);
    for (const at of path.reverse()) {
      const events = [...this.#events.usual(cells), ...this.#events.faults(cells)];
      const event = events[this.#ordinals[at] as number] as SmallEvent;
      const draft = this.#events.apply(cells, event);
      schedule.push([event.text(), ...this.#describe(draft)].join("\n"));
      cells = draft.cells;
    }
    schedule.push(last === undefined ? "no more faults, and time passes" : last.text());
    const { rule, message } = error;
    this.#violation = { rule, message, schedule, error };
  }

  #describe({ sends, replies }: Draft): string[] {
    return [
      ...sends.map((flight) => {
        const { from, to, message } = this.#ground.flights.get(flight);
        return `  ${nameOfServer(from)} → ${nameOfServer(to)}: ${describeMessage(message)}`;
      }),
      ...replies.map(
        ({ server, client, reply }) =>
          `  ${nameOfServer(server)} answers request ${client}: ${describeReply(reply)}`,
      ),
    ];
  }
}
