/**
 * A real server on loopback, with a dashboard, demo users and a backend user. It has an access file
 * and verifies JWTs, so permissions, write rules and quotas work as they do in production.
 *
 * @example
 * const server = await startDevServer({ rules: { "comments/": { write: "author" } } });
 * const ann = await connect({ servers: server.address, token: () => server.tokenOf("ann") });
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LogLevel, startTestServer } from "@vclock/server";
import { LOOPBACK } from "../loopback.js";
import {
  ACCESS_FILE,
  accessOf,
  type AccessOptions,
  signToken,
  updateAccess,
  writeAccess,
} from "./access.js";
import { newSecrets, type Secrets } from "./secrets.js";

export interface DevServerOptions extends AccessOptions {
  /** An existing folder for the access file. Default: a temporary one, which `close` removes. */
  readonly folder?: string | undefined;
  /** Whether to use the access file that `folder` has. Default: `false`. */
  readonly keepsAccess?: boolean | undefined;
  /** Where to keep the data. Default: in memory. */
  readonly dataDir?: string | undefined;
  /** Default: new ones. */
  readonly secrets?: Secrets | undefined;
  /** The client port. Default: any free port. */
  readonly port?: number | undefined;
  /** The port of the dashboard and the WebSocket. Default: any free port. */
  readonly httpPort?: number | undefined;
  /** Default: `silent`. */
  readonly logLevel?: LogLevel | undefined;
}

export interface DevServer {
  /** `host:port`, for the `servers` of a client or a copy in Node. */
  readonly address: string;
  readonly port: number;
  readonly httpPort: number;
  /** The token of the user `backend`, who may do everything. */
  readonly backendToken: string;
  /** A JWT of the end user `demo:NAME`, valid for an hour. @throws DevError for an invalid name */
  tokenOf(name: string): Promise<string>;
  /**
   * The server applies them within a second. An option that is left out stays as it is.
   * @throws DevError if they are invalid
   */
  setAccess(options: AccessOptions): void;
  close(): Promise<void>;
}

/**
 * Resolves once the server serves.
 * @throws DevError for invalid rules, and what `startServer` throws
 */
export async function startDevServer(options: DevServerOptions = {}): Promise<DevServer> {
  const { secrets = newSecrets(), port = 0, httpPort = 0, logLevel = "silent" } = options;
  const access = accessOf(options, secrets);
  const folder = options.folder ?? mkdtempSync(join(tmpdir(), "vclock-dev-"));
  const cleanUp = (): void => {
    if (options.folder === undefined) rmSync(folder, { recursive: true, force: true });
  };
  try {
    const server = await startTestServer({
      members: [{ name: "s1", host: LOOPBACK, port }],
      admin: { host: LOOPBACK, port: httpPort },
      dataDir: options.dataDir ?? null,
      accessFile: options.keepsAccess
        ? join(folder, ACCESS_FILE)
        : writeAccess(folder, access, secrets),
      // Clients have no other server to move to.
      limits: { stopGraceMs: 1 },
      logLevel,
      logFormat: logLevel === "silent" ? "json" : "pretty",
    });
    return {
      address: server.address,
      port: server.port,
      httpPort: server.adminPort as number,
      backendToken: secrets.backendToken,
      tokenOf: (name) => signToken(name, secrets),
      setAccess: (changed) => updateAccess(folder, changed, secrets),
      close: () => server.stop().finally(cleanUp),
    };
  } catch (error) {
    cleanUp();
    throw error;
  }
}
