/**
 * What a benchmark starts and writes: processes and a folder, all gone when it ends, however it
 * ends.
 */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { PATH, tiedCommand } from "@vclock/toolkit/programs";
import { ServerProcess } from "@vclock/toolkit/server-process";

export interface WorkspaceOptions {
  /** Where the folder is made; default: the temporary folder. */
  readonly parent?: string | undefined;
  /** Where vclock servers leave CPU profiles. */
  readonly profiles?: string | undefined;
  /** Ends the work when it fires. */
  readonly signal?: AbortSignal | undefined;
}

const READY_MS = 60_000;
const POLL_MS = 20;

export class Workspace {
  readonly directory: string;
  /** Node's options for vclock servers. */
  readonly nodeOptions: readonly string[];
  readonly #processes = new Set<ServerProcess>();
  readonly #end = new AbortController();

  private constructor(directory: string, profiles: string | undefined) {
    this.directory = directory;
    this.nodeOptions = profiles ? ["--cpu-prof", `--cpu-prof-dir=${resolve(profiles)}`] : [];
  }

  /**
   * Resolves with the result of `work`.
   *
   * @throws the reason of the signal, or the error of a process that ended on its own; `work` then
   *   goes on without its processes
   */
  static async use<T>(
    { parent = tmpdir(), profiles, signal }: WorkspaceOptions,
    work: (workspace: Workspace) => Promise<T>,
  ): Promise<T> {
    const directory = await mkdtemp(join(parent, "vclock-bench-"));
    const workspace = new Workspace(directory, profiles);
    const end = workspace.#end;
    const interrupt = (): void => end.abort(signal?.reason);
    signal?.addEventListener("abort", interrupt);
    const ended = once(end.signal, "abort").then(() => Promise.reject(end.signal.reason as Error));
    if (signal?.aborted) interrupt();
    try {
      return await Promise.race([ended, work(workspace)]);
    } finally {
      signal?.removeEventListener("abort", interrupt);
      end.abort(new Error("the benchmark has ended"));
      await Promise.all([...workspace.#processes].map((each) => each.stop()));
      await rm(directory, { recursive: true, force: true, maxRetries: 3 });
    }
  }

  /** Ends the benchmark with the error of work that runs in the background. */
  readonly fail = (error: unknown): void => this.#end.abort(error);

  /** Makes an empty folder, and returns its path. */
  folder(name: string): Promise<string> {
    return mkdtemp(join(this.directory, `${name}-`));
  }

  /**
   * Starts a program, with `env` added to its environment. If it ends before it is stopped, the
   * benchmark fails.
   */
  start(name: string, program: string, args: readonly string[], env = {}): ServerProcess {
    this.#end.signal.throwIfAborted();
    const started = new ServerProcess({
      name,
      command: tiedCommand(program, args),
      env: { PATH, ...env },
    });
    this.#processes.add(started);
    started.failure().catch(this.fail);
    return started;
  }

  /**
   * Polls until `isDone` says yes. An error counts as no.
   *
   * @throws an error that names `what` after `withinMs`, by default a minute
   */
  async until(
    what: string,
    isDone: () => Promise<boolean>,
    withinMs: number = READY_MS,
  ): Promise<void> {
    const deadlineMs = performance.now() + withinMs;
    while (!(await isDone().catch(() => false))) {
      this.#end.signal.throwIfAborted();
      if (performance.now() > deadlineMs)
        throw new Error(`${what}: not within ${withinMs / 1_000} s`);
      await delay(POLL_MS);
    }
  }
}
