/**
 * Runs a command of `vc` in this process, from source. This is the same as a process, without the
 * time that Node needs to start.
 */
import { join } from "node:path";

import { Config } from "@oclif/core";

import { COMMANDS } from "../../src/index.js";
import type { Finished } from "./processes.js";

let config: Config | undefined;

/** Not two at a time: they share the output of this process. */
export async function runCommand(
  [name = "", ...args]: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Finished> {
  config ??= await Config.load(join(import.meta.dirname, "../.."));
  const before = { ...process.env };
  const writers = { stdout: process.stdout.write, stderr: process.stderr.write };
  const printed = { stdout: "", stderr: "" };
  const emitters: readonly NodeJS.EventEmitter[] = [process, process.stdout, process.stderr];
  const listeners = emitters.map((emitter) => [
    ...emitter.listeners("exit"),
    ...emitter.listeners("error"),
  ]);
  // Nothing is remembered. In tests, oclif also warns about commands that fail before they have
  // parsed their flags.
  Object.assign(process.env, { XDG_STATE_HOME: "/dev/null", ...env, NODE_ENV: "production" });
  for (const stream of ["stdout", "stderr"] as const) {
    process[stream].write = (text: string | Uint8Array, ...more: unknown[]): boolean => {
      printed[stream] += String(text);
      const done = more.at(-1);
      if (typeof done === "function") done();
      return true;
    };
  }
  try {
    await COMMANDS[name]?.run(args, config);
    return { code: Number(process.exitCode ?? 0), ...printed };
  } finally {
    process.stdout.write = writers.stdout;
    process.stderr.write = writers.stderr;
    process.exitCode = undefined;
    for (const [i, emitter] of emitters.entries()) {
      for (const event of ["exit", "error"]) {
        for (const listener of emitter.listeners(event)) {
          if (!listeners[i]?.includes(listener)) emitter.off(event, listener as () => void);
        }
      }
    }
    for (const variable of [...Object.keys(env), "XDG_STATE_HOME", "NODE_ENV"]) {
      if (before[variable] === undefined) delete process.env[variable];
      else process.env[variable] = before[variable];
    }
  }
}

/** Runs a command with `--json`, and parses its document. */
export async function runJson(
  args: readonly string[],
  env?: Readonly<Record<string, string>>,
): Promise<{ readonly code: number | null; readonly document: any }> {
  const end = args.indexOf("--");
  const flags = args.toSpliced(end === -1 ? args.length : end, 0, "--json");
  const { code, stdout, stderr } = await runCommand(flags, env);
  if (stdout.trim() === "") throw new Error(`vc ${args.join(" ")} printed nothing: ${stderr}`);
  return { code, document: JSON.parse(stdout) };
}
