import { count, duration } from "@vclock/toolkit/text";

import { type RequestScope, VcCommand } from "../base/command.js";
import { clientFlags, httpPortsFlag, option, requiredArg, toggle } from "../base/flags.js";
import { examples, EXIT, REQUEST_EXITS } from "../cli/about.js";
import { ExitCode, interrupted, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import type { Report } from "../cli/report.js";
import { commandLine } from "../cli/suggestions.js";
import { Plan } from "../recover/plan.js";
import { carryOut, prepare, type Task } from "../recover/recovery.js";
import { previewDocument, previewText, resultNotes } from "../recover/report.js";
import { saveUndoFile } from "../recover/undo-file.js";

/** `vc recover BACKUP PREFIX` */
export default class Recover extends VcCommand {
  static override summary = "Put one prefix of a backup back into running servers.";
  static override description =
    "It shows what would change, and asks first. Values get their old authors, and conflicts their old order. Members of spaces stay, and so does what was created since. It saves what it replaces in an undo file, which is a BACKUP too. After an interruption, run it again.";
  static override examples = examples({
    "Recover a space": "vc recover /backup/monday 'spaces/{app:ann/k3q9x7}/'",
    "Show the old and the live value of a key": "vc recover /backup/monday color --dry-run",
  });
  static override exits = [EXIT.fileFailed, ...REQUEST_EXITS];
  static override documents = {
    "--json":
      '{"backup", "prefix", "writes", "groups": [{"type", "name", "changed", "back", "created", "same"}], "examples": [{"key", "outcome", "fields": [{"field", "backup", "live"}]}], "access", "authors", "counters", "text": {"completed", "kept"}, "expired", "withheld": {"members", "locked", "banned"}, "warnings", "result": {"undoFile", "written", "edited", "conflicts", "rejected"} or null}; writes is the number of keys to write or delete; lists that can be long are {"count", "first"}',
  };
  static override related = ["backup", "restore", "export"];
  static override args = {
    backup: requiredArg("a folder of vc backup or vc site backup, or a file of vc export"),
    prefix: requiredArg("a space, a collection, a record, a key, or another prefix"),
  };
  static override flags = {
    ...clientFlags,
    ...httpPortsFlag,
    "dry-run": toggle("only show what would change", { exclusive: ["yes"] }),
    yes: toggle("do not ask for confirmation"),
    "delete-new": toggle("also delete what was created since the backup"),
    members: toggle("also recover the roles, links and locks of spaces"),
    banned: toggle("also bring back deleted data of banned users"),
    "no-authors": toggle("write under your own name, which needs no administer"),
    "any-cluster": toggle("accept a backup of other servers"),
    "undo-dir": option("DIR", "folder for the undo file [default: the current one]"),
  };
  protected override isWrite = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Recover);
    if (args.prefix === "") {
      throw new UsageError(
        "PREFIX is empty. Nothing was changed.",
        advice`If it comes from a variable, check that this is set. To reset all keys, use ${vc("restore")}`,
      );
    }
    const task: Task = {
      ...args,
      isDryRun: flags["dry-run"],
      deletesNew: flags["delete-new"],
      changesMembers: flags.members,
      includesBanned: flags.banned,
      keepsAuthors: !flags["no-authors"],
      allowsForeign: flags["any-cluster"],
      httpPorts: flags["http-ports"],
    };
    const settings = this.settings(flags);
    const plan = await Plan.create();
    try {
      const recover = (scope: RequestScope): Promise<Report> =>
        this.recover(scope, task, plan, flags.yes, flags["undo-dir"] ?? ".");
      this.print(await this.request(settings, "reading the backup", recover));
    } finally {
      await plan.close();
    }
  }

  private async recover(
    scope: RequestScope,
    task: Task,
    plan: Plan,
    isConfirmed: boolean,
    undoDir: string,
  ): Promise<Report> {
    const { ui } = this;
    const preview = await prepare(scope, task, plan);
    const document = { ...previewDocument(preview), result: null };
    const keys = count(plan.writes, "key");
    await scope.asking(async () => {
      const text = previewText(preview, ui.view);
      if (!ui.json && text !== "") await ui.lines(`${text}\n\n`);
    });
    if (plan.writes === 0) return { document, text: "Nothing to change." };
    if (task.isDryRun) return { document, text: `Dry run: ${keys} would change.` };
    if (!isConfirmed) await scope.asking(() => this.confirm(keys));

    const startedAt = performance.now();
    const { prefix } = task;
    const undoFile = await saveUndoFile(undoDir, { prefix, token: preview.token }, plan);
    // Printed now, in case the process is killed.
    await scope.asking(async () => ui.rest({ notes: [`saved the live values in ${undoFile}`] }));
    const undoFlags = [
      ...(task.changesMembers ? ["--members"] : []),
      ...(task.keepsAuthors ? [] : ["--no-authors"]),
    ];
    const undo = `To undo it:  ${commandLine(ui.view.call, "recover", [undoFile, prefix], undoFlags)}`;
    const progress = await carryOut(scope, task, plan, undo);
    const took = duration(performance.now() - startedAt);
    return {
      document: { ...document, result: { undoFile, ...progress } },
      text: `recovered ${count(progress.written, "key")} in ${took}`,
      notes: [...resultNotes(progress), undo],
      exitCode: progress.rejected.count === 0 ? ExitCode.done : ExitCode.notAllowed,
    };
  }

  /** @throws CliError unless the user agrees */
  private async confirm(keys: string): Promise<void> {
    if (!this.canAsk) {
      const message = `This changes ${keys}. Nothing was changed yet.`;
      throw new UsageError(message, "To go ahead, add --yes. To only look, add --dry-run.");
    }
    const { confirm } = await import("@clack/prompts");
    const { stdin: input, stderr: output } = process;
    const answer = await confirm({
      message: `Change ${keys}?`,
      initialValue: false,
      input,
      output,
    });
    if (answer !== true) throw interrupted("Nothing was changed.");
  }
}
