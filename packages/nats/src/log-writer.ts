/** Appends to the log of a site. */
import { setTimeout as delay } from "node:timers/promises";
import { JetStreamApiError } from "@nats-io/jetstream";
import { isUnheard, reasonOf } from "./attempts.js";
import type { Nats } from "./connection.js";
import { MessageTooLargeError } from "./errors.js";
import type { History } from "./history.js";

export interface Message {
  readonly subject: string;
  /** The log drops a message whose id it has taken within the last two minutes. */
  readonly id?: string;
  readonly data: Uint8Array;
}

export type Outcome =
  | { readonly isAppended: true; readonly sequence: number }
  | {
      readonly isAppended: false;
      readonly applied: "no" | "unknown";
      readonly message: string;
      readonly code?: "too-large";
      readonly detail?: "log-full";
    };

/** How long to wait for an acknowledgement before the next attempt. */
const ATTEMPT_MS = 2_000;
const RETRY_MS = 50;
/** The room for headers besides the id. */
const HEADER_BYTES = 64;

const ACCOUNT_FULL = 10_002;
const SERVER_FULL = 10_023;
const STORE_FAILED = 10_077;
const FULL: ReadonlySet<number> = new Set([ACCOUNT_FULL, SERVER_FULL, STORE_FAILED]);
const TOO_LARGE = 10_054;
/** A log without a leader for this long counts as full. It is longer than several elections. */
const LEADERLESS_MS = 15_000;
const NO_LEADER = "its servers elect no leader, as they do when they have reached max_file_store";

export class LogWriter {
  readonly #nats: Nats;
  readonly #history: History;
  /** Since when the log has had no leader, although NATS answers. */
  #leaderlessMs = Number.POSITIVE_INFINITY;
  #refusal: string | undefined;

  constructor(nats: Nats, history: History) {
    this.#nats = nats;
    this.#history = history;
  }

  /**
   * Why NATS has no room for the log, if it has refused the last message or stays without a leader.
   */
  get whyFull(): string | undefined {
    return this.#refusal ?? (this.#isStuck ? NO_LEADER : undefined);
  }

  get #isStuck(): boolean {
    return performance.now() - this.#leaderlessMs > LEADERLESS_MS;
  }

  /**
   * Repeats a message until the log has it.
   *
   * @param leftMs the time that is left, asked before each attempt
   */
  async append({ subject, id = "", data }: Message, leftMs: () => number): Promise<Outcome> {
    const { connection, client } = this.#nats;
    const bytesMax = (connection.info?.max_payload ?? Number.POSITIVE_INFINITY) - HEADER_BYTES;
    if (data.length + id.length > bytesMax) {
      const tooLarge = new MessageTooLargeError("entry", data.length, bytesMax - id.length);
      const text = `${tooLarge.message}; ${tooLarge.hint}`;
      return { isAppended: false, applied: "no", message: text, code: "too-large" };
    }
    let applied: "no" | "unknown" = "no";
    let reason = "no time was left";
    for (let left = leftMs(); left > 0; left = leftMs()) {
      const { isChecked, newest } = this.#history;
      if (!isChecked) {
        reason = "it cannot be read, so NATS or a majority of its servers may be down";
        await delay(Math.min(RETRY_MS, left));
        continue;
      }
      try {
        const timeout = Math.max(1, Math.min(left, ATTEMPT_MS));
        const { seq, duplicate } = await client.publish(subject, data, { msgID: id, timeout });
        this.noteLeaderless(false);
        this.#refusal = undefined;
        if (!duplicate) this.#history.appended(seq, newest);
        return { isAppended: true, sequence: seq };
      } catch (error) {
        reason = reasonOf(error);
        if (!isRefusal(error, connection.info?.cluster === undefined)) applied = "unknown";
        const full = this.#fullBy(error);
        if (full !== undefined) {
          const message = `NATS has no room for the site's log: ${full}`;
          return { isAppended: false, applied, message, detail: "log-full" };
        }
        if (error instanceof JetStreamApiError && error.code === TOO_LARGE) break;
        await delay(Math.min(RETRY_MS, Math.max(0, leftMs())));
      }
    }
    return { isAppended: false, applied, message: `the log did not confirm the entry: ${reason}` };
  }

  /** Records whether NATS has just reported the log as leaderless. */
  noteLeaderless(isLeaderless: boolean): void {
    const sinceMs = Math.min(this.#leaderlessMs, performance.now());
    this.#leaderlessMs = isLeaderless ? sinceMs : Number.POSITIVE_INFINITY;
  }

  /**
   * A leader that has reached `max_file_store` refuses one message and steps down, and no full
   * server stands for election. So other writers see only that the log stays without a leader.
   */
  #fullBy(error: unknown): string | undefined {
    if (error instanceof JetStreamApiError && FULL.has(error.code)) {
      // oxlint-disable-next-line vclock/no-error-text -- NATS has one code for all failures of a stream's store
      if (!/exceeded|resources|space/.test(error.message)) return undefined;
      this.#leaderlessMs = Number.NEGATIVE_INFINITY;
      return (this.#refusal = error.message);
    }
    return this.#isStuck && isUnheard(error) ? NO_LEADER : undefined;
  }
}

/**
 * Whether the log certainly did not take the message. A full leader may report an error although a
 * majority has stored the message, so that error is certain only with a single server.
 */
function isRefusal(error: unknown, isAlone: boolean): boolean {
  // Without a leader, no server listens for the log's messages.
  if (!(error instanceof JetStreamApiError)) return isUnheard(error);
  if (error.code === SERVER_FULL) return isAlone;
  // oxlint-disable-next-line vclock/no-error-text -- NATS has one code for all failures of a stream's store
  if (error.code === STORE_FAILED) return error.message.startsWith("maximum");
  return error.code === ACCOUNT_FULL || error.code === TOO_LARGE || error.status === 429;
}
