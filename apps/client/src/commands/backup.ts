import { resolve } from "node:path";

import { byteCount, duration } from "@vclock/toolkit/text";

import { fetchBackup, type SavedBackup } from "../backup/fetch.js";
import { findRunning } from "../backup/running.js";
import { readCredentials } from "../settings/credentials.js";
import { howToStart } from "../settings/security-hint.js";
import { serversToAsk, type Settings } from "../settings/settings.js";
import { examples, EXIT, REQUEST_EXITS } from "../cli/about.js";
import { VcCommand } from "../base/command.js";
import { RequestFailedError, UsageError } from "../cli/errors.js";
import { FIND_CAUSE } from "../base/failure.js";
import {
  clusterFlags,
  httpPortsFlag,
  jsonFlag,
  requestFlags,
  signInFlags,
  requiredArg,
  toggle,
} from "../base/flags.js";
import { commandLine } from "../cli/suggestions.js";
import { startProgress } from "../cli/progress.js";
import { httpAddressesOf } from "../serve/plan.js";

interface BackupFlags {
  readonly "http-ports"?: readonly string[] | undefined;
  readonly compress: boolean;
}

/** `vc backup` */
export default class Backup extends VcCommand {
  static override summary = "Copy the data of a running server into a new folder.";
  static override description =
    "The backup is a consistent snapshot, and the server keeps accepting writes. Every server has all data, so the first one that answers is copied, unless you use --server.";
  static override examples = examples({
    "Back up the cluster": "vc backup /backup/monday",
    "Make a much smaller backup": "vc backup /backup/monday --compress",
    "Back up a specific server": "vc backup /backup/monday --server s2",
  });
  static override exits = [EXIT.backupFailed, ...REQUEST_EXITS];
  static override documents = {
    "--json":
      '{"server", "path", "bytes", "unknownFormat"?}; bytes is the size without compression; unknownFormat is the format of a newer server, whose backup this vc cannot verify',
  };
  static override related = ["recover", "restore", "verify", "export"];
  static override args = {
    folder: requiredArg("the folder for the backup: it must be new, or empty"),
  };
  static override flags = {
    compress: toggle("save a compressed file, which earlier releases cannot read"),
    ...clusterFlags,
    server: requestFlags.server,
    ...httpPortsFlag,
    timeout: requestFlags.timeout,
    ...signInFlags,
    ...jsonFlag,
  };

  protected override changesFiles = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Backup);
    const settings = this.settings(flags);
    this.asked = settings;
    const beganAt = performance.now();
    const dir = resolve(args.folder);
    const warnings: string[] = [];
    const saved = await this.fetch(settings, flags, dir, warnings);
    if (saved.unknownFormat !== undefined) warnings.push(unverified(saved));
    const took = duration(performance.now() - beganAt);
    const size = byteCount(saved.bytes) + (flags.compress ? " before compression" : "");
    const { view } = this.ui;
    const restore = view.err.bold(commandLine(view.call, "restore", [dir]));
    this.print({
      document: saved,
      text: `saved ${saved.server} in ${saved.path}`,
      notes: warnings.map((warning) => view.err.yellow(warning)),
      remarks: [
        view.err.dim(`${size} · ${took}`),
        `To restore it, stop all servers. Then:  ${restore}`,
      ],
    });
  }

  private async fetch(
    settings: Settings,
    flags: BackupFlags,
    dir: string,
    warnings: string[],
  ): Promise<SavedBackup> {
    const { security, timeoutMs } = settings;
    const credentials = readCredentials(security);
    const sources = httpAddressesOf(settings, flags["http-ports"]);
    if (sources.length === 0) throw new UsageError("--http-ports has no port for a backup");
    const progress = startProgress("asking for a backup", process.stderr);
    try {
      return await fetchBackup(sources, dir, {
        credentials,
        timeoutMs,
        compress: flags.compress,
        signal: this.interruptSignal(),
        progress: (name, bytes) => progress.update(`copying ${name}: ${byteCount(bytes)}`),
        warn: (message) => void warnings.push(message),
      });
    } catch (error) {
      throw await ifDown(error, settings);
    } finally {
      progress.stop();
    }
  }
}

function unverified({ server, unknownFormat }: SavedBackup): string {
  return `The backup arrived complete, but this vc could not verify it: it does not know format ${unknownFormat}. To restore it, install the release that ${server} runs.`;
}

/** If the servers are down, replaces the hint about HTTP ports with one about starting them. */
async function ifDown(error: unknown, settings: Settings): Promise<unknown> {
  const { servers, security, timeoutMs } = settings;
  if (!(error instanceof RequestFailedError) || error.code !== "VC_NO_SERVER") return error;
  const asked = serversToAsk(settings);
  if ((await findRunning(asked, timeoutMs)).some((state) => state !== "down")) return error;
  const hints = [howToStart(security), FIND_CAUSE];
  if (asked.length < servers.length)
    hints.push("To copy another server, leave out --server: each has all data.");
  const { code, exitCode, message } = error;
  return new RequestFailedError(code, exitCode, message, hints, { cause: error });
}
