/** Programs that are installed on this machine, such as database servers. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter } from "node:path";

/** Servers are often installed in folders outside the PATH of users. */
export const PATH: string = [process.env["PATH"], "/usr/sbin", "/usr/local/sbin"].join(delimiter);

/** `setpriv` makes the system kill a program when this process dies. */
const SETPRIV = "/usr/bin/setpriv";
const tie = existsSync(SETPRIV) ? [SETPRIV, "--pdeathsig", "KILL", "--"] : [];

/** The command that runs a program which ends with this process, however that ends. */
export function tiedCommand(program: string, args: readonly string[]): [string, ...string[]] {
  const [file = program, ...rest] = [...tie, program, ...args];
  return [file, ...rest];
}

/** The version of an installed program; `undefined` if it is missing. */
export function programVersion(name: string): string | undefined {
  const env = { ...process.env, PATH };
  const { error, stdout } = spawnSync(name, ["--version"], { env, encoding: "utf8" });
  return error ? undefined : (/(?<!\d)\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? "of unknown version");
}
