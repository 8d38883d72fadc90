/**
 * Files that are read again when they change: certificates, secrets, permissions.
 *
 * Their content is compared every second. Notifications by the system miss files on network disks
 * and those that Kubernetes replaces through a link.
 */
import { readFileSync } from "node:fs";
import { InvalidOptionsError, messageOf } from "../errors/errors.js";
import type { Log } from "../log/log.js";

const LOOK_MS = 1_000;

export interface WatchedOptions<T> {
  /** What the files are, for errors and the log: `the access file`. */
  readonly what: string;
  readonly paths: readonly string[];
  /** Makes a value of the files' contents, in the order of `paths`. Throws if they are invalid. */
  readonly parse: (contents: readonly Buffer[]) => T;
  /**
   * A further check that takes a few turns of the event loop. Rejects if the value must not be
   * used.
   */
  readonly verify?: (value: T) => Promise<void>;
  readonly log: Log;
}

export class WatchedFiles<T> {
  readonly #options: WatchedOptions<T>;
  readonly #listeners: ((value: T) => void)[] = [];
  readonly #timer: NodeJS.Timeout;
  #contents: readonly Buffer[];
  #value: T;
  /** The last problem, which is not logged again. */
  #problem: string | undefined;

  /** @throws InvalidOptionsError if the files cannot be read, or are invalid */
  constructor(options: WatchedOptions<T>) {
    this.#options = options;
    try {
      this.#contents = this.#read();
      this.#value = options.parse(this.#contents);
    } catch (error) {
      throw this.#invalid(error);
    }
    this.#timer = setInterval(() => this.look(), LOOK_MS);
    this.#timer.unref();
  }

  /** The value of the latest valid contents. */
  get value(): T {
    return this.#value;
  }

  /** Whether the files are unreadable or invalid now, so that the value is an earlier one. */
  get isStale(): boolean {
    return this.#problem !== undefined;
  }

  /** Calls back after each change. */
  onChange(listener: (value: T) => void): void {
    this.#listeners.push(listener);
  }

  /** Verifies the contents that the constructor has read. @throws InvalidOptionsError */
  async verify(): Promise<void> {
    try {
      await this.#options.verify?.(this.#value);
    } catch (error) {
      throw this.#invalid(error);
    }
  }

  /**
   * Reads the files now. If they are missing or invalid, the current value stays, so that a mistake
   * never removes protection.
   */
  look(): void {
    const { parse, verify } = this.#options;
    let take: () => void;
    try {
      const contents = this.#read();
      if (contents.every((content, i) => this.#contents[i]?.equals(content))) {
        this.#problem = undefined;
        return;
      }
      const value = parse(contents);
      take = () => this.#take(contents, value);
      if (verify !== undefined) return void verify(value).then(take, this.#complain);
    } catch (error) {
      return this.#complain(error);
    }
    take();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #take(contents: readonly Buffer[], value: T): void {
    const { what, log } = this.#options;
    this.#value = value;
    this.#contents = contents;
    this.#problem = undefined;
    log.info({ event: "file-reloaded", what }, `reloaded ${what}`);
    for (const listener of this.#listeners) listener(value);
  }

  readonly #complain = (error: unknown): void => {
    const { what, log } = this.#options;
    const problem = messageOf(error);
    if (problem === this.#problem) return;
    this.#problem = problem;
    log.error(
      { event: "file-not-reloaded", what, reason: problem },
      `cannot reload ${what}, and continues with what it had: ${problem}`,
    );
  };

  #invalid(cause: unknown): InvalidOptionsError {
    return new InvalidOptionsError(`${this.#options.what}: ${messageOf(cause)}`, { cause });
  }

  #read(): readonly Buffer[] {
    return this.#options.paths.map((path) => readFileSync(path));
  }
}
