/**
 * `vc help` and `--help`: oclif's help, with environment variables, files and exit codes.
 */
import { Help, type Command } from "@oclif/core";

import { reportUnknown } from "./command-not-found.js";
import { failIfOutputFails } from "../cli/ui.js";
import { ENVIRONMENT, FILES } from "./facts.js";
import { exitTable, JSON_ERROR, type Described } from "./tables.js";

type Rows = [string, string][];

/** For `vc help` itself, which comes from a plugin. */
const RELATED_TO_HELP = ["doctor", "completion"];

export default class VcHelp extends Help {
  /** Reports an unknown command as `vc` does. */
  override async showHelp(argv: string[]): Promise<void> {
    failIfOutputFails();
    const words = argv.filter((arg) => !arg.startsWith("-"));
    const [word] = words;
    const id = words.slice(0, 2).join(":");
    const isKnown = [word, id].some(
      (each) => each !== undefined && this.config.findCommand(each) !== undefined,
    );
    if (word === undefined || isKnown || this.config.findTopic(id) !== undefined) {
      await super.showHelp(argv);
    } else reportUnknown(id, argv, this.config);
  }

  override async showRootHelp(): Promise<void> {
    await super.showRootHelp();
    const rows = (entries: typeof FILES): Rows => entries.map(({ name, about }) => [name, about]);
    this.say("ENVIRONMENT", rows(ENVIRONMENT));
    this.say("FILES", rows(FILES));
    this.say(
      "EXIT CODES",
      exitTable(this.config.commands).map(({ code, when, of }) => [
        String(code),
        of.length === 1 ? `${of.join()}: ${when}` : when,
      ]),
    );
    this.say("SEE ALSO", [
      ["vc help COMMAND", "flags and examples of a command"],
      ["vc doctor", "problems of this machine and the cluster"],
      ["man vc", "everything on one page"],
    ]);
  }

  override async showCommandHelp(command: Command.Loadable): Promise<void> {
    await super.showCommandHelp(command);
    this.say(
      "EXIT CODES",
      exitTable([command]).map(({ code, when }) => [String(code), when]),
    );
    const { documents, related = RELATED_TO_HELP }: Described = command;
    if (documents) this.say("JSON", [...Object.entries(documents), ["after an error", JSON_ERROR]]);
    const others = related.map((name) => `${this.config.bin} ${name}`);
    this.say("SEE ALSO", [
      [others.join(", "), ""],
      [`${this.config.bin} help`, "environment variables, config file, all exit codes"],
    ]);
  }

  /** oclif leaves blanks where a flag has no value or alternative: `[--parse ]`. */
  protected override formatCommand(command: Command.Loadable): string {
    return super.formatCommand(command).replaceAll(/(?<! ) +\]/g, "]");
  }

  private say(heading: string, rows: Rows): void {
    const body = this.renderList(rows, { indentation: 2, spacer: "\n" });
    this.log(this.section(heading, body));
    this.log("");
  }
}
