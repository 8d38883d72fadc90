/**
 * Writes text with the macros of man(7).
 */

/** Escapes the special characters of roff. */
function inLine(text: string): string {
  return text
    .replaceAll("\\", String.raw`\e`)
    .replaceAll("-", String.raw`\-`)
    .replaceAll("'", String.raw`\(aq`)
    .replaceAll("`", String.raw`\(ga`)
    .replaceAll("^", String.raw`\(ha`)
    .replaceAll("~", String.raw`\(ti`)
    .replaceAll("…", "...")
    .replaceAll("–", String.raw`\(en`);
}

const COLUMNS = 76;

/** A paragraph, wrapped. No line of it is read as a macro. */
export function line(text: string): string {
  const lines = [""];
  for (const word of inLine(text.trim()).split(/\s+/)) {
    const last = lines.at(-1) ?? "";
    if (last !== "" && last.length + word.length >= COLUMNS) lines.push(word);
    else lines[lines.length - 1] = last === "" ? word : `${last} ${word}`;
  }
  return lines.map(guarded).join("\n");
}

function guarded(escaped: string): string {
  return /^[.']/.test(escaped) ? String.raw`\&${escaped}` : escaped;
}

function argument(text: string): string {
  return `"${inLine(text).replaceAll('"', String.raw`\(dq`)}"`;
}

export function macro(name: string, ...args: readonly string[]): string {
  return [`.${name}`, ...args.map(argument)].join(" ");
}

/** An indented paragraph below a bold heading. */
export function tagged(tag: string, ...text: readonly string[]): readonly string[] {
  return [".TP", macro("B", tag), ...text.map(line)];
}

/** An indented command on its own line. */
export function example(command: string): readonly string[] {
  return [
    ".RS 4",
    ".nf",
    ...command.split("\n").map((each) => guarded(inLine(each))),
    ".fi",
    ".RE",
  ];
}
