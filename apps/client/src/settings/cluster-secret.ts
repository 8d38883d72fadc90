/**
 * Checks the file with the cluster secret. Errors quote nothing of it.
 */
import { ConfigError } from "../cli/errors.js";
import { readText } from "./credentials.js";
import type { NamedFile } from "./security.js";

const SECRET_CHARS_MIN = 32;

/** @throws ConfigError if servers would not start with this file */
export function checkClusterSecret({ path, source }: NamedFile): void {
  const secrets = readText(path, source)
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== "");
  const problem =
    secrets.length === 0
      ? "is empty"
      : secrets.some(({ length }) => length < SECRET_CHARS_MIN)
        ? `has a secret of fewer than ${SECRET_CHARS_MIN} characters`
        : undefined;
  if (problem === undefined) return;
  throw ConfigError.of(
    source,
    `${path} ${problem}`,
    "Copy the file from another server. For a new cluster, make a secret:  openssl rand -hex 32",
  );
}
