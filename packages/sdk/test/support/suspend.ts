/**
 * Suspends this process as a laptop's lid does, with everything in it, and continues it after so
 * many milliseconds.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";

export async function suspend(milliseconds: number): Promise<void> {
  const script = `read go; sleep ${milliseconds / 1000}; kill -CONT ${process.pid}`;
  const waker = spawn("sh", ["-c", script], { stdio: ["pipe", "ignore", "ignore"] });
  await once(waker, "spawn");
  await new Promise<void>((resolve) => waker.stdin.end("go\n", () => resolve()));
  process.kill(process.pid, "SIGSTOP");
}
