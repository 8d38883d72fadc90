import { resolve } from "node:path";
import { freePorts } from "@vclock/toolkit/ports";
import type { ServerProcess } from "@vclock/toolkit/server-process";
import type { Workspace } from "../workspace.js";
import { builtServer, SERVERS } from "./system.js";

/** Starts the `server.ts` of a folder three times. Each gets the flags, a path to write to, and the ports of all servers, its own first. */
export async function startBareCluster(
  workspace: Workspace,
  folder: string,
  flags: readonly string[] = [],
): Promise<{ readonly processes: readonly ServerProcess[]; readonly ports: readonly number[] }> {
  const server = builtServer(folder);
  const ports = await freePorts(SERVERS);
  const processes = ports.map((port, at) => {
    const file = resolve(workspace.directory, `${folder}-${port}`);
    const all = [...ports.slice(at), ...ports.slice(0, at)].map(String);
    return workspace.start(`${folder} ${at + 1}`, process.execPath, [
      server,
      ...flags,
      file,
      ...all,
    ]);
  });
  await Promise.all(processes.map(({ started }) => started));
  return { processes, ports };
}
