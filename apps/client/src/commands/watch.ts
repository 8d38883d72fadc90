import * as Flags from "@oclif/core/flags";
import type { Changes } from "@vclock/sdk";
import { count, escapeInLine } from "@vclock/toolkit/text";

import { examples, REQUEST_EXITS } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { RequestFailedError } from "../cli/errors.js";
import { toCliError } from "../cli/failure.js";
import { clientFlags, optionalArg } from "../cli/flags.js";
import { commandLine } from "../cli/suggestions.js";
import { whileRead } from "../cli/while-read.js";
import { reportOutages, watchChanges } from "../keys/watch.js";

/** The codes of errors after which the same token fails again. */
const USELESS_TOKEN: ReadonlySet<string> = new Set(["VC_INVALID_CONTEXT", "VC_LOST"]);

/** `vc watch [PREFIX]` */
export default class Watch extends VcCommand {
  static override summary = "Print changes as they happen, until Ctrl-C.";
  static override description =
    "Prints a line for each key that changes: its value, all its values if they conflict, or that it was deleted. A program needs --json to tell a deleted key or a conflict from a text that looks like it. The changes are those of one server: --consistency has no effect. Updates in quick succession may appear as one. If a server fails, the watch continues at another one; it may then repeat changes, but it never misses one. To continue later, at any server, pass --since the token that the watch prints at its end, on a terminal or with --json. After an error, too: with --json, the line with the token comes before the line with the error. Without --since, changes made while the command starts can be missing. A script that must see them gets a token first, with --once --json.";
  static override examples = examples({
    "Watch all keys": "vc watch",
    "Watch the keys that begin with user:": "vc watch user:",
    "Print every key first, then the changes, as JSON": "vc watch --since beginning --json",
    "Print what has changed since an earlier watch, then end": "vc watch --since vc1.… --once",
    "Print a token for --since: a later watch then prints every change from now on":
      "vc watch --once --json",
  });
  static override exits = REQUEST_EXITS;
  static override documents = {
    "--json":
      'per line: {"type": "changed", "key", "values", "versions", "conflict", "deleted", "context", "token", "server"}, {"type": "gap", "token", "server"} if deletes may be missing, at the end {"type": "end", "token"}',
  };
  static override synonyms = ["subscribe"];
  static override related = ["keys", "trace"];
  static override args = {
    prefix: optionalArg("watch only keys that begin with this text"),
  };
  static override flags = {
    ...clientFlags,
    since: Flags.string({
      helpValue: "TOKEN|beginning",
      description: "continue an earlier watch, or print every key first [default: start now]",
    }),
    once: Flags.boolean({ description: "end when there are no more changes to print" }),
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Watch);
    const { ui } = this;
    const { since, once } = flags;
    const { prefix = "" } = args;
    const settings = this.settings(flags);
    let changes: Changes | undefined;
    try {
      const printed = await this.request(settings, "connecting", ({ client, signal, quiet }) =>
        whileRead(ui, signal, (whileSignal) => {
          changes = client.changes(prefix, { since, once, signal: whileSignal });
          quiet();
          if (!ui.json) void reportOutages(client, ui, whileSignal);
          if (!ui.json && !once) {
            const which =
              prefix === "" ? "all keys" : `keys that begin with ${escapeInLine(prefix)}`;
            ui.remark(ui.view.err.dim(`Watching ${which}. Press Ctrl-C to stop.`));
          }
          return watchChanges(changes, ui);
        }),
      );
      if (printed === undefined || changes?.token === undefined) return;
      if (!ui.json) ui.remark(ui.view.err.dim(count(printed, "change")));
      this.printToken(prefix, changes.token, process.exitCode !== undefined);
    } catch (error) {
      const { code, exitCode, message } = toCliError(error);
      const token = changes?.token ?? since;
      if (token !== undefined && !USELESS_TOKEN.has(code)) this.printToken(prefix, token, true);
      if (code !== "VC_LOST") throw error;
      const again = this.commandSince("beginning", prefix);
      const hint = `The token is from before a restore or a lost disk. To print every key again:  ${again}`;
      throw new RequestFailedError(code, exitCode, message, hint, { cause: error });
    }
  }

  /** @param isCutShort an error or a signal ended the watch: then a log gets the command, too */
  private printToken(prefix: string, token: string, isCutShort: boolean): void {
    const { ui } = this;
    if (ui.json) {
      ui.line(JSON.stringify({ type: "end", token }));
      return;
    }
    const next = `To continue from here:  ${ui.view.err.bold(this.commandSince(token, prefix))}`;
    if (isCutShort) ui.note(next);
    else ui.remark(next);
  }

  private commandSince(token: string, prefix: string): string {
    const words = prefix === "" ? [] : [prefix];
    return commandLine(this.ui.view.call, "watch", words, ["--since", token]);
  }
}
