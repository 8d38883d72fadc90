/** The files that flags and arguments name. */
import { readFileSync, writeFileSync } from "node:fs";
import { decodeFile } from "@vclock/trace";
import { orUsageError } from "./errors.js";

/** Reads a text file. @throws UsageError that starts with `failure` */
export function readText(file: string, failure: string): string {
  return orUsageError(failure, () => decodeFile(readFileSync(file)));
}

/** Writes a file that a flag asks for. @throws UsageError with the flag's name when that fails */
export function writeReport(flag: string, file: string, text: string): void {
  orUsageError(`--${flag}: cannot write ${file}`, () => writeFileSync(file, text));
}
