/** What all parts of the machine share: the state, the time, and the effects of this step. */
import type { Meta } from "../meta.js";
import type { StateChanges, Failure, Source, State } from "../state.js";
import type { Effect, MachineConfig, Now, Outcome } from "./io.js";

const BACKOFF_MS_FIRST = 100;
/** The longest pause. For connections, it is that of a whole round of all servers. */
const BACKOFF_MS_MAX = 10_000;

export class Core implements Source {
  clock = "";
  nowMs = 0;
  wallMs = 0;
  effects: Effect[] = [];
  wakeAtMs: number = Infinity;
  /** Why the last step could not be stored. */
  storeError: Failure | undefined;
  /** The last serial of the changes that a copy of the storage may have sent. */
  inherited: number;
  /** The clock offset when this tab began to sync. */
  readonly firstOffsetMs: number;
  readonly #source: Source;
  readonly #storing = new Map<number, (outcome: Outcome<never>) => void>();
  readonly #storeBackoff: Backoff = new Backoff(this);
  #lastId = 0;

  constructor(
    readonly config: MachineConfig,
    source: Source,
  ) {
    this.#source = source;
    this.inherited = source.state.meta.serial;
    this.firstOffsetMs = source.state.meta.time?.offsetMs ?? 0;
  }

  get now(): Now {
    return { clock: this.clock, nowMs: this.nowMs, wallMs: this.wallMs };
  }

  get state(): State {
    return this.#source.state;
  }

  get meta(): Meta {
    return this.state.meta;
  }

  /** Whether the backoff after a storage failure is over. */
  get mayStore(): boolean {
    return this.#storeBackoff.isOver;
  }

  beginStep(now: Now): void {
    Object.assign(this, now);
    this.effects = [];
    this.wakeAtMs = Infinity;
  }

  nextId(): number {
    return ++this.#lastId;
  }

  randomId(): string {
    return idFrom(this.config.random);
  }

  /** Whether a time has come. If not, the machine is woken then. */
  isDue(atMs: number): boolean {
    if (atMs > this.nowMs) this.wakeAtMs = Math.min(this.wakeAtMs, atMs);
    return atMs <= this.nowMs;
  }

  /** @param done gets `undefined` if the step could not be stored */
  store<R>(step: (delta: StateChanges) => R, done?: (result: R | undefined) => void): void {
    const id = this.nextId();
    this.#storing.set(id, ({ result }) => done?.(result));
    this.effects.push({ type: "store", id, step });
  }

  stored(id: number, outcome: Outcome<unknown>): void {
    this.storeError = outcome.failure;
    if (outcome.failure === undefined) this.#storeBackoff.reset();
    else this.#storeBackoff.fail();
    this.#storing.get(id)?.(outcome as Outcome<never>);
    this.#storing.delete(id);
  }
}

/** An id of 100 random bits. */
export function idFrom(random: () => number): string {
  return Array.from({ length: 20 }, () => Math.floor(32 * random()).toString(32)).join("");
}

/** The pause after failures, which doubles with each. */
export class Backoff {
  readonly #core: Core;
  #failures = 0;
  #untilMs = -Infinity;

  constructor(core: Core) {
    this.#core = core;
  }

  get isOver(): boolean {
    return this.#core.isDue(this.#untilMs);
  }

  /**
   * @param round after so many failures, the pause doubles
   * @param waitedMs how much of the pause has passed already
   */
  fail(round: number = 1, waitedMs: number = 0, pauseMsMax: number = BACKOFF_MS_MAX): void {
    const pauseMs = BACKOFF_MS_FIRST * 2 ** Math.floor(this.#failures++ / round);
    this.pause(Math.min(pauseMs, pauseMsMax / round));
    this.#untilMs -= waitedMs;
  }

  pause(pauseMs: number): void {
    const { nowMs, config } = this.#core;
    // Devices that lost their server together should not return together.
    this.#untilMs = nowMs + pauseMs * (0.5 + config.random() / 2);
  }

  reset(): void {
    this.#failures = 0;
    this.#untilMs = -Infinity;
  }
}
