/** A device that makes the requests of `@vclock/local`, but keeps only a clock. */
import { randomUUID } from "node:crypto";
import type { VersionVector } from "@vclock/clock";
import type { Connection, RequestError } from "./connection.js";
import { backOff, Connector, isTransient, type SignIn } from "./connector.js";
import type { Ledger } from "./ledger.js";
import { type Edit, Outbox } from "./outbox.js";
import { type PullCounts, Puller } from "./puller.js";

/** What the devices of a crowd have in common. */
export interface Shared {
  readonly ledger: Ledger;
  /** `errors` counts error replies and lost connections. */
  readonly counts: PullCounts & { errors: number };
  /** Called when a change has reached a device that was waiting for one. */
  onChange: () => void;
  /** How long a device lets the server wait next. */
  waitMs: (device: Device) => number;
  /** Takes an error that a retry cannot help with. */
  readonly fail: (error: unknown) => void;
}

export class Device {
  /** Its place in a round of all devices, from 0 to 1. */
  readonly phase: number = Math.random();
  readonly #shared: Shared;
  readonly #signIn: SignIn;
  readonly #puller: Puller;
  readonly #outbox: Outbox;
  #connector: Connector | undefined;
  /** The connection on which it has last caught up. */
  #connection: Connection | undefined;
  #isServerBehind = false;
  #isPushing = false;

  constructor(shared: Shared, signIn: SignIn, prefixes: readonly string[]) {
    const { ledger, counts } = shared;
    const writer = randomUUID().slice(-20);
    this.#shared = shared;
    this.#signIn = signIn;
    this.#puller = new Puller({ writer, prefixes, ledger, counts });
    this.#outbox = new Outbox(writer, ledger);
  }

  /** Whether it is connected, and has caught up on this connection. */
  get isOnline(): boolean {
    return this.#connection !== undefined && this.#connection.error === undefined;
  }

  get server(): string | undefined {
    return this.#connector?.server;
  }

  connect(): void {
    this.#connector = new Connector(this.#signIn);
    this.#connector
      .run({ step: (connection) => this.#pull(connection), onError: (error) => this.#note(error) })
      .catch(this.#shared.fail);
  }

  disconnect(): void {
    this.#connector?.close();
  }

  /**
   * Acts as if it had downloaded everything up to this clock from its next server. It must be
   * disconnected.
   */
  skipTo(clock: VersionVector): void {
    this.#puller.skipTo(clock);
  }

  /** Resolves when the edit is acknowledged, and a pull has brought it back. */
  edit(edit: Edit): Promise<void> {
    const synced = this.#outbox.add(edit);
    this.#push().catch(this.#shared.fail);
    return synced;
  }

  async #pull(connection: Connection): Promise<void> {
    const puller = this.#puller;
    if (this.#isServerBehind) await puller.survey(connection);
    this.#isServerBehind = false;
    if (puller.isCurrentAt(connection) && this.isOnline) return this.#watch(connection);
    await puller.catchUp(connection);
    this.#connection = connection;
    this.#outbox.settle(puller.clock);
    this.#push().catch(this.#shared.fail);
  }

  #watch(connection: Connection): Promise<void> {
    return this.#puller.watch(connection, this.#shared.waitMs(this), ({ changes, next }) => {
      if (changes.length > 0) this.#shared.onChange();
      this.#outbox.settle(next);
    });
  }

  async #push(): Promise<void> {
    if (this.#isPushing) return;
    this.#isPushing = true;
    let failures = 0;
    while (this.isOnline && this.#outbox.hasPush) {
      try {
        await this.#outbox.push(this.#connection as Connection, this.#puller.clock);
        this.#outbox.settle(this.#puller.clock);
      } catch (error) {
        if (!isTransient(error)) throw error;
        this.#note(error);
        await backOff(failures++);
      }
    }
    this.#isPushing = false;
  }

  #note({ code }: RequestError): void {
    this.#shared.counts.errors++;
    this.#isServerBehind ||= code === "behind";
  }
}
