/**
 * One process on its disk. Each step must succeed, send only what is on disk, and never move the
 * clock on disk back.
 */
import { nodeId, type NodeId } from "@vclock/clock";
import type { ClientReply, PeerMessage, ServerStatus } from "@vclock/protocol";
import { type Batch, DEFAULT_TUNING, type Effects, type End, type Input } from "@vclock/replica";
import { checkSent } from "../checks/messages.js";
import type { SimulatedDisk } from "../cluster/disk.js";
import { serversOf } from "../schedule/names.js";
import type { Process, System } from "../system.js";
import { guard, Violation } from "../violation.js";
import type { DiskRecord, OperationsRecord, Records } from "./records.js";
import type { SmallWorld } from "./small-world.js";

/** A stopped server. */
export interface Rest {
  /** Counted from 0. */
  readonly server: number;
  readonly disk: DiskRecord;
  readonly operations: OperationsRecord;
  /** How often the server was started. */
  readonly starts: number;
}

export interface Outcome {
  readonly messages: readonly { readonly to: number; readonly message: PeerMessage }[];
  readonly replies: readonly { readonly client: number; readonly reply: ClientReply }[];
  readonly end: End | undefined;
}

export interface MachineContext {
  readonly world: SmallWorld;
  readonly system: System;
  readonly records: Records;
}

export class Machine {
  readonly server: number;
  readonly starts: number;
  readonly run: string;
  nowMs = 0;
  wakeAtMs = 0;
  batch: Batch | undefined;
  record: DiskRecord;
  operations: OperationsRecord;
  readonly #records: Records;
  readonly #name: string;
  readonly #names: readonly string[];
  readonly #disk: SimulatedDisk;
  readonly #process: Process;

  /** Starts a process. Its clock begins at 0. */
  constructor({ world, system, records }: MachineContext, rest: Rest) {
    this.server = rest.server;
    this.starts = rest.starts + 1;
    this.record = rest.disk;
    this.operations = rest.operations;
    this.#records = records;
    this.#names = serversOf(world);
    this.#disk = rest.disk.disk.clone();
    const name = nameOfServer(rest.server);
    this.#name = name;
    const number = String(this.starts).padStart(8, "0");
    this.run = `run-${name}-${number}`;
    this.#process = system.open(
      {
        cluster: "small",
        name,
        members: this.#names,
        freshNode: nodeId(`${name}~${number}`),
        run: this.run,
        tuning: { ...DEFAULT_TUNING, ...world.tuning },
        events: true,
      },
      this.#disk,
    );
  }

  get node(): NodeId {
    return this.#process.node;
  }

  status(): ServerStatus {
    return this.#process.status(this.nowMs);
  }

  /** Takes a step and checks it. @throws Violation */
  step(atMs: number, inputs: readonly Input[]): Outcome {
    const effects = guard({ label: this.#name }, () => this.replay(atMs, inputs));
    if (inputs.some(({ type }) => type === "durable")) this.#settled();
    if (inputs.some(({ type }) => type === "storeFull"))
      this.operations = this.#records.undone(this.operations, this.node, this.record);
    this.operations = this.#records.coordinated(this.operations, effects.events);
    const messages = effects.messages.map(({ to, message }) => {
      checkSent(this.#name, this.node, this.record.clock, message);
      return { to: this.#names.indexOf(to), message };
    });
    return { messages, replies: effects.replies, end: effects.end };
  }

  /** Takes a step that was checked before. */
  replay(atMs: number, inputs: readonly Input[]): Effects {
    this.nowMs = atMs;
    for (const { type } of inputs) {
      if (type === "durable" && this.batch !== undefined) this.#disk.commit(this.batch);
      if (type === "durable" || type === "storeFull") this.batch = undefined;
    }
    const effects = this.#process.step(atMs, inputs);
    if (effects.batch !== undefined) {
      if (this.batch !== undefined) throw new Violation("I-9", `${this.#name} has two batches out`);
      this.batch = effects.batch;
    }
    this.wakeAtMs = effects.wakeAtMs;
    return effects;
  }

  #settled(): void {
    const before = this.record;
    this.record = this.#records.disk(this.#disk);
    if (!this.record.clock.dominates(before.clock)) {
      throw new Violation(
        "I-10",
        `the clock on disk went from ${before.clock.toString()} to ${this.record.clock.toString()}`,
      );
    }
  }
}

export function nameOfServer(server: number): string {
  return `s${server + 1}`;
}
