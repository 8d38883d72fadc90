/**
 * Runs commands of `vc-driver` in this process, from source, because starting Node and oclif takes
 * longer than most tests. Not for `simulate` without `--replay`, whose threads need the built
 * package. Only one at a time, because they use this process's streams and folder.
 */
import { join } from "node:path";
import { Config } from "@oclif/core";
import DriverHelp from "../../src/help.js";
import { COMMANDS } from "../../src/index.js";
import { reportUnknownCommand } from "../../src/not-found.js";
import { type Ended, FIXTURES } from "./driver.js";

let config: Config | undefined;

export function runCommand(name: string, ...args: readonly string[]): Promise<Ended> {
  return captured(async (config) => {
    const command = COMMANDS[name];
    if (command === undefined) {
      reportUnknownCommand([name, ...args], config);
      return;
    }
    // As oclif does when it looks a command up.
    command.id = name;
    await command.run([...args], config);
  });
}

/** What `vc-driver help WORDS` prints. */
export function runHelp(...words: readonly string[]): Promise<Ended> {
  return captured((config) => new DriverHelp(config).showHelp([...words]));
}

async function captured(act: (config: Config) => Promise<void>): Promise<Ended> {
  config ??= await Config.load(join(import.meta.dirname, "../.."));
  const { stdout, stderr } = process;
  const writers = { stdout: stdout.write, stderr: stderr.write };
  const printed = { stdout: "", stderr: "" };
  const before = { dir: process.cwd(), NODE_ENV: process.env["NODE_ENV"] };
  // In tests, oclif warns of commands that fail before they have parsed their flags.
  process.env["NODE_ENV"] = "production";
  process.chdir(FIXTURES);
  for (const stream of ["stdout", "stderr"] as const) {
    process[stream].write = (text: string | Uint8Array): boolean => {
      printed[stream] += String(text);
      return true;
    };
  }
  try {
    await act(config);
    return { code: Number(process.exitCode ?? 0), ...printed };
  } finally {
    stdout.write = writers.stdout;
    stderr.write = writers.stderr;
    process.exitCode = undefined;
    process.chdir(before.dir);
    process.env["NODE_ENV"] = before.NODE_ENV ?? "test";
  }
}
