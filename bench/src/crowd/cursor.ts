/**
 * The presence of one user in one space, with the requests of `@vclock/local/presence`. As there,
 * it has a connection of its own.
 */
import { setTimeout as delay } from "node:timers/promises";
import { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { isComplete, presencePrefix } from "@vclock/protocol/internal";
import { encodeValue } from "@vclock/sdk/internal";
import type { Connection } from "./connection.js";
import { Connector, isTransient, type SignIn } from "./connector.js";

export const HEARTBEAT_MS = 15_000;
const WAIT_MS = 20_000;
/** The shortest time between two requests for changes. */
const INTERVAL_MS = 250;
const LISTING = {
  since: VersionVector.empty,
  session: VersionVector.empty,
  waitMs: 0,
  device: { writer: "presence", prefixes: [] },
};
const FOLLOWING = { waitMs: WAIT_MS, device: undefined };

export class Cursor {
  readonly #connector: Connector;
  readonly #prefix: string;
  #connection: Connection | undefined;
  #last: ChangesReply | undefined;
  #serial = 0;
  #isWriting = false;

  constructor(signIn: SignIn, space: string) {
    this.#connector = new Connector(signIn);
    this.#prefix = presencePrefix(space);
  }

  /** Follows the other cursors until it is closed. */
  follow(): Promise<void> {
    return this.#connector.run({
      step: (connection) => this.#read(connection),
      onError: () => (this.#last = undefined),
    });
  }

  /** A failed write is not repeated, because the next one replaces it. */
  async announce(): Promise<void> {
    const connection = this.#connection;
    if (connection === undefined || this.#isWriting) return;
    this.#isWriting = true;
    const { user } = await connection.hello;
    const serial = ++this.#serial;
    const states = [[0, "", JSON.stringify({ color: "#30bced", anchor: serial, head: serial })]];
    try {
      await connection.ask({
        type: "update",
        key: `${this.#prefix}${user}/0`,
        value: encodeValue({ tab: user, serial, states }, Infinity),
        context: undefined,
        consistency: "one",
        session: this.#last?.clock,
        returnVersions: false,
      });
    } catch (error) {
      if (!isTransient(error)) throw error;
    }
    this.#isWriting = false;
  }

  close(): void {
    this.#connector.close();
  }

  async #read(connection: Connection): Promise<void> {
    const last = this.#last;
    const interval = delay(INTERVAL_MS);
    this.#connection = connection;
    this.#last = await connection.ask<ChangesReply>({
      type: "changes",
      prefix: this.#prefix,
      limit: 1_000,
      unmerged: true,
      ...LISTING,
      ...(last && { since: last.next, session: last.clock }),
      ...(last && isComplete(last) && FOLLOWING),
    });
    if (last === undefined) await this.announce();
    await interval;
  }
}
