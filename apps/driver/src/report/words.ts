/** What every report for people needs. */
import { styleText } from "node:util";
import { escapeInLine } from "@vclock/toolkit/text";

export type Style = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";
export type Paint = (style: Style, text: string) => string;

/** Lines of reports are at most this long, unless a word is longer. */
export const WIDTH = 100;

/** Colours text, or leaves it as it is. */
export function painter(isColoured: boolean): Paint {
  return (style, text) => (isColoured ? styleText(style, text, { validateStream: false }) : text);
}

/**
 * Breaks a text into lines at its spaces, and shows control characters instead of sending them to
 * the terminal.
 *
 * @param indent stands before every line, and counts
 * @param hang is added to it from the second line on
 */
export function wrapped(text: string, indent = "", hang = "", width = WIDTH): string {
  const lines: string[] = [];
  let line = indent;
  let isEmpty = true;
  for (const word of escapeInLine(text).split(" ")) {
    if (!isEmpty && line.length + 1 + word.length > width) {
      lines.push(line);
      line = indent + hang;
      isEmpty = true;
    }
    line += isEmpty ? word : ` ${word}`;
    isEmpty = false;
  }
  return [...lines, line].join("\n");
}
