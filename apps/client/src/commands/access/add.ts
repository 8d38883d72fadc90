import { placeholderIn } from "@vclock/protocol/internal";
import { ANONYMOUS, KEY_PERMISSIONS, type UserEntry } from "@vclock/server/access";
import { statAny } from "@vclock/toolkit/stat";
import { shellWord } from "@vclock/toolkit/text";

import { accessPath, editAccess } from "../../access/file.js";
import { accessFlags, limitFlag, userArg } from "../../access/flags.js";
import { changed, permissionsOf, userDocument, userOf } from "../../access/report.js";
import { addUser, type Added } from "../../access/users.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { listOption, toggle } from "../../base/flags.js";
import { OutputError, UsageError } from "../../cli/errors.js";
import { commandLine } from "../../cli/suggestions.js";

const EVERYTHING: UserEntry = {
  ...Object.fromEntries(KEY_PERMISSIONS.map((permission) => [permission, [""]])),
  administer: true,
};

function prefixFlag(description: string) {
  return listOption("PREFIX", description);
}

/** `vc access add NAME` */
export default class AccessAdd extends VcCommand {
  static override summary = "Add a user, or change what a user may do.";
  static override description =
    'It creates the access file if needed, and prints a new user\'s token once: the file stores only its hash. For an existing user, each flag replaces that permission or limit. The PREFIX "" matches all keys. The user anonymous stands for clients without a token.';
  static override examples = examples({
    "Let ci read and write the keys that start with flags/":
      "vc access add ci --write flags/ --access-file access.json",
    "Add an administrator, and keep the token in a file":
      "vc access add ann --all | (umask 077; cat > ann.token)",
    "Add a second token, to rotate tokens without downtime": "vc access add ci --new-token",
  });
  static override documents = {
    "--json":
      '{"user": {"name", "tokens": N, "read": [prefixes], "write", "list", "watch", "administer", "monitor", "requestsPerSecond", "connections", "storageBytes"}, "isNew", "token"}; token is null if there is no new one',
  };
  static override related = ["access list", "access test", "serve"];
  static override args = { name: userArg };
  static override flags = {
    read: prefixFlag("read these keys"),
    write: prefixFlag("read, update and delete these keys"),
    list: prefixFlag("list these keys, without their values"),
    watch: prefixFlag("watch these keys, with their values"),
    administer: toggle(
      "see status, metrics and traces, use the playground, and make backups, which contain every key and value",
    ),
    monitor: toggle("see status and metrics only"),
    all: toggle("everything, on all keys"),
    "requests-per-second": limitFlag("throttle the user above this rate"),
    connections: limitFlag("reject connections above this number, at each server"),
    "storage-bytes": limitFlag("reject writes that make the user store more than this"),
    "new-token": toggle("add a token; existing tokens stay valid"),
    ...accessFlags,
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessAdd);
    const { name } = args;
    const single = KEY_PERMISSIONS.find((one) => flags[one] !== undefined);
    // Checked here, because oclif's `exclusive` would make the usage line unreadable.
    if (flags.all && single !== undefined) {
      throw new UsageError(`--all and --${single} cannot be used together.`);
    }
    const path = accessPath(flags, process.env);
    const fields = {
      read: flags.read,
      write: flags.write,
      list: flags.list,
      watch: flags.watch,
      administer: flags.administer || undefined,
      monitor: flags.monitor || undefined,
      requestsPerSecond: flags["requests-per-second"],
      connections: flags.connections,
      storageBytes: flags["storage-bytes"],
      ...(flags.all ? EVERYTHING : {}),
    };
    const given: UserEntry = Object.fromEntries(
      Object.entries(fields).filter(([, value]) => value !== undefined),
    );
    const { document, token, isNewFile } = await editAccess(
      path,
      (present) => addUser(present, name, given, flags["new-token"]),
      (added) => this.show(name, added),
    );
    const user = userOf(document, name);
    for (const one of KEY_PERMISSIONS)
      for (const note of (flags[one] ?? []).flatMap((each) => noteOn(one, each)))
        this.ui.note(note);
    this.ui.rest({
      remarks: [
        `${name}${name === ANONYMOUS ? " (every client without a token)" : ""} may ${permissionsOf(user)}.`,
        ...(token === undefined
          ? []
          : ["The token above is shown only once. To use it, set VC_TOKEN."]),
        isNewFile
          ? `Created ${path}. Every server needs it:  ${commandLine(this.ui.view.call, "serve")}`
          : changed(path),
      ],
    });
  }

  /** Prints the result before the file changes: a token that was not printed is lost. */
  private async show(name: string, added: Added): Promise<void> {
    const { document, token, isNew, isChanged } = added;
    if (token === undefined && name !== ANONYMOUS && !this.ui.json && !this.ui.view.terminal) {
      this.explainMissingToken(name, isChanged);
    }
    const user = userDocument(document, userOf(document, name));
    if (token === undefined) this.ifOutputFails = "The file was changed anyway.";
    this.print({
      document: { user, isNew, token: token ?? null },
      text: token ?? "",
    });
    if (token === undefined || (await this.ui.flushed())) return;
    throw new OutputError("The token could not be printed, so nothing was changed.");
  }

  /**
   * After `> FILE`, the shell has already emptied the file, and the token in it is lost. A script
   * that only sets permissions goes on.
   */
  private explainMissingToken(name: string, isChanged: boolean): void {
    const message = `${name} exists already, so no token is printed.`;
    const command = commandLine(this.ui.view.call, "access add", [name], ["--new-token"]);
    const hint = `If you need a token, add one:  ${command}`;
    const isEmptied = isOutputEmptyFile();
    if (isEmptied && !isChanged) throw new UsageError(`${message} The output file is empty.`, hint);
    if (isEmptied || !isChanged) this.ui.note(`${message} ${hint}`);
  }
}

/** Whether standard output is an empty file. A file shared with standard error counts as a log. */
function isOutputEmptyFile(): boolean {
  const output = statAny(1);
  const errors = statAny(2);
  return output.isFile() && output.size === 0n && output.ino !== errors.ino;
}

/** Warns about a trailing asterisk, which is a wildcard in other systems but literal here. */
function noteOn(permission: string, prefix: string): readonly string[] {
  const placeholder = placeholderIn(prefix);
  if (!prefix.endsWith("*"))
    return placeholder
      ? [
          `${shellWord(prefix)} covers only keys with the text ${placeholder} in them: a prefix is no pattern.`,
        ]
      : [];
  const word = shellWord(prefix.replace(/(?<!\*)\*+$/, ""));
  return [
    `${shellWord(prefix)} covers only keys with the asterisk in them. For all keys that start with the text before it, use --${permission} ${word}.`,
  ];
}
