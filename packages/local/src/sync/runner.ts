/**
 * Carries out the effects of a machine: the one that syncs, or the channel's. It decides nothing.
 */
import type { ChannelEvents } from "@vclock/sdk/internal";
import { failureOf } from "../device/failure.js";
import type { Effect, Now, RunnerEffects, RunnerInput, TokenInput } from "../device/network/io.js";
import type { StateChanges } from "../device/state.js";

/** The clocks, the app's token function and the network. None calls back at once. */
export interface Platform {
  now(): Now;
  /** @returns cancels it */
  after(ms: number, call: () => void): () => void;
  token(signal: AbortSignal): Promise<Omit<TokenInput, "type">>;
  /** Rejects with a `VclockError` when the connection has ended. */
  connect(
    server: number,
    token: string | undefined,
    events: ChannelEvents,
    signal: AbortSignal,
  ): Promise<never>;
}

interface Steppable<I, E> {
  step(now: Now, input: I | RunnerInput): E;
}

export interface RunnerHost<E> {
  /** Only for a machine that changes the state. */
  store?(step: (delta: StateChanges) => unknown): Promise<unknown>;
  /** Called last in each step, so it may call `input` again. */
  stepped(result: E): void;
}

export class Runner<I, E extends RunnerEffects> {
  readonly #machine: Steppable<I, E>;
  readonly #platform: Platform;
  readonly #host: RunnerHost<E>;
  readonly #stopped = new AbortController();
  #connection: { readonly closed: AbortController; send?: (frame: Uint8Array) => void } | undefined;
  /** Resolves when all connections have ended. */
  #ended: Promise<unknown> = Promise.resolve();
  #cancelWake: (() => void) | undefined;

  constructor(machine: Steppable<I, E>, platform: Platform, host: RunnerHost<E>) {
    this.#machine = machine;
    this.#platform = platform;
    this.#host = host;
  }

  input(input: I | RunnerInput): void {
    if (this.#stopped.signal.aborted) return;
    const now = this.#platform.now();
    const result = this.#machine.step(now, input);
    const { effects, wakeAtMs } = result;
    this.#cancelWake?.();
    if (wakeAtMs < Infinity)
      this.#cancelWake = this.#platform.after(wakeAtMs - now.nowMs, () =>
        this.input({ type: "tick" }),
      );
    for (const effect of effects) if (effect.type !== "synced") this.#carryOut(effect);
    this.#host.stepped(result);
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    this.#cancelWake?.();
    this.#connection?.closed.abort();
    await this.#ended;
  }

  #carryOut(effect: Exclude<Effect, { type: "synced" }>): void {
    switch (effect.type) {
      case "askToken":
        return void this.#platform
          .token(this.#stopped.signal)
          .catch((error: unknown) => ({ failure: failureOf(error) }))
          .then((answer) => this.input({ type: "token", ...answer }));
      case "dial":
        return this.#dial(effect.server, effect.token);
      case "send":
        return this.#connection?.send?.(effect.frame);
      case "close":
        return this.#connection?.closed.abort();
      case "store":
        return void this.#host
          .store?.(effect.step)
          .then(
            (result) => ({ result }),
            (error: unknown) => ({ failure: failureOf(error) }),
          )
          .then((outcome) => this.input({ type: "stored", id: effect.id, outcome }));
    }
  }

  #dial(server: number, token: string | undefined): void {
    const connection = { closed: new AbortController() };
    this.#connection = connection;
    const { signal } = connection.closed;
    const input = (each: RunnerInput): void => void (signal.aborted || this.input(each));
    const events: ChannelEvents = {
      opened: (hello, send) => {
        Object.assign(connection, { send });
        input({ type: "opened", hello });
      },
      received: (bodies) => input({ type: "received", bodies }),
    };
    const ended = this.#platform
      .connect(server, token, events, signal)
      .catch((error: unknown) => input({ type: "closed", failure: failureOf(error) }));
    this.#ended = this.#ended.then(() => ended);
  }
}
