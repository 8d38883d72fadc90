/** What all parts of a run share, and its time. Nothing happens but the events in its queue. */
import { setImmediate as afterPromises } from "node:timers/promises";
import { type Random, Violation } from "@vclock/simulation";
import type { ClientReply, ClientRequest, ServerHello } from "@vclock/protocol";
import type { Asked } from "../../src/device/outbox/calls.js";
import type { StateChanges } from "../../src/device/state.js";
import type { Engine } from "../../src/sync/engine.js";
import { History } from "./history.js";
import type { Servers } from "./servers.js";

/** Servers work at least this often. */
const TICK_MS = 500;

interface Event {
  readonly atMs: number;
  readonly run: () => void;
}

/** Where a canary can break a rule. */
export interface Hooks {
  /** Changes a request as it reaches its server. */
  readonly request?: (request: ClientRequest, world: World) => ClientRequest;
  readonly reply?: (reply: ClientReply) => ClientReply;
  readonly hello?: (hello: ServerHello) => ServerHello;
  /** Runs after each step, and after each edit. */
  readonly step?: (delta: StateChanges) => void;
  readonly edited?: (delta: StateChanges, edits: readonly Asked[]) => void;
}

export class World {
  readonly history: History = new History();
  /** Whether messages between servers are late or lost. */
  isRough = false;
  readonly hasStreams: boolean;
  /** Called after each event. */
  look: () => void = () => {};
  /** A bug that a promise of the device has reported. */
  crash: unknown;
  /** Whether the servers compress replies with changes. */
  readonly compresses: boolean;
  /** The latest first. */
  readonly #queue: Event[] = [];

  constructor(
    readonly random: Random,
    readonly servers: Servers,
    readonly canary: Hooks,
  ) {
    this.hasStreams = random.chance(0.8);
    this.compresses = random.chance(0.75);
  }

  get nowMs(): number {
    return this.servers.nowMs;
  }

  /** A device recovers from a reply that it cannot use, so no other check would notice one. */
  checkProtocol({ monitor }: Engine): void {
    if (this.canary.request ?? this.canary.reply) return;
    monitor.listen((event) => {
      if (event.type === "status" && event.status.error?.code === "VC_PROTOCOL_VIOLATION")
        this.crash ??= new Violation("protocol", event.status.error.message);
    });
  }

  /** @returns cancels it */
  after(ms: number, run: () => void): () => void {
    const event: Event = { atMs: this.nowMs + Math.max(0, Math.ceil(ms)), run };
    const at = this.#queue.findLastIndex(({ atMs }) => atMs > event.atMs);
    this.#queue.splice(at + 1, 0, event);
    return () => {
      const at = this.#queue.indexOf(event);
      if (at >= 0) this.#queue.splice(at, 1);
    };
  }

  /** Runs events for a while, or until a condition holds. @returns whether it does */
  async run(ms: number, isDone: () => boolean = () => false): Promise<boolean> {
    const { servers, random } = this;
    await this.#finishEvent();
    for (const untilMs = this.nowMs + ms; !isDone();) {
      if (this.nowMs >= untilMs) return false;
      const nextMs = Math.min(this.#queue.at(-1)?.atMs ?? Infinity, untilMs, this.nowMs + TICK_MS);
      if (nextMs > this.nowMs) servers.pass(nextMs - this.nowMs);
      const isDue = (this.#queue.at(-1)?.atMs ?? Infinity) <= this.nowMs;
      if (isDue) this.#queue.pop()?.run();
      if (this.isRough && random.chance(0.6)) servers.work();
      else servers.settle();
      if (isDue) await this.#finishEvent();
    }
    return true;
  }

  async #finishEvent(): Promise<void> {
    await afterPromises();
    if (this.crash !== undefined) throw this.crash as Error;
    this.look();
  }
}
