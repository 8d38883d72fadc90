/** Development mode of one project: a server with the project's data, and a gate for its pages. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DataDirectoryError, ListenError } from "@vclock/server";
import { DevError } from "../errors.js";
import { LOOPBACK } from "../loopback.js";
import { ACCESS_FILE, accessOf, type AccessOptions, replaceFile } from "../server/access.js";
import { type DevServer, type DevServerOptions, startDevServer } from "../server/dev-server.js";
import { newSecrets } from "../server/secrets.js";
import {
  createFolder,
  findRunning,
  inUse,
  secretsFor,
  START_AFRESH,
  usesDataIn,
} from "./folder.js";
import { type Gate, openGate } from "./gate.js";
import { OwnAccess } from "./own-access.js";
import {
  DATA,
  type Endpoints,
  folderOf,
  LAST_START,
  type LastStart,
  readLastStart,
} from "./project.js";

export interface DevOptions extends AccessOptions {
  /** Starts without data, and keeps none. Default: `false`. */
  readonly memory?: boolean | undefined;
  /** The port that pages connect to. Default: that of the last start, or any free port. */
  readonly port?: number | undefined;
}

export interface DevMode extends Endpoints {
  /** A link that signs in as the user `backend`. */
  readonly dashboardUrl: string;
  /** Where the data is; `undefined` in memory. */
  readonly folder: string | undefined;
  /** @throws DevError if they are invalid. The earlier ones then stay */
  setAccess(options: AccessOptions): void;
  close(): Promise<void>;
}

const OPTIONS: readonly string[] = ["rules", "storageBytes", "memory", "port"];

/** @throws DevError for an option that is unknown or invalid */
export function checkOptions(options: DevOptions): void {
  const refuse = (message: string): never => {
    throw new DevError("VC_DEV_OPTIONS", message);
  };
  const { port = 0, memory = false } = options;
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown !== undefined) refuse(`Unknown option ${unknown}. Use ${OPTIONS.join(", ")}`);
  if (!Number.isInteger(port) || port < 0 || port > 65_535) refuse("port must be 0 to 65535");
  if (typeof memory !== "boolean") refuse("memory must be true or false");
  accessOf(options, newSecrets());
}

/** @throws DevError for invalid options, and in production */
export function checkMayStart(options: DevOptions): void {
  if (process.env["NODE_ENV"] === "production") {
    const message =
      "Development mode signs anyone in, so it does not run with NODE_ENV=production.";
    throw new DevError("VC_DEV_UNSAFE", message);
  }
  checkOptions(options);
}

/**
 * Starts development mode for the project that `dir` is in.
 *
 * @param warn gets the mistakes that are made in a file of rules later
 * @param keepsAccess whether the rules and the quota of the last start stay
 * @throws DevError
 */
export async function startDevMode(
  dir: string,
  options: DevOptions,
  warn: (message: string) => void,
  keepsAccess = false,
): Promise<DevMode> {
  checkMayStart(options);
  const { memory, port, ...access } = options;
  const running = await findRunning(dir);
  const folder = folderOf(dir);
  if (running !== undefined && !memory && usesDataIn(folder, running)) throw inUse(running);
  createFolder(folder);
  const last = readLastStart(folder);
  const dataDir = join(folder, DATA);
  // A reset deletes the access file too.
  const hasAccess = existsSync(join(folder, ACCESS_FILE));
  const secrets = memory ? newSecrets() : secretsFor(folder, dataDir);
  const place = memory ? {} : { folder, dataDir, keepsAccess: keepsAccess && hasAccess };
  const server = await startAtLastPorts({ ...access, ...place, secrets, logLevel: "error" }, last);
  const gate = await openGateAt(server, secrets.id, port, last).catch(async (error: unknown) => {
    await server.close();
    throw error;
  });

  const { address, httpPort, backendToken } = server;
  const endpoints = { url: gate.url, address, httpPort, backendToken };
  const record = (process: { pid?: number }): void => {
    const start: LastStart = { format: 1, ...endpoints, ...process };
    replaceFile(join(folder, LAST_START), JSON.stringify(start));
  };
  // A server in memory can run beside the project's own, as for tests. `vc` uses the project's own.
  if (running === undefined || !memory) record({ pid: process.pid });
  const own = new OwnAccess((changed) => server.setAccess(changed), warn);
  own.watch(access);
  return {
    ...endpoints,
    dashboardUrl: dashboardUrlOf(endpoints),
    folder: memory ? undefined : folder,
    setAccess: (changed) => own.set(changed),
    async close() {
      own.unwatch();
      await gate.close();
      await server.close();
      if (readLastStart(folder)?.url === gate.url) record({});
    },
  };
}

export function dashboardUrlOf({ httpPort, backendToken }: Endpoints): string {
  return `http://${LOOPBACK}:${httpPort}/#token=${backendToken}`;
}

/** With the same ports, open tabs and backends reconnect after a restart. */
async function startAtLastPorts(options: DevServerOptions, last?: LastStart): Promise<DevServer> {
  try {
    const ports = last && { port: portOf(`tcp://${last.address}`), httpPort: last.httpPort };
    return await startDevServer({ ...options, ...ports });
  } catch (cause) {
    if (cause instanceof ListenError && last !== undefined) return startAtLastPorts(options);
    if (!(cause instanceof DataDirectoryError)) throw cause;
    const message = `Cannot use ${cause.message}. Stop any process that has it open. ${START_AFRESH}`;
    throw new DevError("VC_DEV_DATA", message, { cause });
  }
}

async function openGateAt(
  server: DevServer,
  id: string,
  port: number | undefined,
  last: LastStart | undefined,
): Promise<Gate> {
  try {
    return await openGate(server, id, port ?? (last ? portOf(last.url) : 0));
  } catch (cause) {
    if (port === undefined) return openGate(server, id, 0);
    const { code } = cause as NodeJS.ErrnoException;
    const problem = code === "EADDRINUSE" ? "is in use" : `cannot be used (${code})`;
    const message = `Port ${port} ${problem}. Choose another port, or leave it out to get a free one.`;
    throw new DevError("VC_DEV_IN_USE", message, { cause });
  }
}

function portOf(url: string): number {
  return Number(new URL(url).port);
}
