/**
 * The base of all commands: reads settings, connects, handles Ctrl-C and reports errors.
 */
import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";

import type { Config } from "@oclif/core/config";
import type { Input, ParserOutput } from "@oclif/core/interfaces";
import { spaceKeyOf } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { CheckedCommand } from "@vclock/toolkit/command-line";

import type { Scope, Outcome } from "../cli/scope.js";
import { withoutTokens } from "../cli/tokens.js";
import { openClient } from "../settings/connect.js";
import { devSettings } from "../settings/dev-mode.js";
import { mayLackWrite } from "../settings/security.js";
import { resolveSettings, type ClusterFlags, type Settings } from "../settings/settings.js";
import type { About } from "../cli/about.js";
import {
  CliError,
  ConfigError,
  elsewhere,
  ExitCode,
  ignoringErrors,
  INTERRUPTED,
  interrupted,
  SERVERS_ELSEWHERE,
  START_SERVERS,
  UsageError,
} from "../cli/errors.js";
import { toCliError } from "./failure.js";
import { advice, linesOf, suggests, vc, type Hint } from "../cli/hint.js";
import { startProgress, withProgress } from "../cli/progress.js";
import type { Report } from "../cli/report.js";
import { callOf, furtherPorts, type Call } from "../cli/suggestions.js";
import { failIfOutputFails, Ui } from "../cli/ui.js";

/** After SIGTERM, the reader of a pipe has this long to take the last lines. */
const READER_GRACE_MS = 2_000;

/** What the work of a request gets. */
export interface RequestScope extends Scope {
  readonly client: Client;
  readonly settings: Settings;
  /** Removes the progress line. Call it before printing. */
  readonly quiet: () => void;
  /** Changes the text of the progress line. */
  readonly progress: (doing: string) => void;
  /** Runs a question to the user without the progress line. */
  readonly asking: <T>(question: () => Promise<T>) => Promise<T>;
}

type Values = Record<string, unknown>;

export type VcCommandClass = (new (argv: string[], config: Config) => VcCommand) & typeof VcCommand;

export abstract class VcCommand extends CheckedCommand {
  static exits: About["exits"];
  static documents: About["documents"];
  static synonyms: About["synonyms"];
  static related: About["related"];

  private cachedUi: Ui | undefined;
  /** The settings of the last request. */
  protected asked: Settings | undefined;
  /** The exit code of the signal that interrupted the command. */
  private interrupted: ExitCode | undefined;
  private release: () => void = () => undefined;
  /** Whether the command writes: after a failure, the write may still take effect. */
  protected isWrite = false;
  /** Whether the command changes files, and prints its result after that. */
  protected changesFiles = false;
  /** The hint if the outcome of the write is unknown; `undefined`: to read the key. */
  protected ifUnknown: Hint | undefined;
  /**
   * Added to the error if standard output cannot be written, to report whether a write was applied.
   */
  protected ifOutputFails = "";
  /** The key that the command writes, for commands that an error suggests. */
  protected key: string | undefined;

  /** Runs the command without loading manifests and plugins, as oclif's `run` does. */
  static async start(
    this: new (argv: string[], config: Config) => VcCommand,
    argv: readonly string[],
    config: Config,
  ): Promise<void> {
    await new this([...argv], config)._run();
  }

  protected override async init(): Promise<void> {
    failIfOutputFails(() => this.ifOutputFails);
    checkArguments(this.argv);
    await super.init();
  }

  /** Lets arguments follow a list of ports. oclif would take them for ports, too. */
  protected override parse<F extends Values, B extends Values, A extends Values>(
    options: Input<F, B, A> = this.ctor as Input<F, B, A>,
    argv: string[] = this.argv,
  ): Promise<ParserOutput<F, B, A>> {
    const ports = furtherPorts(argv);
    const hasArguments = Object.keys(options.args ?? {}).length > 0;
    if (!hasArguments || ports.has(argv.length - 1)) return super.parse(options, argv);
    const flags = Object.entries(options.flags ?? {}).map(([name, flag]) => [
      name,
      name.endsWith("ports") ? { ...flag, multipleNonGreedy: true } : flag,
    ]);
    const words = argv.flatMap((word, at) => (ports.has(at) ? `${ports.get(at)}=${word}` : word));
    // oclif keeps the words that it parses, but suggested commands need the user's.
    const parsed = super.parse({ ...options, flags: Object.fromEntries(flags) }, words);
    return parsed.finally(() => (this.argv = argv));
  }

