import type { NodeId } from "@vclock/clock";
import type { ServerStatus } from "@vclock/protocol";
import type { MergeRule } from "@vclock/replica";
import { loadFormat, openLog } from "./log/log.js";
import { checkOptions, LOOPBACK, type ServerOptions } from "./config/options.js";
import { type ClosedReason, Server } from "./server.js";

/** A server that runs in this process. */
export interface RunningServer {
  readonly name: string;
  /** The node id of its present incarnation. */
  readonly node: NodeId;
  /** The port for clients and peers. */
  readonly port: number;
  /** `"host:port"` for the `servers` of a client: the member's host, and the port in use. */
  readonly address: string;
  /** The HTTP port; `undefined` without one. */
  readonly adminPort: number | undefined;
  /** The server's status; after it has stopped, the last one. */
  status(): ServerStatus;
  /**
   * Resolves once the server is serving. On first start, the members have to meet first, and a
   * member that lost its disk catches up: until then it forwards requests, or they wait. Later, the
   * server may be busy again with a large transfer.
   *
   * @throws ServerStoppedError if it stops, or has stopped
   */
  untilServing(): Promise<void>;
  /**
   * Finishes requests in flight and rejects new ones with `stopped` until the clients have moved to
   * other servers, at most for `limits.stopGraceMs`. Then finishes the batch and closes the store.
   * Further calls wait for the same stop.
   */
  stop(): Promise<void>;
  /**
   * Resolves with the reason once the server has stopped; never rejects. After `failed`, end the
   * process.
   */
  readonly closed: Promise<ClosedReason>;
  /** Stops the server at the end of the block: `await using server = await startServer(…)`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/**
 * Adds the rule `latest` without widening `MergeRule`, because programs may list all members of
 * that type.
 */
type WithLatest = Omit<ServerOptions, "mergeRules"> & {
  readonly mergeRules?: Readonly<Record<string, MergeRule | "latest">> | undefined;
};

/**
 * Starts a server in this process. Resolves once it listens; `untilServing` resolves once it
 * serves.
 *
 * @throws InvalidOptionsError for an invalid option
 * @throws DataDirectoryError if the data directory cannot be used
 * @throws ListenError if a port cannot be bound
 * @example
 * const members = [{ name: "s1", host: "127.0.0.1", port: 0 }];
 * const server = await startServer({ name: "s1", members, dataDir: null });
 * await server.untilServing();
 * await server.stop();
 */
export function startServer(options: WithLatest): Promise<RunningServer>;
/**
 * The same without the merge rule `latest`. `Parameters<typeof startServer>` is that of the last
 * signature.
 */
export function startServer(options: ServerOptions): Promise<RunningServer>;
export async function startServer(options: WithLatest): Promise<RunningServer> {
  const settings = checkOptions(options as ServerOptions);
  const { name, logLevel: level, logFormat } = settings;
  const log = settings.log ?? openLog({ name, level, format: await loadFormat(logFormat) }).log;
  const server = new Server(settings, log, false);
  await server.start();
  return server;
}

/**
 * Starts a server for a test: alone, on a free port, in memory, without logs and a page. Resolves
 * once it serves.
 *
 * @param options those of `startServer` that should be different
 * @example
 * await using server = await startTestServer();
 * await using store = await connect({ servers: server.address });
 */
export async function startTestServer(
  options: Partial<ServerOptions> = {},
): Promise<RunningServer> {
  const { name = "s1" } = options;
  const members = [{ name, host: LOOPBACK, port: 0 }];
  const usual = { name, members, dataDir: null, admin: null, logLevel: "silent" } as const;
  const server = await startServer({ ...usual, ...options });
  await server.untilServing();
  return server;
}
