/**
 * Asks the user which value to keep. The question goes to standard error, so that standard output
 * has only the result.
 */
import type { Readable, Writable } from "node:stream";

import { escapeInLine } from "@vclock/toolkit/text";

import { INTERRUPTED, interrupted } from "../cli/errors.js";
import { withStamp, writtenAt } from "./reports/siblings.js";
import { showValueInLine } from "../values/value.js";
import { isForJson, typedValue, type Choice, type Conflict } from "./resolve.js";

export interface Terminal {
  readonly input: Readable;
  readonly output: Writable & { readonly columns?: number };
}

/**
 * Users choose with the arrow keys, by typing a number, or by typing a part of the text.
 *
 * @throws RequestFailedError after Escape and Ctrl-C
 */
export async function askForChoice(
  { key, versions }: Conflict,
  { input, output }: Terminal,
): Promise<Choice> {
  const { autocomplete, isCancel, text } = await import("@clack/prompts");
  const columns = Math.max(30, (output.columns ?? 80) - 40);
  const answer = await autocomplete<string>({
    input,
    output,
    message: `Which value of ${escapeInLine(key)} do you want to keep?`,
    options: [
      ...versions.map((version, i) => ({
        value: `${i + 1}`,
        label: `${i + 1}  ${showValueInLine(version, columns)}`,
        hint: withStamp(writtenAt(version), version),
      })),
      { value: "value", label: "Write a new value" },
      { value: "delete", label: "Delete the key" },
      { value: "leave", label: "Keep the conflict" },
    ],
    filter: (typed, { value, label = "" }) =>
      /^\d+$/.test(typed) ? value === typed : label.toLowerCase().includes(typed.toLowerCase()),
    validate: (value) => (value === undefined ? "Choose one of the options." : undefined),
  });
  if (isCancel(answer)) throw interrupted(INTERRUPTED.no);
  if (answer === "leave" || answer === "delete") return { type: answer };
  if (answer === "value") {
    const typed = await text({
      input,
      output,
      message: isForJson(versions) ? "New value, as JSON:" : "New value, as text:",
      validate: (value = "") => problemOf(() => typedValue(value, versions)),
    });
    if (isCancel(typed)) throw interrupted(INTERRUPTED.no);
    return { type: "value", value: typedValue(typed ?? "", versions) };
  }
  const version = versions[Number(answer) - 1];
  return version === undefined ? { type: "leave" } : { type: "keep", version };
}

/** For `validate` of a question: the message of the error that `parse` throws. */
export function problemOf(parse: () => unknown): string | undefined {
  try {
    parse();
    return undefined;
  } catch (error) {
    return escapeInLine((error as Error).message);
  }
}