  protected get ui(): Ui {
    if (this.cachedUi !== undefined) return this.cachedUi;
    const { stdout, stderr, env } = process;
    this.cachedUi = new Ui(stdout, stderr, env, this.wantsJson, callOf(this.argv, env));
    return this.cachedUi;
  }

  /** Whether a person can answer questions. */
  protected get canAsk(): boolean {
    return process.stdin.isTTY && process.stderr.isTTY && !this.ui.json;
  }

  /** @throws CliError unless the user answers yes */
  protected async confirmDeletion(message: string): Promise<void> {
    await this.confirmChange(message, "Nothing was deleted.");
  }

  /** @throws CliError unless the user answers yes */
  protected async confirmChange(message: string, ifNot = "Nothing was changed."): Promise<void> {
    const { confirm } = await import("@clack/prompts");
    const { stdin: input, stderr: output } = process;
    const answer = await confirm({ message, initialValue: false, input, output });
    if (answer !== true) throw interrupted(ifNot);
  }

  /** Commands that sign in to running servers do. The others start servers, or write files. */
  protected get reachesDevMode(): boolean {
    return "token-file" in this.ctor.flags;
  }

  protected settings(flags: ClusterFlags): Settings {
    const dev = this.reachesDevMode ? devSettings(flags, process.env, process.cwd()) : undefined;
    if (dev === undefined) return resolveSettings(flags, process.env, process.cwd());
    this.ui.note(this.ui.view.err.dim("Using the development mode of this project."));
    return dev;
  }

  /**
   * Connects, runs `work` and disconnects.
   *
   * @param doing what the progress line says, if this takes more than a second
   */
  protected async request<T>(
    settings: Settings,
    doing: string,
    work: (scope: RequestScope) => Promise<T>,
  ): Promise<T> {
    this.asked = settings;
    this.ui.view = { ...this.ui.view, mayLackWrite: mayLackWrite(settings.security) };
    const signal = this.interruptSignal();
    const server = settings.server?.name ?? "the cluster";
    const line = startProgress(`connecting to ${server}`, process.stderr);
    const { stop: quiet, update: progress, asking } = line;
    const startedAt = performance.now();
    let client: Client | undefined;
    try {
      client = await openClient(settings, signal);
      progress(doing);
      const { ui } = this;
      return await work({ client, settings, signal, ui, startedAt, quiet, progress, asking });
    } finally {
      quiet();
      await client?.close();
    }
  }

  /** Runs an action on one key. @returns its report */
  protected async act(
    settings: Settings,
    { "fail-on-conflict": failOnConflict }: { readonly "fail-on-conflict": boolean },
    doing: string,
    action: (scope: RequestScope) => Promise<Outcome>,
  ): Promise<Report> {
    const { report } = await this.request(settings, doing, (scope) =>
      action({ ...scope, failOnConflict }),
    );
    return report;
  }

  /** Connects for a whole session, in which Ctrl-C does not end the command. */
  protected async session(
    settings: Settings,
    work: (client: Client) => Promise<void>,
  ): Promise<void> {
    this.asked = settings;
    const client = await withProgress("connecting", process.stderr, () =>
      openClient(settings, new AbortController().signal),
    );
    try {
      await work(client);
    } finally {
      await client.close();
    }
  }

  /** Prints a report and sets its exit code. */
  protected print(report: Report): void {
    const { text, notes: [note] = [] } = report;
    if (this.isWrite || this.changesFiles) {
      this.ifOutputFails = `The command was carried out anyway. Its result:  ${text || note}`;
    }
    this.ui.report(report);
    process.exitCode = report.exitCode ?? ExitCode.done;
  }

