/**
 * One server as a process.
 *
 * Takes its options as JSON from the first argument, or from VC_SERVER_CONFIG; any other string is
 * the path of a JSON file. Prints one line with its ports to standard output, and logs to standard
 * error. SIGTERM and SIGINT stop it, a second one at once. Exits with 0 when it was stopped, 1 when
 * it failed, 2 for a configuration that cannot be honoured.
 */
import { readFileSync } from "node:fs";
import { decodeFile } from "@vclock/trace";
import { InvalidOptionsError, messageOf, ServerError } from "./errors/errors.js";
import { loadFormat, openLog, type OpenLog } from "./log/log.js";
import { checkOptions, type ServerOptions, type Settings } from "./config/options.js";
import { Server } from "./server.js";

const FAILED = 1;
const USAGE = 2;
/**
 * A stop that exceeds `limits.stopGraceMs` by this much is cut short. A large store needs several
 * seconds to empty its journal.
 */
const STOP_OVERDUE_MS = 9_000;
/**
 * Signals within this time count as one: a terminal signals the whole process group, and the parent
 * forwards the signal too.
 */
const SAME_SIGNAL_MS = 500;

function readSettings(): Settings {
  const given = process.argv[2] ?? process.env["VC_SERVER_CONFIG"];
  if (given === undefined) {
    throw new InvalidOptionsError("no configuration", {
      hint: "pass JSON or a file name as the first argument or in VC_SERVER_CONFIG",
    });
  }
  const isJson = given.trimStart().startsWith("{");
  let options: unknown;
  try {
    options = JSON.parse(isJson ? given : decodeFile(readFileSync(given)));
  } catch (cause) {
    throw new InvalidOptionsError(`cannot read the configuration: ${messageOf(cause)}`, {
      cause,
    });
  }
  return checkOptions(options as ServerOptions);
}

async function main(): Promise<void> {
  // The parent process may be gone, which must not stop the server.
  process.stdout.on("error", () => undefined);
  process.stderr.on("error", () => undefined);
  let settings: Settings;
  try {
    settings = readSettings();
  } catch (error) {
    process.stderr.write(`${withHint(error)}\n`);
    process.exitCode = USAGE;
    return;
  }
  const { name, limits, logLevel: level, logFormat } = settings;
  const opened = openLog({ name, level, format: await loadFormat(logFormat) });
  process.on("uncaughtException", (error) => crash(opened, error));
  let server: Server;
  try {
    server = new Server(settings, opened.log, true);
    stopOnSignals(server, limits.stopGraceMs + STOP_OVERDUE_MS, opened);
    await server.start();
  } catch (error) {
    opened.log.fatal({ event: "not-started", err: error }, `cannot start: ${withHint(error)}`);
    exit(opened, error instanceof InvalidOptionsError ? USAGE : FAILED);
  }
  const { port, adminPort = null, node } = server;
  process.stdout.write(`${JSON.stringify({ event: "listening", name, port, adminPort, node })}\n`);
  server.untilServing().then(notifyParent, () => undefined);
  const { type } = await server.closed;
  exit(opened, type === "stopped" ? 0 : FAILED);
}

function exit(opened: OpenLog, code: number): never {
  opened.flush();
  process.exit(code);
}

function crash(opened: OpenLog, error: unknown): never {
  opened.log.fatal({ event: "failed", err: error }, `stopping immediately: ${messageOf(error)}`);
  exit(opened, FAILED);
}

function stopOnSignals(server: Server, stopMsMax: number, opened: OpenLog): void {
  const { log } = opened;
  let first: number | undefined;
  const stop = (why: string) => {
    if (first !== undefined) {
      if (performance.now() - first < SAME_SIGNAL_MS) return;
      log.warn({ event: "signal", signal: why }, `${why} again: ending immediately`);
      exit(opened, FAILED);
    }
    first = performance.now();
    log.info({ event: "signal", signal: why }, `${why} received`);
    setTimeout(() => {
      log.error(
        { event: "stop-overdue" },
        `did not stop within ${stopMsMax} ms: ending immediately`,
      );
      exit(opened, FAILED);
    }, stopMsMax).unref();
    server.stop().catch((error: unknown) => crash(opened, error));
  };
  process.on("SIGTERM", stop);
  process.on("SIGINT", stop);
  // A server with an IPC channel stops when its parent process ends.
  if (process.send === undefined) return;
  // Windows has no signal that asks a process to stop. Ctrl-C there reaches the parent and this
  // process, so the message that follows must not count as a second signal.
  process.on("message", (message: { readonly type?: unknown } | null) => {
    if (message?.type === "stop" && first === undefined) stop("the parent's request to stop");
  });
  if (process.connected) process.once("disconnect", () => stop("the parent's end"));
  else stop("the parent's end");
}

/**
 * Tells the parent process over IPC that the server is ready. The parent may have no permission to
 * request the status.
 */
function notifyParent(): void {
  if (process.connected) process.send?.({ type: "serving" }, () => undefined);
}

function withHint(error: unknown): string {
  const hint = error instanceof ServerError ? error.hint : undefined;
  return hint === undefined ? messageOf(error) : `${messageOf(error)} (${hint})`;
}

await main();
