import { once } from "node:events";
import { resolve } from "node:path";

import * as Flags from "@oclif/core/flags";
import type { DevMode } from "@vclock/dev/internal";

import { VcCommand } from "../base/command.js";
import { jsonFlag, option, toggle } from "../base/flags.js";
import { examples } from "../cli/about.js";
import { ServeError, UsageError } from "../cli/errors.js";
import { runApp } from "../dev/run-app.js";
import { stopSignals } from "../serve/stop-signals.js";

const OF_A_START = ["rules", "storage-bytes", "port", "memory"] as const;

/** `vc dev` */
export default class Dev extends VcCommand {
  static override summary = "Run a server with a demo sign-in, to develop an app.";
  static override description =
    "Anyone on this machine can sign in under any name, and gets private keys and spaces. Other vc commands in this project then use this server, unless your settings name others. A command after -- gets the variables VCLOCK_DEV for pages, and VC_SERVERS and VC_TOKEN for a backend. If development mode already runs for the project or its workspace, vc dev joins it. vc dev exits with the code of the command, or with 0 if it has none. For Vite, use the plugin @vclock/dev/vite.";
  static override examples = examples({
    "Start the server and your app": "vc dev --rules rules.json -- next dev",
    "Run a backend": "vc dev -- node backend.js",
    "Delete this project's data": "vc dev --reset",
  });
  static override exits = [{ code: 1, when: "development mode could not start" }];
  static override documents = {
    "--json":
      '{"url", "servers", "dashboard", "data"} when it has started; data is a folder, or null. With --reset, {"data", "deleted"}',
  };
  static override related = ["serve"];
  static override flags = {
    rules: option("FILE", "write rules as JSON; reloaded when the file changes"),
    "storage-bytes": Flags.integer({
      helpValue: "N",
      description: "the quota of each user [default: 1000000000]",
      min: 1,
    }),
    port: Flags.integer({
      helpValue: "PORT",
      description: "the port for pages [default: that of the last start, or a free one]",
      min: 1,
      max: 65_535,
    }),
    memory: toggle("start without data, and keep none"),
    reset: toggle("delete the data of this project, and exit", { exclusive: [...OF_A_START] }),
    ...jsonFlag,
  };

  async run(): Promise<void> {
    const { DevError } = await import("@vclock/dev/internal");
    try {
      await this.develop();
    } catch (cause) {
      if (!(cause instanceof DevError)) throw cause;
      const Failure = cause.code === "VC_DEV_OPTIONS" ? UsageError : ServeError;
      throw new Failure(cause.message, undefined, { cause });
    }
  }

  private async develop(): Promise<void> {
    const end = this.argv.includes("--") ? this.argv.indexOf("--") : this.argv.length;
    const command = this.argv.slice(end + 1);
    const { flags } = await this.parse(Dev, this.argv.slice(0, end));
    if (command[0] === "") throw new UsageError("The command after -- is empty.");
    if (flags.reset) return this.reset(command);

    const { findRunning, folderOf, shareDevMode, usesDataIn } =
      await import("@vclock/dev/internal");
    const isPlain = command.length > 0 && OF_A_START.every((name) => !flags[name]);
    const running = isPlain ? await findRunning(process.cwd()) : undefined;
    const signals = stopSignals();
    // A server in memory ends with its process, so there is nothing to take over.
    if (running !== undefined && !usesDataIn(folderOf(process.cwd()), running)) {
      process.exitCode = await runApp(command, running, signals);
      return;
    }
    const { port, memory, "storage-bytes": storageBytes } = flags;
    const rules = flags.rules === undefined ? undefined : resolve(flags.rules);
    const warn = (message: string): void => this.ui.note(this.ui.view.err.yellow(message));
    const mode = await shareDevMode(process.cwd(), { rules, storageBytes, port, memory }, warn);
    try {
      if (running === undefined) this.announce(mode);
      if (signals.stop.aborted) return;
      if (command.length === 0) await once(signals.stop, "abort");
      else process.exitCode = await runApp(command, mode, signals);
    } finally {
      await mode.close();
    }
  }

  private async reset(command: readonly string[]): Promise<void> {
    if (command.length > 0) throw new UsageError("--reset runs no command. Run it by itself.");
    const { resetData } = await import("@vclock/dev/internal");
    const { folder, existed } = await resetData(process.cwd());
    const text = existed ? `deleted ${folder}` : "this project has no data";
    this.print({ document: { data: folder, deleted: existed }, text });
  }

  /** Standard output belongs to the app's command. */
  private announce({ url, address, dashboardUrl, folder }: DevMode): void {
    this.print({
      document: { url, servers: address, dashboard: dashboardUrl, data: folder ?? null },
      text: "",
      notes: [
        "Development mode is running. Ctrl-C stops it.",
        `  Dashboard   ${dashboardUrl}`,
        `  VCLOCK_DEV  ${url}`,
        `  Data        ${folder ?? "in memory"}`,
      ],
    });
  }
}
