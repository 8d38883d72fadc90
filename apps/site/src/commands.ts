/**
 * The reference of a command, as Markdown, from the manifest that oclif writes when the command is
 * built.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { root } from "./documents.js";

interface Flag {
  readonly name: string;
  readonly type: string;
  readonly hidden?: boolean;
  readonly summary?: string;
  readonly description?: string;
  readonly helpValue?: string | readonly string[];
  readonly options?: readonly string[];
}

interface Command {
  readonly id: string;
  readonly hidden?: boolean;
  readonly summary?: string;
  readonly description?: string;
  readonly args: Readonly<Record<string, { readonly name: string; readonly required?: boolean }>>;
  readonly flags: Readonly<Record<string, Flag>>;
  readonly examples?: readonly (
    | string
    | { readonly description: string; readonly command: string }
  )[];
}

/**
 * @param bin the command's name: `vc`
 * @param dir its package, from the repository's root
 */
export function commandReference(bin: string, dir: string): string {
  const file = join(root, dir, "oclif.manifest.json");
  const { commands } = JSON.parse(readFileSync(file, "utf8")) as {
    readonly commands: Readonly<Record<string, Command>>;
  };
  const shown = Object.values(commands).filter(({ hidden }) => hidden !== true);
  return [`# ${bin}: all commands`, ...shown.map((command) => section(bin, command))].join("\n\n");
}

function section(bin: string, { id, args, flags, examples = [], ...command }: Command): string {
  const words = Object.values(args).map(({ name, required }) =>
    required === true ? name.toUpperCase() : `[${name.toUpperCase()}]`,
  );
  const rows = Object.values(flags)
    .filter(({ hidden }) => hidden !== true)
    .map(
      (flag) =>
        `| \`--${flag.name}${describeValue(flag)}\` | ${cell(flag.description ?? flag.summary)} |`,
    );
  const lines = examples.map((each) =>
    typeof each === "string" ? each : `# ${each.description}\n${each.command}`,
  );
  return [
    `## ${bin} ${id}`,
    command.summary ?? "",
    code([bin, id, ...words, ...(rows.length > 0 ? ["[FLAGS]"] : [])].join(" ")),
    command.description ?? "",
    rows.length === 0 ? "" : ["| flag | |", "| --- | --- |", ...rows].join("\n"),
    lines.length === 0 ? "" : `Examples:\n\n${code(lines.join("\n"))}`,
  ]
    .filter((part) => part !== "")
    .join("\n\n")
    .replaceAll(/<%= *config\.bin *%>/g, bin)
    .replaceAll(/<%= *command\.id *%>/g, id);
}

const code = (text: string): string => `\`\`\`sh\n${text}\n\`\`\``;
const cell = (text = ""): string => text.replaceAll("|", "\\|").replaceAll("\n", " ");

function describeValue({ type, helpValue, options, name }: Flag): string {
  if (type === "boolean") return "";
  return ` ${cell(String(helpValue ?? options?.join("|") ?? name.toUpperCase()))}`;
}
