/** Runs `vc` against the first server of a cluster. */
import { execFile } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { Cluster } from "./vclock.js";

const VC = join(
  dirname(createRequire(import.meta.url).resolve("@vclock/cli/package.json")),
  "bin/run.js",
);

/** @param home keeps the user's own settings from `vc`, and `vc` from the user's files */
export async function vc(cluster: Cluster, home: string, ...args: string[]): Promise<void> {
  const server = ["--hosts", LOOPBACK, "--ports", portOf(cluster.addresses)];
  const options = { cwd: home, env: { HOME: home } };
  await promisify(execFile)(process.execPath, [VC, ...args, ...server], options);
}

export function backUp(cluster: Cluster, home: string, ...args: string[]): Promise<void> {
  return vc(cluster, home, "backup", ...args, "--http-ports", portOf(cluster.httpAddresses));
}

function portOf([address = ""]: readonly string[]): string {
  return address.slice(address.lastIndexOf(":") + 1);
}