  /**
   * Fires on the first Ctrl-C, and on SIGTERM, which `timeout` and CI systems send. The second one
   * ends the process at once.
   */
  protected interruptSignal(): AbortSignal {
    const controller = new AbortController();
    const interrupt = (exitCode: ExitCode): void => {
      this.interrupted ??= exitCode;
      controller.abort(new Error("interrupted"));
    };
    const onInterrupt = (): void => interrupt(ExitCode.interrupted);
    const onTerminate = (): void => {
      interrupt(ExitCode.terminated);
      setInterval(endIfUnread, READER_GRACE_MS).unref();
    };
    process.once("SIGINT", onInterrupt);
    process.once("SIGTERM", onTerminate);
    this.release = () => {
      process.off("SIGINT", onInterrupt);
      process.off("SIGTERM", onTerminate);
    };
    return controller.signal;
  }

  override async finally(): Promise<void> {
    this.release();
  }

  /**
   * Reports an error and sets its exit code. oclif's own handler loses the exit code with `--json`.
   */
  override async catch(error: unknown): Promise<void> {
    const { isWrite, ifUnknown, asked } = this;
    const { security, consistency } = asked ?? {};
    const isInSpace = this.argv.some((word) => spaceKeyOf(word) !== undefined);
    const failure = toCliError(error, { isWrite, ifUnknown, security, consistency, isInSpace });
    const { code, message } = failure;
    const applied = isWrite ? failure.applied : undefined;
    if (this.ui.json) this.ifOutputFails = withoutTokens(message);
    if (this.interrupted !== undefined && code === "VC_ABORTED" && !(error instanceof CliError)) {
      this.ui.error({ code, message: INTERRUPTED[applied ?? "read"], applied });
      process.exitCode = this.interrupted;
      return;
    }
    const hint = this.hintOf(failure);
    const call = suggests(hint, "serve") ? await this.startCall() : this.ui.view.call;
    this.ui.error({ code, message, hint, applied, key: this.key }, call);
    if (process.env["DEBUG"]) this.ui.note(withoutTokens(stackOf(error)));
    process.exitCode = this.exitCodeOf(failure);
  }

  private exitCodeOf({ exitCode }: CliError): ExitCode {
    if (exitCode === ExitCode.interrupted) return this.interrupted ?? exitCode;
    return exitCode === ExitCode.done ? ExitCode.unexpected : exitCode;
  }

  private hintOf(error: CliError): Hint | undefined {
    const { asked, id } = this;
    const { call } = this.ui.view;
    if (error.hint === undefined) {
      if (error.exitCode !== ExitCode.usage) return undefined;
      // The help of a command does not describe variables and the config file.
      const isFlag = !(error instanceof ConfigError) || error.isOfFlag;
      return isFlag
        ? `For help:  ${call.vc} ${id} --help`
        : `To see all settings:  ${call.vc} help settings`;
    }
    if (asked?.server === undefined || asked.servers.length === 1) return error.hint;
    // The other servers may be running.
    const { name } = asked.server;
    return linesOf(error.hint).map((line) => {
      if (line === START_SERVERS) return advice`To start it:  ${vc("serve", "--only", name)}`;
      return line === SERVERS_ELSEWHERE ? elsewhere(name) : line;
    });
  }

  /** For suggestions to start the servers: with the data that they had. */
  protected async startCall(): Promise<Call> {
    const { call } = this.ui.view;
    if (this.asked === undefined) return call;
    const { startOf } = await import("../settings/local-servers/start-call.js");
    return startOf(call, this.asked).call;
  }
}

function stackOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const cause = error.cause === undefined ? "" : `\ncaused by ${stackOf(error.cause)}`;
  return `${error.stack ?? error.message}${cause}`;
}

/** A pipe that is not being read must not keep a command alive after SIGTERM. */
function endIfUnread(): void {
  if (process.stdout.writableLength > 0) process.exit(ExitCode.terminated);
}

/**
 * Rejects arguments that are not valid UTF-8. Node replaces their invalid bytes, so different keys
 * would become the same one. Only Linux shows the bytes of the arguments. Elsewhere, all are
 * accepted.
 */
function checkArguments(argv: readonly string[]): void {
  // What Node puts in place of invalid bytes. It may also be what the user typed.
  if (!argv.some((word) => word.includes("\uFFFD"))) return;
  const line = ignoringErrors(() => readFileSync("/proc/self/cmdline"));
  if (line === undefined || isUtf8(line)) return;
  throw new UsageError(
    "The arguments are not valid UTF-8.",
    "Keys are UTF-8 text. To write a value of any bytes, use standard input:  vc update KEY - < FILE",
  );
}
