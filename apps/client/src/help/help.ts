/**
 * `vc help` and `--help`. Each page fits on one screen: what several commands share is in a topic.
 */
import { Help, type Command } from "@oclif/core";

import { failIfOutputFails } from "../cli/ui.js";
import { reportUnknown } from "./command-not-found.js";
import { argRow, flagRow, nameOf, usageOf, type Described, type Row } from "./tables.js";
import { TOPICS, topicOf } from "./topics.js";

/** The commands on the first page, by heading. The rest follow under "OTHER". */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  KEYS: ["read", "update", "delete", "add", "resolve", "keys", "records", "watch", "shell", "ask"],
  SERVERS: ["serve", "dev", "status", "doctor", "trace", "users", "access", "certs", "site"],
  DATA: ["spaces", "backup", "verify", "restore", "recover", "export", "import"],
};

const INTRODUCTION = "vc is the command line of vclock, a key-value store that keeps conflicts.";

const FIRST_STEPS: readonly Row[] = [
  ["vc serve", "Start here: run three servers on this machine."],
  ["vc help NAME", "Show a command's flags and examples, or a topic."],
];

/** A longer label gets a line of its own. */
const LABEL_WIDTH = 22;

export default class VcHelp extends Help {
  override async showHelp(argv: string[]): Promise<void> {
    failIfOutputFails();
    const { config } = this;
    const [word, ...more] = argv.filter((arg) => !arg.startsWith("-"));
    const id = [word, ...more].slice(0, 2).join(":");
    const topic = TOPICS.find(({ name }) => name === word);
    if (topic !== undefined) {
      const command = config.findCommand(more.join(":"));
      if (more.length > 0 && !command) return reportUnknown(more.join(":"), argv, config);
      const rows = topic.rows(command ? [command] : this.commands);
      const width = Math.min(LABEL_WIDTH, Math.max(0, ...rows.map(([{ length }]) => length + 2)));
      const table = this.table(topic.name.toUpperCase(), rows, width);
      return this.print(this.wrap(topic.introduction), table);
    }
    const isKnown = word === undefined || config.findCommand(word) || config.findTopic(id);
    if (isKnown || config.findCommand(id)) await super.showHelp(argv);
    else reportUnknown(id, argv, config);
  }

  override async showRootHelp(): Promise<void> {
    const rows = new Map<string, Row>();
    for (const { id, aliases, summary } of this.commands) {
      const [name = id] = id.split(":");
      const about = name === id ? summary : this.config.findTopic(name)?.description;
      if (about !== undefined) rows.set(name, [[name, ...aliases].join(", "), about]);
    }
    const grouped = new Set(Object.values(GROUPS).flat());
    const groups = { ...GROUPS, OTHER: [...rows.keys()].filter((name) => !grouped.has(name)) };
    const rowOf = (name: string): Row => rows.get(name) as Row;
    const topics = TOPICS.map(({ name, summary }): Row => [name, summary]);
    this.print(
      this.table(INTRODUCTION, FIRST_STEPS),
      ...Object.entries(groups).map(([heading, names]) => this.table(heading, names.map(rowOf))),
      this.table("TOPICS", topics),
    );
  }

  override async showCommandHelp(command: Command.Loadable): Promise<void> {
    const { id, summary = "", description = "", aliases, args, examples = [] } = command;
    const { documents, related = ["doctor"] }: Described = command;
    const name = nameOf(this.commands.find((each) => each.aliases.includes(id))?.id ?? id);
    const flags = Object.values(command.flags);
    const own = flags.filter((flag) => topicOf(flag) === undefined);
    const shared = TOPICS.flatMap((topic): Row[] => {
      const names = flags.filter((flag) => topicOf(flag) === topic).map((flag) => `--${flag.name}`);
      return names.length === 0 ? [] : [[`vc help ${topic.name}`, names.join(", ")]];
    });
    own.sort((a, b) => Number(a.name === "json") - Number(b.name === "json"));
    const pages = `vc help exit-codes ${name}${documents ? `, vc help json ${name}` : ""}`;
    const also = aliases.length === 0 ? "" : `    (or vc ${aliases.join(", vc ")})`;
    const samples = examples.map((each) =>
      typeof each === "string" ? each : `# ${each.description}\n${each.command}`,
    );
    this.print(
      this.wrap(`${summary} ${description}`.trim()),
      this.part("USAGE", `${usageOf({ id: name, args })} [FLAGS]${also}`),
      this.table("ARGUMENTS", Object.values(args).map(argRow)),
      this.table("FLAGS", own.map(flagRow)),
      this.table("SHARED FLAGS", shared),
      this.part("EXAMPLES", samples.join("\n")),
      this.part("SEE ALSO", `vc ${related.join(", vc ")}\n${pages}`),
    );
  }

  /** Without the copies that oclif makes for aliases. */
  private get commands(): readonly Command.Loadable[] {
    return this.sortedCommands.filter(({ id, aliases }) => !aliases.includes(id));
  }

  private table(heading: string, rows: readonly Row[], width = LABEL_WIDTH): string {
    const lines = rows.map(([label, about]) => {
      const text = this.indent(this.wrap(about, width + 2), width);
      const fits = label.length + 2 <= width;
      return fits ? label + text.slice(label.length) : `${label}\n${text}`;
    });
    return this.part(heading, lines.join("\n"));
  }

  /** Unlike oclif's `section`, this does not wrap lines: commands can be copied. */
  private part(heading: string, body: string): string {
    return body && `${heading}\n${this.indent(body)}`;
  }

  private print(...parts: readonly string[]): void {
    this.log(parts.filter((part) => part !== "").join("\n\n"));
  }
}
