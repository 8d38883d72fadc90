/** The user's state directory for `vc`: `$XDG_STATE_HOME/vclock`, by default `~/.local/state/vclock`. */
import { homedir } from "node:os";
import { join } from "node:path";

export function statePath(env: Readonly<Record<string, string | undefined>>, file: string): string {
  return join(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "vclock", file);
}
