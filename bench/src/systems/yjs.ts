/**
 * The server that the makers of Yjs publish for y-websocket. It keeps its documents in memory.
 */
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import type { ServerProcess } from "@vclock/toolkit/server-process";
import type { Workspace } from "../workspace.js";

const MANIFEST = createRequire(import.meta.url).resolve("@y/websocket-server/package.json");

interface YjsServer {
  /** Its `http:` URL, which also takes WebSockets, with a document's name as the path. */
  readonly url: string;
  readonly process: ServerProcess;
}

export function startYjs(workspace: Workspace): Promise<YjsServer> {
  return start(workspace, join(dirname(MANIFEST), "src/server.js"));
}

export function startCompressingYjs(workspace: Workspace): Promise<YjsServer> {
  return start(workspace, join(import.meta.dirname, "../../dist/systems/yjs-server.js"));
}

async function start(workspace: Workspace, main: string): Promise<YjsServer> {
  const [port = 0] = await freePorts(1);
  const env = { HOST: LOOPBACK, PORT: String(port) };
  const server = workspace.start("y-websocket", process.execPath, [main], env);
  const url = `http://${LOOPBACK}:${port}/`;
  await workspace.until("the start of y-websocket", async () => (await fetch(url)).ok);
  return { url, process: server };
}
