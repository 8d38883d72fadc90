/** Runs the state machine against the servers: one loop pulls, and one pushes. */
import type { VersionVector } from "@vclock/clock";
import type { ChangesReply, Consistency, WriteReply } from "@vclock/protocol";
import {
  BehindError,
  LostError,
  ProtocolViolationError,
  StoreFullError,
  VclockError,
} from "@vclock/sdk";
import {
  AnyServer,
  Budget,
  budgetFor,
  changesPlan,
  onAbort,
  pause,
  type Plan,
  Pool,
  readPlan,
  type Settings,
} from "@vclock/sdk/internal";
import { isSame, Pull } from "../device/pull.js";
import { acknowledged, hasPush, nextPush, refused, reused, sessionOf } from "../device/push.js";
import { Draft, type Failure } from "../device/state.js";
import { type Database, randomId } from "../storage/database.js";

/** How long a server may wait for a change before it replies. */
const WAIT_MS = 20_000;
const BACKOFF_MS = { first: 100, max: 10_000 };
/** The copy is held in memory. */
const PULL_BYTES_MAX = 128 * 1024 * 1024;

/** How the sync is doing. */
export interface Link {
  /** Whether the last pull succeeded. */
  readonly online: boolean;
  readonly error: Failure | undefined;
}

export class Syncer {
  readonly #database: Database;
  readonly #timeoutMs: number;
  /** Enough to reach the last server if all others are silent. */
  readonly #searchMs: number;
  readonly #pool: Pool;
  readonly #route: AnyServer;
  readonly #report: (link: Link) => void;
  #errors: { pull?: Failure | undefined; push?: Failure | undefined } = {};
  #isOnline = false;
  /** Ends the pauses after failures. */
  #retry = new AbortController();
  /** Ends the wait for something to push. */
  #edited = new AbortController();
  /** Fails the pull that is waiting for changes. */
  interrupt: (error: VclockError) => void = () => {};

  constructor(database: Database, settings: Settings, report: (link: Link) => void) {
    this.#database = database;
    this.#timeoutMs = settings.timeoutMs;
    this.#searchMs = (settings.addresses.length + 1) * settings.connectTimeoutMs;
    this.#pool = new Pool(settings);
    this.#route = new AnyServer(this.#pool);
    this.#report = report;
  }

  /** Syncs until the signal fires. */
  async run(signal: AbortSignal): Promise<void> {
    // What an earlier turn of this tab found is out of date.
    this.#isOnline = false;
    this.#errors = {};
    signal.addEventListener("abort", () => this.retryNow());
    await Promise.all([
      this.#loop("pull", signal, () => this.#follow(signal)),
      this.#loop("push", signal, () => this.#push(signal)),
    ]);
  }

  /** The state has changed. */
  wake(): void {
    this.#edited.abort();
  }

  retryNow(): void {
    this.#retry.abort();
    this.#retry = new AbortController();
    this.wake();
  }

