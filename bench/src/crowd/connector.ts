/** Keeps a user connected, with the pauses and the changes of server of `@vclock/local`. */
import { setTimeout as delay } from "node:timers/promises";
import { Connection, RequestError } from "./connection.js";

const BACKOFF_MS = { first: 100, max: 10_000 };
const PATIENCE_MAX = 8;

export interface SignIn {
  /** In the order in which they are tried. */
  readonly servers: readonly string[];
  readonly token: string;
}

/** What uses the connection. */
interface Task {
  /** Called again and again, also after a `RequestError`. */
  readonly step: (connection: Connection) => Promise<void>;
  readonly onError: (error: RequestError) => void;
}

export class Connector {
  readonly #signIn: SignIn;
  #connection: Connection | undefined;
  #attempts = 0;
  #failures = 0;
  #patience = 1;
  #isClosed = false;

  constructor(signIn: SignIn) {
    this.#signIn = signIn;
  }

  /** The server that it uses, or tries next. */
  get server(): string {
    const { servers } = this.#signIn;
    return servers[this.#attempts % servers.length] as string;
  }

  /** Runs until it is closed. Rejects with an error that a retry cannot help with. */
  async run(task: Task): Promise<void> {
    while (!this.#isClosed) {
      const dialledAtMs = performance.now();
      const connection = new Connection(this.server, this.#signIn.token, this.#patience);
      this.#connection = connection;
      const hello = await connection.hello.catch(() => undefined);
      if (hello) await this.#use(connection, task);
      const waitedMs = hello ? 0 : performance.now() - dialledAtMs;
      if (connection.error?.code === "silent")
        this.#patience = Math.min(2 * this.#patience, PATIENCE_MAX);
      this.#attempts++;
      await backOff(Math.floor(this.#failures++ / this.#signIn.servers.length), waitedMs);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#connection?.close();
  }

  async #use(connection: Connection, { step, onError }: Task): Promise<void> {
    while (connection.error === undefined) {
      try {
        await step(connection);
        this.#failures = 0;
        this.#patience = 1;
      } catch (error) {
        if (!isTransient(error)) throw error;
        if (connection.error) break;
        onError(error);
        await backOff(this.#failures++);
      }
    }
    if (!this.#isClosed) onError(connection.error);
  }
}

export function isTransient(error: unknown): error is RequestError {
  return error instanceof RequestError && !["bad-request", "too-large"].includes(error.code);
}

/** @param waitedMs how much of the pause has passed already */
export function backOff(failures: number, waitedMs: number = 0): Promise<void> {
  const pauseMs = Math.min(BACKOFF_MS.first * 2 ** failures, BACKOFF_MS.max);
  const leftMs = Math.max(0, pauseMs * (0.5 + Math.random() / 2) - waitedMs);
  return delay(leftMs, undefined, { ref: false });
}
