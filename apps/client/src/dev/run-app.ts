/** Runs the command after `vc dev --`, in the same terminal. */
import { type ChildProcess, spawnSync } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";

import type { Endpoints } from "@vclock/dev/internal/project";
// On Windows, the commands of npm packages are batch files, which Node's `spawn` does not run.
import spawn from "cross-spawn";

import { UsageError } from "../cli/errors.js";
import type { stopSignals } from "../serve/stop-signals.js";
import { backendVariables } from "../settings/dev-mode.js";

/** The terminal sends Ctrl-C to the command too, which gets this long to end by itself. */
const GRACE_MS = 1_000;

/** Bundlers pass only variables with their own prefix on to the page. These have no token. */
const PAGE_VARIABLES = ["VCLOCK_DEV", "NEXT_PUBLIC_VCLOCK_DEV", "EXPO_PUBLIC_VCLOCK_DEV"];

function pageVariables({ url }: Endpoints): Record<string, string> {
  return Object.fromEntries(PAGE_VARIABLES.map((name) => [name, url]));
}

/** @returns the command's exit code @throws UsageError if it cannot be started */
export async function runApp(
  [program = "", ...args]: readonly string[],
  endpoints: Endpoints,
  { stop, hurry }: ReturnType<typeof stopSignals>,
): Promise<number> {
  const env = { ...process.env, ...pageVariables(endpoints), ...backendVariables(endpoints) };
  const child = spawn(program, args, { env, stdio: "inherit" });
  stop.addEventListener("abort", () => setTimeout(() => end(child, "SIGTERM"), GRACE_MS).unref());
  hurry.addEventListener("abort", () => end(child, "SIGKILL"));
  try {
    const [code, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals];
    return code ?? 128 + constants.signals[signal];
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new UsageError(
      `Cannot run ${JSON.stringify(program)}: ${code === "ENOENT" ? "no such command" : code}`,
      "The commands of your project's packages are found if you start vc with npx, or in an npm script.",
      { cause },
    );
  }
}

function end(child: ChildProcess, signal: NodeJS.Signals): void {
  // A batch file runs in cmd.exe. Killing only that would leave the app running, with its port.
  if (process.platform === "win32" && child.exitCode === null)
    spawnSync("taskkill", ["/pid", String(child.pid), "/t", "/f"]);
  child.kill(signal);
}
