/**
 * A server as a process of its own: starts it, waits until it listens, pauses it, ends it.
 *
 * @example
 * const server = new ServerProcess({ name: "s1", command: serverCommand(main, options) });
 * const { port } = await server.untilListening();
 * await server.stop();
 */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readdirSync, readFileSync } from "node:fs";
import { totalmem } from "node:os";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";

export interface ProcessSetup {
  /** For error messages. */
  readonly name: string;
  readonly command: readonly [program: string, ...args: string[]];
  /** Added to the environment of this process. */
  readonly env?: Readonly<Record<string, string>>;
  /** Where the log goes: a file to append to, or a function that takes each line. */
  readonly log?: string | ((line: string) => void);
  /** Takes what the server sends to this process. */
  readonly onMessage?: (message: unknown) => void;
}

/** What a server prints once it accepts connections. */
export interface Listening {
  readonly event: "listening";
  readonly name: string;
  readonly port: number;
  readonly adminPort: number | null;
  readonly node: string;
}

/** How a process ended. */
export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/**
 * A process could not be started, ended early, or took too long. The message has the last lines of
 * its log.
 */
export class ProcessError extends Error {
  override readonly name = "ProcessError";
}

const START_MS = 60_000;
/** How long a server may take to stop. By default, it cuts its own stop short a second earlier. */
export const STOP_WITHIN_MS = 15_000;
const LINES_KEPT = 10;
const IS_WINDOWS = process.platform === "win32";

/** The command that runs a server. @param main the path of `dist/main.js` of `@vclock/server` */
export function serverCommand(
  main: string,
  options: object,
  nodeOptions: readonly string[] = [],
): [string, ...string[]] {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const heap = heapOptions(memoryBytes, process.env["NODE_OPTIONS"]);
  return [process.execPath, ...heap, ...nodeOptions, main, JSON.stringify(options)];
}

/**
 * Limits V8's young generation to the size that it has in Node 20. On Node 24, that saves a quarter
 * of the memory of a busy server. With little memory, V8 takes less by itself.
 *
 * @param usersOptions `NODE_OPTIONS`, which the command line would override
 */
export function heapOptions(memoryBytes: number, usersOptions = ""): readonly string[] {
  const isLeft = memoryBytes < 2 * 2 ** 30 || /semi[-_]space/.test(usersOptions);
  return isLeft ? [] : ["--max-semi-space-size=16"];
}

export class ServerProcess {
  readonly name: string;
  readonly pid: number | undefined;
  /** Resolves when the server listens, however long that takes; never rejects. */
  readonly started: Promise<Listening>;
  /** Resolves when the process has ended and its last line is read. */
  readonly ended: Promise<Exit>;
  /** The last lines of its log, the newest last. Empty when the log goes to a file. */
  readonly lastLines: string[] = [];
  exit: Exit | undefined;
  listening: Listening | undefined;
  isPaused = false;
  readonly #child: ChildProcess;
  readonly #log: ((line: string) => void) | undefined;
  #isExpectedToEnd = false;

