/**
 * The states of single servers: every input history of a process, from the disk on which it
 * started. Each history is run once, because a process is a function of it.
 */
import type { ClientReply, ServerStatus } from "@vclock/protocol";
import type { Batch, End, Input } from "@vclock/replica";
import { asViolation, type Violation } from "../violation.js";
import type { Flights } from "./flights.js";
import { Interner } from "./interner.js";
import { Machine, type MachineContext, type Rest } from "./machine.js";
import type { DiskRecord, OperationsRecord } from "./records.js";

export interface Running {
  readonly isUp: true;
  readonly id: number;
  readonly server: number;
  /** The disk on which the process started. */
  readonly root: Rest;
  readonly before: Running | undefined;
  /** The inputs that led here from the previous place, and their time. */
  readonly inputs: readonly Input[];
  readonly nowMs: number;
  readonly wakeAtMs: number;
  readonly run: string;
  readonly batch: Batch | undefined;
  readonly disk: DiskRecord;
  readonly operations: OperationsRecord;
  readonly status: ServerStatus;
  /** By the number of the inputs. */
  readonly next: Map<number, Transition>;
}

export interface Down extends Rest {
  readonly isUp: false;
  readonly id: number;
}

export type Place = Running | Down;

export interface Transition {
  /** `undefined` after a violation. */
  readonly place: Running | undefined;
  /** Numbers of the messages, in order. */
  readonly sends: readonly number[];
  readonly replies: readonly { readonly client: number; readonly reply: ClientReply }[];
  readonly end: End | undefined;
  readonly violation: Violation | undefined;
}

/** Processes kept at their places. For others, the input history is replayed. */
const MACHINES_KEPT = 8_192;

export class Places {
  readonly #context: MachineContext;
  readonly #flights: Flights;
  readonly #places: Place[] = [];
  readonly #down = new Interner<Down>();
  readonly #starts = new Map<number, Transition>();
  readonly #machines = new Map<number, Machine>();
  #running = 0;

  constructor(context: MachineContext, flights: Flights) {
    this.#context = context;
    this.#flights = flights;
  }

  /** The number of different input histories. */
  get running(): number {
    return this.#running;
  }

  get(id: number): Place {
    return this.#places[id] as Place;
  }

  down({ server, disk, operations, starts }: Rest): Down {
    const id = this.#down.intern(`${server} ${disk.id} ${operations.id} ${starts}`, () =>
      this.#add({ isUp: false, id: this.#places.length, server, disk, operations, starts }),
    );
    return this.#down.get(id);
  }

  start(root: Down): Transition {
    const known = this.#starts.get(root.id) ?? this.#take(undefined, root, [{ type: "tick" }], 0);
    this.#starts.set(root.id, known);
    return known;
  }

  /** @param isKept whether the last batch got to the disk */
  crash(from: Running, isKept: boolean): Down {
    const { server, root, batch, operations } = from;
    const { records } = this.#context;
    let { disk } = from;
    if (isKept && batch !== undefined) {
      const copy = disk.disk.clone();
      copy.commit(batch);
      disk = records.disk(copy);
    }
    const { node } = from.status;
    const kept = records.undone(operations, node, disk);
    return this.down({ server, disk, operations: kept, starts: root.starts + 1 });
  }

  withoutDisk(down: Down): Down {
    return this.down({ ...down, disk: this.#context.records.emptyDisk });
  }

  /** @param inputId identifies the inputs, and the time if it differs from that of the place */
  step(from: Running, inputId: number, inputs: readonly Input[], atMs: number): Transition {
    const known = from.next.get(inputId) ?? this.#take(from, from.root, inputs, atMs);
    from.next.set(inputId, known);
    return known;
  }

  /** A process at this place. It is removed, because its next step changes it. */
  #machineAt(place: Running): Machine {
    const kept = this.#machines.get(place.id);
    if (kept !== undefined) {
      this.#machines.delete(place.id);
      return kept;
    }
    const path: Running[] = [];
    for (let at: Running | undefined = place; at !== undefined; at = at.before) path.push(at);
    const machine = new Machine(this.#context, place.root);
    for (const { nowMs, inputs } of path.reverse()) machine.replay(nowMs, inputs);
    machine.record = place.disk;
    machine.operations = place.operations;
    return machine;
  }

  #take(
    before: Running | undefined,
    root: Rest,
    inputs: readonly Input[],
    atMs: number,
  ): Transition {
    try {
      const machine =
        before === undefined ? new Machine(this.#context, root) : this.#machineAt(before);
      const { messages, replies, end } = machine.step(atMs, inputs);
      const place = this.#arrive(machine, before, root, inputs);
      const sends = messages.map(({ to, message }) =>
        this.#flights.intern(root.server, to, message),
      );
      return { place, sends, replies, end, violation: undefined };
    } catch (cause) {
      const violation = asViolation(cause, "the process does not start: ");
      return { place: undefined, sends: [], replies: [], end: undefined, violation };
    }
  }

  #arrive(
    machine: Machine,
    before: Running | undefined,
    root: Rest,
    inputs: readonly Input[],
  ): Running {
    const { nowMs, wakeAtMs, run, batch, record: disk, operations } = machine;
    const place = this.#add<Running>({
      isUp: true,
      id: this.#places.length,
      server: root.server,
      root,
      before,
      inputs,
      nowMs,
      wakeAtMs,
      run,
      batch,
      disk,
      operations,
      status: machine.status(),
      next: new Map(),
    });
    this.#running++;
    this.#machines.set(place.id, machine);
    const [oldest] = this.#machines.size > MACHINES_KEPT ? this.#machines.keys() : [];
    if (oldest !== undefined) this.#machines.delete(oldest);
    return place;
  }

  #add<T extends Place>(place: T): T {
    this.#places.push(place);
    return place;
  }
}
