/**
 * What the commands share that write many keys: `vc import`, `vc recover`, `vc delete --prefix` and
 * `vc site migrate`.
 */
import { setTimeout as sleep } from "node:timers/promises";

import { forEachParallel } from "@vclock/toolkit/parallel";
import { count } from "@vclock/toolkit/text";

import { ExitCode, type Applied } from "../cli/errors.js";
import { isSdkError, toCliError } from "../base/failure.js";

const ATTEMPTS_MAX = 5;
const PAUSE_MS = 500;

/** Errors of a single key: the others can be written. */
const REJECTED: ReadonlySet<string> = new Set([
  "VC_INVALID_KEY",
  "VC_INVALID_VALUE",
  "VC_TOO_LARGE",
  "VC_TOO_MANY_SIBLINGS",
]);

/** Repeats work that fails because servers are unavailable. */
export async function repeated<T>(work: (isRepeated: boolean) => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work(attempt > 1);
    } catch (error) {
      const isTemporary = toCliError(error).exitCode === ExitCode.unavailable;
      if (!isTemporary || attempt === ATTEMPTS_MAX) throw error;
      await sleep(PAUSE_MS * attempt);
    }
  }
}

/** Why a single key cannot be written. `undefined`: the error concerns others, too. */
export function rejectionOf(error: unknown): string | undefined {
  return isSdkError(error) && REJECTED.has(error.code) ? error.message : undefined;
}

/** Lets work on the same key run one after the other. */
export class KeyQueue {
  /** The keys that are being worked on. */
  readonly #busy = new Map<string, Promise<unknown>>();

  async run<T>(key: string, work: () => Promise<T>): Promise<T> {
    const before = this.#busy.get(key) ?? Promise.resolve();
    const own = before.then(work);
    this.#busy.set(key, own);
    try {
      return await own;
    } finally {
      if (this.#busy.get(key) === own) this.#busy.delete(key);
    }
  }
}

/**
 * The writes of a command that makes many: whether a failure of the command leaves something
 * changed.
 */
export class Writes {
  /** The number of writes that were or may have been applied. */
  #perhaps = 0;
  /** The writes that are in flight or have an unknown outcome, and the half-written keys. */
  #unfinished = 0;

  get applied(): Applied {
    return this.#perhaps === 0 ? "no" : "unknown";
  }

  /** Follows the count of finished keys in an error. Empty if no other key can have changed. */
  get caveat(): string {
    return this.#unfinished === 0 ? "" : " Unfinished writes may have changed more.";
  }

  async run<T>(write: Promise<T>): Promise<T> {
    this.#perhaps += 1;
    this.#unfinished += 1;
    try {
      const result = await write;
      this.#unfinished -= 1;
      return result;
    } catch (error) {
      if (isSdkError(error) && error.applied === "no") {
        this.#perhaps -= 1;
        this.#unfinished -= 1;
      }
      throw error;
    }
  }

  /** Notes that a key has got only some of its writes. */
  leftHalfDone(): void {
    this.#unfinished += 1;
  }

  /** What a failed command has done, such as "Until then, 2 keys were copied." */
  untilThen(done: number, noun: string, verb: string): string {
    if (done === 0 && this.caveat === "") return `Nothing was ${verb}.`;
    return `Until then, ${count(done, noun)} ${done === 1 ? "was" : "were"} ${verb}.${this.caveat}`;
  }

  /**
   * The advice to repeat a failed command. One that was refused would be refused again, so that is
   * worth saying only if it has left its work half done.
   */
  howToFinish(exitCode: ExitCode, again: string): string | undefined {
    if (exitCode !== ExitCode.notAllowed && exitCode !== ExitCode.usage) return again;
    return this.applied === "no" ? undefined : `First remove the cause. ${again}`;
  }
}

const NEVER = new AbortController().signal;

/** Like `forEachParallel`, for work that an interrupt must not leave half done. */
export function finishAll<T>(
  items: readonly T[],
  atOnce: number,
  work: (item: T) => Promise<void>,
): Promise<void> {
  // Most lists have one item, and are not worth the workers.
  if (items.length === 1) return work(items[0] as T);
  return forEachParallel(items, Math.min(atOnce, items.length), NEVER, work);
}
