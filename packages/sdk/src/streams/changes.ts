/**
 * Follows changes: sends request after request to whichever server answers, and yields what is new.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ChangesReply, Version } from "@vclock/protocol";
import { ChangeCursor, isComplete } from "@vclock/protocol/internal";
import { budgetFor } from "../time/deadline.js";
import type { Change, Changes, ChangesOptions } from "../api/change.js";
import type { Codec } from "../values/codec.js";
import { InvalidOptionError } from "../api/errors.js";
import { isAborted, pause } from "../time/on-abort.js";
import { changesPlan, contextOfToken, pageSizeOf, prefixOf } from "../keys/plans.js";
import type { Route } from "../routing/route.js";
import { isTroubleOfServer } from "../connection/server-error.js";
import type { SessionState } from "../keys/session-state.js";
import { deadlineIn, steadyNow } from "../time/steady-time.js";
import { type Backoff, retry } from "../time/retry.js";

/** How long a server may wait for a change before it replies. */
const WAIT_MS = 20_000;
export const BACKOFF: Backoff = { firstMs: 100, maxMs: 2_000 };
export const GIVE_UP_MS = 60_000;

/** The parts that a stream of changes needs. */
export interface ChangesDeps {
  readonly route: Route;
  readonly state: SessionState | undefined;
  /** For each request, not counting the wait for a change. */
  readonly timeoutMs: number;
  readonly codec: Codec;
}

/** One reply. `token` continues after it if it is complete, and otherwise before it. */
export interface ChangedKeys {
  readonly changes: ChangesReply["changes"];
  readonly hasGap: boolean;
  readonly isComplete: boolean;
  readonly token: string;
}

export class ChangeStream<T> implements Changes<T> {
  readonly #deps: ChangesDeps;
  readonly #prefix: string;
  readonly #options: ChangesOptions;
  readonly #limit: number;
  readonly #items: AsyncGenerator<Change<T>, void, undefined>;
  readonly #cursor: ChangeCursor;
  /** Without `giveUpMs`, a first request that fails is an error at once, like any other request. */
  #isPatient: boolean;

  /** @throws {InvalidOptionError}, {InvalidKeyError}, {InvalidContextError} */
  constructor(deps: ChangesDeps, prefix: string, options: ChangesOptions) {
    this.#deps = deps;
    this.#prefix = prefixOf(prefix);
    this.#options = options;
    this.#limit = pageSizeOf(options.pageSize);
    const { giveUpMs = GIVE_UP_MS } = options;
    if (!(giveUpMs >= 0))
      throw new InvalidOptionError(`giveUpMs must be a number of at least 0, not ${giveUpMs}`);
    this.#isPatient = options.giveUpMs !== undefined;
    this.#cursor = new ChangeCursor(sinceOf(options.since), deps.state?.clock);
    this.#items = this.#follow();
  }

  /** This tag stops Vue from wrapping the object in a proxy, which would break private fields. */
  get [Symbol.toStringTag](): string {
    return "Changes";
  }

  get token(): string | undefined {
    return this.#cursor.token;
  }

  next(): Promise<IteratorResult<Change<T>, void>> {
    return this.#items.next();
  }

  return(): Promise<IteratorResult<Change<T>, void>> {
    return this.#items.return();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /**
   * In place of the items, for `followRecords` of `@vclock/local`. It reads the changed records
   * itself, so it needs no values, but must know where a reply ends.
   *
   * @param pattern lets the servers leave out the keys of other collections
   */
  async *pages(pattern?: string): AsyncGenerator<ChangedKeys, void, undefined> {
    for await (const reply of this.#replies(pattern)) {
      this.#deps.state?.saw(reply.clock);
      const hasGap = [...this.#cursor.take(reply)].some(({ change }) => change === undefined);
      const token = this.#cursor.token as string;
      yield { changes: reply.changes, hasGap, isComplete: isComplete(reply), token };
    }
  }

  async *#follow(): AsyncGenerator<Change<T>, void, undefined> {
    for await (const reply of this.#replies()) yield* this.#take(reply);
  }

  async *#replies(pattern?: string): AsyncGenerator<ChangesReply, void, undefined> {
    const { signal, once = false } = this.#options;
    let waitMs = 0;
    while (!isAborted(signal)) {
      const reply = await this.#ask(waitMs, pattern).catch((error: unknown) => {
        if (!isAborted(signal)) throw error;
      });
      if (reply === undefined) return;
      this.#isPatient = true;
      yield reply;
      if (once && isComplete(reply)) return;
      waitMs = once ? 0 : WAIT_MS;
    }
  }

  /** Requests changes, and retries for `giveUpMs` if servers are unavailable. */
  #ask(waitMs: number, pattern: string | undefined): Promise<ChangesReply> {
    const { signal, giveUpMs = GIVE_UP_MS, unmerged } = this.#options;
    const { route, timeoutMs } = this.#deps;
    const { since, session } = this.#cursor;
    const fields = { prefix: this.#prefix, pattern, since, session, limit: this.#limit };
    let giveUpAtMs: number | undefined;
    let wait = waitMs;
    const attempt = async () =>
      route.call(changesPlan(fields, unmerged ?? false, wait), budgetFor(timeoutMs, wait, signal));
    return retry(BACKOFF, attempt, async (error, pauseMs) => {
      // Use `deadlineIn`, because the steady clock only counts long waits while a deadline is set.
      giveUpAtMs ??= Number.isFinite(giveUpMs) ? deadlineIn(giveUpMs) : giveUpMs;
      const isOver = steadyNow() >= giveUpAtMs;
      if (!this.#isPatient || isOver || !isTroubleOfServer(error)) throw error;
      await pause(pauseMs, signal);
      if (isAborted(signal)) throw error;
      // Without a wait, the next request shows soon whether the server answers.
      wait = 0;
    });
  }

  async *#take(reply: ChangesReply): AsyncGenerator<Change<T>, void, undefined> {
    const { state, codec } = this.#deps;
    const { clock, server } = reply;
    const cameMs = performance.now();
    state?.saw(clock);
    for (const { change, token } of this.#cursor.take(reply)) {
      if (change === undefined) {
        yield { type: "gap", token, server };
        continue;
      }
      const { key } = change;
      // The workers of a site have clocks of their own. So the reply may contain versions beyond
      // `clock`, which covers only what all workers have.
      const dots = change.versions.map(({ dot }) => dot);
      const context = CausalContext.of(clock, dots);
      state?.saw(context.ceiling());
      // A reply has many keys, and a slow consumer gets to the last one much later. Its TTL is
      // then shorter, or a copy of the value would outlive it.
      const waitedMs = Math.floor(performance.now() - cameMs);
      const aged = change.versions.map((version) => after(waitedMs, version));
      const versions = await codec.decode<T>(key, aged);
      const conflict = versions.length > 1;
      yield { type: "changed", key, versions, conflict, context, token, server };
    }
  }
}

function after(waitedMs: number, version: Version): Version {
  const { ttlMs } = version;
  return ttlMs === undefined ? version : { ...version, ttlMs: Math.max(0, ttlMs - waitedMs) };
}

function sinceOf(since: ChangesOptions["since"]): VersionVector | undefined {
  if (since === undefined || since instanceof VersionVector) return since;
  if (since === "beginning") return VersionVector.empty;
  // A context may have single dots beyond its cut. Those changes are reported again.
  return (since instanceof CausalContext ? since : contextOfToken(since)).cut;
}
