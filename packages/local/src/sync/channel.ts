/** Runs the machine of the request channel, and turns its results into promises. */
import { AbortedError, ClosedError } from "@vclock/sdk";
import { onAbort } from "@vclock/sdk/internal";
import { ChannelMachine } from "../device/channel/channel-machine.js";
import type {
  ChannelEffects,
  ChannelInput,
  ChannelRequest,
  ReplyTo,
  RequestTerms,
  Settled,
} from "../device/channel/io.js";
import { FailureError } from "../device/failure.js";
import type { MachineConfig } from "../device/network/io.js";
import type { Failure, Source } from "../device/state.js";
import { type Platform, Runner } from "./runner.js";

const NO_SERVERS: Failure = { code: "VC_NO_SERVER", message: "This copy has no servers" };

export interface RequestOptions extends RequestTerms {
  readonly signal?: AbortSignal | undefined;
  /** Called when all of the request is on its way, so that the link can soon take another. */
  readonly onSent?: (() => void) | undefined;
}

/** `undefined` if the request was aborted, or the channel has closed. */
type Ending = Settled["outcome"] | undefined;

interface Caller {
  readonly onSent: RequestOptions["onSent"];
  readonly end: (ending: Ending) => void;
}

export class Channel {
  readonly #config: MachineConfig;
  readonly #platform: Platform;
  readonly #source: Source;
  readonly #callers = new Map<number, Caller>();
  readonly #dialListeners = new Set<() => void>();
  /** Started by the first request. */
  #runner: Runner<ChannelInput, ChannelEffects> | undefined;
  #lastId = 0;
  /** What all requests reject with, once the channel has closed. */
  #closedBy: Error | undefined;

  constructor(config: MachineConfig, platform: Platform, source: Source) {
    this.#config = config;
    this.#platform = platform;
    this.#source = source;
  }

  async request<R extends ChannelRequest>(
    request: R,
    options: RequestOptions,
  ): Promise<ReplyTo<R>> {
    const { signal } = options;
    if (this.#config.servers === 0) throw new FailureError(NO_SERVERS);
    const isOver = this.#closedBy !== undefined || signal?.aborted === true;
    const ending = isOver ? undefined : await this.#submit(request, options);
    if (ending?.failure !== undefined) throw new FailureError(ending.failure);
    if (ending !== undefined) return ending.result as ReplyTo<R>;
    if (this.#closedBy !== undefined) throw this.#closedBy;
    throw new AbortedError("The caller aborted the request", { cause: signal?.reason });
  }

  onDial(listener: () => void): () => void {
    this.#dialListeners.add(listener);
    return () => void this.#dialListeners.delete(listener);
  }

  prepare(): void {
    if (this.#closedBy === undefined) (this.#runner ?? this.#start()).input({ type: "prepare" });
  }

  retry(): void {
    this.#runner?.input({ type: "retry" });
  }

  /** Fails the connection at once, because the network is known to be gone. */
  interrupt(failure: Failure): void {
    this.#runner?.input({ type: "closed", failure });
  }

  async close(reason: Error = new ClosedError("The local copy is closed")): Promise<void> {
    this.#closedBy ??= reason;
    for (const { end } of this.#callers.values()) end(undefined);
    await this.#runner?.stop();
  }

  #submit(request: ChannelRequest, { signal, onSent, ...terms }: RequestOptions): Promise<Ending> {
    const runner = this.#runner ?? this.#start();
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const end = (ending: Ending): void => {
        this.#callers.delete(id);
        forget?.();
        resolve(ending);
      };
      const cancel = (): void => {
        end(undefined);
        runner.input({ type: "cancel", id });
      };
      const forget = signal && onAbort(signal, cancel);
      this.#callers.set(id, { onSent, end });
      runner.input({ type: "request", submitted: { ...terms, id, request } });
    });
  }

  #start(): Runner<ChannelInput, ChannelEffects> {
    this.#runner = new Runner(new ChannelMachine(this.#config, this.#source), this.#platform, {
      stepped: ({ sent, settled, effects }) => {
        for (const id of sent) this.#callers.get(id)?.onSent?.();
        for (const { id, outcome } of settled) this.#callers.get(id)?.end(outcome);
        if (effects.some(({ type }) => type === "dial"))
          for (const listener of this.#dialListeners) listener();
      },
    });
    return this.#runner;
  }
}
