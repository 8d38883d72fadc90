/** Reads the sections and tables of the repository's pages. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Lines } from "./printed-ratios.js";

export function sectionsOf(file: string): string[] {
  return readFileSync(join(import.meta.dirname, "../../..", file), "utf8").split(/^#{2,} /m);
}

export function tableOf(section: string): Lines {
  const lines = section.split("\n").filter((line) => line.startsWith("|"));
  return lines.toSpliced(1, 1).map(cellsOf);
}

function cellsOf(line: string): string[] {
  return line
    .split("|")
    .slice(1, -1)
    .map((cell) => cell.trim());
}
