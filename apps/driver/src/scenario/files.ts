/** Finds and reads scenario files. */
import { existsSync, readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";

import { statAny } from "@vclock/toolkit/stat";
import { type Problem, ScenarioSyntaxError, UsageError } from "../errors.js";
import { readText } from "../files.js";
import { parseScenario } from "./parse.js";
import type { Scenario } from "./types.js";

const SHIPPED = fileURLToPath(new URL("../../scenarios", import.meta.url));

/** The files of the scenarios that ship with this package, in the order in which to read them. */
export function shippedFiles(): readonly string[] {
  return yamlFiles(SHIPPED);
}

/**
 * Reads scenario files. For a folder, reads every `.yaml` and `.yml` file in it.
 *
 * @param files by default those that ship with this package
 * @throws ScenarioSyntaxError with the mistakes of all files
 * @throws UsageError for a file that cannot be read, and for two scenarios with the same name
 */
export function loadScenarios(files: readonly string[] = []): readonly Scenario[] {
  const all = files.length === 0 ? shippedFiles() : files.flatMap(expanded);
  const problems: Problem[] = [];
  const scenarios = all.flatMap((file) => {
    try {
      return [parseScenario(readText(file, `cannot read ${file}`), shortest(file))];
    } catch (error) {
      if (!(error instanceof ScenarioSyntaxError)) throw error;
      problems.push(...error.problems);
      return [];
    }
  });
  if (problems.length > 0) throw new ScenarioSyntaxError(problems);
  for (const [index, { name, file }] of scenarios.entries()) {
    const other = scenarios.slice(0, index).find((each) => each.name === name);
    if (other !== undefined) {
      throw new UsageError(`${other.file} and ${file} both have the name ${name}`);
    }
  }
  return scenarios;
}

function yamlFiles(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((file) => /\.ya?ml$/.test(file))
    .toSorted()
    .map((file) => join(folder, file));
}

function expanded(path: string): readonly string[] {
  const folder = existsSync(path) && statAny(path).isDirectory();
  if (!folder) return [path];
  const files = yamlFiles(path);
  if (files.length === 0) throw new UsageError(`${path}: this folder has no .yaml file`);
  return files;
}

/** The path from the current folder, when that is shorter. */
function shortest(file: string): string {
  const near = relative(process.cwd(), file);
  return near.length < file.length ? near : file;
}
