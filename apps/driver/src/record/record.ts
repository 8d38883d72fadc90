import { formatAddress } from "@vclock/protocol/internal";
import { count } from "@vclock/toolkit/text";
import { InterruptedError } from "../errors.js";
import type { ServerAddress } from "./address.js";
import type { Waiting } from "./agreement.js";
import { type Before, clockBefore, finalReads } from "./final-reads.js";
import { HistoryFile } from "./history-file.js";
import { checkStartable, runLoad } from "./load.js";
import { type Counts, Recorder } from "./recorder.js";

const PROGRESS_EVERY_MS = 10_000;

export interface RecordOptions {
  readonly servers: readonly ServerAddress[];
  /** `undefined` until a client names it. */
  readonly cluster: string | undefined;
  readonly out: string;
  readonly command: readonly string[];
  /** Read every key again at every server when the command has ended. */
  readonly final: boolean;
  /** How long to wait until all servers agree. */
  readonly agreeMs: number;
  /** Send the command's output to standard error. */
  readonly usesStderr: boolean;
  /** Ends the command. What it did until then is recorded. */
  readonly signal: AbortSignal;
  /** Gets the progress, in sentences. */
  readonly log: (text: string) => void;
}

export interface Recorded {
  readonly file: string;
  readonly counts: Counts;
  readonly keys: number;
  /** The command's exit code. */
  readonly code: number;
  /** Why operations are missing; `undefined` when none are. */
  readonly incomplete: string | undefined;
  /** Why final reads are missing. */
  readonly notFinal: string | undefined;
  /** Why no server answered; `undefined` when one did. */
  readonly unreached: string | undefined;
}

/**
 * Runs a command, and records what it does with the servers.
 *
 * @throws UsageError when the file cannot be written or the command cannot be started
 * @throws InterruptedError when the signal fires before the command is started
 */
export async function record(options: RecordOptions): Promise<Recorded> {
  const { servers, log, signal } = options;
  checkStartable(options.command[0] ?? "", process.env["PATH"]);
  const waits = (why: string): void =>
    log(`Waiting up to ${options.agreeMs / 1_000} s (--agree), because ${why}.`);
  const before = await clockBefore({ ...options, waits });
  if (signal.aborted) {
    throw new InterruptedError("interrupted before the command started; nothing was recorded");
  }
  if (before.type !== "known") log(beforeText(before));
  const file = new HistoryFile(options.out, {
    servers: servers.length,
    before: before.type === "known" ? before.clock : undefined,
    // Other clients may use these servers without the proxies.
    others: true,
    sites: before.type === "known" && before.sites,
  });
  const recorder = new Recorder(file);
  try {
    const environment = { VC_SERVERS: await recorder.open(servers) };
    log(`Recording ${servers.map(formatAddress).join(", ")} into ${options.out}.`);
    const progress = setInterval(() => log(progressOf(recorder)), PROGRESS_EVERY_MS);
    const load = runLoad(options.command, { ...options, environment });
    const code = await load.finally(() => clearInterval(progress));
    log(`The command has ended with exit code ${code}. ${progressOf(recorder)}`);
    const notFinal = options.final ? await readFinally(recorder, { ...options, waits }) : undefined;
    await recorder.close();
    const { counts, keys, lostReason } = recorder;
    const { out } = options;
    const unreached = before.type === "unreached" && !recorder.hasAnswer ? before.why : undefined;
    if (unreached === undefined) file.close();
    else file.discard();
    const why = { incomplete: lostReason, notFinal, unreached };
    return { file: out, counts, keys: keys.size, code, ...why };
  } finally {
    await recorder.close();
    file.close();
  }
}

async function readFinally(
  recorder: Recorder,
  options: RecordOptions & Waiting,
): Promise<string | undefined> {
  const { cluster, log, signal } = options;
  if (recorder.keys.size > 0) {
    log("Waiting until all servers agree, to read every key at each of them.");
  }
  return finalReads({
    ...options,
    addresses: recorder.addresses,
    cluster: recorder.cluster ?? cluster,
    keys: recorder.keys,
    // The interrupt that ended the command does not prevent the final reads.
    signal: signal.aborted ? new AbortController().signal : signal,
    agreed: (clock) => (recorder.agreed = clock),
  });
}

function beforeText({ type, why }: Exclude<Before, { type: "known" }>): string {
  return type === "unreached"
    ? `${why.replace(/\.$/, "")}. Running the command anyway, because it may start them.`
    : `Older values may look invented, because the servers' clock is unknown: ${why}.`;
}

function progressOf({ counts, keys }: Recorder): string {
  const { operations, connections, failed, unknown } = counts;
  return (
    `${count(operations, "operation")} on ${count(keys.size, "key")} over ${count(connections, "connection")}; ` +
    `${failed} failed, ${unknown} with unknown outcome.`
  );
}
