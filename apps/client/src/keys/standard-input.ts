import { fstatSync } from "node:fs";
import { isatty } from "node:tty";

import { FileError } from "../cli/errors.js";

/** @throws FileError if it is a folder: Node takes that for an empty file, and `vc` would write an empty value */
export function standardInput(): NodeJS.ReadStream & { fd: 0 } {
  if (!isatty(0) && fstatSync(0).isDirectory())
    throw new FileError("Cannot read standard input: it is a folder.");
  return process.stdin;
}