  constructor({ name, command, env, log, onMessage }: ProcessSetup) {
    const [program, ...args] = command;
    const file = typeof log === "string" ? openSync(log, "a") : undefined;
    const child = spawn(program, args, {
      // A server that has a channel to its parent stops when the parent is gone, even if that was
      // killed.
      stdio: ["ignore", "pipe", file ?? "pipe", "ipc"],
      env: { ...process.env, ...env },
      // In a process group of its own, so that Ctrl-C reaches only this process, which then ends
      // its servers in order. On Windows, that would take them off the console instead.
      detached: !IS_WINDOWS,
    });
    if (file !== undefined) closeSync(file);
    this.name = name;
    this.pid = child.pid;
    this.#child = child;
    this.#log = typeof log === "function" ? log : undefined;
    this.started = new Promise((resolve) => {
      eachLine(child.stdout, (line) => {
        const listening = parseListening(line);
        if (listening === undefined) return this.#onLog(line);
        this.listening = listening;
        resolve(listening);
      });
    });
    eachLine(child.stderr, (line) => this.#onLog(line));
    if (onMessage !== undefined) child.on("message", onMessage);
    this.ended = new Promise((resolve) => {
      const end = (exit: Exit): void => {
        this.exit ??= exit;
        resolve(this.exit);
      };
      child.once("error", (error) => {
        this.#onLog(error.message);
        end({ code: 1, signal: null });
      });
      // Wait for `close`, not `exit`: at `exit`, the last lines may still be unread.
      child.once("close", (code, signal) => end({ code, signal }));
    });
  }

  /** @throws ProcessError when the process ends first, or does not listen in time */
  untilListening(withinMs: number = START_MS): Promise<Listening> {
    return this.until(this.started, "listen", withinMs);
  }

  /**
   * Waits for something that needs this process.
   *
   * @param what completes "s1 did not … within 60000 ms"
   * @throws ProcessError when the process ends first, or it takes too long
   */
  async until<T>(ready: Promise<T>, what: string, withinMs: number): Promise<T> {
    const timer = new AbortController();
    const late = delay(withinMs, undefined, { signal: timer.signal }).then(() => {
      throw this.#error(`did not ${what} within ${withinMs} ms`);
    });
    const early = this.ended.then((exit) => {
      throw this.#error(`${describeExit(exit)} before it could ${what}`);
    });
    try {
      return await Promise.race([ready, early, late]);
    } finally {
      timer.abort();
    }
  }

  /**
   * Rejects with a {@link ProcessError} when the process ends although this object did not end it;
   * never resolves.
   */
  async failure(): Promise<never> {
    const exit = await this.ended;
    if (this.#isExpectedToEnd) return new Promise<never>(() => undefined);
    throw this.#error(`${describeExit(exit)} unexpectedly`);
  }

  /** Pauses the process with SIGSTOP. Resolves when all of its threads have stopped. */
  async pause(): Promise<void> {
    this.#child.kill("SIGSTOP");
    this.isPaused = true;
    while (this.exit === undefined && !isStopped(this.pid)) await delay(1);
  }

  resume(): void {
    this.#child.kill("SIGCONT");
    this.isPaused = false;
  }

  /**
   * Asks the process to end with SIGTERM. Ends it with SIGKILL when it takes longer than
   * `withinMs`.
   */
  async stop(withinMs: number = STOP_WITHIN_MS): Promise<Exit> {
    this.signal("SIGTERM");
    const timer = setTimeout(() => this.signal("SIGKILL"), withinMs);
    const exit = await this.ended;
    clearTimeout(timer);
    return exit;
  }

  kill(): Promise<Exit> {
    this.signal("SIGKILL");
    return this.ended;
  }

  /**
   * Sends a signal that ends the process, and does not wait. A paused process is resumed, so that
   * it notices. On Windows, any signal kills, so a server is asked to stop with a message.
   */
  signal(signal: "SIGINT" | "SIGTERM" | "SIGKILL"): void {
    this.#isExpectedToEnd = true;
    if (this.exit !== undefined) return;
    if (IS_WINDOWS && signal !== "SIGKILL") this.send({ type: "stop" });
    else this.#child.kill(signal);
    if (!IS_WINDOWS) this.resume();
  }

  /** Sends a message to the server. Does nothing when the process has ended. */
  send(message: object): void {
    if (this.#child.connected) this.#child.send(message, () => undefined);
  }

  #onLog(line: string): void {
    this.lastLines.push(line);
    if (this.lastLines.length > LINES_KEPT) this.lastLines.shift();
    this.#log?.(line);
  }

  #error(what: string): ProcessError {
    return new ProcessError([`${this.name} ${what}`, ...this.lastLines].join("\n  "));
  }
}

/** `ended with exit code 1`, `was ended by SIGKILL`. */
export function describeExit({ code, signal }: Exit): string {
  return signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`;
}

function eachLine(stream: Readable | null, take: (line: string) => void): void {
  if (stream !== null) createInterface({ input: stream }).on("line", take);
}

function parseListening(line: string): Listening | undefined {
  if (!line.startsWith('{"event":"listening"')) return undefined;
  return JSON.parse(line) as Listening;
}

/**
 * Whether all threads of a process are stopped. Without `/proc`, sending the signal has to be
 * enough.
 */
function isStopped(pid: number | undefined): boolean {
  try {
    return readdirSync(`/proc/${pid}/task`).every((thread) => {
      const stat = readFileSync(`/proc/${pid}/task/${thread}/stat`, "utf8");
      return stat.slice(stat.lastIndexOf(")") + 2).startsWith("T");
    });
  } catch {
    return true;
  }
}
