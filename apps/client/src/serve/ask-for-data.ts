/**
 * What `vc serve` does when servers would start without the data that they had before: it asks, or warns in the log.
 */
import { list } from "@vclock/toolkit/text";

import type { Terminal } from "../keys/ask-which.js";
import type { FormerData } from "../settings/local-servers/former-data.js";
import { warningLine } from "./log-line.js";

/** Asks which data to use. Escape and Ctrl-C start no server. */
export async function askForData(
  { names, dir }: FormerData,
  present: string,
  { input, output }: Terminal,
): Promise<"former" | "empty" | "none"> {
  const { isCancel, select } = await import("@clack/prompts");
  const answer = await select<"former" | "empty" | "none">({
    input,
    output,
    message: `The data of ${list(names)} is in ${dir}, not in ${present}. Which data do you want to use?`,
    options: [
      { value: "former", label: `The data in ${dir}` },
      { value: "empty", label: `None: start empty in ${present}` },
      { value: "none", label: "Cancel" },
    ],
  });
  return isCancel(answer) ? "none" : answer;
}

/** The warning for a script: text, or a line in the format of the servers' logs. */
export function formerDataNote(
  { names, dir }: FormerData,
  present: string,
  command: string,
  logFormat: string,
): string {
  const msg = `Starting empty in ${present}, but the data of ${list(names)} is in ${dir}.`;
  const hint = `To start with that data:  ${command}`;
  return warningLine("starts-empty", msg, hint, logFormat);
}
