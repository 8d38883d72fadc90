/**
 * Prints changes as they arrive.
 */
import type { Change, Changes, Client, KeyChange, Version } from "@vclock/sdk";
import { escapeInLine } from "@vclock/toolkit/text";

import { commandLine } from "../cli/suggestions.js";
import { changeDocument } from "./reports/documents.js";
import { withStamp } from "./reports/siblings.js";
import type { View } from "../cli/style.js";
import type { Ui } from "../cli/ui.js";
import { showValueInLine, wholeValueInLine } from "../values/value.js";

/** The width of a terminal that is kept for keys. */
const KEY_COLUMNS = 24;

/**
 * Prints each change on a line, until there are no more or the reader closes the pipe.
 * @returns how many keys changed
 */
export async function watchChanges(changes: Changes, ui: Ui): Promise<number> {
  let count = 0;
  for await (const change of changes) {
    if (change.type === "changed") count += 1;
    await print(change, ui);
    if (ui.outputClosed) break;
  }
  return count;
}

/**
 * Reports on a terminal that no server can be reached, and when one answers again. Ends with the
 * client, or when the signal fires.
 */
export async function reportOutages(
  client: Pick<Client, "events" | "servers">,
  ui: Ui,
  signal: AbortSignal,
): Promise<void> {
  const lost = new Set<number>();
  const isOutage = (): boolean => lost.size === client.servers.length;
  for await (const event of client.events({ signal })) {
    const wasOutage = isOutage();
    if (event.type === "unreachable") {
      lost.add(event.server.index);
      if (isOutage() && !wasOutage)
        ui.remark(ui.view.err.yellow("Lost all servers. Reconnecting …"));
    } else if (event.type === "using") {
      lost.clear();
      if (wasOutage) ui.remark(ui.view.err.dim(`Reconnected to ${event.server.name}.`));
    }
  }
}

async function print(change: Change, ui: Ui): Promise<void> {
  if (ui.json) await ui.lines(`${JSON.stringify(changeDocument(change))}\n`);
  else if (change.type === "changed") await ui.lines(`${changeLine(change, ui.view)}\n`);
  else {
    ui.note(
      ui.view.err.yellow("Some deletes may be missing: the servers no longer remember them."),
    );
    ui.note(`To list the keys that exist:  ${commandLine(ui.view.call, "keys")}`);
  }
}

/**
 * The key, a tab, and its value or values. A terminal gets values that fit its width, a program
 * whole ones.
 */
export function changeLine(
  { key, versions }: Pick<KeyChange, "key" | "versions">,
  view: View,
): string {
  const { out, columns, terminal } = view;
  const name = escapeInLine(key);
  if (versions.length === 0) return `${name}\t${out.dim("deleted")}`;
  const room = Math.max(12, Math.floor(Math.max(20, columns - KEY_COLUMNS) / versions.length));
  const isStamped = terminal && versions.length > 1;
  const values = versions
    .map((version) => (terminal ? showValueInLine(version, room) : wholeValueInLine(version)))
    .map((text, i) => (isStamped ? withStamp(text, versions[i] as Version) : text))
    .join(" | ");
  if (versions.length === 1) return `${name}\t${values}`;
  return `${name}\t${out.yellow(`conflict (${versions.length} values):`)} ${values}`;
}