  /** Pulls everything that was acknowledged at `quorum` before now. */
  async catchUp(signal: AbortSignal): Promise<void> {
    const clock = await this.#clockAt("quorum", signal);
    const { meta } = this.#database.state;
    const isCurrent = isSame(meta.copied, meta.prefixes) && meta.clock.dominates(clock);
    if (!(isCurrent && this.#isOnline)) await this.#pull(0, signal, clock);
  }

  close(): Promise<void> {
    return this.#pool.close();
  }

  async #loop(job: "pull" | "push", signal: AbortSignal, step: () => Promise<void>): Promise<void> {
    for (let pauseMs = BACKOFF_MS.first; !signal.aborted;) {
      const error = await step().catch(failureOf);
      if (signal.aborted) return;
      this.#errors[job] = error ?? undefined;
      const wasOnline = this.#isOnline;
      if (job === "pull") this.#isOnline = error === undefined;
      this.#report({ online: this.#isOnline, error: this.#errors.pull ?? this.#errors.push });
      if (this.#isOnline && !wasOnline) this.retryNow();
      // Devices that lost their server together should not return together.
      if (error !== undefined) await pause(pauseMs * (0.5 + Math.random() / 2), this.#retry.signal);
      pauseMs = error === undefined ? BACKOFF_MS.first : Math.min(2 * pauseMs, BACKOFF_MS.max);
    }
  }

  /** The route would hide a lost connection until the wait is over, so that ends the pull. */
  async #follow(signal: AbortSignal): Promise<void> {
    if (!this.#isOnline) {
      await this.#pool.choose(new Set(), [], new Budget(this.#searchMs, signal));
      return this.#pull(0, signal);
    }
    const ended = new AbortController();
    const forget = onAbort(signal, () => ended.abort());
    const watch = async (): Promise<void> => {
      for await (const event of this.#pool.events.listen(ended.signal))
        if ("error" in event && event.error && !this.#pool.using) throw event.error;
    };
    const interrupted = new Promise((_, reject) => (this.interrupt = reject));
    await Promise.race([watch(), interrupted, this.#pull(WAIT_MS, ended.signal)]).finally(() => {
      forget();
      ended.abort();
    });
  }

  async #pull(waitMs: number, signal: AbortSignal, after?: VersionVector | "lost"): Promise<void> {
    const pull = new Pull(new Draft(this.#database.state), after);
    try {
      for (let isComplete = false; !isComplete;) {
        const { waitMs: wait, ...fields } = pull.request(waitMs);
        const budget = budgetFor(this.#timeoutMs, wait, signal);
        const reply: ChangesReply = await this.#route.call(
          changesPlan(fields, false, wait),
          budget,
        );
        isComplete = pull.take(reply, Date.now());
        if (pull.bytes > PULL_BYTES_MAX)
          throw new StoreFullError(`The prefixes have more than ${PULL_BYTES_MAX >> 20} MiB`, {
            detail: "device-full",
          });
      }
    } catch (error) {
      const isLost =
        error instanceof BehindError ? await this.#isLost(signal) : error instanceof LostError;
      if (isLost && after !== "lost") return this.#pull(0, signal, "lost");
      throw error;
    }
    const isCurrent = await this.#database.run((draft) => pull.install(draft, Date.now()), "sync");
    if (!isCurrent) await this.#pull(0, signal, after === "lost" ? undefined : after);
  }

  /**
   * Whether no server has the whole session. A cluster that was wiped, or restored from an old
   * backup, does not know the ids that it has lost, so it only answers `behind`. A site knows:
   * there, `behind` means that a mirror is late.
   */
  async #isLost(signal: AbortSignal): Promise<boolean> {
    const draft = new Draft(this.#database.state);
    const budget = new Budget(this.#timeoutMs, signal);
    if ((await this.#pool.choose(new Set(), [], budget)).connection.hello.parts) return false;
    const session = await this.#clockAt("all", signal);
    // Unlike that of a read, the clock of changes has the finalised ids.
    const now = { prefix: draft.meta.prefixes[0] ?? "", since: undefined, session, limit: 1 };
    const { clock } = await this.#route.call(changesPlan(now, false, 0), budget);
    return !clock.dominates(sessionOf(draft));
  }

  async #clockAt(level: Consistency, signal: AbortSignal): Promise<VersionVector> {
    const plan = readPlan(this.#database.state.meta.prefixes[0] || "/", level, undefined);
    return (await this.#route.call(plan, new Budget(this.#timeoutMs, signal))).clock;
  }

  async #push(signal: AbortSignal): Promise<void> {
    const database = this.#database;
    const idle = (): Promise<void> => pause(WAIT_MS, (this.#edited = new AbortController()).signal);
    // While offline, changes stay unsent, so that later ones can replace them. The last error of a
    // push stands meanwhile.
    while (!this.#isOnline && !signal.aborted) await idle();
    if (signal.aborted) return;
    if (!hasPush(new Draft(database.state))) return idle();
    const budget = new Budget(this.#timeoutMs, signal);
    const { connection } = await this.#pool.choose(new Set(), [], budget);
    const parts = connection.hello.parts?.count ?? 1;
    const [push, sent] = await database.run(
      (draft) => [nextPush(draft, parts, Date.now()), draft.meta] as const,
      "sync",
    );
    if (push === undefined) return;
    const plan: Plan<WriteReply> = {
      reply: "writeReply",
      key: push.key,
      writes: true,
      needsAll: false,
      request: (id, timeoutMs) => ({ ...push, id, timeoutMs }),
    };
    try {
      const { receipt, server } = await this.#route.call(plan, budget);
      if (receipt === undefined) throw new ProtocolViolationError(`${server} sent no receipt`);
      await database.run((draft) => acknowledged(draft, sent, receipt), "sync");
    } catch (error) {
      const failure = failureOf(error);
      if (failure.detail === "id-reused")
        await database.run((draft) => reused(draft, sent, randomId()), "sync");
      else if (isFinal(failure))
        await database.run((draft) => refused(draft, sent, failure), "sync");
      else if (error instanceof LostError) await this.#pull(0, signal, "lost");
      else throw error;
    }
  }
}

const FINAL_CODES = new Set(["VC_BAD_REQUEST", "VC_TOO_LARGE", "VC_TOO_MANY_SIBLINGS"]);

/** Whether the same push would fail again, at any server and with a new token. */
function isFinal({ code, detail }: Failure): boolean {
  return FINAL_CODES.has(code) ? detail !== "no-receipts" : detail === "no-permission";
}

/** @throws what is not a fault of the servers, the network or the storage, but a bug */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof VclockError)) throw error;
  return { code: error.code, detail: error.detail, message: error.message };
}
