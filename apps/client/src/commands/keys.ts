import * as Args from "@oclif/core/args";
import * as Flags from "@oclif/core/flags";
import { count } from "@vclock/toolkit/text";

import { examples, EXIT, REQUEST_EXITS } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { clientFlags, failOnConflictFlag } from "../cli/flags.js";
import { conflictExit } from "../cli/report.js";
import { listKeys, remarkOn } from "../keys/list-keys.js";

/** `vc keys [PREFIX]` */
export default class Keys extends VcCommand {
  static override summary = "List the keys, and mark conflicts.";
  static override description =
    "Prints one key per line, in byte order, as the answering server has them: --consistency has no effect. To ask more servers, use vc read --prefix. A terminal also shows which keys have conflicting values; in a program, use --conflicts or --json. A line break in a key is printed as \\n, like a backslash and an n: use --json for such keys.";
  static override examples = examples({
    "List all keys": "vc keys",
    "List the keys that begin with user:": "vc keys user:",
    "List the keys in conflict, as JSON": "vc keys --conflicts --json",
    "Print the keys that begin with user:, with their values": "vc read --prefix user:",
    "List the first ten keys": "vc keys | head",
    "Run a command for each key, also for keys with spaces":
      "vc keys | tr '\\n' '\\0' | xargs -0 -n 1 vc read --",
  });
  static override exits = [EXIT.failOnConflict, ...REQUEST_EXITS];
  static override documents = { "--json": 'per line: {"key", "siblings", "conflict"}' };
  static override synonyms = ["list", "ls", "scan"];
  static override related = ["read", "watch"];
  static override args = {
    prefix: Args.string({
      ignoreStdin: true,
      default: "",
      description: "list only keys that begin with this text",
    }),
  };
  static override flags = {
    ...clientFlags,
    conflicts: Flags.boolean({ description: "list only keys in conflict" }),
    ...failOnConflictFlag,
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Keys);
    const { ui } = this;
    const settings = this.settings(flags);
    const listed = await this.request(settings, "listing keys", ({ client, signal, quiet }) =>
      listKeys(client.keys(args.prefix, { conflictsOnly: flags.conflicts, signal }), ui, quiet),
    );
    remarkOn(listed, ui, flags.conflicts ? count(listed.conflicts, "conflict") : undefined);
    process.exitCode = conflictExit(listed.conflicts > 0, flags["fail-on-conflict"]);
  }
}
